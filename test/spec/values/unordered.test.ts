/** What a spec is given of interchangeable ids: quantifiers, counts and whole collections, and no first member. */
import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import { describe, expect, test } from "vitest";
import { anyOf, type ModelValue, type OrderedId, restarted } from "../../../src/index.ts";
import { Model } from "../../../src/spec/model/model.ts";
import { membersOf } from "../../../src/spec/values/ids.ts";
import { takeOrderRead } from "../../../src/spec/values/order-reads.ts";
import { Unordered } from "../../../src/spec/values/unordered.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

const digits = new Unordered([1, 2, 3, 4]);
const setOf = (items: Unordered<number>): number[] => items.toSet().toArray().sort();

describe("unordered collections", () => {
  test("are quantified over, counted and filtered", () => {
    expect([digits.every((n) => n > 0), digits.every((n) => n > 1)]).toEqual([true, false]);
    expect([digits.some((n) => n > 3), digits.some((n) => n > 4)]).toEqual([true, false]);
    expect([digits.count((n) => n > 1), digits.size, digits.majority, digits.has(4)]).toEqual([
      3,
      4,
      3,
      true,
    ]);
    expect(setOf(digits.filter((n) => n > 2))).toEqual([3, 4]);
    expect(setOf(digits.others(2))).toEqual([1, 3, 4]);
    expect(digits.reduce((sum, n) => sum + n, 0)).toBe(10);
  });

  test("a derived collection keeps its size, even if its members are equal", () => {
    expect(digits.map((n) => n % 2).size).toBe(4);
    expect(digits.map((n) => n % 2).reduce((sum, n) => sum + n, 0)).toBe(2);
  });

  test("become a Set, or a Map with a value for each", () => {
    expect(digits.toSet().equals(ImmutableSet([4, 3, 2, 1]))).toBe(true);
    const squares = ImmutableMap([1, 2, 3, 4].map((n): [number, number] => [n, n * n]));
    expect(digits.toMap((n) => n * n).equals(squares)).toBe(true);
  });

  test("have 2^n subsets, of which n choose k have k members", () => {
    expect(digits.subsets().size).toBe(16);
    expect([0, 1, 2, 3, 4, 5].map((size) => digits.subsets(size).size)).toEqual([1, 4, 6, 4, 1, 0]);
    const pairs = digits.subsets(2).map((pair) => setOf(pair).join(""));
    expect(pairs.toSet().equals(ImmutableSet(["12", "13", "14", "23", "24", "34"]))).toBe(true);
  });

  test("can be used as arrays", () => {
    const all = digits.filter((n) => n > 1);
    expect([all[0], all.length, all.at(-1), all.includes(2), all.includes(1)]).toEqual([
      2,
      3,
      4,
      true,
      false,
    ]);
    expect([[...all], all.slice(1), [all].flat(), Array.isArray(all)]).toEqual([
      [2, 3, 4],
      [3, 4],
      [2, 3, 4],
      true,
    ]);
    expect(
      all
        .map((n, at) => n * at)
        .toSet()
        .toArray(),
    ).toEqual([0, 3, 8]);
    expect(all.sort((a, b) => b - a).reduce((one) => one)).toBe(4);
    all.push(9);
    expect([all.size, all.has(9), digits.size]).toEqual([4, true, 4]);
  });

  test("quantifiers, counts, sends and whole collections read no order", () => {
    takeOrderRead();
    const some = digits.filter((n) => n > 1).others(3);
    for (const all of [digits, some]) {
      all.every(({ toFixed }) => toFixed !== undefined);
      all.some((n) => n > 9);
      all.count((n) => n > 1);
      all.map((n) => n + 1).toSet();
      all.toMap(() => 0);
      all.subsets(2).some((pair) => pair.has(2) && pair.size === pair.length && pair.includes(9));
    }
    expect(takeOrderRead()).toBe(false);
    expect([some[0], takeOrderRead()]).toEqual([2, true]);
    expect([some.filter((n) => n > 2)[0], takeOrderRead()]).toEqual([4, false]);
  });

  test("a declared set stays as it is", () => {
    const nodes = new Model().scalarset("node", 3);
    expect(() => nodes.reverse()).toThrow(TypeError);
    expect(nodes.members.length).toBe(3);
  });
});

