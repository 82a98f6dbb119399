/** The reduced search on small specs whose states can be counted by hand. */
import { Record } from "immutable";
import { describe, expect, test } from "vitest";
import { Refinement } from "../../src/check/refinement/map.ts";
import { refiningSpec } from "../../src/check/refinement/refining-spec.ts";
import { STOP } from "../../src/engine/stop.ts";
import { CONTROL } from "../../src/engine/store/memory.ts";
import { assert, defineSpec } from "../../src/index.ts";
import { whyNotReduced } from "../../src/reduce/reduce-off.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { NetworkKind } from "../../src/spec/networks.ts";
import type { StateView } from "../../src/spec/state/state.ts";
import type { Budget } from "../../src/spec/state/variables.ts";
import type { ModelValue } from "../../src/spec/values/ids.ts";
import { DEFAULTS, modelOf, reusedMemory } from "../support/engine.ts";
import { agreed, ordinary, tracedIn } from "./agreement.ts";
import { type Reduced, reduced, searched, stateCountOf } from "./reduced.ts";
import { terms } from "./terms.ts";
import { trio } from "./trio.ts";

type Node = ModelValue<"node">;

/** One node pings the three others, and each of them answers. The answers are never received. */
function declarePings(m: Model, kind: NetworkKind = "bag") {
  const nodes = m.scalarset("node", 4);
  const server = m.perNode("server", nodes, Record({ pinged: 0 })());
  const net = m.network<{ type: string; from: Node; to: Node }>("net", nodes, { kind });
  const pings = m.budget("pings", 1);
  m.action("Ping", { i: nodes }, (s, { i }) =>
    s.spend(pings).send(
      net,
      nodes.others(i).map((to) => ({ type: "Ping", from: i, to })),
    ),
  );
  m.receive("Answer", net, "Ping", (s, { from, to }) =>
    s
      .update(server, to, (me) => me.set("pinged", me.pinged + 1))
      .send(net, { type: "Pong", from: to, to: from }),
  );
  return { nodes, server, net };
}

function declareTemporal(m: Model): void {
  m.fair("weak", ["Ping"]);
  m.eventually("Never", () => false);
}

function pings(more: (m: Model, declared: ReturnType<typeof declarePings>) => void = () => {}): Model {
  return modelOf((m) => more(m, declarePings(m)));
}

const tracesOf = ({ violations }: Reduced) =>
  violations.map(({ kind, property, trace }) => [kind, property, trace.length - 1]);

describe("sets", () => {
  test.for(["bag", "fifo"] as const)("all orders of the answers on a %s network form one set", (kind) => {
    const model = () => modelOf((m) => void declarePings(m, kind));
    const [symmetric, plain] = [searched(model()), searched(model(), { symmetry: false })];
    expect([symmetric.distinct, plain.distinct]).toEqual([2, 1 + 4]);
    expect(stateCountOf(plain.search)).toBe(1 + 4 * 2 ** 3);
  });

  test("a delivery stays local if it reads which nodes are down", () => {
    const model = () => pings((m, { nodes }) => void m.faults(nodes, { crash: 1 }));
    const { distinct } = ordinary(model());
    const found = searched(model(), { audit: false });
    expect(stateCountOf(found.search)).toBe(distinct);
    expect(found.distinct).toBeLessThan(distinct / 2);
  });

  test("--max-states limits the sets", () => {
    const found = searched(pings(), { statesMax: 2, symmetry: false });
    expect(found.stop).toBe(STOP.states);
  });
});

describe("failures inside a set", () => {
  test("an invariant of two nodes", () => {
    const model = pings((m, { nodes, server }) =>
      m.invariant("Few", (s) => nodes.count((i) => s.get(server, i).pinged > 0) < 2),
    );
    expect(tracesOf(searched(model))).toEqual([["invariant", "Few", 3]]);
  });

  test("an invariant of the replies in flight", () => {
    const model = pings((m, { nodes, net }) =>
      m.invariant("Quiet", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 3),
    );
    expect(tracesOf(searched(model))).toEqual([["invariant", "Quiet", 4]]);
  });

  test("a step property that a local step violates only after the local steps of other nodes", () => {
    const model = pings((m, { nodes, server }) =>
      m.stepProperty("NotLast", { i: nodes }, (s, t, { i }) => {
        const isAnswering = s.get(server, i).pinged < t.get(server, i).pinged;
        return !isAnswering || nodes.count((j) => s.get(server, j).pinged > 0) < 2;
      }),
    );
    expect(tracesOf(searched(model))).toEqual([["step", "NotLast", 4]]);
  });

  test("an assertion in a local delivery", () => {
    const model = pings((m, { net, server }) =>
      m.receive("Check", net, "Ping", (s, { to }) => {
        assert(s.get(server, to).pinged > 0, "the server was pinged");
        return s;
      }),
    );
    expect(tracesOf(searched(model))).toEqual([["assertion", "Check", 1]]);
  });

  test("a goal is reached, and another is not", () => {
    const model = pings((m, { nodes, server }) => {
      for (const count of [3, 4])
        m.reachable(`Pinged${count}`, (s) => nodes.count((i) => s.get(server, i).pinged > 0) === count);
    });
    expect(searched(model).properties.map(({ verdict }) => verdict)).toEqual(["reached", "unreached"]);
  });
});

