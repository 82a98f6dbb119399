/** The search by paths in this thread, with one worker and without the search of sets before it. */

import { objectionIn } from "../../../src/engine/objections/objection-error.ts";
import type { Violation } from "../../../src/engine/step/trace.ts";
import { PathsProgram, type PathsSetup } from "../../../src/reduce/paths/program.ts";
import { FOR_MESSAGES, followPlanHere } from "../../../src/search/attempt/in-thread.ts";
import { caseBoard } from "../../../src/search/methods/case-board.ts";
import { type SearchOptions, withPlan } from "../../../src/search/options.ts";
import { type SearchData, wipeMemory } from "../../../src/search/worker.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { type Explored, reusedMemory, searchOptions, type TestOptions } from "../../support/engine.ts";

/** Returns the outcomes, or the reason of the objection. As in a check, the search may start again without symmetry. */
export function byPaths(
  model: Model,
  options: TestOptions = {},
  memory = reusedMemory(model, 1),
  beforeFirstWorker = (_setup: PathsSetup) => {},
): Explored | string {
  const given = searchOptions({ deadlock: false, ...(options.plan ? {} : { method: "paths" }), ...options });
  try {
    return followPlanHere(given.plan, [...FOR_MESSAGES, "asymmetric-instance"], (plan) => {
      if (plan.history.length > 0) wipeMemory(memory);
      model.switchIgnoreOff(plan.ignoreOff);
      const setup = setupOf(withPlan(given, plan), memory);
      beforeFirstWorker(setup);
      return runWorker(model, setup);
    });
  } catch (error) {
    const objection = objectionIn(error, ["unfit-paths", "long-paths"]);
    if (objection === null) throw error;
    return objection.because;
  }
}

function setupOf(options: SearchOptions, memory: PathsSetup["memory"]): PathsSetup {
  return { memory, worker: 0, options, board: caseBoard(options.memoryBytesMax) };
}

export function runWorker(model: Model, setup: PathsSetup): Explored {
  const reported: SearchData[] = [];
  const violations: Violation[] = [];
  takeSpecError();
  new PathsProgram(model, setup, {
    growing: () => {},
    causes: () => {},
    outcomes: (outcomes) => reported.push(outcomes),
    violation: (place, violation) => {
      violations[place] = violation;
    },
    refusal: ({ error }) => {
      throw error;
    },
  }).run();
  return { ...reported[0], violations };
}

/** Returns why the search gives up its symmetry, or null if it keeps it. */
export function whyNoSymmetry(model: Model, options: TestOptions = {}): string | null {
  try {
    const given = searchOptions({ deadlock: false, method: "paths", ...options });
    runWorker(model, setupOf(given, reusedMemory(model, 1)));
    return null;
  } catch (error) {
    const objection = objectionIn(error, ["asymmetric-instance"]);
    if (objection === null) throw error;
    return objection.because;
  }
}
