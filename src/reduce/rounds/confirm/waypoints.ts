/** Turns a path of a relaxed search into waypoints. Its rounds get real numbers, without gaps. */
import { fieldsOf } from "../fields.ts";
import type { RenumberingContext } from "../renumbering/frame.ts";
import { ascending, LAGGING, type Numbering, OPEN } from "../renumbering/numbers.ts";
import type { Renumbering } from "../renumbering/renumbering.ts";
import { type Leaves, leavesOf, type Waypoint, type Wish } from "./waypoint.ts";

export function waypointsOf(
  path: readonly Int32Array[],
  renumbering: Renumbering,
  keptFields: ReadonlySet<string>,
): Waypoint[] {
  const { frame } = renumbering;
  const isClosed = (state: Int32Array): boolean => renumbering.isClosed(renumbering.roundOf(state));
  const waypoints: Waypoint[] = [];
  let round = frame.numbers.initial;
  let numbering: Numbering = new Map();
  for (const [at, state] of path.entries()) {
    const next = path.at(at + 1);
    if (next !== undefined && (isClosed(state) || !isClosed(next))) continue;
    waypoints.push({ round, wishes: wishesOf(state, numbering, frame, keptFields) });
    if (next !== undefined) numbering = afterClosing(numbering, state, next, frame).set(OPEN, ++round);
  }
  return waypoints;
}

/** Closing keeps the order of the rounds that are still stored. */
export function afterClosing(
  numbering: Numbering,
  open: Int32Array,
  closed: Int32Array,
  frame: RenumberingContext,
): Map<number, number> {
  const lagging = open.slice();
  for (const slot of frame.clock.variable.slots) lagging[slot] = frame.lagging(slot, open[slot]);
  const [before, after] = [lagging, closed].map((state) =>
    ascending(frame.roundsIn(state)).filter((round) => round !== LAGGING),
  );
  return new Map(after.map((round, at) => [round, numbering.get(before[at]) ?? round]));
}

function wishesOf(
  state: Int32Array,
  numbering: Numbering,
  frame: RenumberingContext,
  keptFields: ReadonlySet<string>,
): Map<number, Wish> {
  const { space, clock, occurrences, definition, roundField } = frame;
  const { model, parts } = space.engine;
  const wishes = new Map<number, Wish>();
  const isNeeded = ([name]: [string, unknown]): boolean => keptFields.has(name) && name !== roundField;
  space.trees.makeRoom();
  for (const slot of clock.variable.slots) {
    const fields = fieldsOf(parts.value(clock.variable.ordinal, occurrences.record(state[slot], numbering)));
    const hints = clock.ofRecord(state[slot]) === LAGGING ? [] : fields.filter((field) => !isNeeded(field));
    wishes.set(slot, { needed: leavesOfFields(fields.filter(isNeeded)), hints: leavesOfFields(hints) });
  }
  for (const variable of model.variables) {
    const { role, ordinal, firstSlot } = variable;
    const wish = (given: unknown): void =>
      void wishes.set(firstSlot, { needed: leavesOf(given), hints: new Map() });
    if (role === "budget") wish(Math.floor(parts.value(ordinal, state[firstSlot]) as number));
    if (role === "history" && !definition.byRound.includes(variable))
      wish(parts.value(ordinal, occurrences.history(variable).whole.renumbered(state[firstSlot], numbering)));
  }
  return wishes;
}

function leavesOfFields(fields: readonly [string, unknown][]): Leaves {
  return new Map(fields.flatMap(([name, member]) => [...leavesOf(member, `.${name}`)]));
}
