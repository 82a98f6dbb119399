/** The data structures of the compact search, against plain enumeration. */
import { expect, test } from "vitest";
import { Diagrams } from "../../../../src/reduce/rounds/compact/diagrams.ts";
import { placementsOf } from "../../../../src/reduce/rounds/compact/placements.ts";
import { ascending } from "../../../../src/reduce/rounds/renumbering/numbers.ts";
import { NONE } from "../../../../src/reduce/sets/local-sets.ts";
import { chooser } from "../../combinations/watch.ts";

function tuplesOf([first, ...others]: readonly (readonly number[])[]): number[][] {
  return first === undefined
    ? [[]]
    : tuplesOf(others).flatMap((rest) => first.map((value) => [value, ...rest]));
}

test.for([0, 1, 2, 3])(
  "placements have each order once, if %d of three nodes are deposed",
  (deposedCount) => {
    const stored = [70, 120];
    const nodes = [0, 1, 2].map((slot) => ({
      slot,
      earliest: slot === 1 ? 70 : 0,
      isDeposed: slot < deposedCount,
    }));
    const numbers = [0, 1, 2, 3, 70, 81, 82, 83, 120, 131, 132, 133];
    const orderOf = (rounds: readonly number[]): string =>
      [...stored, ...rounds].map((round) => ascending([0, ...stored, ...rounds]).indexOf(round)).join();
    const possible = tuplesOf(
      nodes.map(({ earliest }) => numbers.filter((round) => round >= earliest)),
    ).filter((rounds) => new Set([0, ...rounds.slice(0, deposedCount)]).size > deposedCount);
    const found = placementsOf(nodes, stored, 0)!.map((placement) =>
      orderOf(nodes.map(({ slot }) => placement.get(slot)!)),
    );
    expect(found.sort()).toEqual([...new Set(possible.map(orderOf))].sort());
  },
);

test("six nodes have too many placements", () => {
  const nodes = [0, 1, 2, 3, 4, 5].map((slot) => ({ slot, earliest: 0, isDeposed: false }));
  expect(placementsOf(nodes.slice(1), [], 0)).toHaveLength(1082);
  expect(placementsOf(nodes, [], 0)).toBeNull();
});

test("a diagram covers and widens like a set of sorted tuples", () => {
  const values = [0, 1, 2, 3, 4, 5];
  const diagrams = new Diagrams();
  const known = new Set<string>();
  const textsOf = (lists: number[][]): string[] => tuplesOf(lists).map((tuple) => tuple.sort().join());
  const isKnown = (lists: number[][]): boolean => textsOf(lists).every((text) => known.has(text));
  let union = NONE;
  for (let seed = 0; seed < 60; seed++) {
    const lists = [0, 1, 2].map((at) =>
      ascending(["one", "other"].map((name) => chooser(seed, at)(name, values.length))),
    );
    const choices = lists.map((list) => diagrams.choices.intern(list));
    expect(diagrams.covers(union, choices)).toBe(isKnown(lists));
    union = diagrams.union(union, diagrams.product(choices));
    for (const text of textsOf(lists)) known.add(text);
    expect(diagrams.choices.list(diagrams.widest(union, choices.slice(1)))).toEqual(
      values.filter((value) => isKnown(lists.with(0, [value]))),
    );
  }
});
