/** A split by fixed keys fails when the Map gains a key, and the search then restarts a second time. */
import { Map } from "immutable";
import { expect, test } from "vitest";
import { SplitWanted } from "../../../src/engine/split/split-wanted.ts";
import { explore, modelOf } from "../../support/engine.ts";

function search(initial: Map<number, number>) {
  const model = modelOf((m) => {
    const blocks = m.cell("blocks", initial);
    const left = m.budget("left", 3);
    m.action("Add", { n: [1, 2, 3] }, (s, { n }) =>
      s.spend(left).update(blocks, (all) => all.set(s.left(left), n)),
    );
  });
  return explore(model, { deadlock: false, splitFrom: 5 });
}

test("a Map that gains a key in each step stays whole, and one with fixed keys is split", () => {
  expect(search(Map()).violations).toEqual([]);
  expect(() => search(Map([1, 2, 3].map((key) => [key, 0])))).toThrow(SplitWanted);
});
