/** Corruption of stored data: what a node can come back with, and when it cannot come back. */
import { Record } from "immutable";
import { expect, test } from "vitest";
import dqlite from "../../../specs/dqlite.ts";
import raftClients from "../../../specs/raft-clients.ts";
import { faultsInWords } from "../../../src/report/text/faults-text.ts";
import { defineSpec } from "../../../src/spec/define-spec.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { StateView } from "../../../src/spec/state/state.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Budgets = Parameters<Model["faults"]>[1];
const Server = Record({ a: 0, b: 0, cache: 0 }, "Server");

/** A node counts all its numbers up together, twice at most. `digits` are a, b, cache, whole, and what it knows of itself. */
function counters(m: Model, budgets: Budgets, size = 1) {
  const nodes = m.scalarset("node", size);
  const server = m.perNode("server", nodes, Server(), { persistent: ["a", "b"], synced: true });
  const whole = m.perNode("whole", nodes, 0, { persistent: true });
  const known = m.perPair("known", [nodes, nodes], 0, { persistent: true });
  const writes = m.budget("writes", 2);
  m.action("Write", { i: nodes, j: nodes }, (s, { i, j }) => {
    const n = 3 - s.left(writes);
    return s
      .spend(writes)
      .set(server, i, Server({ a: n, b: n, cache: n }))
      .sync(server, i)
      .set(whole, i, n)
      .set(known, i, j, n);
  });
  const digits = (s: StateView, i: Node): string => {
    const { a, b, cache } = s.get(server, i);
    return [a, b, cache, s.get(whole, i), s.get(known, i, i)].join("");
  };
  return { nodes, server, writes, digits, environment: m.faults(nodes, budgets) };
}

const holds = (declare: (m: Model) => void): boolean =>
  explore(modelOf(declare), { deadlock: false }).violations.length === 0;

test.each([
  ["12022", 1, true],
  ["20022", 1, true],
  ["22012", 1, true],
  ["22021", 1, true],
  ["11011", 1, true],
  // Memory is lost, something gets older, and two items of different ages are two faults.
  ["12222", 1, false],
  ["22022", 1, false],
  ["10022", 1, false],
  ["10022", 2, true],
])("22222 becomes %s with corruption=%i: %s", (wanted, corruption, isReached) => {
  const isAvoided = holds((m) => {
    const { nodes, writes, digits } = counters(m, { corruption });
    m.invariant("Never", { i: nodes }, (s, { i }) => s.left(writes) > 0 || digits(s, i) !== wanted);
  });
  expect(isAvoided).toBe(!isReached);
});

test("a power loss does not undo a corruption", () => {
  const isKept = holds((m) => {
    const { nodes, server } = counters(m, { corruption: 1, powerLoss: 1 });
    m.stepProperty(
      "Kept",
      { i: nodes },
      (before, after, { i }) => before.get(server, i).a === after.get(server, i).a,
      { only: ["LosePower"] },
    );
  });
  expect(isKept).toBe(true);
});

test.each([
  [9, false],
  [8, true],
])("a function that says what survives is applied once: %i is avoided: %s", (wanted, isAvoided) => {
  const found = holds((m) => {
    const nodes = m.scalarset("node", 1);
    const n = m.perNode("n", nodes, 10, { persistent: (before) => before - 1 });
    m.action("Write", { i: nodes }, (s, { i }) => s.set(n, i, 20));
    m.faults(nodes, { corruption: 1 });
    m.invariant("Never", { i: nodes }, (s, { i }) => s.get(n, i) !== wanted);
  });
  expect(found).toBe(isAvoided);
});

