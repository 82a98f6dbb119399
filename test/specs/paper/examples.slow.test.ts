/** Zab, Viewstamped Replication and Paxos of examples/paper at small sizes. test/nightly/paper-examples.test.ts has the full ones. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { type Edit, editedText } from "../../reduce/rounds/relaxed/paper.ts";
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
  expect(report).toMatchObject({ verdict: "holds-within", warnings: [] });
});

test.for(readdirSync(join(ROOT, SCENARIOS)).filter((name) => name.endsWith(".yaml")))(
  "%s meets its claim",
  (name) => {
    const { code, stdout, stderr } = dscheck(["replay", join(SCENARIOS, name)]);
    expect(code, stdout + stderr).toBe(0);
  },
);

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
