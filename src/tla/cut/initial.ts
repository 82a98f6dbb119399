/** Turns the values of initial states into states of the engine, one at a time. */
import { State } from "../../spec/state.ts";
import type { Value } from "../values/value.ts";
import { Access, assigned, type Made, readerOf, taken } from "./access.ts";
import type { Layout } from "./layout.ts";
import { addWrites, type Write } from "./views.ts";

/** Most states differ from the one before in their last variables alone, and share the assignments of the others with it. */
export function* initialStates(
  layout: Layout,
  blank: State,
  all: readonly (readonly Value[])[],
): Generator<State> {
  const access = new Access(layout, readerOf(layout, blank), false);
  const source = State.sourceOfReturned(blank);
  /** By variable: the assignments of those before it. */
  const made: Made[] = [null];
  let before: readonly Value[] = [];
  for (const values of all) {
    let index = 0;
    while (index < values.length && values[index] === before[index]) index++;
    for (; index < values.length; index++) {
      const writes: Write[] = [];
      if (!addWrites(layout.cuts[index]!, values[index]!, null, writes)) break;
      made[index + 1] = assigned(layout, made[index]!, writes);
    }
    const fits = index === values.length;
    before = fits ? values : [];
    yield fits ? new State(source, made[index]) : taken(layout, blank, access.stepTo(values));
  }
}
