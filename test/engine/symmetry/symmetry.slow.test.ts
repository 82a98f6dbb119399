/** Symmetry reduction merges all states that differ by a renaming of interchangeable ids, and only those. */

import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import { describe, expect, test } from "vitest";
import twoPhaseCommit from "../../../specs/classic/two-phase-commit.ts";
import { STOP } from "../../../src/engine/stop.ts";
import { CONTROL } from "../../../src/engine/store/memory.ts";
import type { ParameterValue } from "../../../src/spec/parameters.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { type Explored, explore, memoryFor, modelOf } from "../../support/engine.ts";
import { Oracle } from "../../support/oracle.ts";

function distinct(nodes: ParameterValue, symmetry = true): number {
  const model = twoPhaseCommit.instantiate(twoPhaseCommit.resolve({ nodes }));
  return explore(model, { symmetry }).distinct;
}

test("three resource managers without symmetry: the published count", () => {
  expect(distinct(3, false)).toBe(288);
});

test("five resource managers: every orbit once", () => {
  // 665 is what a choice of representatives gives that is not canonical.
  expect(distinct(5)).toBe(314);
});

test("nine resource managers: 9! renamings are not tried one by one", () => {
  expect(distinct(9)).toBe(2232);
});

const range = (count: number): number[] => Array.from({ length: count }, (_, n) => n);

function permutations<T>(items: readonly T[]): T[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, at) => permutations(items.toSpliced(at, 1)).map((rest) => [first, ...rest]));
}

