/** The driver of examples/drivers/zookeeper. It needs Maven and a JDK 25 or later. */
import { spawnSync } from "node:child_process";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findJdk } from "../../src/cli/bugs/jdk.ts";
import { dscheck, Scratch } from "../cli/binary.ts";
import { buildDriver } from "./drivers.ts";
import { filesIn, output } from "./programs.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const jdkProgram = (name: string): string =>
  join(findJdk(25, "this test needs a JDK 25 or later"), "bin", name);

/** A tuple is the release and its answer. */
function expectReproduced(id: string, faulty: string, reason: RegExp, [repaired, answer]: readonly string[]) {
  const { code, stdout, stderr } = dscheck(["reproduce", id, "--real", "--workers", "1", "--format", "json"]);
  expect(JSON.parse(stdout).real, stderr).toMatchObject([
    { library: `ZooKeeper ${faulty}`, answer: "reproduced", reason: expect.stringMatching(reason) },
    { library: `ZooKeeper ${repaired}`, answer },
  ]);
  expect(code).toBe(0);
}

const LOST = /is leading without the znode .* its log lacks/;

test("quick: zk-4646 loses a committed write in 3.9.1, and not in 3.9.2", () => {
  expectReproduced("zk-4646", "3.9.1", LOST, ["3.9.2", "not reproduced"]);
});

test.each([
  ["zk-3911", "3.6.2", LOST, ["3.9.3", "not reproduced"]],
  ["zk-4643", "3.9.1", LOST, ["3.9.2", "not reproduced"]],
  ["zk-4785", "3.9.1", LOST, ["3.9.2", "not reproduced"]],
  ["zk-4685", "3.9.1", /NEWLEADER ACK from sid: \d is from a different epoch/, ["3.9.2", "cannot follow"]],
  ["zk-3023", "3.9.2", /is following without the znode/, ["3.9.3", "not reproduced"]],
  ["zk-4394", "3.9.2", /NullPointerException at Learner/, ["3.9.3", "not reproduced"]],
  ["zk-4712", "3.9.2", /has the log \[101, 201, 201\]/, ["3.9.3", "not reproduced"]],
  ["zk-4925", "3.9.3", LOST, ["3.9.6", "not reproduced"]],
])("%s is in %s, and not in the repaired release", expectReproduced);

