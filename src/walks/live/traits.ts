/** Tells the steps of a library apart by what they do, without knowing its protocol. */
import { is } from "immutable";
import { HIDDEN } from "../../spec/values/value.ts";
import type { Choice, Trait, WalkStep } from "../system.ts";
import { isOfLibrary, type LiveState } from "./live-state.ts";

/** Returns the step's action or type of message, together with the fields that it has changed in its node's view. */
export function changeTrait(
  from: LiveState,
  { choice, to, node }: WalkStep<LiveState>,
  received: unknown,
): Trait {
  const slot = to.shown.findIndex((part, at) => part !== from.shown[at] && isOfLibrary(part));
  const [before, after] = [from.shown[slot], to.shown[slot]];
  const fields =
    isOfLibrary(before) && isOfLibrary(after)
      ? Object.keys(after).filter((name) => name !== HIDDEN && !is(before[name], after[name]))
      : [];
  return { kind: `${nameOf(choice, received)}: ${fields.join()}`, node };
}

/** Returns the type of a message in flight. A fault at its receiver can still affect the delivery. */
export function messageTrait(choice: Choice, received: unknown): Trait {
  return { kind: nameOf(choice, received), node: choice.instance.to };
}

function nameOf({ instance }: Choice, received: unknown): string {
  return isOfLibrary(received) ? String(received.type) : instance.words[0];
}
