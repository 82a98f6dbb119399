/** What a state offers to actions: each as a model that the search and the oracle agree on. */
import { List, Map } from "immutable";
import { describe, expect, test } from "vitest";
import type { Model } from "../../../src/spec/model/model.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { changed, value } from "../../../src/spec/values/value.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Client = ModelValue<"client">;

/** The properties that fail, with the steps of their shortest traces. */
function broken(declare: (m: Model) => void): Record<string, number> {
  const model = modelOf(declare);
  expectAgreement(model);
  return Object.fromEntries(
    explore(model, { keepGoing: true }).violations.map(({ property, trace }) => [property, trace.length - 1]),
  );
}

test("a variable for each pair of ids", () => {
  const failed = broken((m) => {
    const nodes = m.scalarset("node", 3);
    const met = m.perPair("met", [nodes, nodes], (i, j) => i === j);
    m.action("Meet", { i: nodes, j: nodes }, (s, { i, j }) =>
      s.get(met, i, j) ? null : s.set(met, i, j, true).update(met, j, i, () => true),
    );
    m.final("All", (s) => nodes.every((i) => nodes.every((j) => s.get(met, i, j))));
    m.invariant("Symmetric", { i: nodes, j: nodes }, (s, { i, j }) => s.get(met, i, j) === s.get(met, j, i));
    m.invariant("NotAllOfOne", { i: nodes }, (s, { i }) => nodes.some((j) => !s.get(met, i, j)));
  });
  expect(failed).toEqual({ NotAllOfOne: 2 });
});

describe("a declared change", () => {
  const declare = (m: Model) => {
    const nodes = m.scalarset("node", 2);
    const log = m.perNode("log", nodes, List<number>());
    const total = m.cell("total", 0);
    const work = m.budget("work", 3);
    const append = m.change(log, (all, n: number) => all.push(n));
    const add = m.change(total, (sum, n: number) => sum + n);
    m.action("Work", { i: nodes }, (s, { i }) =>
      s.spend(work).apply(append, i, 1).apply(add, 1).apply(add, 1),
    );
    return { nodes, log, total };
  };

  test("is applied in order without a read, and a later read sees it", () => {
    const failed = broken((m) => {
      const { nodes, log, total } = declare(m);
      m.invariant("Twice", (s) => s.get(total) === 2 * nodes.reduce((sum, i) => sum + s.get(log, i).size, 0));
      m.invariant("Few", { i: nodes }, (s, { i }) => s.get(log, i).size < 3);
    });
    expect(failed).toEqual({ Few: 3 });
  });

  test("that throws is reported by the name of its variable", () => {
    const model = modelOf((m) => {
      const total = m.cell("total", 0);
      const fail = m.change(total, () => {
        throw new Error("too much");
      });
      m.action("Work", {}, (s) => s.apply(fail, 1));
    });
    expect(() => explore(model)).toThrow("m.change(total) threw: too much");
  });
});

test("a repeated message is sent again, is skipped, or disables the outcome", () => {
  const distinct = (send: "send" | "sendIfNew" | "sendOnce") =>
    expectAgreement(
      modelOf((m) => {
        const nodes = m.scalarset("node", 2);
        const net = m.network<{ type: "Ask"; from: Node; to: Node }>("net", nodes, { kind: "bag" });
        const work = m.budget("work", 2);
        const sent = m.cell("sent", 0);
        m.action("Ask", { i: nodes }, (s, { i }) =>
          s
            .spend(work)
            .update(sent, (n) => n + 1)
            [send](
              net,
              nodes.others(i).map((to) => ({ type: "Ask", from: i, to })),
            ),
        );
      }),
    );
  // By how often each of two nodes asked: 0 0, 1 0, 2 0, 1 1, under all names.
  expect(
    distinct("send").expected({ symmetry: true, keepGoing: false, deadlock: false, depthMax: null }).distinct,
  ).toBe(4);
  expect(
    distinct("sendIfNew").expected({ symmetry: true, keepGoing: false, deadlock: false, depthMax: null })
      .distinct,
  ).toBe(4);
  expect(
    distinct("sendOnce").expected({ symmetry: true, keepGoing: false, deadlock: false, depthMax: null })
      .distinct,
  ).toBe(3);
});

