/**
 * What the audit makes of several operations on one variable or link: their order is a fault where it matters, and none
 * where it does not, as in a loop over nodes.
 */
import { Set as ImmutableSet, List } from "immutable";
import { expect, test } from "vitest";
import type { IdSet, Model, ModelValue, State } from "../../../src/index.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;

/** What a search throws, as a text; else how many states it has. */
function found(declare: (m: Model) => void): string | number {
  try {
    return explore(modelOf(declare), { deadlock: false }).distinct;
  } catch (error) {
    return String(error);
  }
}

/** Three nodes that are given a weight each, and an action that then does something for each of them. */
function forEach(
  declare: (m: Model, nodes: IdSet<Node>) => (s: State, i: Node, weight: number) => State,
): (m: Model) => void {
  return (m) => {
    const nodes = m.scalarset("node", 3);
    const weight = m.perNode("weight", nodes, 1);
    const ready = m.cell("ready", ImmutableSet<Node>());
    const isDone = m.cell("isDone", false);
    const act = declare(m, nodes);
    m.action("Ready", { i: nodes }, (s, { i }) =>
      s.get(ready).has(i) ? undefined : s.set(weight, i, 2).update(ready, (all) => all.add(i)),
    );
    m.action("Done", {}, (s) =>
      s.get(isDone)
        ? undefined
        : s.get(ready).reduce((next, i) => act(next, i, s.get(weight, i)), s.set(isDone, true)),
    );
    m.action("All", {}, (s) =>
      s.get(isDone)
        ? undefined
        : nodes.reduce((next, i) => act(next, i, s.get(weight, i)), s.set(isDone, true)),
    );
  };
}

test("events, changes, costs and messages may come in the order of the nodes where it does not matter", () => {
  const history = forEach((m) => {
    const told = m.history("told", ImmutableSet<Node>(), (all, i: Node) => all.add(i));
    return (s, i) => s.record(told, i);
  });
  // Up to names: four states before, and after it those that were told are among the ready ones, or all nodes.
  expect(found(history)).toBe(4 + 10 + 3);
  const change = forEach((m) => {
    const sum = m.cell("sum", 0);
    const add = m.change(sum, (n, more: number) => n + more);
    return (s, _, weight) => s.apply(add, weight);
  });
  expect(found(change)).toBeTypeOf("number");
  const cost = forEach((m) => {
    const budget = m.budget("budget", 5);
    return (s, _, weight) => s.spend(budget, weight);
  });
  expect(found(cost)).toBeTypeOf("number");
  const message = forEach((m, nodes) => {
    const net = m.network<{ to: Node; about: Node }>("net", nodes, { kind: "bag" });
    return (s, about) =>
      s
        .send(
          net,
          nodes.map((to) => ({ to, about })),
        )
        .sendIfNew(
          net,
          nodes.map((to) => ({ to, about })),
        );
  });
  expect(found(message)).toBeTypeOf("number");
});

test("the order of events is a fault where the history keeps it", () => {
  const list = forEach((m) => {
    const told = m.history("told", List<Node>(), (all, i: Node) => all.push(i));
    return (s, i) => s.record(told, i);
  });
  expect(found(list)).toMatch(/action (All|Done) is not symmetric/);
});

test("so is emptying a link before or after something is sent on it", () => {
  const start = (m: Model): void => {
    const nodes = m.scalarset("node", 2);
    const leader = m.cell<Node | null>("leader", null);
    const isStarted = m.cell("isStarted", false);
    const net = m.network<{ from: Node; to: Node }>("net", nodes, { kind: "bag" });
    m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leader) === null ? s.set(leader, i) : undefined));
    m.action("Start", {}, (s) => {
      if (s.get(leader) === null || s.get(isStarted)) return;
      const greet = (next: State, i: Node): State =>
        next.clear(net, i).send(
          net,
          nodes.others(i).map((to) => ({ from: i, to })),
        );
      return nodes.reduce(greet, s.set(isStarted, true));
    });
  };
  expect(found(start)).toMatch(/action Start is not symmetric/);
});

test("a change that treats one node differently is found where the action reads the variable, too", () => {
  const count =
    (isWrong: boolean) =>
    (m: Model): void => {
      const nodes = m.scalarset("node", 2);
      const old = nodes.toSet().first()!;
      const leader = m.cell<Node | null>("leader", null);
      const n = m.cell("n", 0);
      const add = m.change(n, (n, by: Node) => (isWrong && n === 3 && by === old ? 5 : n + 1));
      m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leader) === null ? s.set(leader, i) : undefined));
      m.action("Add", { i: nodes }, (s, { i }) =>
        s.get(leader) === i && s.get(n) <= 3 ? s.apply(add, i) : undefined,
      );
    };
  expect(found(count(true))).toMatch(/m\.change\(n\) is not symmetric/);
  expect(found(count(false))).toBe(6);
});