test("the first command of the manual prints what the page shows", () => {
  const page = readFileSync(new URL("../../docs/real-code/ZOOKEEPER.md", import.meta.url), "utf8");
  const [, line, shown] = /^npx dscheck (.*)\n```\n\n```text\n([^`]*)```/m.exec(page)!;
  const { code, stdout } = dscheck(line!.split(" "));
  for (const part of shown!.split("[...]\n")) expect(stdout).toContain(part);
  expect(code).toBe(0);
});

test("a release that lacks a method at which the driver must pause is refused", () => {
  const { directory, command } = buildDriver("zookeeper", "3.9.6");
  const copy = join(scratch.directory, "renamed");
  cpSync(directory, copy, { recursive: true });
  // The folder `classes` precedes the jars. A name of the same length keeps the class file valid.
  const [classes, file] = [join(copy, "classes"), "org/apache/zookeeper/server/quorum/CommitProcessor.class"];
  output(jdkProgram("jar"), ["xf", "../lib/zookeeper-3.9.6.jar", file], classes);
  const renamed = readFileSync(join(classes, file), "latin1").replace("waitForEmptyPool", "waitForEmptyPond");
  writeFileSync(join(classes, file), renamed, "latin1");
  const input = '{"do":"hello","protocol":1}\n';
  const { stdout } = spawnSync(command.replaceAll(directory, copy), { shell: true, input, encoding: "utf8" });
  expect(JSON.parse(stdout)).toEqual({
    error:
      "ZooKeeper 3.9.6 has no method CommitProcessor.waitForEmptyPool, at which the driver must pause; adapt Hooks.java to this release",
  });
});

describe("zookeeper-library", () => {
  const driver = (): string[] => ["--set", `driver=${buildDriver("zookeeper", "3.9.6").command}`];

  test.each([
    ["first-entry", ["DiscardsAll"]],
    ["dirty-snapshot", ["DiscardsAll"]],
    ["refuses-to-start", []],
    ["interrupted-trunc", ["StoresClaims"]],
    ["interrupted-trunc-retries", ["KeepsProposals", "StoresClaims"]],
    ["failed-trunc", []],
    ["log-gap", []],
    ["higher-epoch", []],
    ["committed-trunc", ["KeepsProposals"]],
  ])("the scenario %s fails on 3.9.6, after the warnings %j", (name, warnings) => {
    const file = `examples/drivers/scenarios/zookeeper-${name}.yaml`;
    const { stdout, stderr } = dscheck(["replay", file, ...driver()]);
    expect(stdout, stderr).toMatch(/Claim +violated:\w+: met/);
    expect(stdout.match(/\w+(?= is violated after step)/g) ?? []).toEqual(warnings);
  });

  test("an old leader that still serves does not fail Progress", () => {
    const { stdout, stderr } = dscheck(["replay", "test/systems/zookeeper-old-leader.yaml", ...driver()]);
    expect(stdout, stderr).toMatch(/Claim +holds: met/);
  });

  test("walks that avoid the findings commit a write, find nothing, and name what is not real", () => {
    const avoid = "avoid=first-entry,dirty-snapshot,refuses-to-start";
    const words =
      `--simulate --set ${avoid} --max-states 3000 --expect nothing-found --seed 1 --workers 1 --format json`.split(
        " ",
      );
    const { error, violations, assumed, properties } = JSON.parse(
      dscheck(["zookeeper-library", ...driver(), ...words]).stdout,
    );
    expect({ error, violations }).toEqual({ error: null, violations: [] });
    expect(properties).toContainEqual(
      expect.objectContaining({ name: "CommittedEverywhere", verdict: "reached" }),
    );
    expect(assumed.join()).toMatch(/election.*power/s);
  });

  test("without writes, no commit is expected", () => {
    const words =
      "--simulate --set writes=0 --max-states 20 --expect nothing-found --workers 1 --format json";
    const report = JSON.parse(dscheck(["zookeeper-library", ...driver(), ...words.split(" ")]).stdout);
    expect(report).toMatchObject({ exitCode: 0, simulation: { neverReached: [] } });
    expect(report.properties).toContainEqual(
      expect.objectContaining({ name: "CommittedEverywhere", verdict: "not-checked" }),
    );
  });
});

describe("without dscheck, on stock servers of 3.9.6", () => {
  const AGREED = "[after, before, zookeeper]";
  const znodes = (ofThree: string): string[] => [
    `server 1: ${AGREED}`,
    `server 2: ${AGREED}`,
    `server 3: ${ofThree}`,
    `server 3 after a restart: ${ofThree}`,
  ];
  const WITH_MISSED = "[before, later, missed, zookeeper]";
  const afterGap = (ofOne: string): string[] => [
    `server 1: ${ofOne}`,
    `server 2: ${WITH_MISSED}`,
    `server 3: ${WITH_MISSED}`,
  ];
  const afterCommit = (loggers: string, ofAll: string): string[] => [
    `servers that have logged /committed when the client gets OK: ${loggers}`,
    ...[1, 2, 3, 4, 5].map((id) => `server ${id}: ${ofAll}`),
  ];

  beforeAll(() => {
    const { directory } = buildDriver("zookeeper", "3.9.6");
    const sources = filesIn(join(directory, "confirm"));
    output(
      jdkProgram("javac"),
      ["-proc:none", "-cp", "lib/*", "-d", scratch.directory, ...sources],
      directory,
    );
  });

  test.each([
    ["control", znodes(AGREED)],
    ["first-entry", znodes("[after, before, ghost, zookeeper]")],
    ["dirty-snapshot", znodes("[after, before, ghost, zookeeper]")],
    [
      "refuses-to-start",
      ["server 3 after the kill: exit code 1", "server 3 with the leader's epoch file: serves"],
    ],
    [
      "higher-epoch",
      ["server 3 while server 2 leads epoch 1: does not serve", "server 3 after the next election: serves"],
    ],
    ["log-gap", afterGap("[before, later, zookeeper]")],
    ["log-gap-control", afterGap(WITH_MISSED)],
    ["committed-trunc", afterCommit("[4, 5]", "[before, zookeeper]")],
    ["committed-trunc-control", afterCommit("[1, 4, 5]", "[before, committed, zookeeper]")],
  ])("%s", (story, lines) => {
    const { directory } = buildDriver("zookeeper", "3.9.6");
    const words = ["-cp", `${scratch.directory}:lib/*`, "Confirm", story, join(scratch.directory, story)];
    const printed = output(jdkProgram("java"), words, directory).split("\n");
    expect(printed.filter((line) => line.startsWith("server"))).toEqual(lines);
  });
});
