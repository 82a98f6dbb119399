/** Fault actions that a spec writes itself, at a node that has crashed. outside/ compares them with the built-in faults. */
import { afterEach, expect, test } from "vitest";
import type { Model, State } from "../../../src/index.ts";
import { takeObservations } from "../../../src/spec/doubts.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";
import type { Id } from "../../../src/spec/values/ids.ts";
import { notesMade } from "../../support/doubts.ts";
import { explore, modelOf } from "../../support/engine.ts";

afterEach(() => void takeSpecError());

function declareNodes(m: Model) {
  const nodes = m.scalarset("node", 2);
  const hit = m.perNode<Id, boolean>("hit", nodes, false);
  const environment = m.faults(nodes, { crash: 1 });
  m.action("Work", { i: nodes }, (s, { i }) => s.set(hit, i, false));
  m.stepProperty(
    "StaysDown",
    { i: nodes },
    (before, after, { i }) => !environment.isDown(before, i) || environment.isDown(after, i),
  );
  m.stepProperty(
    "Untouched",
    { i: nodes },
    (before, after, { i }) => !environment.isDown(before, i) || before.get(hit, i) === after.get(hit, i),
  );
  const strike = (s: State, { i }: { i: Id }): State => s.set(hit, i, true);
  const strikeAll = (s: State): State => nodes.toSet().reduce((next, i) => strike(next, { i }), s);
  return { nodes, hit, environment, strike, strikeAll };
}

type Declare = (m: Model, declared: ReturnType<typeof declareNodes>) => void;
const modelWith = (declare: Declare): Model => modelOf((m) => declare(m, declareNodes(m)));

function violatedWith(declare: Declare): string[] {
  const { violations } = explore(modelWith(declare), { deadlock: false, keepGoing: true });
  return violations.map(({ property }) => property).sort();
}

const RETURNS = ["StaysDown", "Untouched"];

test.each([
  ["Reboot", "restart", RETURNS],
  ["Wipe", "amnesia", RETURNS],
  ["Restart", true, RETURNS],
  ["FlipBit", "corruption", ["Untouched"]],
  ["SetClock", "clock-jump", ["Untouched"]],
  ["FailWrite", "write-error", []],
  ["Stop", "crash", []],
  ["GiveUp", true, []],
] as const)("%s with the fault %s violates %j", (name, fault, violated) => {
  expect(violatedWith((m, { nodes, strike }) => m.action(name, { i: nodes }, strike, { fault }))).toEqual(
    violated,
  );
});

test("a restart of a Set of nodes brings them back", () => {
  const declare: Declare = (m, { nodes, strikeAll }) =>
    m.action("Outage", { all: [nodes.toSet()] }, strikeAll, { fault: "restart" });
  expect(violatedWith(declare)).toEqual(RETURNS);
});

test("a restart that names no node gets a note, unless it says so", () => {
  const outage = (options: { by?: null }) =>
    violatedWith((m, { strikeAll }) => m.action("Outage", strikeAll, { fault: "restart", ...options }));
  expect(outage({ by: null })).toEqual(["Untouched"]);
  expect(notesMade()).toEqual([]);
  expect(outage({})).toEqual(["Untouched"]);
  expect(notesMade()).toEqual(["restart:Outage"]);
});

test("a crashed node receives no message, even if that would restart it", () => {
  const declare: Declare = (m, { nodes, strike }) => {
    const net = m.network<{ to: Id }>("net", nodes, { kind: "set" });
    m.action("Send", { to: nodes }, (s, { to }) => s.send(net, { to }));
    m.receive("Panic", net, (s, { to }) => strike(s, { i: to }), { fault: "restart" });
  };
  expect(violatedWith(declare)).toEqual([]);
});

test("asFault may interrupt a step with a restart, and gets a note if it is the whole action", () => {
  const write = (others: (s: State) => State[]) =>
    violatedWith((m, { nodes, strike }) =>
      m.action("Write", { i: nodes }, (s, node) => [...others(s), strike(s, node).asFault("restart")]),
    );
  expect(write((s) => [s])).toEqual([]);
  expect(notesMade()).toEqual([]);
  expect(write(() => [])).toEqual([]);
  expect(notesMade()).toEqual(["restart:Write"]);
});

test("asFault with an unknown kind is no restart", () => {
  const declare: Declare = (m, { nodes, strike }) =>
    m.action("Write", { i: nodes }, (s, node) => strike(s, node).asFault("reboot" as never));
  expect(violatedWith(declare)).toEqual([]);
  expect(notesMade()).toEqual([]);
});

test.each([
  ["restrat", "restart"],
  ["Loss", "loss"],
  ["writeError", "write-error"],
])("asFault with the misspelt kind %s gets a note that names %s", (kind, meant) => {
  const declare: Declare = (m, { nodes, strike }) =>
    m.action("Write", { i: nodes }, (s, node) => strike(s, node).asFault(kind as never));
  expect(violatedWith(declare)).toEqual([]);
  const message = `Action Write calls asFault("${kind}"), but there is no such kind of fault. If you meant "${meant}", correct the name`;
  expect(takeObservations()).toMatchObject([{ note: { kind: "misspelt", name: kind, message } }]);
});

test("an action that only looks like the restart of a node gets a note", () => {
  const { notes } = modelWith((m, { nodes, strike }) => {
    m.action("Reboot", { i: nodes }, strike, { fault: true });
    m.action("RestartNode", { i: nodes }, strike, { fault: "restart" });
    for (const name of ["RecoverLog", "RestartTimer", "ElectionRestart", "RestartServer"])
      m.action(name, { i: nodes }, strike);
  });
  expect(notes.map(({ name }) => name)).toEqual(["Reboot", "RestartServer"]);
});

test("exceptFaults and hasFaultAction find a later action by its kind", () => {
  let answers: boolean[] = [];
  const { properties } = modelWith((m, { nodes, strike }) => {
    answers = [m.hasFaultAction("restart"), m.hasFaultAction("crash")];
    m.stepProperty("Calm", () => true, { except: ["Work"], exceptFaults: ["restart", "crash"] });
    m.action("Reboot", { i: nodes }, strike, { fault: "restart" });
    m.action("Wipe", { i: nodes }, strike, { fault: "amnesia" });
  });
  expect(answers).toEqual([true, false]);
  expect(properties.at(-1)?.except).toEqual(["Work", "Reboot", "Crash"]);
});

test("a misspelt kind of fault is refused", () => {
  const kind = "restrat" as never;
  expect(() => modelWith((m) => m.hasFaultAction(kind))).toThrow("unknown fault kind restrat");
  expect(() => modelWith((m) => m.stepProperty("Calm", () => true, { exceptFaults: [kind] }))).toThrow(
    "Calm: unknown fault kind",
  );
});
