/** `m.ignore(network)` without a test changes no verdict. Each form of the fixture is a way in which it could. */
import { describe, expect, test } from "vitest";
import { STOP } from "../../../src/engine/stop.ts";
import { CONTROL } from "../../../src/engine/store/memory.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import spec from "../../fixtures/learned-ignore.ts";
import { exploreOnCluster } from "../../support/cluster.ts";
import { type Explored, explore, modelOf, reusedMemory } from "../../support/engine.ts";
import { lasting, onDisk, resumed } from "../../support/resumption.ts";
import { compareLearned } from "../../support/written/comparison.ts";
import { writtenSpec } from "../../support/written/written-spec.ts";

const findingsOf = ({ violations, properties }: Explored) => ({
  violations: violations.map(({ kind, trace }) => `${kind} after ${trace.length - 1}`),
  properties,
});

test.each([
  ["renamed", ["invariant after 7"], 2],
  ["look", ["invariant after 2"], "action Step1 reads the network"],
  ["unignored", ["invariant after 1"], "invariant Safe reads the network"],
  ["discard", ["invariant after 2"], "action Step1 discards a message"],
  ["budget", ["invariant after 3"], "action Step1 reads the budget loss"],
  ["final", ["deadlock after 2"], "final Done reads the network"],
  ["stuck head", [], 1],
  ["stuck copy", [], 1],
  ["idle head", ["invariant after 3"], 1],
  ["idle copy", ["invariant after 3"], 1],
  ["copy in a queue", [], "action Step0 calls sendOnce()"],
  ["copy at a crashed node", ["invariant after 3"], "action Step0 calls sendOnce()"],
  ["lost at a crashed node", ["deadlock after 2"], 1],
  ["keep", ["deadlock after 1"], 1],
  ["drain", ["deadlock after 2"], 1],
  ["longer", ["invariant after 3"], 2],
  ["chain", ["invariant after 8"], 4],
  ["global", ["invariant after 3"], 1],
  ["throws", ["action-error after 2"], 1],
  ["passes a crash", [], "a fault can block some of its deliveries"],
  ["vacuous", [], "step property Same would be vacuous"],
  ["temporal", [], "Sent is a temporal property"],
])("%s: the findings equal those of a search that keeps all messages", (form, violations, roundsOrReason) => {
  const expected = findingsOf(explore(spec.instantiate({ form, learn: false })));
  expect(expected.violations).toEqual(violations);
  for (const audit of [true, false]) {
    const model = spec.instantiate({ form, learn: true });
    const found = explore(model, { audit, crossCheck: audit });
    expect(findingsOf(found)).toEqual(expected);
    if (typeof roundsOrReason === "number") expect(found.ignoreLearned?.rounds).toBe(roundsOrReason);
    else
      expect(model.ignoreOff).toMatchObject([
        { network: "net", because: expect.stringContaining(roundsOrReason) },
      ]);
  }
});

test("after three refuted attempts, all messages of the refuted type are kept", () => {
  expect(explore(spec.instantiate({ form: "chain", learn: true })).ignoreLearned?.keptTypes).toEqual([
    "A on net",
  ]);
});

test("an action that receives only dropped messages is not said to be unreachable", () => {
  const { whyNever } = explore(spec.instantiate({ form: "drain", learn: true }));
  expect(whyNever.A).toContain("apart from the messages that m.ignore drops");
});

test("a search to a depth is repeated too", () => {
  const found = explore(spec.instantiate({ form: "longer", learn: true }), { depthMax: 3 });
  expect(findingsOf(found).violations).toEqual(["invariant after 3"]);
});

test("a refuted attempt that a limit has stopped reports no finding", () => {
  const stopped = stoppedAtDepth(spec.instantiate({ form: "longer", learn: true }), 8);
  expect(stopped).toMatchObject({ stop: STOP.seconds, unshown: ["net"], violations: [], properties: [] });
});