test.each<[Budgets, boolean]>([
  [{ restart: 1, powerLoss: 1, corruption: 1, pause: 1 }, true],
  [{ amnesia: 1 }, false],
])("with %j a damaged node stays down and unchanged: %s", (budgets, stays) => {
  const found = holds((m) => {
    const { nodes, digits, environment } = counters(m, { ...budgets, detectedCorruption: 1 });
    m.stepProperty(
      "Stays",
      { i: nodes },
      (before, after, { i }) =>
        !environment.isDamaged(before, i) ||
        (environment.isDown(after, i) && digits(before, i) === digits(after, i)),
    );
  });
  expect(found).toBe(stays);
});

test("a node that may get older data back ignores no message", () => {
  const model = modelOf((m) => {
    const { nodes, server } = counters(m, { corruption: 1 });
    m.ignore(m.network<{ to: Node }>("net", nodes, { kind: "bag" }), server, ({ a }) => a > 0);
  });
  expect(model.ignores).toEqual([]);
});

test("the search agrees with the oracle, with and without symmetry", () => {
  expectAgreement(modelOf((m) => void counters(m, { corruption: 1 }, 2)));
});

test("the report names what each fault was applied to", () => {
  const model = modelOf((m) => {
    m.clock(counters(m, { corruption: 1, detectedCorruption: 1, pause: 1, clockJump: 1 }).nodes, {
      ticks: 2,
    });
  });
  expect(faultsInWords(model.appliedFaults)).toMatchInlineSnapshot(`
    [
      "corruption=1: a node keeps server.a, server.b, whole, known, and loses the rest of server; one or all of server.a, server.b, whole, known can revert to an older value; the node restarts at once; add a "crash" fault to let time pass while it is down",
      "detectedCorruption=1: while a node is damaged, these actions are disabled: Write; the fault does not affect Tick (no node takes it)",
      "pause=1: while a node is paused, these actions are disabled: Write; the fault does not affect Tick (no node takes it)",
      "clockJump=1: the clock of a node jumps forward or back by up to 2",
    ]
  `);
});

test("a fault that may be meant for another id set is refused, or names what it leaves alone", () => {
  const spec = defineSpec({
    name: "two",
    parameters: {},
    model(m) {
      const [clients, servers] = [m.scalarset("client", 1), m.scalarset("server", 1)];
      m.perNode("sent", clients, false, { persistent: true });
      m.perNode("got", servers, false, { persistent: true });
      m.network("net", servers, { kind: "bag", from: clients });
      m.clock(servers, { ticks: 1 });
    },
  });
  expect(() => spec.instantiate({ corruption: 1 })).toThrow("but a server stores data");
  expect(() => spec.instantiate({ detectedCorruption: 1 })).toThrow("but a server stores data");
  expect(() => spec.instantiate({ pause: 1 })).toThrow("but a server has a clock");
  expect(faultsInWords(spec.instantiate({ restart: 1 }).appliedFaults)[0]).toContain(
    "the fault does not affect got (it belongs to a server)",
  );
});

test("the steps of m.startAfter must include the copy of the older data", () => {
  const after = (...steps: string[]): boolean =>
    holds((m) => {
      const { nodes, server } = counters(m, { corruption: 1 });
      m.startAfter(steps);
      m.stepProperty(
        "Written",
        { i: nodes },
        (before, now, { i }) => before.get(server, i).a === 0 || now.get(server, i).a > 0,
      );
    });
  expect(() => after("Write(n1, n1)")).toThrow("add the step CopyDisk(node)");
  expect(after("CopyDisk(n1)", "Write(n1, n1)")).toBe(false);
});

test("dqlite refuses corruption, and raft-clients knows that it brings a server back", () => {
  expect(() => dqlite.resolve({ corruption: 1 })).toThrow("this spec has its own disk model");
  const names = (faults: Budgets): string[] =>
    raftClients
      .instantiate(raftClients.resolve({ nodes: 2, crash: 1, ...faults }))
      .properties.map(({ name }) => name);
  expect(names({})).toContain("NoCommitWithoutMajority");
  expect(names({ corruption: 1 })).not.toContain("NoCommitWithoutMajority");
});