test("ordered ids have a first member, a last one, and an order", () => {
  const servers = new Model().orderedIds("server", 3);
  expect(servers.members.map(String)).toEqual(["s1", "s2", "s3"]);
  expect([...servers].every((server, at) => server === servers.members[at])).toBe(true);
  takeOrderRead();
  const others: readonly OrderedId[] = servers.others(servers.members[1]!);
  expect(others.map(({ number }, at) => [number, at])).toEqual([
    [1, 0],
    [3, 1],
  ]);
  expect(takeOrderRead()).toBe(false);
});

describe("a variable that may start as any of several values", () => {
  test("has an initial state for each, and for each member that it belongs to", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      m.cell("cell", anyOf(["a", "b", "c"]));
      m.perNode("on", nodes, anyOf([false, true]));
      m.final("End", () => true);
    });
    // 3 * 2 * 2; of the four ways to be on, two differ only in names.
    expect(explore(model, { symmetry: false })).toMatchObject({ generated: 12, distinct: 12 });
    expect(explore(model)).toMatchObject({ generated: 12, distinct: 9 });
  });

  test("may depend on the member", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const next = m.perNode<Node, Node>("next", nodes, (i) => anyOf(nodes.others(i)));
      m.invariant("NotItself", { i: nodes }, (s, { i }) => s.get(next, i) !== i);
      m.final("End", () => true);
    });
    expect(explore(model, { symmetry: false })).toMatchObject({ distinct: 2 ** 3, violations: [] });
  });

  test("is refused where one value is needed, and without a value", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const log = m.perNode("log", nodes, anyOf([ImmutableSet([1]), ImmutableSet([2])]));
      m.action("Restart", { i: nodes }, (s, { i }) =>
        s.update(log, i, (it) => restarted(log as never, it as never) as never),
      );
    });
    expect(() => explore(model)).toThrow("action Restart: log has 2 initial values");
    expect(() => anyOf([])).toThrow("anyOf() requires at least one initial value");
  });
});

describe("an arrangement of interchangeable ids in the initial state", () => {
  const ring = (size: number) =>
    modelOf((m) => {
      const nodes = m.scalarset("node", size);
      const next = m.perNode<Node, Node | null>("next", nodes, null);
      const token = m.cell<Node | null>("token", null);
      m.initial((s, arrange) => {
        const order = arrange(nodes);
        return order.reduce((made, i, at) => made.set(next, i, order[(at + 1) % size]!), s);
      });
      m.action("Take", { i: nodes }, (s, { i }) => (s.get(token) === null ? s.set(token, i) : undefined));
      m.action("Pass", {}, (s) => {
        const holder = s.get(token);
        return holder === null ? undefined : s.set(token, s.get(next, holder));
      });
    });

  test("stands for all arrangements, which reach the same states up to renaming", () => {
    expectAgreement(ring(3));
    // No token, or the token at one of the nodes, which are alike.
    expect(explore(ring(4), { symmetry: false })).toMatchObject({ distinct: 5 });
    expect(explore(ring(4))).toMatchObject({ distinct: 2 });
  });

  test("is the same one in all initial functions", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const pair = m.cell("pair", ImmutableSet<Node>());
      for (const at of [0, 1, 0])
        m.initial((s, arrange) => s.update(pair, (ids) => ids.add(arrange(nodes)[at]!)));
      m.final("End", () => true);
      m.invariant("Two", (s) => s.get(pair).size === 2 && s.get(pair).isSubset(membersOf(nodes)));
    });
    expect(explore(model)).toMatchObject({ distinct: 1, violations: [] });
  });
});

test("messages to each other node are sent at once, and several outcomes returned as they are", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const net = m.network<{ readonly type: "Ask"; readonly to: Node }>("net", nodes, { kind: "set" });
    const chosen = m.cell<Node | null>("chosen", null);
    m.action("Ask", { i: nodes }, (s, { i }) =>
      nodes.every((j) => s.mailbox(net, j).isEmpty())
        ? s.send(
            net,
            nodes.others(i).map((to) => ({ type: "Ask", to })),
          )
        : undefined,
    );
    m.receive("Answer", net, "Ask", (s) => nodes.map((i) => s.set(chosen, i)));
    m.reachable("TwoAsked", (s) => nodes.count((i) => s.mailbox(net, i).size === 1) === 2);
  });
  expectAgreement(model);
  expect(explore(model)).toMatchObject({ reached: [{ property: "TwoAsked", steps: 1 }] });
});
