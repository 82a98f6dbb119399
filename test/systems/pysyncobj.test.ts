/** The driver of examples/drivers/pysyncobj. `.ci/systems` runs the tests whose names start with "quick". */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { buildDriver } from "./drivers.ts";
import { outcome, realAnswers } from "./library-runs.ts";

const REPAIRED = ["PySyncObj 0.3.11: reproduced", "PySyncObj 0.3.12: not reproduced"];
const current = () => buildDriver("pysyncobj", "0.3.17");

test("quick: a leader commits an entry of an old term in 0.3.11, and not in 0.3.12", () => {
  expect(realAnswers("pysyncobj-169")).toEqual(REPAIRED);
});

test.each(["166", "167-next", "167-match"])("only 0.3.11 has pysyncobj-%s", (issue) => {
  expect(realAnswers(`pysyncobj-${issue}`)).toEqual(REPAIRED);
});

test("the digests pass the audit, with a snapshot and a restart", () => {
  // With two nodes, no follower needs a snapshot, so the goal SnapshotInstalled is unreached.
  expect(outcome(current().command, "--nodes 2 --set snapshots=1 --faults restart=1")).toEqual(["unreached"]);
});

test("walks find that two removals at once lose an entry", () => {
  const options =
    "--simulate --set without=add,snapshot,restart,crashAfter,Progress --property LeaderCompleteness";
  expect(outcome(current().command, options)).toEqual(["LeaderCompleteness"]);
});

test("each finding loses an acknowledged write without dscheck", () => {
  const { directory } = current();
  const printed = execFileSync("python3", ["confirm/lost_writes.py"], {
    cwd: directory,
    encoding: "utf8",
    env: { ...process.env, PYTHONPATH: directory },
  });
  expect(printed.match(/acknowledged and lost: .*/g)).toEqual(Array(8).fill("acknowledged and lost: ['x']"));
});