/** Pseudorandom whole numbers below a limit, the same in every run. */
function randomly(seed: number): (limit: number) => number {
  let state = seed;
  return (limit) => {
    state = (Math.imul(state, 0x41c64e6d) + 0x3039) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

function shuffled<T>(items: readonly T[], random: (limit: number) => number): T[] {
  const rest = [...items];
  return items.map(() => rest.splice(random(rest.length), 1)[0]!);
}

type Node = ModelValue<"node">;
type Datum = ModelValue<"value">;

/** Nodes and values that refer to each other; what a structure does not mention is empty. */
interface Structure {
  /** Whom each node points at: in its own part, by messages, or by pairs in one cell. */
  readonly points?: readonly (readonly number[])[];
  readonly by?: "part" | "message" | "cell";
  /** The nodes that each value belongs to. */
  readonly owners?: readonly (readonly number[])[];
}

/** A model whose initial states are these structures, each under the names that it comes with; nothing happens. */
function modelWith(
  nodeCount: number,
  valueCount: number,
  states: (
    nodes: readonly Node[],
    values: readonly Datum[],
  ) => Iterable<[Structure, readonly Node[], readonly Datum[]]>,
) {
  return modelOf((m) => {
    const nodes = m.scalarset("node", nodeCount);
    const values = m.scalarset("value", valueCount);
    const peers = m.perNode("peers", nodes, ImmutableSet<Node>());
    const owners = m.perNode("owners", values, ImmutableSet<Node>());
    const pairs = m.cell("pairs", ImmutableMap<Node, ImmutableSet<Node>>());
    const sent = m.network<{ type: "Hello"; from: Node; to: Node }>("sent", nodes, { kind: "bag" });
    const stateOf = (from: State, it: Structure, node: readonly Node[], value: readonly Datum[]): State => {
      let s = from;
      (it.points ?? []).forEach((targets, n) => {
        const others = targets.map((at) => node[at]!);
        if (it.by === "cell") s = s.update(pairs, (all) => all.set(node[n]!, ImmutableSet(others)));
        else if (it.by === "message")
          for (const to of others) s = s.send(sent, { type: "Hello", from: node[n]!, to });
        else s = s.set(peers, node[n]!, ImmutableSet(others));
      });
      (it.owners ?? []).forEach((those, n) => {
        s = s.set(owners, value[n]!, ImmutableSet(those.map((at) => node[at]!)));
      });
      return s;
    };
    m.initial((s, arrange) =>
      Array.from(states(arrange(nodes), arrange(values)), ([it, node, value]) => stateOf(s, it, node, value)),
    );
  });
}

const found = (model: ReturnType<typeof modelOf>): Explored =>
  explore(model, { deadlock: false, crossCheck: false });

const pointing = (count: number, isPointing: (i: number, j: number) => boolean) =>
  range(count).map((i) => range(count).filter((j) => isPointing(i, j)));
const ring = (count: number) => pointing(count, (i, j) => (i + 1) % count === j);
const cube = pointing(8, (i, j) => [1, 2, 4].includes(i ^ j));

describe("all renamings of a regular structure are one state", () => {
  const structures: [string, Structure, number, number][] = [
    ...range(5).map((n): [string, Structure, number, number] => [
      `a ring of ${n + 3}`,
      { points: ring(n + 3) },
      n + 3,
      1,
    ]),
    [
      "a ring of 5 that looks both ways",
      { points: pointing(5, (i, j) => [1, 4].includes((i + 5 - j) % 5)) },
      5,
      1,
    ],
    ["a ring of 5 in one cell", { points: ring(5), by: "cell" }, 5, 1],
    ["a ring of 5 by messages", { points: ring(5), by: "message" }, 5, 1],
    [
      "two rings of 3",
      { points: pointing(6, (i, j) => (i < 3 ? (i + 1) % 3 : 3 + (((i % 3) + 1) % 3)) === j) },
      6,
      1,
    ],
    ["rings of 2 and 3", { points: [[1], [0], [3], [4], [2]] }, 5, 1],
    ["5 nodes that all point at each other", { points: pointing(5, (i, j) => i !== j) }, 5, 1],
    ["K33", { points: pointing(6, (i, j) => i % 2 !== j % 2) }, 6, 1],
    ["K33 by messages", { points: pointing(6, (i, j) => i % 2 !== j % 2), by: "message" }, 6, 1],
    ["a value for each node", { owners: range(4).map((n) => [n]) }, 4, 4],
    ["a ring of nodes and values", { owners: range(4).map((n) => [n, (n + 1) % 4]) }, 4, 4],
    [
      "a ring of nodes, and values apart from it",
      {
        points: ring(4),
        owners: [
          [0, 1],
          [2, 3],
        ],
      },
      4,
      2,
    ],
  ];

  test.each(structures)("%s", (_, structure, nodeCount, valueCount) => {
    const model = modelWith(nodeCount, valueCount, function* (nodes, values) {
      const random = randomly(5);
      const orders = nodeCount > 6 ? range(300).map(() => shuffled(nodes, random)) : permutations(nodes);
      for (const node of orders) for (const value of permutations(values)) yield [structure, node, value];
    });
    expect(found(model).distinct).toBe(1);
  });

  test("a cube, and eight nodes that are almost one", () => {
    // Two edges of one face replaced by its diagonals: still three neighbours each, another structure.
    const twisted = cube.map((others) => [...others]);
    for (const [i, from, to] of [
      [0, 1, 3],
      [3, 2, 0],
      [1, 0, 2],
      [2, 3, 1],
    ] as const)
      twisted[i]![twisted[i]!.indexOf(from)] = to;
    const model = modelWith(8, 1, function* (nodes, values) {
      const random = randomly(1);
      for (let n = 0; n < 200; n++)
        yield [{ points: n % 2 === 0 ? cube : twisted }, shuffled(nodes, random), values];
    });
    expect(found(model).distinct).toBe(2);
  });
});

describe("few orders are tried", () => {
  // Each order after the first one shows renamings that change nothing and did not follow from those known: a longer
  // chain of groups, each in the next. One in which the last has n members is at most log2(n) long.
  test.each<[string, readonly number[][], number]>([
    ["a ring of 12", ring(12), 12],
    ["a ring of 12 that looks both ways", pointing(12, (i, j) => [1, 11].includes((i + 12 - j) % 12)), 24],
    ["six pairs", pointing(12, (i, j) => (i ^ 1) === j), 2 ** 6 * 720],
    ["four rings of 3", pointing(12, (i, j) => i - (i % 3) + ((i + 1) % 3) === j), 3 ** 4 * 24],
  ])("%s", (_, points, renamings) => {
    const model = modelWith(12, 1, function* (nodes, values) {
      const random = randomly(4);
      for (let n = 0; n < 20; n++) yield [{ points }, shuffled(nodes, random), values];
    });
    const { ties, distinct } = found(model);
    expect(distinct).toBe(1);
    expect(ties.seen).toBe(20);
    expect(ties.tried).toBeLessThanOrEqual(20 * (1 + Math.floor(Math.log2(renamings))));
  });
});

test("a search that has to end does not break the ties that are left", () => {
  let control: Int32Array = new Int32Array(0);
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 5);
    const next = m.perNode<Node, Node | null>("next", nodes, null);
    m.initial((s, arrange) => {
      const ids = arrange(nodes);
      return ring(5).reduce((to, [n], i) => to.set(next, ids[i]!, ids[n!]!), s);
    });
    m.action("Skip", { i: nodes }, (s, { i }) => {
      control[CONTROL.interrupt] = STOP.interrupt;
      return s.set(next, i, s.get(next, s.get(next, i)!));
    });
  });
  const memory = memoryFor(model);
  control = memory.control;
  expect(explore(model, {}, memory)).toMatchObject({
    stop: STOP.interrupt,
    generated: 1,
    distinct: 1,
    queued: 1,
  });
});