test("a state outside a constraint is checked, but not expanded", () => {
  const model = pings((m, { nodes, server }) => {
    m.constraint("One", (s) => nodes.count((i) => s.get(server, i).pinged > 0) < 2);
    for (const count of [2, 3])
      m.invariant(`Below${count}`, (s) => nodes.count((i) => s.get(server, i).pinged > 0) < count);
  });
  const found = searched(model, { keepGoing: true });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(["violated", "holds"]);
  expect(found.bounds).toContainEqual({ name: "One", kind: "constraint", limit: null, hit: true });
  expect(stateCountOf(found.search)).toBe(3);
});

describe("the audit", () => {
  test("refuses a wrong m.ignore", () => {
    const model = pings((m, { net, server }) => m.ignore(net, server, (_, { type }) => type === "Ping"));
    expect(() => reduced(model)).toThrow(/m\.ignore\(net\)/);
  });

  test("refuses an m.ignore whose messages are heeded again", () => {
    const model = trio((m, { b, net, seen, phase }) => {
      m.action("Wake", (s) => s.get(phase) === 1 && s.set(seen, b, "awake"));
      m.receive("Go", net, "Go", (s) => s);
      m.ignore(net, seen, (me, { type }) => type === "Go" && me === "");
    });
    expect(() => reduced(model)).toThrow(/m\.ignore\(net\)/);
  });

  test("refuses an asymmetric history", () => {
    const model = terms((m, { nodes, once }) => {
      const past = m.history("past", false, (_, i: Node) => nodes.find(() => true) === i);
      m.action("Mark", { i: nodes }, (s, { i }) => s.spend(once).record(past, i));
    });
    expect(() => reduced(model, { first: { method: "sets" } })).toThrow(/not symmetric/);
  });

  test("refuses an asymmetric local delivery", () => {
    const model = pings((m, { nodes, net, server }) =>
      m.receive("Favour", net, "Ping", (s, { to }) =>
        s.update(server, to, (me) => me.set("pinged", Number(nodes.find(() => true) === to))),
      ),
    );
    expect(() => reduced(model)).toThrow(/Favour is not symmetric/);
  });
});

test("the search ends at a violation, and reports another one if the trace meets that first", () => {
  const model = trio((m, { b, c, seen, phase, on }) => {
    on("Go");
    on("Up");
    m.action("Next", (s) => s.get(phase) > 0 && s.get(phase) < 9 && s.set(phase, s.get(phase) + 1));
    m.invariant("Deep", (s) => s.get(seen, b) + s.get(seen, c) !== "GoUp");
    m.invariant("Shallow", (s) => s.get(phase) < 2);
  });
  const found = searched(model);
  expect([tracedIn(found), found.distinct]).toEqual([["Shallow"], 3]);
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(["violated", "violated"]);
});

test.for([
  { first: 1, traced: [] },
  { first: 2, traced: ["Refines"] },
])("--refines compares the initial states: 1 and $first", ({ first, traced }) => {
  const concrete = defineSpec({ name: "pings", parameters: {}, model: (m) => void declarePings(m) });
  const abstract = defineSpec({
    name: "countdown",
    parameters: {},
    model(m) {
      const left = m.cell("left", first);
      m.action("Count", (s) => s.get(left) > 0 && s.set(left, s.get(left) - 1));
    },
  });
  const map = new Refinement({
    state: (s: StateView, variables: { pings: Budget }) => ({ left: s.left(variables.pings) }),
  });
  expect(tracedIn(agreed(refiningSpec(concrete, abstract, map).instantiate({})))).toEqual(traced);
});

test("a temporal property is not checked", () => {
  const model = pings((m) => {
    declareTemporal(m);
    m.invariant("Always", () => true);
  });
  expect(searched(model).properties).toEqual([
    { name: "Always", kind: "invariant", verdict: "holds" },
    { name: "Never", kind: "eventually", verdict: "not-checked" },
  ]);
});

