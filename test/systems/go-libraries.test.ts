/** The drivers of etcd and dragonboat, and their findings (docs/real-code/FINDINGS.md). `.ci/systems` runs the "quick" tests. */
import { execFileSync, execSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { dscheck, ROOT } from "../cli/binary.ts";
import { buildDriver } from "./drivers.ts";

const DRIVERS = join(ROOT, "examples/drivers");
const TWO_NODES = ["--nodes", "2", "--set", "spares=0"];

const etcd = (version: string, flags = ""): string => `${buildDriver("etcd", version).command} ${flags}`;
const dragonboat = (flags = ""): string => `${buildDriver("dragonboat", "v3.3.8").command} ${flags}`;

/** Returns the violated properties of a simulation with a fixed seed and a fixed number of steps. */
function simulate(driver: string, words: readonly string[] = []): string[] {
  const { stdout, stderr } = dscheck([
    ...["raft-library", "--set", `driver=${driver}`, ...words, "--format", "json"],
    ...["--simulate", "--seed", "1", "--workers", "1", "--max-states", "40000", "--expect", "nothing-found"],
  ]);
  const { violations, simulation } = JSON.parse(stdout);
  expect(violations, stderr).toBeDefined();
  if (violations.length === 0) expect(simulation.steps).toBeGreaterThan(30_000);
  return violations.map(({ property }: { property: string }) => property);
}

/** Gives inputs to node 1, and returns the last answer. The name "DiskWrite" delivers that message instead. */
function afterInputs(driver: string, inputs: readonly (readonly [string, number?])[], nodes = 1) {
  const commands = [
    { do: "hello", protocol: 1 },
    { do: "reset", node: 1, nodes },
    ...inputs.map(([input, argument]) =>
      input === "DiskWrite"
        ? { do: "deliver", from: 1, message: { type: input } }
        : { do: "input", input, argument },
    ),
  ];
  const input = commands.map((command) => `${JSON.stringify(command)}\n`).join("");
  return JSON.parse(execSync(driver, { input, encoding: "utf8" }).trim().split("\n").at(-1)!);
}

function confirmed(folder: string): string[] {
  const options = { cwd: join(DRIVERS, folder), encoding: "utf8", stdio: "pipe" } as const;
  return execFileSync("go", ["run", "-buildvcs=false", "./confirm"], options).trim().split("\n");
}

test("quick: both drivers have the same protocol loop", () => {
  const loop = (folder: string): string => readFileSync(join(DRIVERS, folder, "protocol.go"), "utf8");
  expect(loop("dragonboat")).toBe(loop("etcd"));
});

describe("etcd", () => {
  test("quick: a simulation finds the stale read of v3.1.1 without given steps", () => {
    expect(simulate(etcd("v3.1.1"))).toEqual(["Linearizable"]);
  });

  test("a simulation finds nothing in v3.1.2", () => {
    expect(simulate(etcd("v3.1.2"))).toEqual([]);
  });

  test("a restart of v3.1 with an empty log keeps the term", () => {
    const input =
      '{"do":"reset","node":1,"nodes":2}\n{"do":"input","input":"timeout"}\n{"do":"input","input":"restart"}\n';
    const answers = execSync(etcd("v3.1.2"), { input, encoding: "utf8" }).trim().split("\n");
    expect(answers.map((line) => JSON.parse(line).view.term)).toEqual([1, 2, 2]);
  });

  test.each([
    ["", 1],
    ["-sync-all", 2],
  ])("a restart keeps only the synced commit index, with the flags %j", (flags, commit) => {
    const { view } = afterInputs(etcd("v3.7.0", flags), [["timeout"], ["propose", 7], ["restart"]]);
    expect(view).toMatchObject({ commit, log: [{ value: null }, { value: 7 }] });
  });

  test.each([
    ["", [["timeout"]], 1, ["MsgVote", "DiskWrite"]],
    ["", [["timeout"], ["restart"]], 0, []],
    ["", [["timeout"], ["DiskWrite"], ["restart"]], 1, []],
    ["-hold-votes", [["timeout"]], 1, ["DiskWrite"]],
    ["-hold-votes", [["timeout"], ["DiskWrite"]], 1, ["MsgVote"]],
  ] as const)("an asynchronous write is a step of its own: %j %j", (flags, inputs, term, types) => {
    const { view, sent = [] } = afterInputs(etcd("v3.7.0", `-async-nodes 1 ${flags}`), inputs, 2);
    expect([view.term, sent.map(({ type }: { type: string }) => type)]).toEqual([term, types]);
  });

  test("a simulation finds the stale read of a removed leader", () => {
    expect(simulate(etcd("v3.7.0"), TWO_NODES)).toEqual(["Linearizable"]);
  });

  test("a simulation with all inputs finds nothing else", () => {
    expect(simulate(etcd("v3.7.0", "-step-down -atomic-writes -hold-votes"))).toEqual([]);
  });

  test("a program without dscheck shows the findings", () => {
    expect(confirmed("etcd")).toEqual([
      'StepDownOnRemoval false: server 2 applied "new", then server 1 read ["old"]',
      'StepDownOnRemoval true: server 2 applied "new", then server 1 read []',
      "atomic writes false: server 1 committed entry 5 of term 2, server 3 committed entry 5 of term 3",
      "atomic writes true: server 1 committed entry 5 of term 2, server 3 committed entry 4 of term 2",
      "asynchronous writes false: server 1 committed entry 3 of term 2, server 3 committed entry 2 of term 2",
      "asynchronous writes true: server 1 committed entry 3 of term 2, server 3 committed entry 3 of term 3",
    ]);
  });
});

describe("dragonboat", () => {
  const observer = [...TWO_NODES, "--set", "learners=1"];

  test.each([
    [1, null],
    [2, 7],
  ])("a restart after disk write %i of a proposal leaves the last value %j", (writes, value) => {
    const { view, outputs } = afterInputs(dragonboat(), [
      ["timeout"],
      ["snapshot"],
      ["crashAfter", writes],
      ["propose", 7],
    ]);
    expect([view.snapshot, view.log.at(-1).value, outputs]).toEqual([2, value, [{ restarted: true }]]);
  });

  test("a simulation finds the lost write, unless entries are saved first", () => {
    const words = [...observer, "--set", "without=add,remove,NextAboveMatch"];
    expect(simulate(dragonboat(), words)).toEqual(["CommittedOnMajority"]);
    expect(simulate(dragonboat("-save-first"), words)).toEqual([]);
  });

  test("a simulation finds the missed promotion", () => {
    expect(simulate(dragonboat("-save-first"), [...observer, "--set", "without=NextAboveMatch"])).toEqual([
      "Progress",
    ]);
  });

  test("a simulation without observers finds nothing else", () => {
    expect(simulate(dragonboat(), ["--set", "without=addLearner,NextAboveMatch"])).toEqual([]);
  });

  test("a program without dscheck shows the findings", () => {
    expect(confirmed("dragonboat")).toEqual([
      "lost write: the voter reads [first] and the observer has [first acknowledged]",
      "missed promotion: 0 answers in 20 elections; there is a leader: false",
      "late rejection: the leader repeats 1 acknowledged entry; then the observer reads [first second third]",
    ]);
  });
});
