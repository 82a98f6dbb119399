/** Zab, Viewstamped Replication and Paxos of examples/paper at small sizes. test/nightly/paper-examples.test.ts has the full ones. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { PAPER_MISTAKES } from "../../cli/init/mistakes/papers.ts";
import { type Edit, editedText, paperRaft } from "../../reduce/rounds/relaxed/paper.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SCENARIOS = "test/specs/paper";

function editedZab(edit: Edit): string {
  return scratch.write("zab.ts", editedText("examples/paper/zab.ts", [edit]));
}

test.for<[string, Record<string, number>]>([
  ["zab.ts", { nodes: 2, requests: 1 }],
  ["vr.ts", { maxView: 1, requests: 1 }],
  ["paxos.ts", { nodes: 2, ballots: 2 }],
])("%s holds and reaches its goals", async ([name, set]) => {
  const report = await checked(join(ROOT, "examples/paper", name), { set });
  expect(report).toMatchObject({ verdict: "holds-within" });
  expect(report.notes).toBeUndefined();
});

test.for(readdirSync(join(ROOT, SCENARIOS)).filter((name) => name.endsWith(".yaml")))(
  "%s meets its claim",
  (name) => {
    const { code, stdout, stderr } = dscheck(["replay", join(SCENARIOS, name)]);
    expect(code, stdout + stderr).toBe(0);
  },
);

test.for([[], ["--reduce"]])(
  "a duplicate elects two of five servers if Raft counts votes without their senders %j",
  {
    tags: "costly",
  },
  (method) => {
    const file = scratch.write(
      "counter.ts",
      paperRaft(...PAPER_MISTAKES["paper-raft"]["exhaustive, five voters"].edits),
    );
    const scenario = join(scratch.directory, `counter${method.length}.yaml`);
    const size = "--nodes 5 --set maxTerm=1 --set requests=0 --faults duplication=1".split(" ");
    const { code, stdout } = dscheck([file, ...size, ...method, "--report", `scenario=${scenario}`]);
    expect([code, stdout]).toEqual([12, expect.stringContaining("VIOLATED: invariant ElectionSafety")]);
    expect(dscheck(["replay", scenario]).stdout).toContain("ElectionSafety");
  },
);

test.for<[string, Record<string, number>]>([
  ["raft.ts", { nodes: 2, maxTerm: 1, requests: 0 }],
  ["raft-thesis.ts", { nodes: 2, maxTerm: 1, requests: 0, changes: 0 }],
  ["vr.ts", { maxView: 1, requests: 0 }],
  ["paxos.ts", { nodes: 2, ballots: 1 }],
])("%s assumes that no violation needs a duplicate, unless the check has some", async ([name, set]) => {
  const isAssumed = async (duplication: number) => {
    const report = await checked(join(ROOT, "examples/paper", name), { set, faults: { duplication } });
    return (report.assumed ?? []).some((claim) => claim.includes("--faults duplication"));
  };
  expect([await isAssumed(0), await isAssumed(1)]).toEqual([true, false]);
});

test("Zab's properties of delivery fail if a leader stores another transaction than it proposes, and at the front", {
  tags: "costly",
}, async () => {
  const file = editedZab(["push(transaction)", "unshift(value({ ...transaction, command: 0 }))"]);
  const properties = ["Integrity", "TotalOrderAndAgreement", "LocalPrimaryOrder", "GlobalPrimaryOrder"];
  const report = await checked(file, { set: { nodes: 2 }, properties, continue: true, deadlock: false });
  const violated = report.properties.filter(({ verdict }) => verdict === "violated");
  expect(violated.map(({ name }) => name)).toEqual(properties);
});

test("Zab's PrimaryIntegrity fails if a leader chooses a history by its last zxid alone", () => {
  editedZab(["one.currentEpoch - other.currentEpoch || ", ""]);
  const scenario = editedText(`${SCENARIOS}/zab-skipped-transaction.yaml`, [
    ["../../../examples/paper/", ""],
    ["expect: holds", "expect: violated:PrimaryIntegrity"],
  ]);
  const { code, stdout, stderr } = dscheck(["replay", scratch.write("skipped.yaml", scenario)]);
  expect(code, stdout + stderr).toBe(0);
});
