/** Runs a search with one worker in this thread. That starts sooner, and the caller's properties can keep data. */

import { queuesToKeep } from "../engine/ignore/ignore-off.ts";
import type { Violation } from "../engine/step/trace.ts";
import type { Model } from "../spec/model/model.ts";
import { FOR_MESSAGES, followPlanHere } from "./attempt/in-thread.ts";
import type { WorkerSetup } from "./context.ts";
import type { SearchOptions } from "./options.ts";
import { withPlan } from "./options.ts";
import { reserve } from "./reserve.ts";
import { memoryNeeds, type SearchData, WorkerProgram } from "./worker.ts";

export type Chosen = Pick<
  SearchOptions,
  "plan" | "properties" | "deadlock" | "statesMax" | "memoryBytesMax"
> &
  Partial<SearchOptions>;

/** The model and setup of one attempt. Without `memory`, the search reserves new memory. */
export interface AttemptSetup extends Partial<Omit<WorkerSetup, "worker" | "options">> {
  readonly model: Model;
}

export interface InThreadResult extends SearchData {
  readonly violations: readonly Violation[];
}

const DEFAULTS = {
  others: "together",
  depthMax: null,
  secondsMax: null,
  keepGoing: true,
  audit: false,
  crossCheck: false,
} as const;

/**
 * By default, finds all violations, without the audit. Throws if the spec breaks a rule. Another attempt follows an
 * objection with one of these `reasons`, so a function as `subject` is called before each attempt.
 */
export function searchHere(
  subject: Model | (() => AttemptSetup),
  chosen: Chosen,
  reasons = FOR_MESSAGES,
): InThreadResult {
  const options = { ...DEFAULTS, ...chosen, workers: 1 };
  return followPlanHere(options.plan, reasons, (plan) => {
    const attempt = typeof subject === "function" ? subject() : { model: subject };
    // For a split model, this call returns the unsplit model, so its result must not be searched.
    attempt.model.switchIgnoreOff(plan.ignoreOff);
    try {
      return searchOnce(attempt, withPlan(options, plan));
    } catch (error) {
      throw queuesToKeep(error, attempt.model) ?? error;
    }
  });
}

function searchOnce({ model, ...given }: AttemptSetup, options: SearchOptions): InThreadResult {
  const memory = given.memory ?? reserve(options.memoryBytesMax, 1, memoryNeeds(model));
  const setup = { ...given, memory, worker: 0, options };
  const violations: Violation[] = [];
  let outcomes: SearchData | undefined;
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
