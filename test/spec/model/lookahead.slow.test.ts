/** Questions about declarations that come later, and what the packaged Raft and Zab do with the answers. */
import { expect, test } from "vitest";
import { declareCluster } from "../../../specs/raft/cluster.ts";
import { declareLiveness } from "../../../specs/raft/liveness.ts";
import { paperRules, type Rules } from "../../../specs/raft/protocol.ts";
import type { Node } from "../../../specs/raft/server.ts";
import raft from "../../../specs/raft.ts";
import { declareEnsemble } from "../../../specs/zab/ensemble.ts";
import { PAPER } from "../../../specs/zab/protocol.ts";
import { firstZxid } from "../../../specs/zab/server.ts";
import zab from "../../../specs/zab.ts";
import { STOP } from "../../../src/engine/stop.ts";
import { defineSpec } from "../../../src/spec/define-spec.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { ParameterValues } from "../../../src/spec/parameters.ts";
import { explore, modelOf } from "../../support/engine.ts";

test("properties and faults are known before they are declared", () => {
  let answers: boolean[] = [];
  modelOf((m) => {
    answers = [
      ...["Later", "Goal", "Absent"].map((name) => m.hasProperty(name)),
      ...["rot", "off", "crash", "loss"].map((name) => m.hasFault(name)),
    ];
    const nodes = m.scalarset("node", 2);
    m.action("Step", { i: nodes }, (s) => s);
    m.invariant("Later", () => true);
    m.reachable("Goal", () => true);
    m.faultBudget("rot", 1);
    m.faultBudget("off", 0);
    m.faults(nodes, { crash: 1 });
  });
  expect(answers).toEqual([true, false, false, true, false, true, false]);
});

test("an answer that contradicts itself is refused", () => {
  expect(() => modelOf((m) => !m.hasProperty("Odd") && m.invariant("Odd", () => true))).toThrow(
    'm.hasProperty("Odd") is circular',
  );
});

function ownRaft(m: Model, more: object = {}): void {
  const nodes = m.scalarset("node", 2);
  declareCluster(m, nodes, { maxElections: 1, requests: 1, rules: paperRules(nodes), ...more });
}

test("a cluster needs no faults and no properties, and then has no reduction that rests on them", () => {
  const model = modelOf((m) => ownRaft(m, { restarts: true }));
  expect(model.shortcutPremises).toEqual([]);
  expect(explore(model, { deadlock: false }).violations).toEqual([]);
});

test("without the reduction entries, an entry is its term until a second one has its index and term", () => {
  const violated = (rule: object) =>
    explore(
      modelOf((m) => {
        const nodes = m.scalarset("node", 2);
        const rules = { ...paperRules(nodes), ...rule };
        const { server } = declareCluster(m, nodes, { maxElections: 2, requests: 2, rules, ghosts: false });
        m.invariant("NoTerm2", { i: nodes }, (s, { i }) => !s.get(server, i).log.includes(2));
        m.invariant("Terms", { i: nodes }, (s, { i }) =>
          s.get(server, i).log.every((entry) => typeof entry === "number"),
        );
      }),
      { deadlock: false, keepGoing: true, audit: false },
    )
      .violations.map(({ property }) => property)
      .sort();
  expect(violated({})).toEqual(["NoTerm2"]);
  expect(violated({ isQuorum: () => true })).toEqual(["NoTerm2", "Terms"]);
});

test("a cluster sees a fault that only the command line names", () => {
  const spec = defineSpec({ name: "own", parameters: {}, model: (m) => ownRaft(m) });
  const actions = (given: Record<string, number>) => spec.instantiate(spec.resolve(given)).ignores.length;
  expect([actions({}), actions({ amnesia: 1 })]).toEqual([1, 0]);
});

