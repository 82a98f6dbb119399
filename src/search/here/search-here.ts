/** Runs a search with one worker in this thread. That starts sooner, and the caller's properties can keep data. */
import type { Model } from "../../spec/model/model.ts";
import type { Violation } from "../../step/trace.ts";
import { reserve } from "../reserve.ts";
import { FOR_MESSAGES, queuesToKeep, withRestarts } from "../restart/in-thread.ts";
import { adjusted } from "../restart/restart.ts";
import type { SearchOptions } from "../result.ts";
import { memoryNeeds, type Outcomes, WorkerProgram } from "../worker.ts";

export type Chosen = Pick<
  SearchOptions,
  "kind" | "properties" | "deadlock" | "statesMax" | "memoryBytesMax"
> &
  Partial<Pick<SearchOptions, "symmetry" | "depthMax" | "keepGoing" | "auditsIgnore">>;

export interface Searched extends Outcomes {
  readonly violations: readonly Violation[];
}

const DEFAULTS = {
  workers: 1,
  others: "together",
  symmetry: true,
  depthMax: null,
  secondsMax: null,
  keepGoing: true,
  audit: false,
  secondOpinion: false,
} as const;

/** By default, finds all violations, without the audit. Throws if the spec breaks a rule. */
export function searchHere(model: Model, chosen: Chosen): Searched {
  return withRestarts(FOR_MESSAGES, (adjustments) =>
    searchOnce(
      model.switchIgnoreOff(adjustments.ignoreOff),
      adjusted({ ...DEFAULTS, ...chosen }, adjustments),
    ),
  );
}

function searchOnce(model: Model, options: SearchOptions): Searched {
  const memory = reserve(options.memoryBytesMax, 1, memoryNeeds(model));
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
      throw queuesToKeep(error, model) ?? error;
    },
  }).run();
  if (outcomes === undefined) throw new Error("bug in dscheck: a search ended without a result");
  return { ...outcomes, violations };
}
