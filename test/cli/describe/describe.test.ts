/** `dscheck describe`, on the packaged two-phase commit and on a spec with faults and a network. */
import { expect, test } from "vitest";
import type { Description } from "../../../src/cli/describe/describe.ts";
import { dscheck } from "../binary.ts";

const TWO_PHASE = "specs/classic/two-phase-commit.ts";
const PING = "test/fixtures/ping.ts";

function described(words: readonly string[]): Description {
  return JSON.parse(dscheck(["describe", ...words, "--format", "json"]).stdout) as Description;
}

test("two-phase commit as text", () => {
  const { code, stdout, stderr } = dscheck(["describe", TWO_PHASE]);
  expect(stderr).toBe("");
  expect(code).toBe(0);
  // Lines of the spec's source move when it is edited; that they are there is enough.
  expect(
    stdout.replaceAll(/(line |\.ts:)\d+/g, "$1N"),
  ).toBe(`two-phase-commit: two-phase commit without failures of the transaction manager
  Gray, Lamport: Consensus on transaction commit, ACM TODS 31(1), 2006
  specs/classic/two-phase-commit.ts:N

Parameters (--set NAME=VALUE)
  nodes=3  number of resource managers (1 to 12)

Faults (--faults NAME=N)
  crash=0  crashes in which a node stops, and stays down unless another fault
           restarts it (standard fault)
  pause=0  pauses in which a node takes no step, and then resumes with its
           memory intact (standard fault)

Ids
  rm  r1, r2, r3 (interchangeable)

State
  phase[rm]     one value per id
  coordinator   one value
  prepared      one value
  preparedSent  one value
  decided       one value

Actions
  CoordinatorReceivesPrepared(i)  line N
  CoordinatorCommits              line N
  CoordinatorAborts               line N
  Prepare(i)                      line N
  ChooseToAbort(i)                line N
  ReceiveCommit(i)                line N
  ReceiveAbort(i)                 line N

Properties
  Consistent    invariant, line N: no resource manager has committed while
                another has aborted
  AllCommitted  reachable, line N: all resource managers can commit
  AllAborted    reachable, line N: all resource managers can abort

Final states
  AllDecided
`);
});

test("two-phase commit as data", () => {
  const data = described([TWO_PHASE, "--nodes", "4"]);
  expect(data).toMatchObject({
    schemaVersion: 2,
    spec: "two-phase-commit",
    parameters: [
      {
        name: "nodes",
        type: "integer",
        value: 4,
        default: 3,
        min: 1,
        max: 12,
        fault: false,
        meaning: "number of resource managers",
      },
    ],
    ids: [{ name: "rm", members: ["r1", "r2", "r3", "r4"], interchangeable: true }],
    bounds: [],
    finals: ["AllDecided"],
  });
  expect(data.actions.map((action) => action.name)).toEqual([
    "CoordinatorReceivesPrepared",
    "CoordinatorCommits",
    "CoordinatorAborts",
    "Prepare",
    "ChooseToAbort",
    "ReceiveCommit",
    "ReceiveAbort",
  ]);
  expect(data.actions[0]).toMatchObject({
    parameters: [{ name: "i", values: 4 }],
    receives: null,
    fault: false,
  });
  expect(data.properties.map(({ name, kind }) => [name, kind])).toEqual([
    ["Consistent", "invariant"],
    ["AllCommitted", "reachable"],
    ["AllAborted", "reachable"],
  ]);
});

test("faults, networks and budgets", () => {
  const data = described([PING, "--faults", "loss=2"]);
  expect(data.parameters[1]).toMatchObject({ name: "loss", value: 2, default: 0, fault: true });
  expect(data.variables).toContainEqual({
    name: "net",
    role: "mailbox",
    owners: ["node"],
    network: "bag",
    persistent: [],
    feature: null,
  });
  expect(data.bounds).toEqual([
    { name: "loss", kind: "fault", limit: 2 },
    { name: "asks", kind: "budget", limit: 1 },
  ]);
  expect(data.actions.find((action) => action.name === "Lose")).toMatchObject({
    fault: true,
    receives: { network: "net", type: null },
  });
  expect(dscheck(["describe", PING]).stdout).toContain(
    "Faults (--faults NAME=N)\n  loss=0             lost messages (0 to 2)\n  crash=0            crashes in which",
  );
});

test("a line outside the spec's file is printed with its file name", () => {
  const { stdout } = dscheck(["describe", "specs/raft.ts", "--faults", "restart=1"]);
  expect(stdout).toMatch(/\n {2}Restart\(i\) +fault, line \d+\n/);
  expect(stdout).toMatch(/\n {2}ElectionSafety\(i, j\) +invariant, specs\/raft\/properties\.ts:\d+: /);
});

test("--rules prints the arguments of rules and hooks, and needs a spec that has rules", () => {
  const { stdout } = dscheck(["describe", "specs/zab.ts", "--rules"]);
  expect(stdout).toMatch(/^ {2}newEpoch: \(heard: number\) => number\n {6}\w/m);
  expect(stdout).toContain("  afterMessage: (");
  expect(dscheck(["describe", PING, "--rules"]).code).toBe(151);
});

test("Zab's parameter split says that it fails by design", () => {
  const split = described(["specs/zab.ts"]).parameters.find(({ name }) => name === "split");
  expect(split?.meaning).toContain("violates NoSurprise by design");
});
