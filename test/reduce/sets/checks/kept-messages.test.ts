/** The reduced search on specs whose `m.ignore` has no test. */
import { expect, test } from "vitest";
import type { Model } from "../../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../../src/spec/networks.ts";
import type { ModelValue } from "../../../../src/spec/values/ids.ts";
import { modelOf } from "../../../support/engine.ts";
import { ordinary } from "../../agreement.ts";
import { reduced, searched, stateCountOf } from "../../reduced.ts";

type Node = ModelValue<"node">;

/** A node wakes the other, which then sends `echoes` messages without effect; any number if that is null. */
function echoing(kind: NetworkKind, echoes: number | null, learns = true): Model {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const awake = m.perNode("awake", nodes, false);
    const net = m.network<{ type: string; from: Node; to: Node }>("net", nodes, { kind });
    const starts = m.budget("starts", 1);
    const budget = m.budget("echoes", echoes ?? 0);
    const toOthers = (type: string, from: Node) => nodes.others(from).map((to) => ({ type, from, to }));
    m.action("Start", { i: nodes }, (s, { i }) => s.spend(starts).send(net, toOthers("Wake", i)));
    m.action("Echo", { i: nodes }, (s, { i }) => {
      if (!s.get(awake, i)) return false;
      return (echoes === null ? s : s.spend(budget)).send(net, toOthers("Echo", i));
    });
    m.receive("Take", net, (s, { type, to }) => (type === "Wake" ? s.set(awake, to, true) : s));
    m.invariant("Asleep", { i: nodes }, (s, { i }) => !s.get(awake, i));
    if (learns) m.ignore(net);
  });
}

const ALL = { keepGoing: true };
const KINDS = ["bag", "fifo"] as const;

test.for(KINDS)("the sets have all messages of a %s network, and a violation has a trace", (kind) => {
  const { search, violations } = searched(echoing(kind, 6), ALL);
  expect(stateCountOf(search)).toBe(ordinary(echoing(kind, 6, false)).distinct);
  expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Asleep", 2]]);
});

test.for(KINDS)("the ordinary search takes over if only m.ignore makes a %s network finite", (kind) => {
  expect(ordinary(echoing(kind, null)).distinct).toBe(3);
  expect(reduced(echoing(kind, null), { ...ALL, statesMax: 100 })).toBe(
    "copies of a message pile up, and m.ignore(net) has no test",
  );
});

test("a network without m.ignore may have many copies", () => {
  expect(searched(echoing("bag", 9, false), ALL).queued).toBe(0);
});

test("the ordinary search takes over at --max-states", () => {
  expect(reduced(echoing("bag", 6), { statesMax: 2 })).toBe(
    "the sets reached --max-states, and m.ignore(net) has no test",
  );
});
