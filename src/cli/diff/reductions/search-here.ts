/** Runs a search with one worker in this thread, so that the caller can add properties that keep data of their own. */
import { reserveMemory } from "../../../engine/store/memory.ts";
import { FOR_MESSAGES, withRestarts } from "../../../search/restart/in-thread.ts";
import { adjusted } from "../../../search/restart/restart.ts";
import type { SearchOptions } from "../../../search/result.ts";
import { memoryNeeds, type Outcomes, WorkerProgram } from "../../../search/worker.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Violation } from "../../../step/trace.ts";

export type Chosen = Pick<SearchOptions, "kind" | "properties" | "deadlock" | "statesMax" | "memoryBytesMax">;

export interface Searched extends Outcomes {
  readonly violations: readonly Violation[];
}

const FIXED = {
  workers: 1,
  others: "together",
  symmetry: true,
  depthMax: null,
  secondsMax: null,
  keepGoing: true,
  audit: false,
  secondOpinion: false,
} as const;

/** Finds all violations, without the audit. Throws if the spec breaks a rule. */
export function searchHere(model: Model, chosen: Chosen): Searched {
  return withRestarts(FOR_MESSAGES, (adjustments) =>
    searchOnce(model.switchIgnoreOff(adjustments.ignoreOff), adjusted({ ...FIXED, ...chosen }, adjustments)),
  );
}

function searchOnce(model: Model, options: SearchOptions): Searched {
  const memory = reserveMemory(options.memoryBytesMax, 1, memoryNeeds(model));
  const setup = { memory, worker: 0, options, storage: null, openCheckpoint: null, copy: model };
  const violations: Violation[] = [];
  let outcomes: Outcomes | undefined;
  new WorkerProgram(model, setup, {
    growing() {},
    causes() {},
    outcomes(reported) {
      outcomes = reported;
    },
    violation(place, violation) {
      violations[place] = violation;
    },
    refusal({ error }) {
      throw error;
    },
  }).run();
  if (outcomes === undefined) throw new Error("bug in dscheck: a search ended without a result");
  return { ...outcomes, violations };
}
