/** Finds the step of the spec that comes closest to a log line that no step explains. */
import { toItf } from "../../engine/itf.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { AssertionFailure } from "../../spec/errors.ts";
import type { Operation } from "../../spec/state/made.ts";
import type { Behaviour } from "./behaviours.ts";
import type { ClaimingLine, LogClaim, ShownPart } from "./claims.ts";
import { differences, fits, type PatternDifference, patternToItf } from "./pattern.ts";
import { CAUSES, type LogMismatch } from "./result.ts";
import {
  type AppliedAction,
  type MatchedStep,
  rangesOf,
  type StepMatcher,
  sentBy,
  shownValue,
} from "./steps.ts";

/** A difference in a slot of the state. `slot` is null for a difference in a message or an argument. */
export type PartDifference = PatternDifference & { readonly slot: number | null };

export interface NearMiss {
  readonly behaviour: Behaviour;
  readonly claim: LogClaim;
  readonly cause: LogMismatch["cause"];
  readonly differences: readonly PartDifference[];
  readonly call?: AppliedAction;
  /** How often the call read the state. A guard that fails late counts as closer than a guard that fails early. */
  readonly readCount?: number;
  readonly step?: MatchedStep;
  readonly refused?: Operation;
  readonly assertion?: AssertionFailure;
}

/** Returns the attempt whose cause comes last in CAUSES. Ties go to the smallest `distance`, then to the first. */
export function nearestAttempt(
  steps: StepMatcher,
  behaviours: readonly Behaviour[],
  line: ClaimingLine,
): NearMiss {
  return behaviours
    .flatMap((behaviour) => line.claims.flatMap((claim) => attempts(steps, behaviour, claim)))
    .reduce((best, one) => {
      const lead = CAUSES.indexOf(one.cause) - CAUSES.indexOf(best.cause) || distance(best) - distance(one);
      return lead > 0 ? one : best;
    });
}

function distance({ cause, differences, readCount = 0 }: NearMiss): number {
  if (cause === "guard") return -readCount;
  // An empty link is a worse match than any wrong message.
  return cause === "message" && differences.length === 0 ? Number.MAX_SAFE_INTEGER : differences.length;
}

function attempts(steps: StepMatcher, behaviour: Behaviour, claim: LogClaim): NearMiss[] {
  const base = { behaviour, claim, differences: [] };
  const before = stateDifferences(claim.before, behaviour.parts);
  if (before.length > 0 || claim.action === null) return [{ ...base, cause: "state", differences: before }];
  const calls = steps.calls(claim.instances, behaviour.parts, claim.argument);
  if (calls.length === 0 && claim.action.receive === null)
    return [{ ...base, cause: "argument", differences: outOfRange(steps, behaviour.parts, claim) }];
  if (calls.length === 0) {
    const others = steps
      .calls(claim.instances, behaviour.parts)
      .map(({ argument }) => outside(claim.argument, argument, "message"));
    return [[], ...others].map((differences) => ({ ...base, cause: "message", differences }));
  }
  return calls.flatMap((call): NearMiss[] => {
    let readCount = 0;
    const counter = { reads: () => readCount++, receives: () => {}, operates: () => {} };
    const { moves, refused, assertion } = steps.watched(counter, () => steps.evaluate(call, behaviour.parts));
    if (assertion !== null) return [{ ...base, call, cause: "assertion", assertion }];
    if (moves.length === 0)
      return [
        refused === null
          ? { ...base, call, cause: "guard", readCount }
          : { ...base, call, cause: "refused", refused },
      ];
    return moves.map(({ step, parts }) => {
      const sends = claim.sends === null ? [] : outside(claim.sends, sentBy(step), "sends");
      const differences = [...stateDifferences(claim.after, parts), ...sends];
      return { ...base, call, step, cause: "result", differences };
    });
  });
}

function stateDifferences(shown: readonly ShownPart[], parts: Parts): PartDifference[] {
  return shown.flatMap((part) =>
    differences(part.pattern, shownValue(part, parts)).map((one) => ({ ...one, slot: part.slot })),
  );
}

function outside(pattern: unknown, value: unknown, name: string): PartDifference[] {
  return differences(pattern, value, [name]).map((one) => ({ ...one, slot: null }));
}

/** Returns the logged arguments that match no member of their range, each with that range. */
function outOfRange(
  steps: StepMatcher,
  parts: Parts,
  { action, instances, argument }: LogClaim,
): PartDifference[] {
  const [instance] = instances;
  const ranges =
    instance === undefined
      ? action!.bindings
      : rangesOf(instance, steps.reader(parts)).map((values, at) => ({
          name: action!.computed[at].name,
          values,
        }));
  return ranges.flatMap(({ name, values }) => {
    const pattern = (argument as Record<string, unknown>)[name];
    if (pattern === undefined || values.some((value) => fits(pattern, value))) return [];
    return [{ slot: null, path: [name], logged: patternToItf(pattern), spec: { "#set": values.map(toItf) } }];
  });
}
