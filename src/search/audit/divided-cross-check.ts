/** Runs the cross-check (sanitizer/audit/cross-check.ts) in all workers that have a copy of the model. */

import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { auditContext } from "../../sanitizer/audit/audited-evaluation.ts";
import { crossCheck, type Looked } from "../../sanitizer/audit/cross-check.ts";
import { settle } from "../../sanitizer/audit/disagreement.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import type { Model } from "../../spec/model/model.ts";
import { runningCopy } from "../../spec/values/record-types.ts";
import type { WorkerContext } from "../context.ts";
import { AUDIT } from "./control.ts";

/** Every worker must call this after its audit, also one without a copy, because the workers meet twice. */
export function crossCheckTogether(context: WorkerContext, copy: Model | null): void {
  const { engine, control, barrier, specErrors } = context;
  // If the audit of any worker has failed, the stored states may be wrong, and that failure is the better report.
  barrier.meet(() => {});
  const isAudited = !specErrors.any && control[AUDIT.unshown] === 0;
  // After Ctrl-C, the workers have only a second for their results, which claim no pass.
  const hasTime = control[CONTROL.stoppedBy] !== STOP.interrupt;
  const looked = isAudited && hasTime && copy !== null ? runTasks(context, copy) : null;
  barrier.meet(() => {});
  // Tasks are claimed in order, so all earlier tasks have passed. For a pure spec, every run reports the same task.
  if (looked?.disagreement && control[AUDIT.firstDisagreement] === looked.task + 1)
    settle(looked.disagreement, auditContext(engine), specErrors);
}

/** The barrier that follows publishes the shared words; the atomic operations only keep updates from being lost. */
function runTasks(context: WorkerContext, copy: Model): Looked {
  const { engine, control } = context;
  const { deadlock, keepGoing } = context.options;
  const options = {
    deadlock,
    isComplete:
      control[CONTROL.stoppedBy] === STOP.none && (keepGoing || engine.findings.violations().length === 0),
    mustEnd: () => context.mustStop,
    claim: () => Atomics.add(control, AUDIT.crossCheckTasks, 1),
  };
  // Mute the spec's console output, because the search has already printed it.
  mute(true);
  const looked = runningCopy(() => crossCheck(engine, copy, options));
  mute(false);
  Atomics.add(control, AUDIT.crossChecked, looked.states);
  if (looked.disagreement !== null) keepLeast(control, AUDIT.firstDisagreement, looked.task + 1);
  return looked;
}

/** Stores a positive value in a word, unless the word has a smaller positive value. */
function keepLeast(words: Int32Array, at: number, value: number): void {
  for (let known = 0; known === 0 || value < known; known = Atomics.load(words, at))
    Atomics.compareExchange(words, at, known, value);
}
