import type { TraceStep, Violation, ViolationKind } from "../walk/trace.ts";

/** Returns the `expect` of a scenario that replays a violation, such as `violated:ElectionSafety`; null if none. */
export function claimOf(kind: string, property: string): string | null {
  const claims: Readonly<Record<ViolationKind, string | null>> = {
    invariant: `violated:${property}`,
    step: `violated:${property}`,
    // A replay is finite, so it cannot show that something never happens.
    temporal: null,
    assertion: `violated:${property}`,
    deadlock: "deadlock",
    "action-error": `throws:${property}`,
    "property-error": `throws:${property}`,
    scenario: property === "" ? null : `reached:${property}`,
  };
  return Object.hasOwn(claims, kind) ? claims[kind as ViolationKind] : null;
}

/** Wraps a trace in which nothing fails, for the functions that format violations. */
export function scenarioOf(trace: readonly TraceStep[]): Violation {
  return { kind: "scenario", property: "", instance: "", message: "", reads: [], location: null, trace };
}