test("a trace reports a message only if it was sent", () => {
  const { violations } = explore(
    modelOf((m) => {
      const nodes = m.scalarset("node", 1);
      const net = m.network<{ type: "Ask"; to: Node }>("net", nodes, { kind: "bag" });
      const asked = m.cell("asked", 0);
      m.action("Ask", { to: nodes }, (s, { to }) =>
        s.update(asked, (n) => n + 1).sendIfNew(net, { type: "Ask", to }),
      );
      m.invariant("Once", (s) => s.get(asked) < 2);
    }),
  );
  expect(violations[0]!.trace.map(({ sent }) => sent.length)).toEqual([0, 1, 0]);
});

test("clients and servers have networks between them", () => {
  const failed = broken((m) => {
    const clients = m.scalarset("client", 2);
    const servers = m.scalarset("node", 2);
    const requests = m.network<{ type: "Get"; from: Client; to: Node }>("requests", servers, {
      kind: "fifo",
      from: clients,
    });
    const replies = m.network<{ type: "Got"; from: Node; to: Client }>("replies", clients, {
      kind: "bag",
      from: servers,
    });
    const answers = m.perNode("answers", clients, 0);
    const budget = m.budget("requests left", 2);
    m.action("Ask", { i: clients, j: servers }, (s, { i, j }) =>
      s.spend(budget).send(requests, { type: "Get", from: i, to: j }),
    );
    m.receive("Serve", requests, "Get", (s, { from, to }) =>
      s.send(replies, { type: "Got", from: to, to: from }),
    );
    m.receive("Hear", replies, "Got", (s, { to }) => s.update(answers, to, (n) => n + 1));
    m.invariant("OneAnswer", { i: clients }, (s, { i }) => s.get(answers, i) < 2);
  });
  expect(failed).toEqual({ OneAnswer: 6 });
});

test("a broken connection loses the messages in flight, in both directions", () => {
  const failed = broken((m) => {
    const nodes = m.scalarset("node", 3);
    const net = m.network<{ type: "Hi"; from: Node; to: Node }>("net", nodes, { kind: "fifo" });
    const steps = m.cell("steps", 0);
    m.action(
      "Greet",
      {},
      (s) =>
        s.get(steps) === 0 &&
        nodes.reduce(
          (next, i) =>
            next.send(
              net,
              nodes.others(i).map((to) => ({ type: "Hi", from: i, to })),
            ),
          s.set(steps, 1),
        ),
    );
    m.action(
      "Break",
      { i: nodes, j: nodes },
      (s, { i, j }) => i !== j && s.get(steps) === 1 && s.set(steps, 2).disconnect(net, i, j),
    );
    m.final("Broken", (s) => s.get(steps) === 2);
    m.invariant("FourLeft", (s) => {
      const left = nodes.reduce((sum, i) => nodes.reduce((n, j) => n + s.channel(net, i, j).size, sum), 0);
      return left === [0, 6, 4][s.get(steps)]!;
    });
    m.invariant("NotBroken", (s) => s.get(steps) < 2);
  });
  expect(failed).toEqual({ NotBroken: 2 });
});

test("all links to a node are cleared at once, on every kind of network", () => {
  for (const kind of ["fifo", "bag"] as const)
    expect(
      broken((m) => {
        const nodes = m.scalarset("node", 3);
        const net = m.network<{ type: "Hi"; from: Node; to: Node }>("net", nodes, { kind });
        const steps = m.cell("steps", 0);
        const heard = m.cell("heard", 0);
        m.action(
          "Greet",
          {},
          (s) =>
            s.get(steps) === 0 &&
            nodes.reduce(
              (next, i) =>
                next.send(
                  net,
                  nodes.others(i).map((to) => ({ type: "Hi", from: i, to })),
                ),
              s.set(steps, 1),
            ),
        );
        m.action("Clear", { i: nodes }, (s, { i }) => s.get(steps) === 1 && s.set(steps, 2).clear(net, i));
        m.receive("Hear", net, "Hi", (s) => s.get(steps) === 2 && s.update(heard, (n) => n + 1));
        m.final("Cleared", (s) => s.get(steps) === 2);
        m.invariant("AtMostThree", (s) => s.get(heard) < 4);
        m.invariant("AtMostFour", (s) => s.get(heard) < 5);
      }),
    ).toEqual({ AtMostThree: 6 });
});

