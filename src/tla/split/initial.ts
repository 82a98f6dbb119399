/** Turns the values of initial states into states of the engine, one at a time. */
import type { State } from "../../spec/state/state.ts";
import type { TlaValue } from "../values/value.ts";
import { Access, assigned, readerOf, taken } from "./access.ts";
import type { PartLayout } from "./layout.ts";
import { addWrites, type PartAssignment } from "./views.ts";

/** Yields the initial states. If two consecutive states agree on their first variables, those are written only once. */
export function* initialStates(
  layout: PartLayout,
  blank: State,
  all: readonly (readonly TlaValue[])[],
): Generator<State> {
  const access = new Access(layout, readerOf(layout, blank), false);
  /** `made[i]` is the state in which the variables before index i are assigned. */
  const made = [blank];
  let before: readonly TlaValue[] = [];
  for (const values of all) {
    let index = 0;
    while (index < values.length && values[index] === before[index]) index++;
    for (; index < values.length; index++) {
      const writes: PartAssignment[] = [];
      if (!addWrites(layout.splits[index], values[index], null, writes)) break;
      made[index + 1] = assigned(layout, made[index], writes);
    }
    const fits = index === values.length;
    before = fits ? values : [];
    yield fits ? made[index] : taken(layout, blank, access.stepTo(values));
  }
}
