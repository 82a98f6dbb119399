/**
 * Implements `m.hides`. A thread records that a property has read a field that a shortcut changes, and
 * check/shortcuts/testing-search.ts then repeats the check without that shortcut.
 */
import { type Observation, observe } from "../doubts.ts";
import type { StateVariable } from "../state/state-variable.ts";

/** The fields of a variable that a shortcut changes. It also changes every other variable. */
export interface HiddenFields {
  readonly shortcut: string;
  readonly variable: StateVariable;
  readonly fields: readonly string[];
}

export interface HiddenRead {
  readonly shortcut: string;
  readonly property: string;
}

/** Starts the name of an observation. The rest is a HiddenRead in JSON. */
const PREFIX = "\u0000hidden read ";

/** Records the shortcuts that these reads of a property can observe. A read without a field is one of the whole value. */
export function observeHiddenReads(
  property: string,
  hidden: readonly HiddenFields[],
  reads: readonly { readonly slot: number; readonly field: string | null }[],
): void {
  for (const { shortcut, variable, fields } of hidden) {
    const isObserved = reads.some(({ slot, field }) => {
      if (slot < variable.firstSlot || slot >= variable.firstSlot + variable.slotCount) return true;
      return field === null ? fields.length > 0 : fields.includes(field);
    });
    if (!isObserved) continue;
    const name = PREFIX + JSON.stringify({ shortcut, property } satisfies HiddenRead);
    observe(`used ${name}`, { type: "used", name });
  }
}

/** Returns the recorded reads, in an order that does not depend on the workers. */
export function hiddenReadsIn(observations: readonly Observation[]): HiddenRead[] {
  return observations
    .flatMap((one) => (one.type === "used" && one.name.startsWith(PREFIX) ? one.name : []))
    .sort()
    .map((name) => JSON.parse(name.slice(PREFIX.length)) as HiddenRead);
}
