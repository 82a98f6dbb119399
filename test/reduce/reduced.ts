/** The reduced search in this thread, and the states that its sets contain. */

import { NOTHING_FOUND, type ObjectionReason } from "../../src/engine/objections/objection.ts";
import { ObjectionError, objectionIn } from "../../src/engine/objections/objection-error.ts";
import type { Violation } from "../../src/engine/step/trace.ts";
import type { SharedMemory } from "../../src/engine/store/memory.ts";
import { ReducedProgram } from "../../src/reduce/program.ts";
import { OF_ROUNDS } from "../../src/reduce/reduce-off.ts";
import { RefutingProgram } from "../../src/reduce/refute/program.ts";
import type { BoxSearch } from "../../src/reduce/sets/box-search.ts";
import type { Box } from "../../src/reduce/sets/local-sets.ts";
import { FOR_MESSAGES, followPlanHere } from "../../src/search/attempt/in-thread.ts";
import { methodOn } from "../../src/search/methods/method-on-model.ts";
import type { SearchOptions } from "../../src/search/options.ts";
import { withPlan } from "../../src/search/options.ts";
import { isRefuting, type Plan } from "../../src/search/plan/plan.ts";
import { type SearchData, wipeMemory } from "../../src/search/worker.ts";
import { takeSpecError } from "../../src/spec/errors.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { TestOptions } from "../support/engine.ts";
import { type Explored, reusedMemory, searchOptions } from "../support/engine.ts";

/** `distinct` counts sets of states. */
export interface Reduced extends Explored {
  readonly search: BoxSearch;
  readonly whySlow: string;
  /** Why `m.rounds` was switched off. */
  readonly roundsOff?: string | undefined;
}

export interface ReducedOptions extends TestOptions {
  /** Changes the first plan, which tries no search by paths. */
  readonly first?: Partial<Plan>;
  /** Whether a relaxed search may follow an exact one. */
  readonly mayRelax?: true;
  /** Whether to look for a counterexample before a refusal, as a check does. After endless growth, that always happens. */
  readonly mayRefute?: true;
  readonly onPlan?: (plan: Plan) => void;
}

const OF_SETS: readonly ObjectionReason[] = ["unfit-model", "unfit-steps", "large-closure"];
const FOLLOWED: readonly ObjectionReason[] = [
  ...FOR_MESSAGES,
  ...OF_ROUNDS,
  ...OF_SETS,
  "tester-disagrees",
  "long-search",
  "nothing-found",
];

/** Follows the plan of a check. Returns the search, or the reason why the plan gives up sets of states or exact rounds. */
export function reduced(
  model: Model,
  { first, mayRelax, mayRefute, onPlan, ...options }: ReducedOptions = {},
  memory = reusedMemory(model, 1),
): Reduced | string {
  const given: SearchOptions = searchOptions({ method: "reduce", deadlock: false, ...options });
  const paths = { ...given.plan.paths, setsMin: null };
  const asked: Plan = { ...given.plan, paths, ...first };
  const method = methodOn(model, withPlan(given, asked));
  let last = asked;
  try {
    return followPlanHere({ ...asked, method }, FOLLOWED, (plan) => {
      last = plan;
      onPlan?.(plan);
      if (isRefuting(plan) && !mayRefute && plan.postponed!.objection.reason !== "endless-growth")
        throw new ObjectionError(NOTHING_FOUND);
      const isRelaxed = plan.method === "relaxed" && method !== "relaxed";
      if (plan.method === "levels" || (isRelaxed && !mayRelax))
        return plan.history.at(-1)!.objection!.because;
      if (plan.history.length > 0) wipeMemory(memory);
      model.switchIgnoreOff(plan.ignoreOff);
      return {
        ...reducedOnce(model, withPlan(given, plan), memory),
        roundsOff: plan.givenUp.rounds?.because,
      };
    });
  } catch (error) {
    if (objectionIn(error, ["nothing-found"])) return last.postponed!.objection.because;
    if (objectionIn(error, [...OF_ROUNDS, ...OF_SETS])) return (error as Error).message;
    throw error;
  }
}

/** Like `reduced`, for a model to which the reduction applies. */
export function searched(...given: Parameters<typeof reduced>): Reduced {
  const found = reduced(...given);
  if (typeof found === "string") throw new Error(found);
  return found;
}

function reducedOnce(model: Model, options: SearchOptions, memory: SharedMemory): Reduced {
  const reported: SearchData[] = [];
  const violations: Violation[] = [];
  const explanations: string[] = [];
  takeSpecError();
  const Program = isRefuting(options.plan) ? RefutingProgram : ReducedProgram;
  const program = new Program(
    model,
    { memory, worker: 0, options },
    {
      growing: (text) => explanations.push(text),
      causes: () => {},
      outcomes: (outcomes) => reported.push(outcomes),
      violation: (place, violation) => {
        violations[place] = violation;
      },
      refusal: ({ error }) => {
        throw error;
      },
    },
  );
  program.run();
  const search = program instanceof ReducedProgram ? program.search : null;
  return { ...reported[0], violations, search: search!, whySlow: explanations.at(-1) ?? "" };
}

/** Calls `visit` for each state of each stored box. A state may occur in several boxes. */
export function forEachState({ space, store }: BoxSearch, visit: (state: Int32Array) => void): void {
  const { sets, outboxes, engine } = space;
  const choose = (box: Box, component: number): void => {
    if (component === box.length) return visit(outboxes.stateOf(box));
    for (const local of sets.sets.list(box[component]))
      choose(box.with(component, sets.singleton(local)), component + 1);
  };
  for (let index = 0; index < store.count; index++) {
    engine.parts.resizeIfNeeded();
    choose(store.boxAt(index), 0);
  }
}

/** Counts the states in the stored boxes, up to symmetry. */
export function stateCountOf(search: BoxSearch): number {
  const { space, memory } = search.space.engine;
  const states = new Set<string>();
  forEachState(search, (state) => states.add(space.canonicalizer.representative(state, memory.arena).join()));
  return states.size;
}
