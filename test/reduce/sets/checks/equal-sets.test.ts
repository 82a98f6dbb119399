/** Properties that read many nodes: the symmetry within a set of states, and the explanation if that does not help. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import { EqualSets } from "../../../../src/reduce/sets/checks/equal-sets.ts";
import type { Box } from "../../../../src/reduce/sets/local-sets.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import type { ModelValue } from "../../../../src/spec/values/ids.ts";
import { modelOf } from "../../../support/engine.ts";
import { searched } from "../../reduced.ts";

type Node = ModelValue<"node">;

const Replica = Record({ stored: 0, friend: null as Node | null });

/** A primary streams `writes` entries to the other nodes. */
function declareCopies(m: Model, nodeCount: number, writes: number) {
  const nodes = m.scalarset("node", nodeCount);
  const replica = m.perNode("replica", nodes, Replica());
  const net = m.network<{ from: Node; to: Node; index: number }>("net", nodes, { kind: "fifo" });
  const starts = m.budget("starts", 1);
  const lengths = Array.from({ length: writes }, (_, at) => at + 1);
  m.action("Write", { from: nodes }, (s, { from }) => {
    const toOthers = (length: number) => nodes.others(from).map((to) => ({ from, to, index: length }));
    return lengths.reduce((next, length) => next.send(net, toOthers(length)), s.spend(starts));
  });
  m.receive("Store", net, (s, { to, index }) => s.update(replica, to, (me) => me.set("stored", index)));
  return { nodes, replica };
}

/** `isFine` gets the number of nodes with each length. */
function counting(nodeCount: number, isFine: (counts: string) => boolean): Model {
  return modelOf((m) => {
    const { nodes, replica } = declareCopies(m, nodeCount, 4);
    m.invariant("Counted", (s) =>
      isFine([0, 1, 2, 3, 4].map((length) => nodes.count((i) => s.get(replica, i).stored === length)).join()),
    );
  });
}

test("an invariant sees every distribution of seven replicas, but few of their 5^7 combinations", () => {
  const seen: string[] = [];
  const { whySlow } = searched(
    counting(8, (counts) => seen.push(counts) > 0),
    { audit: false },
  );
  // 11 choose 4.
  expect(new Set(seen).size).toBe(330);
  // A new branch of a decision tree costs one more call, on a state that need not be sorted.
  expect(seen.length).toBeLessThan(3 * 330);
  expect(whySlow).toBe("");
});

test("a violation among the sorted states has a trace", () => {
  const { violations } = searched(
    counting(6, (counts) => counts !== "1,0,1,1,3"),
    { audit: false },
  );
  expect(violations.map(({ trace }) => trace.length - 1)).toEqual([1 + 2 + 3 + 3 * 4]);
});

test("without symmetry, the search names the invariant", () => {
  const { whySlow } = searched(
    counting(6, () => true),
    { audit: false, symmetry: false },
  );
  expect(whySlow).toContain("much of its time on Counted");
});

type More = (m: Model, declared: ReturnType<typeof declareCopies>) => void;

const DIFFERENCES: [string, More][] = [
  [
    "a cell names a node",
    (m, { nodes }) => {
      const chosen = m.cell<Node | null>("chosen", null);
      m.action("Choose", { i: nodes }, (s, { i }) => s.get(chosen) === null && s.set(chosen, i));
    },
  ],
  [
    "a field names a node",
    (m, { nodes, replica }) =>
      m.action("Befriend", { i: nodes, j: nodes }, (s, { i, j }) => {
        const me = s.get(replica, i);
        return me.stored === 1 && s.set(replica, i, me.set("friend", j));
      }),
  ],
];

test.for(DIFFERENCES)("each state has a sorted renaming in its box, if %s", ([, more]) => {
  const model = modelOf((m) => {
    const declared = declareCopies(m, 4, 1);
    more(m, declared);
    const other = Replica({ stored: 9 });
    m.invariant("Whole", { i: declared.nodes }, (s, { i }) => !s.get(declared.replica, i).equals(other));
  });
  const { space, store } = searched(model, { audit: false }).search;
  const { engine, sets, outboxes } = space;
  const orbitOf = (state: Box): string =>
    engine.space.canonicalizer.representative(outboxes.stateOf(state), engine.memory.arena).join();
  let skippedCount = 0;
  for (let index = 0; index < store.count; index++) {
    const box = store.boxAt(index);
    let states: Box[] = [[]];
    for (const set of box)
      states = states.flatMap((start) =>
        sets.sets.list(set).map((local) => [...start, sets.singleton(local)]),
      );
    const sorted = states.filter(new EqualSets(space).sortedTest(engine.checks.all[0], box));
    expect(new Set(sorted.map(orbitOf))).toEqual(new Set(states.map(orbitOf)));
    skippedCount += states.length - sorted.length;
  }
  expect(skippedCount).toBeGreaterThan(0);
});

test("a step property is asked about every combination, because its reads decide which steps it skips", () => {
  const seen = new Set<string>();
  const model = modelOf((m) => {
    const { nodes, replica } = declareCopies(m, 5, 3);
    m.stepProperty(
      "Reads",
      (s) => {
        const lengths: number[] = [];
        nodes.every((i) => lengths.push(s.get(replica, i).stored) > 0);
        return seen.add(lengths.join()).size > 0;
      },
      { except: ["Store"] },
    );
  });
  searched(model, { audit: false });
  expect(seen.size).toBe(4 ** 4);
});

test("the symmetry of one box is not used for the next", () => {
  const seen = new Set<string>();
  const model = modelOf((m) => {
    const { nodes, replica } = declareCopies(m, 5, 3);
    const chosen = m.cell<Node | null>("chosen", null);
    m.action("Choose", { i: nodes }, (s, { i }) => s.get(replica, i).stored === 3 && s.set(chosen, i));
    m.invariant("Counted", (s) => {
      const counts = [0, 1, 2, 3].map((length) => nodes.count((i) => s.get(replica, i).stored === length));
      return s.get(chosen) === null || seen.add(counts.join()).size > 0;
    });
  });
  searched(model, { audit: false });
  // The other three replicas have 6 choose 3 distributions.
  expect(seen.size).toBe(20);
});
