/** The marked steps and the sentences of a counterexample include the step that was wrong. */
import { afterAll, expect, test } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { dscheck, runModule, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function explained(words: readonly string[]) {
  const { stdout } = dscheck([...words, "--workers", "1", "--format", "json"]);
  const { trace, steps, story, causes = [] } = (JSON.parse(stdout) as CheckReport).violations[0]!;
  const marked = trace.filter(({ relevant }) => relevant).map(({ action }) => action);
  const ranked = causes.filter(({ rank }) => rank !== undefined).length;
  return { marked, ranked, steps, story: story.join(" ") };
}

/** Admit trusts a request that was sent before the standby lost its copy. The property reads nothing that it wrote. */
const STANDBY = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "standby", parameters: {}, model(m) {
  const controllers = m.scalarset("controller", 1);
  const [controller] = controllers;
  const [written, copied, joining] = ["written", "copied", "joining"].map((name) => m.cell(name, 0));
  const eligible = m.cell("eligible", false);
  const leads = m.cell("leads", false);
  const wipes = m.faultBudget("wipes", 1);
  const net = m.network("net", controllers, { kind: "bag" });
  m.action("Write", {}, (s) => s.get(written) === 0 && s.set(written, 1));
  m.action("Copy", {}, (s) => s.get(copied) < s.get(written) && s.set(copied, 1));
  m.action("Join", {}, (s) => s.get(copied) === 1 && s.get(joining) === 0 && s.set(joining, 1).send(net, { type: "CaughtUp", to: controller }));
  m.action("Wipe", {}, (s) => !s.get(leads) && s.spend(wipes).set(copied, 0).set(eligible, false), { fault: true });
  m.receive("Admit", net, "CaughtUp", (s) => s.set(eligible, true));
  m.action("Promote", {}, (s) => s.get(eligible) && s.set(leads, true));
  m.invariant("LeaderHasData", (s) => !s.get(leads) || s.get(copied) === s.get(written));
} });
`;

test("a step that only enabled the last write is marked and named", () => {
  const { marked, story } = explained([scratch.write("standby.ts", STANDBY), "--no-deadlock"]);
  expect(marked).toEqual(["Write", "Wipe", "Admit(c1)", "Promote"]);
  expect(story).toMatch(/^Step 4, Wipe, set copied to 0\./);
  expect(story).toContain("Step 6 was enabled only because step 5, Admit(c1), set eligible to true.");
  expect(story).toContain("Step 6, Promote, set leads to true. LeaderHasData read these values.");
});

test("a lost write: its acknowledgement is marked, and the deliveries to the stale replica are complete", () => {
  const { stdout } = dscheck(["test/fixtures/stale-backup.ts", "--workers", "1", "--no-audit"]);
  expect(stdout).toContain("--verbose shows more");
  expect(stdout).toMatch(/^\* +13 {2}OnAck/m);
  for (const step of [9, 12])
    expect(stdout).toMatch(new RegExp(` ${step} {2}OnCopy\\(n2->n1\\)\n +received`));
  expect(stdout).toMatch(/^Cause +Step 13, OnAck\S+ .* acked/m);
});

test.each([
  ["vote-not-persisted", ["--set", "restart=1", "--property", "ElectionSafety"], /Restart\(/],
  ["log-not-checked-on-vote", [], /HandleRequestVote\(/],
  ["commit-beyond-match", ["--property", "StateMachineSafety"], /HandleHeartbeat\(/],
])("the seeded bug %s is named in five lines", { tags: "costly" }, (bug, words, action) => {
  const { marked, ranked, steps, story } = explained(["specs/raft.ts", "--set", `bug=${bug}`, ...words]);
  expect(marked.join()).toMatch(action);
  expect(ranked).toBeLessThanOrEqual(steps / 2);
  expect(story).toMatch(action);
  expect(story.length).toBeLessThanOrEqual(5 * 70);
});

test("the main causes have a wrong step in 90 % of some quick seeded bugs, and at most half of the steps", {
  tags: "costly",
}, () => {
  const only =
    "raft.ts bug=(vote-granted|log-not|stale-app|prev-not|truncate|commit-bey)|zab.ts bug=(own|promise|answer)";
  const { code, stdout, stderr } = runModule("bench/causes.js", ["--only", ` (${only})`]);
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^all seeded +\d\d /m);
  expect(code, stdout).toBe(0);
});
