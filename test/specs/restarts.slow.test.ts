/** The packaged specs under faults: some write their own restart, and others use the built-in one. */

import { describe, expect, test } from "vitest";
import raftStandard from "../../specs/classic/raft-standard.ts";
import zabProtocol from "../../specs/classic/zab-protocol.ts";
import dqlite from "../../specs/dqlite.ts";
import { defineRaft } from "../../specs/raft/define.ts";
import raft from "../../specs/raft.ts";
import raftModules from "../../specs/raft-modules.ts";
import zab from "../../specs/zab.ts";
import zookeeper from "../../specs/zookeeper.ts";
import { Stepper } from "../../src/engine/step/stepper.ts";
import type { Model, Spec } from "../../src/index.ts";
import { explore, memoryFor } from "../support/engine.ts";
import { sweepOf } from "../support/full.ts";

type AnySpec = Pick<Spec, "resolve" | "instantiate">;
type Values = Record<string, number | boolean>;

const modelOf = (spec: AnySpec, values: Values): Model => spec.instantiate(spec.resolve(values));

function countsOf(spec: AnySpec, values: Values) {
  const model = modelOf(spec, values);
  const options = { properties: [], deadlock: false, keepGoing: true, audit: false };
  const { generated, distinct, levels, queued } = explore(model, options, memoryFor(model, 2 ** 28));
  expect(queued).toBe(0);
  return { generated, distinct, levels };
}

test.each<[string, AnySpec, Values]>([
  ["raft", raft, { restart: 1 }],
  ["zab", zab, { restart: 1 }],
  ["zookeeper", zookeeper, { restart: 1 }],
  ["dqlite", dqlite, { restart: 1 }],
  ["raft-standard", raftStandard, { maxRestarts: 1 }],
  ["zab-protocol", zabProtocol, { maxRestarts: 1 }],
])("a crashed server of %s restarts, and can crash again", (_, spec, values) => {
  const stepper = new Stepper(modelOf(spec, { ...values, crash: 2 }));
  let [state] = stepper.initialStates();
  for (const action of ["Crash", "Restart", "Crash"]) {
    const step = stepper
      .expand(state)
      .successors.find(({ text }) => new RegExp(`^${action}\\(\\w1\\)`).test(text));
    expect(step, action).toBeDefined();
    state = step!.parts;
  }
});

test("a Zab server can close its connection to a crashed peer", { tags: "costly" }, () => {
  const model = modelOf(zab, { requests: 0, disconnect: 1, crash: 1, restart: 1 });
  expect(explore(model, {}, memoryFor(model, 2 ** 28))).toMatchObject({ violations: [], queued: 0 });
});

describe("raft.ts and raft-modules.ts have equal counts", () => {
  const faults = [
    "restart",
    "crash",
    "pause",
    "detectedCorruption",
    "amnesia",
    "powerLoss",
    "corruption",
    "partition",
    "isolation",
    "oneWayPartition",
    "loss",
    "duplication",
    "stepDown",
    "retry",
  ];
  const pairs = faults.flatMap((one, at) => faults.slice(at + 1).map((other) => [one, other] as const));
  const [withRestart, others] = [pairs.slice(0, faults.length - 1), pairs.slice(faults.length - 1)];

  test.each([...withRestart, ...sweepOf(4, others)])("with %s and %s", { tags: "costly" }, (one, other) => {
    // The loss of stored data switches reductions off, so it gets a smaller model.
    const maxElections = [one, other].some((fault) => fault === "corruption" || fault === "amnesia") ? 1 : 2;
    const values = { nodes: 2, requests: 1, maxElections, [one]: 1, [other]: 1 };
    expect(countsOf(raft, values)).toEqual(countsOf(raftModules, values));
  });
});

describe("a variant's own restart", () => {
  const variant = defineRaft({
    name: "rebooting",
    change: {
      declare(m, { nodes, server, rules, become }) {
        const reboots = m.faultBudget("reboots", 1);
        m.action(
          "Reboot",
          { i: nodes },
          (s, { i }) => become(s.spend(reboots), i, rules.restarted(s.get(server, i))),
          { fault: "restart" },
        );
      },
    },
  });

  test.each<Values>([{ nodes: 1 }, { nodes: 2 }, { nodes: 2, snapshots: true }])(
    "violates nothing with %j",
    (values) => {
      const { violations, queued } = explore(modelOf(variant, { ...values, maxElections: 1 }));
      expect([violations.map(({ property }) => property), queued]).toEqual([[], 0]);
    },
  );
});

test.each(["amnesia", "corruption"])(
  "%s counts as a restart, in which a server may forget its commits",
  (fault) => {
    const model = modelOf(raft, { nodes: 1, maxElections: 1, [fault]: 1 });
    const { properties } = explore(model, { properties: ["CommitMonotonic"], deadlock: false });
    expect(properties).toMatchObject([{ name: "CommitMonotonic", verdict: "holds" }]);
  },
);
