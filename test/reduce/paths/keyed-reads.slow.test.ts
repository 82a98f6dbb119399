/**
 * Lemma 2 for a Map by node, which the graphs follow key by key. In each spec, a violation needs a key's later value to pass
 * through one use of the Map. If that use did not count as a read, the search would cache its first result, and pass.
 */
import { is, List, Map, Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { type Model, type ModelValue, type State, same, value } from "../../../src/index.ts";
import { modelOf } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";
import { failuresIn } from "./same-findings.ts";

type Node = ModelValue<"node">;
type Indexes = Map<Node, number>;

const Tracker = Record({ match: Map() as Indexes, copy: Map() as Indexes }, "Tracker");
type Tracker = ReturnType<typeof Tracker>;

/** The peer of the acting node, and the Map with which both fields start. */
interface Given {
  readonly j: Node;
  readonly zeros: Indexes;
}

function declareTrackers(m: Model) {
  const nodes = m.scalarset("node", 2);
  const zeros = nodes.toMap(() => 0);
  const tracker = m.perNode("tracker", nodes, Tracker({ match: zeros, copy: zeros }));
  const isDone = m.perNode("isDone", nodes, false);
  const action = (name: string, run: (s: State, me: Tracker, given: Given & { i: Node }) => State | false) =>
    m.action(
      name,
      { i: nodes, j: nodes },
      (s, { i, j }) => i !== j && run(s, s.get(tracker, i), { i, j, zeros }),
    );
  m.invariant("NotDone", { i: nodes }, (s, { i }) => !s.get(isDone, i));
  return { nodes, zeros, tracker, isDone, action };
}

/** `declare` adds actions, which run before the one that sets a key of `match` to 1. */
function expectViolation(declare: (m: Model, declared: ReturnType<typeof declareTrackers>) => void): void {
  const model = modelOf((m) => {
    const declared = declareTrackers(m);
    declare(m, declared);
    declared.action("Match", (s, me, { i, j }) =>
      s.set(declared.tracker, i, me.set("match", me.match.set(j, 1))),
    );
  });
  const result = byPaths(model, { audit: false });
  expect(typeof result === "string" ? result : failuresIn(result)).toEqual(["NotDone"]);
}

describe("a guard reads the key", () => {
  test.for<[string, (me: Tracker, given: Given) => boolean]>([
    ["with getIn", (me, { j }) => me.getIn(["match", j]) === 1],
    ["with toObject", (me, { j }) => me.toObject().match.get(j) === 1],
    ["with an iterator", (me) => [...me.match.values()].includes(1)],
    ["with same", (me, { zeros }) => !same(me.match, zeros)],
    ["with is", (me) => !is(me.match, me.copy)],
    ["by comparing the whole record", (me, { zeros }) => !same(me, Tracker({ match: zeros, copy: zeros }))],
    ["as an argument of equals", (me, { zeros }) => !zeros.equals(me.match)],
    ["as an argument of merge", (me, { j, zeros }) => zeros.merge(me.match).get(j) === 1],
    ["as an argument of Map", (me, { j }) => Map(me.match).get(j) === 1],
    ["by looking for the Map in a Set", (me, { zeros }) => !Set([zeros]).has(me.match)],
    ["by looking for the Map in a List", (me, { zeros }) => !List([zeros]).includes(me.match)],
    ["inside a value object", (me, { j }) => value({ inner: me.match }).inner.get(j) === 1],
  ])("%s", ([, guard]) =>
    expectViolation((_, { isDone, action }) =>
      action("Finish", (s, me, given) => guard(me, given) && s.set(isDone, given.i, true)),
    ),
  );
});

describe("a step copies the key to another field", () => {
  test.for<[string, (me: Tracker, given: Given & { i: Node }) => Tracker]>([
    ["with the whole Map", (me) => me.set("copy", me.match)],
    ["with a changed Map", (me, { i }) => me.set("copy", me.match.set(i, 0))],
    ["by exchanging the fields", (me) => me.merge({ match: me.copy, copy: me.match })],
    ["in a new record", (me) => Tracker({ match: me.copy, copy: me.match })],
    ["with setIn", (me, { j }) => me.setIn(["copy", j], me.match.get(j))],
    [
      "with withMutations",
      (me, { j }) =>
        me.set(
          "copy",
          me.copy.withMutations((all) => all.set(j, me.match.get(j)!)),
        ),
    ],
  ])("%s", ([, copied]) =>
    expectViolation((_, { tracker, isDone, action }) => {
      action("Copy", (s, me, given) => s.set(tracker, given.i, copied(me, given)));
      action("Finish", (s, me, { i, j }) => me.copy.get(j) === 1 && s.set(isDone, i, true));
    }),
  );
});

describe("the Map leaves its node", () => {
  test("in a record in a message", () =>
    expectViolation((m, { nodes, isDone, action }) => {
      const net = m.network<{ to: Node; sender: Tracker }>("net", nodes, { kind: "set" });
      action("Tell", (s, me, { j }) => s.send(net, { to: j, sender: me }));
      m.receive("Finish", net, (s, { to, sender }) => sender.match.get(to) === 1 && s.set(isDone, to, true));
    }));

  test("through a cell", () =>
    expectViolation((m, { zeros, isDone, action }) => {
      const published = m.cell("published", zeros);
      action("Publish", (s, me) => s.set(published, me.match));
      action("Finish", (s, _, { i }) => s.get(published).get(i) === 1 && s.set(isDone, i, true));
    }));
});
