/** Explains why a correct version cannot take a step, by undoing earlier writes as engine/step/causes.ts does. */
import { evaluateAction, supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import { partsOf, type Read, Recorder, SHAPE } from "../../engine/evaluation/observe.ts";
import { withItem } from "../../engine/step/causes.ts";
import { shownAt, writerOf } from "../../engine/step/evaluate.ts";
import { type Parts, readerOf, type Stepper } from "../../engine/step/stepper.ts";
import type { DisablingValue, TraceStep } from "../../engine/step/trace.ts";

/**
 * Returns a value at the end of `path` whose previous value would enable the step; null if there is none. The previous value
 * must also allow the steps since its change. Otherwise it could not occur there, as with a leader of term 0.
 * `canFinish` says whether the steps after the one with this number can be taken from a state, including `step`.
 */
export function obstacleOf(
  stepper: Stepper,
  path: readonly Parts[],
  step: TraceStep,
  canFinish: (parts: Parts, stepCount: number) => boolean,
): DisablingValue | null {
  const last = path.at(-1)!;
  // An action returns soon after it has read the value that disables it, so try the latest reads first.
  for (const read of readsOf(stepper, last, instancesOf(stepper, step)).reverse()) {
    const writer = writerOf(stepper, path, path.length - 1, read);
    if (writer === 0) continue;
    const earlier = path[writer - 1];
    const canFinishAfter = (stepCount: number): boolean =>
      supposing(() => canFinish(withItem(path[stepCount], read, earlier), stepCount)) === true;
    if (!canFinishAfter(path.length - 1) || !canFinishAfter(writer)) continue;
    const { what, value } = shownAt(stepper, last, read.slot, read.field);
    return { what, value, enabling: shownAt(stepper, earlier, read.slot, read.field).value };
  }
  return null;
}

export function instancesOf({ instances }: Stepper, { actionName }: TraceStep): Instance[] {
  return instances.filter(({ action }) => action.name === actionName);
}

export function readsOf(stepper: Stepper, parts: Parts, instances: readonly Instance[]): Read[] {
  const reads: Read[] = [];
  for (const instance of instances)
    for (const message of messagesFor(instance, readerOf(parts))) {
      const recorder = new Recorder();
      evaluateAction(instance, message, partsOf(readerOf(parts)), recorder);
      reads.push(...recorder.reads);
    }
  return reads.filter(({ field, slot }) => field !== SHAPE && slot < stepper.model.slotCount);
}
