/** The facts behind advice: the properties that prevent a reduction, and whether a protocol is all-to-all. */
import { describe, expect, test } from "vitest";
import { Slowness } from "../../../src/reduce/advice/slowness.ts";
import { REDUCE } from "../../../src/search/methods/reduce-control.ts";
import { modelOf } from "../../support/engine.ts";
import { ordinary } from "../agreement.ts";
import { searched } from "../reduced.ts";
import { both, type More, type Node, terms } from "../terms.ts";

const declareMixed: More = (m, { nodes, server, net }) => {
  const one = { i: nodes };
  m.invariant("Calm", one, (s, { i }) => s.mailbox(net, i).size < 9);
  m.invariant("Fine", one, (s, { i }) => s.get(server, i).term < 9);
  m.invariant("CalmLater", one, (s, { i }) => s.get(server, i).term < 2 || s.mailbox(net, i).size < 9);
  m.invariant("Voted", one, (s, { i }) => s.get(server, i).term < 2 || s.get(server, i).votes < 2);
  m.stepProperty("Sees", (_, __, _seen) => true, { sees: { Follow: ["term"] } });
};

describe("the obstacles to rounds", () => {
  test("are all listed, and rounds apply without them", () => {
    const skipped = ["Calm", "CalmLater", "Voted", "Sees"];
    expect(searched(terms(declareMixed)).obstacles).toEqual({ reduction: "rounds", properties: skipped });
    expect(searched(terms(declareMixed), { properties: { only: null, skipped } }).hasRounds).toBe(true);
  });

  test.for<[string, More, object]>([
    ["a reduction rests on one", (m) => m.restsOn("votes", ["Voted"]), {}],
    ["a constraint prevents rounds too", (m) => m.constraint("Any", () => true), {}],
    ["one is expected to fail", () => {}, { expectedFailure: "Voted" }],
    ["no other property is checked", () => {}, { properties: ["Calm", "Voted"] }],
  ])("are not listed if %s", ([, more, options]) => {
    const { roundsOff, obstacles } = searched(terms(both(declareMixed, more)), options);
    expect([typeof roundsOff, obstacles]).toEqual(["string", undefined]);
  });
});

describe("the obstacles to learning", () => {
  const learning = both(declareMixed, (m, { net }) => {
    m.ignore(net);
    m.fair("weak", ["Start"]);
    for (const name of ["Soon", "Later"]) m.eventually(name, () => true);
  });

  test("are all listed, and the test is learned without them", () => {
    const skipped = ["Calm", "CalmLater", "Sees", "Soon", "Later"];
    expect(ordinary(terms(learning)).obstacles).toEqual({ reduction: "learning", properties: skipped });
    const { ignoreLearned } = ordinary(terms(learning), { properties: { only: null, skipped } });
    expect(ignoreLearned?.networks).toEqual(["net"]);
  });

  test("are not listed if a constraint reads the network too", () => {
    const constrained: More = (m, { nodes, net }) =>
      m.constraint("Short", (s) => nodes.every((i) => s.mailbox(net, i).size < 9));
    expect(ordinary(terms(both(learning, constrained))).obstacles).toBeUndefined();
  });

  test("are not listed for a written test", () => {
    const written: More = (m, { net, server }) => m.ignore(net, server, (me, { term }) => term < me.term);
    expect(ordinary(terms(both(declareMixed, written))).obstacles).toBeUndefined();
  });
});

describe("a protocol is all-to-all", () => {
  /** One node asks all others. A node that gets its first answer announces that to all. */
  function engineAfter(answers: "to the sender" | "to all") {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const net = m.network<{ kind: string; from: Node; to: Node }>("net", nodes, { kind: "bag" });
      const [asks, announcements] = [m.budget("asks", 1), m.budget("announcements", 1)];
      const toAll = (kind: string, from: Node) => nodes.others(from).map((to) => ({ kind, from, to }));
      m.action("Ask", { i: nodes }, (s, { i }) => s.spend(asks).send(net, toAll("Ask", i)));
      m.receive("Handle", net, (s, { kind, from, to }) => {
        if (kind !== "Ask") return kind === "Answer" && s.spend(announcements).send(net, toAll("Done", to));
        if (answers === "to all") return s.send(net, toAll("Answer", to));
        const answer = { kind: "Answer", from: to, to: from };
        return s.send(net, [answer, answer]);
      });
    });
    return searched(model, { audit: false }).search.space.engine;
  }

  test("not if only the sender of a broadcast gets the answers", () => {
    expect(engineAfter("to the sender").memory.control[REDUCE.relay]).toBe(0);
  });

  test("if all nodes get them, and a long reduced search says so once", () => {
    const explanations: string[] = [];
    const slowness = new Slowness(engineAfter("to all"), (text) => explanations.push(text));
    for (let box = 0; box < 4000; box++) slowness.noteBox();
    expect(explanations).toEqual([]);
    for (let box = 0; box < 4000; box++) slowness.noteBox();
    expect(explanations).toEqual([expect.stringContaining("Action Handle answers a broadcast")]);
  });
});

test("a property counts as slow only while it costs much for each box", () => {
  const { engine } = searched(terms((m) => m.invariant("Costly", () => true))).search.space;
  const explanations: string[] = [];
  const slowness = new Slowness(engine, (text) => explanations.push(text));
  for (let call = 0; call < 20_000; call++) slowness.noteEvaluation(engine.checks.all[0]);
  for (let box = 0; box < 2000; box++) slowness.noteBox();
  expect(explanations).toEqual([expect.stringContaining("on Costly"), ""]);
});
