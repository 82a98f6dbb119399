/** Hashes only propose that two things are equal. A collision is too rare for a tiny spec, so these tests force one. */
import { expect, test } from "vitest";
import { Dominance } from "../../src/reduce/sets/dominance/dominance.ts";
import { Sketches } from "../../src/reduce/sets/dominance/sketches.ts";
import { hashWithout, united } from "../../src/reduce/sets/expansion.ts";
import {
  ABSENT,
  hashOfList,
  IdMap,
  Lists,
  PairMap,
  Rows,
  TripleCache,
} from "../../src/reduce/sets/tables.ts";
import type { ModelValue } from "../../src/spec/values/ids.ts";
import { modelOf } from "../support/engine.ts";
import { agreed } from "./agreement.ts";

/** Enough to make each table grow. */
const IDS = Array.from({ length: 3000 }, (_, id) => id);

test("rows with the same hash get different ids", () => {
  const colliding = [[1, 358137648], [2, 0], [1]];
  expect(new Set(colliding.map(hashOfList)).size).toBe(1);
  const rows = new Rows();
  expect(colliding.map((row) => rows.intern(row))).toEqual([0, 1, 2]);
});

test("rows keep their ids when the table grows", () => {
  const rows = new Rows();
  for (const id of IDS) rows.intern([id, 7]);
  expect(IDS.map((id) => rows.find([id, 7]))).toEqual(IDS);
  expect(rows.find([7])).toBe(ABSENT);
});

test("a sorted row has exactly its words", () => {
  const rows = new Rows();
  const row = rows.intern([1, 3, 4, 8, 9]);
  expect(IDS.filter((id) => rows.has(row, id))).toEqual([1, 3, 4, 8, 9]);
});

test("maps keep their entries when they grow", () => {
  const [pairs, ids] = [new PairMap(), new IdMap()];
  expect(ids.get(IDS.length)).toBe(ABSENT);
  for (const id of IDS) {
    pairs.set(id & 63, id >> 6, id);
    ids.set(id, id);
  }
  expect(IDS.map((id) => pairs.get(id & 63, id >> 6))).toEqual(IDS);
  expect(IDS.map((id) => ids.get(id))).toEqual(IDS);
});

test("a cache with one slot compares all three keys", () => {
  const cache = new TripleCache(1);
  cache.set(1, 2, 3, 9);
  expect(cache.get(1, 2, 3)).toBe(9);
  expect([cache.get(0, 2, 3), cache.get(1, 0, 3), cache.get(1, 2, 0)]).toEqual([ABSENT, ABSENT, ABSENT]);
});

test("lists that grow in turn do not overwrite each other", () => {
  const lists = new Lists();
  const [even, odd] = [lists.add(), lists.add()];
  for (let word = 0; word < 10; word++) lists.push(word % 2 === 0 ? even : odd, word);
  const start = lists.startOf(even);
  expect([...lists.words.subarray(start, start + lists.lengthOf(even))]).toEqual([0, 2, 4, 6, 8]);
});

/** These sets are masks of their members. */
const MASKS = { union: (one: number, other: number) => one | other };

test("boxes are united only if they differ in one set, and are of one round", () => {
  const boxes = () => [
    [0, 1, 4],
    [0, 2, 4],
  ];
  expect(united(boxes(), MASKS, null)).toEqual([[0, 3, 4]]);
  expect(united(boxes(), MASKS, { roundOf: (box) => box[1] })).toEqual(boxes());
});

test("boxes are not united because their other sets have the same hash", () => {
  const setByHash = new Map<number, number>();
  const hashOf = (set: number): number => hashWithout([0, 0, set], 1);
  let set = 0;
  for (; !setByHash.has(hashOf(set)); set++) setByHash.set(hashOf(set), set);
  const boxes = () => [
    [0, 1, set],
    [0, 2, setByHash.get(hashOf(set))!],
  ];
  expect(united(boxes(), MASKS, null)).toEqual(boxes());
});

type Node = ModelValue<"node">;

/** Each node may choose another one. Many states have the same local states, and differ only in the graph. */
const choices = () =>
  modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const chosen = m.perNode<Node, Node | null>("chosen", nodes, null);
    // A step that spends is global, so each box has one state.
    const turns = m.budget("turns", 3);
    m.action(
      "Choose",
      { i: nodes, j: nodes },
      (s, { i, j }) => i !== j && s.get(chosen, i) === null && s.spend(turns).set(chosen, i, j),
    );
    m.receive("Drop", m.network<{ to: Node }>("net", nodes, { kind: "bag" }), (s) => s);
  });

/** Gives all sets the same sketch. */
class BlindSketches extends Sketches {
  override of(): number {
    return 0;
  }
}

test("without the help of sketches, a box of one state dominates exactly its renamings", () => {
  const { space, store } = agreed(choices()).search;
  const { engine, sets, outboxes } = space;
  const dominance = new Dominance(engine.model, engine.parts, sets, new BlindSketches(engine, sets));
  const stored = IDS.slice(0, store.count).map((index) => store.boxAt(index));
  const mixed = stored.map((box, at) => box.with(1, stored.at(-at)![1]));
  const orbitOf = (box: number[]): string =>
    engine.space.canonicalizer.representative(outboxes.stateOf(box), engine.memory.arena).join();
  // Up to renaming, there are 1 + 1 + 3 + 2 graphs with 0 to 3 edges.
  expect(stored.length).toBe(7);
  for (const large of stored)
    for (const small of [...stored, ...mixed])
      expect(dominance.dominates(large, small)).toBe(orbitOf(large) === orbitOf(small));
});

test("symmetry also renames ids that are no nodes, and messages in outboxes", () => {
  const model = modelOf((m) => {
    const values = m.scalarset("value", 2);
    const nodes = m.scalarset("node", 2);
    const used = m.perNode("used", values, false);
    const held = m.perPair("held", [values, nodes], false);
    const net = m.network<{ type: string; from: Node; to: Node; v: ModelValue<"value"> }>("net", nodes, {
      kind: "fifo",
    });
    m.action(
      "Put",
      { from: nodes, to: nodes, v: values },
      (s, { from, to, v }) =>
        from !== to && !s.get(used, v) && s.set(used, v, true).send(net, { type: "Put", from, to, v }),
    );
    m.receive("Hold", net, "Put", (s, { from, to, v }) =>
      s.set(held, v, to, true).send(net, { type: "Done", from: to, to: from, v }),
    );
  });
  expect(agreed(model).distinct).toBe(5);
});
