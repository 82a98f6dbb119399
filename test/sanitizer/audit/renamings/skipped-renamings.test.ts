/** The audit skips renamings that can show nothing new. Each spec here is asymmetric under only a few renamings. */
import { List, Map, Set } from "immutable";
import { expect, test } from "vitest";
import { ScalarsetMembers } from "../../../../src/engine/symmetry/permutation.ts";
import { type Model, type ModelValue, register, value } from "../../../../src/index.ts";
import { arrangementCount, arrangements } from "../../../../src/sanitizer/audit/renamings/alike-ids.ts";
import { Unordered } from "../../../../src/spec/values/unordered.ts";
import { explore, modelOf } from "../../../support/engine.ts";

type Node = ModelValue<"node">;

const ASYMMETRIC = /is not symmetric: it treats \w+ and \w+ differently/;

const search = (declare: (m: Model) => void) =>
  explore(modelOf(declare), { deadlock: false, crossCheck: false });

/** Declares nodes that take the tickets 1 to `count`, one after the other. The other nodes keep 0. */
function tickets(m: Model, size: number, count: number) {
  const nodes = m.scalarset("node", size);
  const ticket = m.perNode("ticket", nodes, 0);
  const taken = m.cell("taken", 0);
  m.action("Take", { i: nodes }, (s, { i }) => {
    const next = s.get(taken) + 1;
    return next <= count && s.get(ticket, i) === 0 && s.set(ticket, i, next).set(taken, next);
  });
  return { nodes, ticket };
}

test("the arrangements are exactly the permutations that keep alike ids in order", () => {
  const model = modelOf((m) => {
    tickets(m, 5, 1);
    m.scalarset("client", 3);
  });
  const names = new ScalarsetMembers(model.idSets, true);
  const classes = [[0, 3], [1, 2, 4], [5, 7], [6]];
  const expected = Array.from({ length: names.order }, (_, rank) => names.permutationOf(rank))
    .filter(({ to }) => classes.every((ids) => ids.every((id, at) => at === 0 || to[ids[at - 1]] < to[id])))
    .map(({ rank }) => rank);
  const ranks = arrangements(names, classes).map((to) => names.rank(to));
  expect(ranks[0]).toBe(0);
  expect(ranks.sort((a, b) => a - b)).toEqual(expected);
  expect(arrangementCount(names, classes)).toBe(30);
});

test.each(["02010", "30102", "24031", "0301020", "2000301"])(
  "an invariant that fails only for the tickets %s is refused",
  (bad) => {
    const declare = (text: string) => (m: Model) => {
      const { nodes, ticket } = tickets(m, bad.length, bad.replaceAll("0", "").length);
      m.invariant("Other", (s) => nodes.reduce((all, i) => all + s.get(ticket, i), "") !== text);
    };
    expect(() => search(declare(bad))).toThrow(ASYMMETRIC);
    expect(search(declare("")).violations).toEqual([]);
  },
);

