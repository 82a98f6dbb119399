/** Turns a path with real round numbers into waypoints: the last state of each round. */
import type { BoxSpace } from "../../box-space.ts";
import type { Clock } from "../clock.ts";
import { leavesOf, type Waypoint, type Wish } from "../confirm/waypoint.ts";
import { leavesOfFields } from "../confirm/waypoints.ts";
import { fieldsOf } from "../fields.ts";

export function boundedWaypointsOf(
  path: readonly Int32Array[],
  space: BoxSpace,
  clock: Clock,
  keptFields: ReadonlySet<string>,
): Waypoint[] {
  const rounds = path.map((state) =>
    Math.max(...clock.variable.slots.map((slot) => clock.ofRecord(state[slot]))),
  );
  return path.flatMap((state, at) =>
    rounds[at + 1] === rounds[at]
      ? []
      : { round: rounds[at], wishes: wishesOf(state, space, clock, keptFields) },
  );
}

function wishesOf(
  state: Int32Array,
  { engine }: BoxSpace,
  clock: Clock,
  keptFields: ReadonlySet<string>,
): Map<number, Wish> {
  const { model, parts } = engine;
  const wishes = new Map<number, Wish>();
  for (const slot of clock.variable.slots) {
    const fields = fieldsOf(parts.value(clock.variable.ordinal, state[slot]));
    wishes.set(slot, {
      needed: leavesOfFields(fields.filter(([name]) => keptFields.has(name))),
      hints: leavesOfFields(fields.filter(([name]) => !keptFields.has(name))),
    });
  }
  for (const { role, ordinal, firstSlot } of model.variables) {
    if (role !== "budget" && role !== "history") continue;
    const given = parts.value(ordinal, state[firstSlot]);
    wishes.set(firstSlot, {
      needed: leavesOf(role === "budget" ? Math.floor(given as number) : given),
      hints: new Map(),
    });
  }
  return wishes;
}
