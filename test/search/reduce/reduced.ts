/** The reduced search in this thread, and the states that its sets contain. */
import type { SharedMemory } from "../../../src/engine/store/memory.ts";
import type { BoxSearch } from "../../../src/search/reduce/box-search.ts";
import type { Box } from "../../../src/search/reduce/local-sets.ts";
import { ReducedProgram } from "../../../src/search/reduce/program.ts";
import { ReduceOffWanted } from "../../../src/search/reduce/reduce-off.ts";
import { FOR_MESSAGES, withRestarts } from "../../../src/search/restart/in-thread.ts";
import { adjusted } from "../../../src/search/restart/restart.ts";
import type { SearchOptions } from "../../../src/search/result.ts";
import { type Outcomes, wipeMemory } from "../../../src/search/worker.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { unlimitedRoundsOf } from "../../../src/spec/rounds.ts";
import type { Violation } from "../../../src/step/trace.ts";
import { DEFAULTS, type Explored, reusedMemory } from "../../support/engine.ts";

/** `distinct` counts sets of states. */
export interface Reduced extends Explored {
  readonly search: BoxSearch;
  readonly whySlow: string;
  /** Why `m.rounds` was switched off. */
  readonly roundsOff?: string | undefined;
}

/** Returns the search, or the reason why the reduction does not apply. Switches `m.ignore` off where a check would. */
export function reduced(
  model: Model,
  options: Partial<SearchOptions> = {},
  memory = reusedMemory(model, 1),
): Reduced | string {
  try {
    const fallback = unlimitedRoundsOf(model) === null ? "rounds-off" : "compact-off";
    return withRestarts(
      [...FOR_MESSAGES, "own-tests", fallback],
      ({ ignoreOff, roundsOff, roundsObstacle, compactOff, runsOwnTests }) => {
        if ((ignoreOff ?? roundsOff ?? compactOff ?? runsOwnTests) !== undefined) wipeMemory(memory);
        model.switchIgnoreOff(ignoreOff);
        const given: SearchOptions = { ...DEFAULTS, kind: { name: "reduced" }, deadlock: false, ...options };
        return {
          ...reducedOnce(
            model,
            adjusted(given, { roundsOff, roundsObstacle, compactOff, runsOwnTests }),
            memory,
          ),
          roundsOff,
        };
      },
    );
  } catch (error) {
    if (error instanceof ReduceOffWanted) return error.message;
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
  const reported: Outcomes[] = [];
  const violations: Violation[] = [];
  const explanations: string[] = [];
  takeSpecError();
  const program = new ReducedProgram(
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
  return { ...reported[0], violations, search: program.search!, whySlow: explanations.at(-1) ?? "" };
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
