import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DisabledGroups } from "../../../src/engine/transitions/disabled-groups.ts";

const GROUPS = 70;
const LOCATIONS = 3;

function passedOver(disabled: DisabledGroups, ids: readonly number[]): number[] {
  const masks = [0, 1, 2].map((word) => {
    const found = new Int32Array(2);
    const everywhere = disabled.inAll(Int32Array.from([0, 0, 0, ...ids]), 2, word, found);
    expect(everywhere).toBe(found[0]! & found[1]!);
    return found[1]!;
  });
  return Array.from({ length: 32 * masks.length }, (_, group) => group).filter(
    (group) => (masks[group >>> 5]! & (1 << (group & 31))) !== 0,
  );
}

/** 70 groups have three words of 32 bits: those after the last stand for none, and are never to be looked up. */
const NO_GROUPS = Array.from({ length: 96 - GROUPS }, (_, n) => GROUPS + n);

test("a group is skipped only if the state has the part that disables it", async () => {
  const part = fc.nat({ max: 40 });
  const note = fc.record({
    group: fc.nat({ max: GROUPS - 1 }),
    location: fc.nat({ max: LOCATIONS - 1 }),
    part: fc.option(part, { freq: 20 }),
  });
  const state = fc.tuple(part, part, part);
  await fc.assert(
    fc.property(fc.array(note), fc.array(state), (notes, states) => {
      const disabled = new DisabledGroups(GROUPS, LOCATIONS);
      for (const { group, location, part } of notes)
        if (part === null) disabled.noteAlways(group);
        else disabled.note(location, part, group);
      for (const ids of states) {
        const expected = notes.filter(({ location, part }) => part === null || ids[location] === part);
        expect(passedOver(disabled, ids)).toEqual([
          ...[...new Set(expected.map(({ group }) => group))].sort((a, b) => a - b),
          ...NO_GROUPS,
        ]);
      }
    }),
  );
});

test("stores nothing beyond its capacity, so those groups are looked up", () => {
  const disabled = new DisabledGroups(GROUPS, LOCATIONS);
  disabled.note(0, 2 ** 26, 1);
  disabled.note(0, 5, 2);
  expect(passedOver(disabled, [2 ** 26, 0, 0])).toEqual(NO_GROUPS);
  expect(passedOver(disabled, [5, 0, 0])).toEqual([2, ...NO_GROUPS]);
});
