/** The driver of examples/drivers/hashicorp. It needs Go 1.27, and its first build compiles Go's standard library. */
import { execSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { dscheck, ROOT } from "../cli/binary.ts";
import { buildDriver } from "./drivers.ts";
import { output } from "./programs.ts";

const driver = (flags: string): string => `${buildDriver("hashicorp", "v1.8.0").command} ${flags}`;

function simulateReads(flags: string, words: readonly string[]) {
  const { stdout } = dscheck([
    ...["raft-library", "--set", `driver=${driver(flags)}`, "--simulate", "--max-seconds", "240"],
    ...[
      "--set",
      "without=add,addLearner,remove,transfer,snapshot,crashAfter,stall",
      ...words,
      "--format",
      "json",
    ],
  ]);
  return JSON.parse(stdout);
}

function answers(commands: readonly object[], flags = "") {
  const input = commands.map((command) => `${JSON.stringify(command)}\n`).join("");
  const lines = execSync(driver(`--no-prevote ${flags}`), { input, encoding: "utf8" })
    .trim()
    .split("\n");
  return lines.map((line) => JSON.parse(line));
}

const RESET = { do: "reset", node: 1, nodes: 3 };

test("walks find the stale read after the answer to an earlier call", () => {
  expect(simulateReads("", []).violations).toMatchObject([{ property: "Linearizable" }]);
});

test("walks find the stale read after the answer of a non-voter", () => {
  const learner = ["--nodes", "4", "--set", "learners=1", "--set", "spares=0"];
  expect(simulateReads("--fresh-reads", learner).violations).toMatchObject([{ property: "Linearizable" }]);
});

test("walks find nothing if only fresh answers of voters count", () => {
  const { violations, simulation } = simulateReads("--fresh-reads", ["--max-states", "30000"]);
  expect(violations).toEqual([]);
  expect(simulation.steps).toBeGreaterThan(20_000);
});

test.each(["refused-removal", "empty-voter"])("Progress fires the timers that %s needs", (name) => {
  const scenario = join(ROOT, `test/systems/${name}.yaml`);
  const { stdout } = dscheck(["replay", scenario, "--set", `driver=${driver("")}`, "--format", "json"]);
  expect(JSON.parse(stdout).findings).toEqual([]);
});

test("Progress passes if only a removed node knows the cluster", () => {
  const scenario = join(ROOT, "test/systems/lone-voter.yaml");
  expect(dscheck(["replay", scenario, "--set", `driver=${driver("")}`]).code).toBe(0);
});

test("the driver keeps the write before a crash, and drops the messages after it", () => {
  const [, , crashed] = answers([
    RESET,
    { do: "input", input: "crashAfter", argument: 1 },
    { do: "input", input: "timeout" },
  ]);
  expect(crashed).toEqual({
    view: expect.objectContaining({ term: 2, role: "follower" }),
    outputs: [{ restarted: true }],
  });
});

test.each([
  ["", 2],
  ["--candidate-first", undefined],
])("with the flags %j, a crash inside the second vote leaves the vote %j", (flags, vote) => {
  const wire = JSON.stringify({
    ProtocolVersion: 3,
    Addr: btoa("2"),
    Term: 2,
    LastLogIndex: 1,
    LastLogTerm: 1,
  });
  const [, voted, , crashed] = answers(
    [
      RESET,
      { do: "deliver", from: 2, message: { type: "RequestVoteRequest", call: 1, wire } },
      { do: "input", input: "crashAfter", argument: 2 },
      { do: "input", input: "timeout" },
    ],
    flags,
  );
  expect([voted.view.storedVote, crashed.view.term, crashed.view.storedVote]).toEqual([2, 3, vote]);
});

test("a stalled replicator sends no entry, but the commit index of the new leader's first entry", () => {
  const answer = (call: number, fields: object) => ({
    do: "deliver",
    message: { type: "Response", call, wire: JSON.stringify({ Term: 2, ...fields }) },
  });
  const all = answers([
    RESET,
    { do: "input", input: "stall" },
    { do: "input", input: "timeout" },
    answer(1, { Granted: true }),
    answer(3, { Success: true }),
    answer(4, { Success: true }),
    { do: "input", input: "heartbeat" },
  ]);
  const [late] = all.at(-1).sent;
  expect(late).toMatchObject({ type: "AppendEntriesRequest", index: 1, commit: 2 });
  expect(late.entries).toBeUndefined();
});

test("the driver reports a panic in a goroutine of the library, and works after a reset", () => {
  const Entries = [{ Index: 2, Term: 2, Type: 99 }];
  const wire = JSON.stringify({ ProtocolVersion: 3, Term: 2, Entries, LeaderCommitIndex: 2 });
  const append = { do: "deliver", from: 2, message: { type: "AppendEntriesRequest", call: 1, wire } };
  const [first, crashed, again] = answers([RESET, append, RESET]);
  expect(crashed).toEqual({ crashed: expect.stringContaining("unrecognized log type") });
  expect(again).toEqual(first);
});

test("the library shows each bug without dscheck", () => {
  const text = output(
    "go",
    ["test", "-vet=off", "-v", "./confirm"],
    join(ROOT, "examples/drivers/hashicorp"),
  );
  expect(text.match(/^--- PASS/gm)).toHaveLength(11);
});
