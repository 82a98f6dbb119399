/** Compares the verdicts of a variant of Zab with and without the reductions. Both searches are complete. */
import { type Change, defineZab } from "../../../specs/zab/define.ts";
import { REDUCTIONS, type Reduction } from "../../../specs/zab/reductions.ts";
import { STOP } from "../../../src/engine/stop.ts";
import { explore } from "../engine.ts";
import type { Variant } from "./generate.ts";

export type Values = Readonly<Record<string, number | boolean | string>>;

interface Outcome {
  /** The verdict of each property, and of `deadlock`. */
  readonly verdicts: ReadonlyMap<string, string>;
  /** The reductions that the verdict names as assumptions. */
  readonly assumed: readonly Reduction[];
  readonly states: number;
}

function outcomeOf(change: Change, values: Values): Outcome {
  const spec = defineZab({ name: "generated", change });
  const model = spec.instantiate(spec.resolve(values));
  const found = explore(model, { keepGoing: true, audit: false, crossCheck: false });
  if (found.failure !== undefined) throw new Error(found.failure.message);
  if (found.stop === STOP.memory || found.queued > 0) throw new Error("the search is not complete");
  const isStuck = found.violations.some(({ kind }) => kind === "deadlock");
  return {
    verdicts: new Map([
      ...found.properties.map(({ name, verdict }) => [name, verdict] as const),
      ["deadlock", isStuck ? "violated" : "holds"],
    ]),
    assumed: REDUCTIONS.filter((name) =>
      model.assumed.some((claim) => claim.split(" sound with ")[0].includes(name)),
    ),
    states: found.distinct,
  };
}

function differences(reduced: Outcome, full: Outcome): string[] {
  // FieldsOfRole demands more with `forgetting`, so it may fail only there.
  const isExcused = (name: string): boolean => name === "FieldsOfRole" && full.verdicts.get(name) === "holds";
  const names = new Set([...reduced.verdicts.keys(), ...full.verdicts.keys()]);
  return [...names].filter(
    (name) => reduced.verdicts.get(name) !== full.verdicts.get(name) && !isExcused(name),
  );
}

export interface Comparison {
  /** The properties whose verdict changes without the reductions. */
  readonly differing: readonly string[];
  /** Those of them whose verdict still differs if only the reductions that the verdict names are switched off. */
  readonly unnamed: readonly string[];
  readonly isViolated: boolean;
  readonly states: number;
}

/** Compares a variant's verdicts with those under `unreduced=all`, or under the `unreduced` of `values`. */
export function compare({ change }: Variant, { unreduced = "all", ...values }: Values): Comparison {
  const reduced = outcomeOf(change, values);
  // With a `declare`, no reduction is known to be safe, so `unreduced=all` also numbers the requests.
  const full = outcomeOf({ declare: () => {}, ...change }, { ...values, unreduced });
  const differing = differences(reduced, full);
  // `unreduced` takes one name. If the verdict omits one reduction, that reduction alone must change nothing.
  const blamed = (name: Reduction): string[] =>
    differences(reduced, outcomeOf({ declare: () => {}, ...change }, { ...values, unreduced: name }));
  const omitted = REDUCTIONS.filter((name) => name !== "notifications" && !reduced.assumed.includes(name));
  const isAllUnnamed = differing.length === 0 || reduced.assumed.length === 0;
  return {
    differing,
    unnamed: isAllUnnamed ? differing : omitted.flatMap(blamed),
    isViolated: [...reduced.verdicts.values()].includes("violated"),
    states: reduced.states + full.states,
  };
}
