/** A check that could see ignored messages keeps them, and says so. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { exploreGraph } from "../../../src/check/graph/graph.ts";
import { modelForScenario } from "../../../src/check/replay/scenario-model.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { dscheck, ROOT } from "../../cli/binary.ts";
import spec from "../../fixtures/needs-ignored.ts";
import { checked } from "../../support/check.ts";
import { explore, modelOf } from "../../support/engine.ts";

test.each([
  ["invariant", "invariant Holds reads the network"],
  ["temporal", "Holds is a temporal property"],
  ["budget", "action Notice reads the budget loss, which faults of the network spend"],
  ["step", "step property Holds may fail on a step of Greet that only concerns ignored messages"],
])("%s: the search and the graph keep them, with and without the audit", (form, because) => {
  const off = [{ network: "net", because }];
  for (const audit of [true, false]) {
    const model = spec.instantiate({ form });
    expect(explore(model, { audit }).violations.map(({ property }) => property)).toEqual(["Holds"]);
    expect(model.ignoreOff).toMatchObject(off);
  }
  const model = spec.instantiate({ form });
  exploreGraph(model, { statesMax: 100, depthMax: null, properties: null, deadlock: true });
  expect(model.ignoreOff).toMatchObject(off);
});

test("the report names the network, and has no warning about it", async () => {
  const report = await checked(join(ROOT, "test/fixtures/needs-ignored.ts"), { workers: 2 });
  expect(report).toMatchObject({ verdict: "violated", ignoreOff: [{ network: "net" }] });
  expect(report.notes).toBeUndefined();
});

test("the text report names s.unignored if a property reads a mailbox", { tags: "costly" }, () => {
  const { stdout } = dscheck(["test/fixtures/needs-ignored.ts", "--workers", "1", "--verbose"], ROOT);
  expect(stdout.replace(/\s+/g, " ")).toContain(
    "reads the network (to keep it on, read the network with s.unignored)",
  );
});

test("a scenario keeps them if that shows another result, or if a step takes one", () => {
  const instantiate = () => spec.instantiate({ form: "invariant" });
  const keeps = (...actions: string[]): boolean => {
    const scenario = { initial: null, steps: actions.map((action) => ({ action, nameOnly: false })) };
    return modelForScenario(instantiate(), instantiate, { scenario, claim: null }).ignores.length === 0;
  };
  expect([keeps("Wake(n1)"), keeps("Wake(n1)", "Greet(n1)")]).toEqual([false, true]);
});

test("a deadlock with a message that stays deliverable is found with that message", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 1);
    const done = m.perNode("done", nodes, false);
    const net = m.network<{ readonly to: ModelValue<"node"> }>("net", nodes, { kind: "set" });
    m.ignore(net, done, (isDone) => isDone);
    m.action("End", { i: nodes }, (s, { i }) => !s.get(done, i) && s.set(done, i, true).send(net, { to: i }));
    m.receive("Peek", net, (s) => s, { keep: true });
  });
  expect(explore(model).violations).toMatchObject([{ kind: "deadlock", message: "Peek changes nothing" }]);
  expect(model.ignoreOff).toHaveLength(1);
});
