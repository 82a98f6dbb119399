/** Turns the values of initial states into states of the engine, one at a time. */
import type { InitialWriter } from "../../spec/model/front-end.ts";
import type { State } from "../../spec/state/state.ts";
import type { TlaValue } from "../values/value.ts";
import { Access, readerOf, taken } from "./access.ts";
import { fallbacksOf, type PartLayout } from "./layout.ts";
import { addWrites, type PartAssignment } from "./views.ts";

export function* initialStates(
  layout: PartLayout,
  blank: State,
  all: readonly (readonly TlaValue[])[],
): Generator<State> {
  const access = new Access(layout, readerOf(layout, blank), false);
  for (const values of all) yield taken(layout, blank, access.stepTo(values));
}

/** The fast path. Returns a function that writes a state, without the variables that it shares with the state before. */
export function writingTo(layout: PartLayout, writer: InitialWriter): (values: readonly TlaValue[]) => void {
  const { splits, parts } = layout;
  const fallbacks = splits.map((): TlaValue | null => null);
  let before: readonly TlaValue[] = [];
  return (values) => {
    for (let index = 0; index < values.length; index++)
      if (values[index] !== before[index]) write(index, values[index]);
    before = values;
    writer.end();
  };

  function write(index: number, value: TlaValue): void {
    const writes: PartAssignment[] = [];
    const fits = addWrites(splits[index], value, null, writes);
    if (fits) for (const one of writes) writer.assign(parts[one[0]].slot, one[1]);
    else for (const { variable, slot } of parts) if (variable.index === index) writer.assign(slot, null);
    if (fits && fallbacks[index] === null) return;
    fallbacks[index] = fits ? null : value;
    writer.assign(layout.fallbacks!.kind.firstSlot, fallbacksOf(fallbacks));
  }
}