test.each([0, 1, 2, 3, 4])("ids that differ only in the result are not alike: position %i", (at) => {
  const declare = (m: Model): void => {
    const nodes = m.scalarset("node", 5);
    const picked = m.cell<Node | null>("picked", null);
    m.action("Pick", (s) => s.set(picked, nodes[at]));
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

test.each([0, 1, 2, 3])("ids whose slots only a renaming reads are not alike: position %i", (at) => {
  const declare = (m: Model): void => {
    const { nodes, ticket } = tickets(m, 5, 2);
    m.invariant("Apart", (s) => s.get(ticket, nodes[at]) !== 1 || s.get(ticket, nodes[at + 1]) !== 2);
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

test.each([0, 1, 2, 3, 4])("the rotations find an id that was picked unnoticed: position %i", (at) => {
  const declare = (m: Model): void => {
    const nodes = m.scalarset("node", 5);
    const leader = m.cell<Node | null>("leader", null);
    m.action("Lead", { i: nodes }, (s, { i }) => s.set(leader, i));
    m.invariant("Other", (s) => s.get(leader) !== Unordered.itemsOf(nodes)[at]);
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

const MERGES: Record<string, (numbers: readonly number[]) => Iterable<unknown>> = {
  mergeIn: (numbers) => Map({ all: List() }).mergeIn(["all"], numbers).get("all"),
  mergeDeep: (numbers) =>
    Map<string, Iterable<number>>({ all: List<number>() }).mergeDeep({ all: numbers }).get("all")!,
  mergeWith: (numbers) =>
    Map([["all", ""]])
      .mergeWith(
        (text, digit) => text + digit,
        numbers.map((one): [string, string] => ["all", `${one}`]),
      )
      .get("all")!,
};

test.each(Object.keys(MERGES))("a Map's %s of ids gets all renamings", (name) => {
  const declare = (bad: string) => (m: Model) => {
    const { nodes, ticket } = tickets(m, 5, 4);
    m.invariant("Other", (s) => [...MERGES[name](nodes.map((i) => s.get(ticket, i)))].join("") !== bad);
  };
  for (const bad of ["31402", "13042"]) expect(() => search(declare(bad))).toThrow(ASYMMETRIC);
  expect(search(declare("")).violations).toEqual([]);
});

test("an evaluation that folds two ids gets all renamings, which also find an unnoticed order", () => {
  const declare = (m: Model): void => {
    const { nodes, ticket } = tickets(m, 5, 4);
    m.invariant("Other", (s) => {
      const sum = nodes.filter((i) => s.get(ticket, i) > 2).reduce((all, i) => all + s.get(ticket, i), 0);
      return (
        sum < 7 ||
        Unordered.itemsOf(nodes)
          .map((i) => s.get(ticket, i))
          .join("") !== "31402"
      );
    });
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

test("an error that `some` reaches only in some orders is refused", () => {
  const declare = (m: Model): void => {
    const { nodes, ticket } = tickets(m, 5, 3);
    const isFree = (number: number): boolean => {
      if (number === 2) throw new Error("second");
      return number === 0;
    };
    m.invariant("Free", (s) => nodes.some((i) => isFree(s.get(ticket, i))));
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

test("a sequential object that reads the order of ids gets all renamings", () => {
  const declare = (m: Model): void => {
    const nodes = m.scalarset("node", 5);
    const ops = m.linearizable("Linearizable", {
      initial: Set<Node>(),
      apply: (all: Set<Node>, { i }: { i: Node }) => [
        all.add(i),
        all.has(nodes[1]) && all.has(nodes[4]) && i === nodes[2],
      ],
    });
    const hasCalled = m.perNode("hasCalled", nodes, false);
    const calls = m.budget("calls", 3);
    m.action(
      "Call",
      { i: nodes },
      (s, { i }) => !s.get(hasCalled, i) && ops.call(s.spend(calls), i, value({ i })).set(hasCalled, i, true),
    );
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

test("a register is audited once the spec replaces one of its functions", () => {
  const declare = (m: Model): void => {
    const nodes = m.scalarset("node", 3);
    const object = register<Node | null>(null);
    const ops = m.linearizable("Linearizable", object);
    Object.assign(object, { apply: (old: unknown) => [old, nodes[0]] });
    const calls = m.budget("calls", 1);
    m.action("Call", { i: nodes }, (s, { i }) => ops.call(s.spend(calls), i, { type: "read" }));
  };
  expect(() => search(declare)).toThrow(ASYMMETRIC);
});

/** The tickets are in one Map, so no renaming reads further slots. `factor` varies the stored representative. */
function failingPair(factor: number, some: (nodes: Unordered<Node>, test: (i: Node) => boolean) => boolean) {
  return (m: Model): void => {
    const nodes = m.scalarset("node", 5);
    const ticket = m.cell(
      "ticket",
      nodes.toMap(() => 0),
    );
    m.action("Take", { i: nodes }, (s, { i }) => {
      const all = s.get(ticket);
      const next = all.count((number) => number > 0) + 1;
      return next <= 2 && all.get(i) === 0 && s.set(ticket, all.set(i, next * factor));
    });
    m.invariant("SomePair", (s) =>
      some(nodes, (i) =>
        some(nodes.others(i), (j) => {
          if (s.get(ticket).get(i) === factor && s.get(ticket).get(j) === 2 * factor) throw new Error("pair");
          return true;
        }),
      ),
    );
  };
}

test.each<[string, Parameters<typeof failingPair>[1]]>([
  ["some", (nodes, passes) => nodes.some(passes)],
  ["every", (nodes, passes) => !nodes.every((i) => !passes(i))],
  ["Set.some", (nodes, passes) => nodes.toSet().some(passes)],
  ["Map.every", (nodes, passes) => !nodes.toMap(() => 0).every((_, i) => !passes(i))],
])("an error that a nested %s reaches for only one pair of ids is refused", (_, some) => {
  for (let factor = 1; factor <= 6; factor++)
    expect(() => search(failingPair(factor, some))).toThrow(ASYMMETRIC);
});

test("an error that no renaming reaches is not reported", () => {
  const declare = (m: Model): void => {
    tickets(m, 5, 1);
    const isFirst = (number: number): boolean => {
      if (number > 1) throw new Error("later");
      return true;
    };
    m.invariant("First", () => Set([1, 2]).some(isFirst));
  };
  expect(search(declare).violations).toEqual([]);
});

test("the audit does not try all paths of a backtracking search", () => {
  let calls = 0;
  const canOrder = (left: Set<number>): boolean => {
    calls++;
    return left.isEmpty() || left.some((one) => canOrder(left.delete(one)));
  };
  const declare = (m: Model): void => {
    tickets(m, 5, 1);
    m.invariant("Ordered", () => canOrder(Set([1, 2, 3, 4, 5, 6, 7, 8, 9])));
  };
  expect(search(declare).violations).toEqual([]);
  expect(calls).toBeLessThan(10_000);
});
