/** Tells a step that a repaired spec refuses from one that no state could take, because its ids or arguments have changed. */

import { actionText } from "../../../engine/step/step-text.ts";
import type { Stepper } from "../../../engine/step/stepper.ts";
import { membersOf, nameOfId } from "../../../spec/values/ids.ts";

export function isStale(step: string, { instances, model }: Stepper): boolean {
  const ids = model.idSets.flatMap((set) => membersOf(set).map(nameOfId));
  return !instances.some((instance) => {
    const { name, receive, computed, call } = instance.action;
    if (step !== name && !step.startsWith(`${name}(`)) return false;
    // The arguments of a TLA+ action are known only in a state.
    if (call !== undefined || model.frontEnd !== null) return true;
    if (receive !== null) {
      const ends = step.slice(name.length + 1, -1).split("->");
      return ends.every((end) => ids.includes(end));
    }
    const fixed = actionText(instance, instance.bound);
    if (computed.length === 0) return step === fixed;
    return step.startsWith(fixed === name ? `${name}(` : `${fixed.slice(0, -1)}, `);
  });
}
