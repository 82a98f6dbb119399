/** The driver of examples/drivers/microraft. It needs Maven and a JDK. */
import { dirname } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { buildDriver } from "./drivers.ts";
import { outcome, realAnswers } from "./library-runs.ts";
import { output } from "./programs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("quick: a missing Maven is named in one line", () => {
  scratch.write("jdk/bin/javac", "");
  const JAVA_HOME = dirname(scratch.write("jdk/release", 'JAVA_VERSION="25.0.3"'));
  const empty = { PATH: scratch.directory, DSCHECK_DRIVER_CACHE: scratch.directory, JAVA_HOME };
  const { code, stderr } = dscheck(["reproduce", "microraft-joined-read", "--real"], ROOT, empty);
  expect([code, stderr.split("\n").at(-2)]).toEqual([
    153,
    "dscheck: microraft-joined-read --real needs Maven and a JDK 25 or later; mvn was not found",
  ]);
});

test.each([
  ["microraft-learner-read", "0.5", "0.7"],
  ["microraft-joined-read", "0.7", "0.9"],
])("%s is in %s, and not in %s", (id, faulty, repaired) => {
  expect(realAnswers(id)).toEqual([
    `MicroRaft ${faulty}: reproduced`,
    `MicroRaft ${repaired}: not reproduced`,
  ]);
});

test.each([
  ["an exception that the library only logs is a crash", "null-leader"],
  ["a leader that has removed itself is elected by its own vote", "removed-leader"],
  ["two voters refuse each other's pre-votes forever", "prevote-term"],
])("%s", (_, name) => {
  const driver = `driver=${buildDriver("microraft", "0.9").command}`;
  const { stdout, stderr } = dscheck([
    "replay",
    `examples/drivers/scenarios/microraft-${name}.yaml`,
    "--set",
    driver,
  ]);
  expect(stdout, stderr).toMatch(/Claim +violated:\w+: met/);
});

test("the digests pass the audit", () => {
  const driver = `${buildDriver("microraft", "0.9").command} --ordered`;
  expect(outcome(driver, "--nodes 2")).toEqual(["holds-within"]);
});

test.each([
  ["joined-read", "0.7", "a read after the write of new: old"],
  ["joined-read", "0.9", "a read after the write of new: no answer"],
  ["removed-leader", "0.9", "two leaders in one term: true"],
  ["removed-target", "0.9", "a write after twice the timeout: CannotReplicateException"],
  ["promoted-restart", "0.9", "the restart fails in promoteToVotingMember"],
  ["null-leader", "0.9", "the transport got a message for null: true"],
  ["kept-conflict", "0.9", "the log ends in an older term than its snapshot: true"],
  ["prevote-term", "0.9", "a leader is elected after a gap of one term: true, of two: false"],
])("without dscheck, %s on %s prints: %s", (name, version, printed) => {
  const { directory } = buildDriver("microraft", version);
  output(
    "javac",
    ["-cp", "lib/*", "-d", scratch.directory, "confirm/Cluster.java", "confirm/Confirm.java"],
    directory,
  );
  expect(output("java", ["-cp", `${scratch.directory}:lib/*`, "Confirm", name], directory)).toBe(printed);
});