test("an ensemble obeys equalEpoch and unreduced, and has no reduction whose property is missing", {
  tags: "costly",
}, () => {
  const search = (rule: object, unreduced: "nothing" | "joining" = "nothing") => {
    const model = modelOf((m) => {
      const isQuorum = (count: number) => count >= 2;
      const bounds = { requests: 0, maxEpoch: 1, disconnect: 1, restart: 0, ghosts: true, unreduced };
      const rules = { ...PAPER, isQuorum, mayCommit: isQuorum, ...rule };
      const flags = { lateJoin: true, giveUp: true, lazy: false, split: false };
      declareEnsemble(m, m.scalarset("node", 3), { ...bounds, ...flags, rules, election: "oracle" });
    });
    expect(model.shortcutPremises).toEqual([]);
    return explore(model, { deadlock: false, audit: false }).distinct;
  };
  expect(search({ equalEpoch: "strict" })).not.toBe(search({}));
  expect(search({}, "joining")).toBeGreaterThan(search({}));
});

test("an ensemble without the packaged properties has zxids as transactions, and no stale fields", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const isQuorum = (count: number) => count >= 2;
    const { server } = declareEnsemble(m, nodes, {
      ...{ requests: 1, maxEpoch: 1, disconnect: 1, restart: 0, ghosts: false, election: "oracle" },
      ...{ lateJoin: true, giveUp: true, lazy: false, split: false },
      rules: { ...PAPER, isQuorum, mayCommit: isQuorum },
    });
    m.invariant("NoZxid", { i: nodes }, (s, { i }) => !s.get(server, i).history.includes(firstZxid(1)));
    m.invariant(
      "NotStale",
      { i: nodes },
      (s, { i }) => s.get(server, i).role !== "looking" || s.get(server, i).followers.isEmpty(),
    );
  });
  const { violations } = explore(model, { deadlock: false, keepGoing: true, audit: false });
  expect(violations.map(({ property }) => property)).toEqual(["NoZxid"]);
});

test("Zab has FieldsOfRole also where a seeded bug switches the reduction forgetting off", () => {
  const model = zab.instantiate(zab.resolve({ bug: "accepted-epoch-not-persisted" }));
  expect(model.properties.map(({ name }) => name)).toContain("FieldsOfRole");
});

test("two old requests may get the same refusal", () => {
  const model = raft.instantiate(raft.resolve({ nodes: 2, refusals: true }));
  expect(explore(model, { audit: false }).violations).toEqual([]);
});

test.each(["sending", "steps", "heartbeats"])("Raft makes progress without the reduction %s", (unreduced) => {
  const given = { nodes: 2, maxElections: 1, requests: 1, loss: 1, calm: true, unreduced };
  const { violations, stop } = explore(raft.instantiate(raft.resolve(given)), {
    audit: false,
    statesMax: 20_000,
  });
  expect([violations, stop]).toEqual([[], STOP.none]);
});

test.each([
  ["retries", { retrying: (me) => me }, "LogsAgree"],
  ["stands for election", { mayStand: () => false }, "LeaderStays"],
] satisfies [string, Partial<Rules>, string][])(
  "a Raft server that never %s violates liveness",
  (_, bug, name) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const calm = m.cell<Node | null>("calm", null);
      const given = raft.resolve({ nodes: 2, maxElections: 1, requests: 1, loss: 1, calm: true });
      const p = given as ParameterValues<typeof raft.parameters>;
      const rules = { ...paperRules(nodes), ...bug };
      const cluster = declareCluster(m, nodes, {
        ...p,
        rules,
        faults: p,
        isCalm: (s) => s.get(calm) !== null,
      });
      declareLiveness(m, cluster, calm, true);
    });
    const { violations } = explore(model, { audit: false, deadlock: false, properties: [name] });
    expect(violations.map(({ property }) => property)).toEqual([name]);
  },
);

test("removed parameters of Raft stand for values of unreduced", () => {
  expect(
    [{ sending: "later" }, { refusals: true }, { sending: "at-once" }].map(
      (given) => raft.resolve(given).unreduced,
    ),
  ).toEqual(["sending", "refusals", "nothing"]);
  expect(() => raft.resolve({ sending: "later", refusals: true })).toThrow(
    "conflicts with unreduced=sending",
  );
});
