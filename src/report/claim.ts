import { OUTCOMES, type TraceStep, type Violation, type ViolationKind } from "../engine/step/trace.ts";

/** Returns the `expect` of a scenario that replays a violation, such as `violated:ElectionSafety`; null if none. */
export function claimOf(kind: string, property: string): string | null {
  const outcome = Object.hasOwn(OUTCOMES, kind) ? OUTCOMES[kind as ViolationKind] : null;
  if (outcome === null || (kind === "scenario" && property === "")) return null;
  return kind === "deadlock" ? outcome : `${outcome}:${property}`;
}

/** Wraps a trace in which nothing fails, for the functions that format violations. */
export function scenarioOf(trace: readonly TraceStep[]): Violation {
  return { kind: "scenario", property: "", instance: "", message: "", reads: [], location: null, trace };
}