describe("as many states as there are structures up to renaming", () => {
  /** All ways for `count` nodes to have one of the given choices each. */
  function* each<T>(count: number, choices: readonly T[]): Generator<T[]> {
    if (count === 0) yield [];
    else for (const rest of each(count - 1, choices)) for (const choice of choices) yield [...rest, choice];
  }
  const subsets = (count: number): number[][] =>
    range(2 ** count).map((bits) => range(count).filter((n) => (bits >>> n) & 1));

  test.each([
    [3, 7],
    [4, 19],
    [5, 47],
  ])("%d nodes that point at one each: %d (OEIS A001372)", (count, expected) => {
    const model = modelWith(count, 1, function* (nodes, values) {
      for (const points of each(
        count,
        range(count).map((n) => [n]),
      ))
        yield [{ points }, nodes, values];
    });
    expect(found(model).distinct).toBe(expected);
  });

  test.each(["part", "message", "cell"] as const)(
    "3 nodes that point at any, by %s: 104 (OEIS A000595)",
    (by) => {
      const model = modelWith(3, 1, function* (nodes, values) {
        for (const points of each(3, subsets(3))) yield [{ points, by }, nodes, values];
      });
      // In a cell a node that points at none is a key without members.
      expect(found(model).distinct).toBe(104);
    },
  );

  test("3 values that belong to any of 4 nodes: 87 (OEIS A028657)", { tags: "costly" }, () => {
    const model = modelWith(4, 3, function* (nodes, values) {
      for (const owners of each(3, subsets(4))) yield [{ owners }, nodes, values];
    });
    expect(found(model).distinct).toBe(87);
  });

  test("random structures of two sets: as many as brute force tells apart", () => {
    const random = randomly(2);
    const some = (count: number): number[][] =>
      range(count).map(() => range(4).filter(() => random(3) === 0));
    const structures: Structure[] = range(50).map(() => ({
      points: some(4),
      by: (["part", "message", "cell"] as const)[random(3)]!,
      owners: some(2),
    }));
    const model = modelWith(4, 2, function* (nodes, values) {
      const renamed = randomly(3);
      for (const it of structures)
        for (let n = 0; n < 3; n++) yield [it, shuffled(nodes, renamed), shuffled(values, renamed)];
    });
    const options = { symmetry: true, depthMax: 0, keepGoing: true, deadlock: false };
    const oracle = new Oracle(model, { depthMax: 0, statesMax: Number.POSITIVE_INFINITY });
    expect(found(model).distinct).toBe(oracle.expected(options).distinct);
  });
});