/** Searches until the time limit strikes, which it does while the level at `depth` is generated. */
function stoppedAtDepth(model: Model, depth: number): Explored {
  const memory = reusedMemory(model);
  const [check] = model.properties;
  model.properties[0] = {
    ...check!,
    test(state, bound) {
      if (memory.control[CONTROL.levelCount] === depth) memory.control[CONTROL.interrupt] = STOP.seconds;
      return check!.test(state, bound);
    },
  };
  return explore(model, { audit: false }, memory);
}

/** Nodes announce their rising terms and rounds. Each kind of message is compared with a variable of its own. */
function announcing(ignore: "none" | "written" | "learned"): Model {
  return modelOf((m) => {
    type Node = ModelValue<"node">;
    const nodes = m.scalarset("node", 2);
    const counters = { Term: m.perNode("term", nodes, 0), Round: m.perNode("round", nodes, 0) };
    const net = m.network<{ type: string; from: Node; to: Node; n: number }>("net", nodes, { kind: "bag" });
    const raises = m.budget("raises", 3);
    for (const [type, counter] of Object.entries(counters)) {
      m.action(`Raise${type}`, { from: nodes }, (s, { from }) => {
        const n = s.get(counter, from) + 1;
        const all = nodes.others(from).map((to) => ({ type, from, to, n }));
        return s.spend(raises).set(counter, from, n).send(net, all);
      });
      m.receive(type, net, type, (s, { to, n }) => s.set(counter, to, Math.max(n, s.get(counter, to))));
      if (ignore === "written") m.ignore(net, counter, (own, one) => one.type === type && one.n <= own);
    }
    if (ignore === "learned") m.ignore(net);
  });
}

describe("a network whose messages depend on two variables", () => {
  test("has the same states with two written tests as with the learned one", () => {
    const [none, written, learned] = (["none", "written", "learned"] as const).map((one) =>
      explore(announcing(one), { symmetry: false }),
    );
    expect(written!.distinct).toBeLessThan(none!.distinct);
    expect(learned!.levels).toEqual(written!.levels);
  });

  test("gives the same result on disk and after a resume", () => {
    const options = { audit: false, crossCheck: false };
    const expected = lasting(explore(announcing("learned"), options));
    expect(lasting(onDisk(announcing("learned"), options, 10))).toEqual(expected);
    expect(lasting(resumed(announcing("learned"), options, { depthMax: 2 }))).toEqual(expected);
  });
});

test.each([
  ["both forms", "m.ignore(net) is called both with a test and without one"],
  ["no variable", "m.ignore(net) has no effect, because the receivers have no m.perNode() variable"],
  ["sent-set", "m.ignore(net) is not supported on a sent-set network"],
  ["wrong second test", "m.ignore(net) declares that the owner of y[n1] ignores the message"],
])("%s is refused", (mistake, message) => {
  const declare = (m: Model): void => {
    const nodes = m.scalarset("node", 1);
    const net = m.network<{ to: ModelValue<"node"> }>("net", nodes, {
      kind: mistake === "sent-set" ? mistake : "bag",
    });
    if (mistake !== "wrong second test") m.ignore(net);
    if (mistake === "no variable") return;
    const [x, y] = [m.perNode("x", nodes, 0), m.perNode("y", nodes, 0)];
    m.ignore(net, x, (own) => own === 1);
    m.ignore(net, y, () => true);
    m.action("Send", { to: nodes }, (s, { to }) => s.sendIfNew(net, { to }));
    m.receive("Take", net, (s, { to }) => s.set(x, to, 1));
  };
  expect(() => explore(modelOf(declare))).toThrow(message);
});

test("random specs have the same findings with and without it", { tags: "costly" }, () => {
  const rounds = [12, 7, 11, 14].map(
    (seed) => compareLearned(writtenSpec(seed), seed)!.ignoreLearned?.rounds,
  );
  expect(rounds).toEqual([1, 2, undefined, 2]);
});

test("a search on a cluster keeps the messages, and says so", async () => {
  const model = spec.instantiate({ form: "longer", learn: true });
  const found = await exploreOnCluster(model, {}, { partitions: 2, blockStates: 10, isWarm: true });
  expect(findingsOf(found).violations).toEqual(["invariant after 3"]);
  expect(model.ignoreOff).toEqual([
    { network: "net", because: "a search on a cluster cannot learn the test" },
  ]);
});
