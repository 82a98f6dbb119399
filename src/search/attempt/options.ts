/** Converts between a plan and the options of a search. The main thread imports this file, so it must not load the engine. */
import { firstPlan, type Method, type Plan } from "../../plan/plan.ts";
import { LEVELS, type SearchKind } from "../methods/search-kind.ts";
import type { SearchOptions } from "../options.ts";

const METHODS: Readonly<Record<SearchKind["name"], Method>> = {
  levels: "levels",
  reduced: "reduce",
  ordered: "ordered",
  sample: "simulation",
  guided: "simulation",
  walks: "simulation",
  "tlc-walks": "simulation",
};

export function planOf({ plan, kind, symmetry, skipsIdle = false }: SearchOptions): Plan {
  return plan ?? firstPlan({ method: METHODS[kind.name], symmetry, skipsIdle });
}

/** Returns the options of the attempt with this plan. */
export function withPlan(options: SearchOptions, plan: Plan): SearchOptions {
  const { skipIdle: idleOff, symmetry: symmetryOff, reduce } = plan.givenUp;
  // A checkpoint stores these decisions, or a resumed search would try the reduction again.
  const marks = {
    ...(idleOff !== undefined && { idleOff }),
    ...(symmetryOff && { symmetryOff }),
    ...(plan.splits === "never" && { staysWhole: true as const }),
  };
  return {
    ...options,
    plan,
    symmetry: plan.symmetry,
    skipsIdle: plan.skipsIdle,
    ignoreOff: [...(options.ignoreOff ?? []), ...plan.ignoreOff],
    statesMax: options.statesMax ?? plan.statesMax,
    ...(reduce !== undefined && { kind: LEVELS }),
    ...(plan.splits === "never" && { split: false }),
    ...(options.checkpoint && { checkpoint: { ...options.checkpoint, ...marks } }),
  };
}