describe("the ordinary search takes over", () => {
  const reasons: [string, Model][] = [
    ["the spec has no per-node variable or network", modelOf((m) => m.action("Wait", (s) => s))],
    [
      "one node can take more than 200 deliveries in a row",
      trio((m, { b, net, seen }) =>
        m.receive("Go", net, "Go", (s) => s.update(seen, b, (old) => `${Number(old) + 1}`), { keep: true }),
      ),
    ],
    ["only temporal properties are checked", pings(declareTemporal)],
    [
      "constraint Short reads the network",
      pings((m, { nodes, net }) =>
        m.constraint("Short", (s) => nodes.every((i) => s.mailbox(net, i).size < 2)),
      ),
    ],
  ];
  test.for(reasons)("because %s", ([because, model]) => {
    expect(reduced(model, { audit: false })).toBe(because);
  });

  test("if the spec has a driver", () => {
    const model: Model = Object.create(pings(), { driverHooks: { value: {} } });
    expect(whyNotReduced(model, DEFAULTS)).toBe("the spec runs a real library");
  });

  test("if one of two failures cannot be repeated, and no audit says why", () => {
    const model = trio((m, { phase, on }) => {
      let calls = 0;
      on("Go");
      m.invariant("Impure", () => calls++ > 0);
      m.invariant("Fails", (s) => s.get(phase) === 0);
    });
    expect(reduced(model, { keepGoing: true, audit: false })).toBe(
      "the failure of Impure could not be repeated",
    );
  });

  test.for([{ properties: ["Always", "Never"] }, { expectedFailure: "Never" }])(
    "if %j names a temporal property",
    (options) => {
      const model = pings((m) => {
        declareTemporal(m);
        m.invariant("Always", () => true);
      });
      expect(reduced(model, options)).toBe("the check names the temporal property Never");
    },
  );
});

test("a spec without an initial state is refused", () => {
  expect(() => reduced(pings((m) => m.initial(() => [])))).toThrow("must return at least one state");
});

describe("a limit gives no verdict", () => {
  /** The spec itself ends the time, at an exact point of the search. */
  function stopped(declare: (stop: () => false) => Model, audit = false): unknown {
    const model = declare(() => {
      memory.control[CONTROL.interrupt] = STOP.seconds;
      return false;
    });
    const memory = reusedMemory(model, 1);
    const { stop, properties } = searched(model, { audit, symmetry: false }, memory);
    return [stop, ...properties.map(({ verdict }) => verdict)];
  }

  test("if it ends the trials of rounds", () => {
    const declare = (stop: () => false) =>
      terms((m, { net, server }) => {
        m.receive("Stale", net, (s, { to, term }) => term < s.get(server, to).term && stop());
        m.invariant("Always", () => true);
      });
    expect(stopped(declare)).toEqual([STOP.seconds, "undecided"]);
  });

  test("if it ends the last test of rounds, which repeats the hits of bounds", () => {
    const declare = (stop: () => false) =>
      terms((m, { nodes, net, server }) => {
        const limit = m.bound("limit", 0);
        let hasTrials = false;
        m.receive("Stale", net, (s, { to, term }) => {
          if (term < s.get(server, to).term) hasTrials = true;
          return false;
        });
        m.action("Hit", { i: nodes }, (s, { i }) => {
          const { leads, votes } = s.get(server, i);
          if (hasTrials && !leads) stop();
          return leads && votes === 0 && s.within(limit, 1) && s;
        });
        m.invariant("Always", () => true);
      });
    expect(stopped(declare)).toEqual([STOP.seconds, "undecided"]);
  });

  test("if it ends the audit of m.ignore", () => {
    const declare = (stop: () => false) =>
      trio((m, { net, seen, toC }) => {
        // The audit looks at the time only after many messages.
        const messages = Array.from({ length: 300 }, (_, at) => toC(`X${at}`));
        m.action("Send", (s) => s.send(net, messages));
        m.receive("Drop", net, (s) => stop() || s);
        m.ignore(net, seen, () => true);
        m.invariant("Always", () => true);
      });
    expect(stopped(declare, true)).toEqual([STOP.seconds, "undecided"]);
  });

  test("if it ends the search, although the sets so far are fine", () => {
    const model = terms((m) => m.invariant("Always", () => true));
    const verdictAt = (statesMax: number) =>
      searched(model, { statesMax, first: { method: "sets" } }).properties[0].verdict;
    expect([verdictAt(2), verdictAt(99)]).toEqual(["undecided", "holds"]);
  });
});