test("a handled message leaves the mailbox, unless it is kept", () => {
  const failed = (keep: boolean) =>
    broken((m) => {
      const nodes = m.scalarset("node", 2);
      const net = m.network<{ type: "Ask"; from: Node; to: Node }>("net", nodes, { kind: "bag" });
      const seen = m.cell("seen", 0);
      const left = m.budget("left", 1);
      m.action("Ask", { i: nodes }, (s, { i }) =>
        s.spend(left).send(
          net,
          nodes.others(i).map((to) => ({ type: "Ask", from: i, to })),
        ),
      );
      m.receive("Answer", net, "Ask", (s, { to }) => s.set(seen, s.mailbox(net, to).size), { keep });
      m.invariant("Gone", (s) => s.get(seen) === 0);
    });
  expect(failed(false)).toEqual({});
  expect(failed(true)).toEqual({ Gone: 2 });
});

test("a literal is found in a mailbox as the message that it stands for", () => {
  const failed = broken((m) => {
    const nodes = m.scalarset("node", 2);
    const net = m.network<{ type: "Ask"; to: Node }>("net", nodes, { kind: "bag" });
    m.action("Ask", { to: nodes }, (s, { to }) => s.sendOnce(net, { type: "Ask", to }));
    m.final("AllAsked", (s) => nodes.every((to) => !s.mailbox(net, to).isEmpty()));
    m.invariant("NotAsked", { to: nodes }, (s, { to }) => !s.mailbox(net, to).has({ type: "Ask", to }));
  });
  expect(failed).toEqual({ NotAsked: 1 });
});

test("a step property of one action alone", () => {
  const failed = (options: object) =>
    broken((m) => {
      const count = m.cell("count", 0);
      m.action("Up", {}, (s) => s.get(count) < 2 && s.set(count, s.get(count) + 1));
      m.action("Reset", {}, (s) => s.get(count) > 0 && s.set(count, 0));
      m.stepProperty("Grows", (before, after) => before.get(count) < after.get(count), options);
    });
  expect(failed({})).toEqual({ Grows: 2 });
  expect(failed({ only: ["Up"] })).toEqual({});
  expect(failed({ only: ["Reset"] })).toEqual({ Grows: 2 });
  expect(() => failed({ only: ["Set"] })).toThrow(
    'Grows: the option "only" names the action Set, which does not exist',
  );
  expect(() => failed({ only: ["Up"], except: ["Reset"] })).toThrow(
    'Grows: the option "except" cannot be combined with "only"',
  );
});

test("a copy of a value object with some fields changed", () => {
  const entry = value({ term: 1, command: "a" });
  expect(changed(entry, { term: 2 })).toEqual(value({ term: 2, command: "a" }));
  expect(Map([[changed(entry, { term: 2 }), 1]]).get(value({ term: 2, command: "a" }))).toBe(1);
});

describe("a search that begins after given steps", () => {
  const declare = (steps: readonly string[]) => (m: Model) => {
    const nodes = m.scalarset("node", 3);
    const work = m.perNode("work", nodes, 0);
    m.action("Work", { i: nodes }, (s, { i }) => s.get(work, i) < 3 && s.update(work, i, (n) => n + 1));
    m.final("Done", () => true);
    m.invariant("NotAllWorked", (s) => nodes.some((i) => s.get(work, i) === 0));
    m.startAfter(steps);
  };

  test("finds a shortest trace from there, and says that it did not look at the rest", () => {
    expect(broken(declare([]))).toEqual({ NotAllWorked: 3 });
    expect(broken(declare(["Work(n1)", "Work(n2)", "Work(n2)"]))).toEqual({ NotAllWorked: 1 });
    const { bounds } = explore(modelOf(declare(["Work(n1)"])));
    expect(bounds).toEqual([{ name: "startAfter", kind: "constraint", limit: null, hit: true }]);
  });

  test("says which step is not possible", () => {
    const begin = (steps: readonly string[]) => () => explore(modelOf(declare(steps)));
    expect(begin(["Work(n1)", "Wrok(n1)"])).toThrow(
      "m.startAfter(): step 2, Wrok(n1), is not enabled; did you mean Work(n1)?",
    );
  });
});
