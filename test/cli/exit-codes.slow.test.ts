/** Commands whose right exit code is easy to get wrong. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { LOCK_TEXT } from "../walks/finder/lock.ts";
import { dscheck, ROOT, Scratch, specText } from "./binary.ts";

interface Case {
  readonly subject: string;
  readonly files: Readonly<Record<string, string>>;
  readonly command: string;
  readonly code: number;
  /** A part of the output that shows the reason. */
  readonly prints: string;
  readonly isSkipped?: boolean;
}

const HIDDEN_BY_BOTH = specText({
  model: `const shortcuts = ["first", "second"].filter((name) => m.reduces(name, true));
    m.invariant("Off", (s) => shortcuts.length > 0 || !s.get(on));`,
});

const FORGETS_COMMIT = `import { defineRaft } from "dscheck/specs/raft/define.ts";
export default defineRaft({
  name: "forgets-commit",
  defaults: { nodes: 1, maxElections: 1 },
  change: {
    declare: (m, { nodes, server }) =>
      m.action("Corrupt", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.set("commitIndex", 0))),
  },
});`;

/** The bug needs three nodes. With two nodes and two failures, both versions deadlock. */
const SHARED_DEADLOCK = `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "shared-deadlock",
  parameters: {
    nodes: integer({ default: 2, min: 2, meaning: "servers" }),
    failures: integer({ default: 1, min: 0, meaning: "failures" }),
    fixed: flag({ default: false, meaning: "the repair" }),
  },
  model(m, p) {
    const failures = m.budget("failures", p.failures);
    const alive = m.cell("alive", p.nodes);
    const lost = m.cell("lost", false);
    m.action("Fail", (s) => s.get(alive) > 0 && s.spend(failures).set(alive, s.get(alive) - 1), { fault: true });
    const turn = m.cell("turn", false);
    m.action("Serve", (s) => s.get(alive) > 0 && s.set(turn, !s.get(turn)).set(lost, p.nodes > 2 && !p.fixed));
    m.invariant("Kept", (s) => !s.get(lost));
  },
});`;

const ONLY_ASSUMES = `---- MODULE Unit ----
VARIABLE x
ASSUME 1 = 1
Init == FALSE /\\ x = 0
Next == x' = x
====`;

const FALLBACK = `import { defineConfig } from "dscheck";
export default defineConfig({
  checks: [{ spec: "paxos.ts", parameters: { nodes: 2, ballots: "any" }, fallback: { ballots: 2 } }],
});`;

const WRONG_AND_UNFIT = `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "one-term",
  parameters: { maxTerm: integer({ default: 2, meaning: "the highest term" }) },
  model(m, p) {
    const nodes = m.scalarset("node", 2);
    const term = m.perNode("term", nodes, 0);
    const maxTerm = m.bound("maxTerm", p.maxTerm);
    m.network("net", nodes, { kind: "fifo" });
    m.action("Timeout", { i: nodes }, (s, { i }) => s.within(maxTerm, s.get(term, i) + 1) && s.set(term, i, s.get(term, i) + 1));
    m.invariant("Early", { i: nodes }, (s, { i }) => s.get(term, i) < 2);
  },
});`;

const CHECKS: readonly Case[] = [
  {
    subject: "a mistake that each of two shortcuts hides",
    files: { "hidden.ts": HIDDEN_BY_BOTH },
    command: "hidden.ts --workers 1",
    code: 12,
    prints: "VIOLATED: invariant Off",
  },
  {
    subject: "an action named Corrupt that is no fault and lowers the commit index",
    files: { "forgets.ts": FORGETS_COMMIT },
    command: "forgets.ts --property CommitMonotonic --workers 1",
    code: 13,
    prints: "CommitMonotonic after",
  },
  {
    subject: "a repair that shares a deadlock with its bug under a raised budget",
    files: { "repair.ts": SHARED_DEADLOCK },
    command: "diff repair.ts --set new:fixed=true --max-nodes 3 --workers 1",
    code: 152,
    prints: "UNDECIDED",
  },
  {
    subject: "a TLA+ module that only tests assumptions",
    files: { "Unit.tla": ONLY_ASSUMES, "Unit.cfg": "INIT Init NEXT Next" },
    command: "tlc -workers 1 Unit",
    code: 0,
    prints: "No error has been found",
  },
  {
    subject: "a path that leads through a file",
    files: { file: "" },
    command: "file/spec.ts",
    code: 151,
    prints: "cannot be accessed",
    // Windows reports such a path as missing.
    isSkipped: process.platform === "win32",
  },
  {
    subject: "a fallback without reduce: true",
    files: {
      "paxos.ts": 'export { default } from "dscheck/specs/plain/paxos.ts";',
      "fallback.config.ts": FALLBACK,
    },
    command: "ci --config fallback.config.ts --no-cache --workers 1",
    code: 0,
    prints: "1 of 1 check",
  },
  {
    subject: "a wrong spec that breaks a condition of any number of rounds",
    files: { "unfit.ts": WRONG_AND_UNFIT },
    command: "unfit.ts --set maxTerm=any --workers 1",
    code: 12,
    prints: "VIOLATED: invariant Early",
  },
  {
    subject: "Zab with any number of epochs",
    files: { "zab.ts": 'export { default } from "dscheck/specs/zab.ts";' },
    command: "zab.ts --set maxEpoch=any --workers 1",
    code: 78,
    prints: "fifo",
  },
];

/** Returns a TLA+ module whose first step is `next`, and its configuration. */
function firstStep(next: string): Case["files"] {
  return {
    "Step.tla": String.raw`---- MODULE Step ----
EXTENDS Integers
VARIABLE x
Init == x = 0
Next == x = 0 /\ (${next})
Inv == x = 0
====`,
    "Step.cfg": "INIT Init NEXT Next INVARIANT Inv",
  };
}

/** The second write loses data. */
const LOSES_DATA = `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "loses-data",
  parameters: {},
  model(m) {
    m.scalarset("node", 1);
    const [count, lost, writes] = [m.cell("count", 0), m.cell("lost", false), m.budget("writes", 2)];
    m.action("Write", (s) => s.spend(writes).set(count, s.get(count) + 1).set(lost, s.get(count) === 1));
    m.invariant("Kept", (s) => !s.get(lost));
    m.reachable("Written", (s) => s.get(count) > 0);
  },
});`;
const KEEPS_DATA = LOSES_DATA.replace("s.get(count) === 1", "false");
/** A guard ends the writes, so the last state is a deadlock. A per-node variable lets `--reduce` apply. */
const withoutFinalState = (text: string): string =>
  text
    .replace("s.spend(writes)", "s.get(count) < 2 && s")
    .replace('m.scalarset("node", 1)', 'm.perNode("idle", $&, 0)');
const DIFF = "diff bug.ts repair.ts --max-nodes 1 --workers 1";

const REPAIRS_AND_ERRORS: readonly Case[] = [
  {
    subject: "a repair that removes a goal",
    files: { "bug.ts": LOSES_DATA, "repair.ts": KEEPS_DATA.replace(/m\.reachable.*/, "") },
    command: DIFF,
    code: 152,
    prints: "weaker check",
  },
  {
    subject: "a repair that only spends its budget sooner",
    files: { "bug.ts": LOSES_DATA, "repair.ts": LOSES_DATA.replace("spend(writes)", "spend(writes, 2)") },
    command: DIFF,
    code: 152,
    prints: "only a budget or bound blocks",
  },
  {
    subject: "a repair under --reduce that deadlocks like its bug",
    files: { "bug.ts": withoutFinalState(LOSES_DATA), "repair.ts": withoutFinalState(KEEPS_DATA) },
    command: `${DIFF} --reduce`,
    code: 152,
    prints: "not counted: deadlock",
  },
  {
    subject: "a repair that misses a goal which the bug misses too",
    files: { "bug.ts": LOSES_DATA.replace("> 0", "> 2"), "repair.ts": KEEPS_DATA.replace("> 0", "> 2") },
    command: DIFF,
    code: 152,
    prints: "did not reach Written",
  },
  {
    subject: "an impure spec with a fallback",
    files: {
      "impure.ts": readFileSync(join(ROOT, "test/fixtures/impure-in-third-round.ts"), "utf8"),
      "impure.config.ts": `import { defineConfig } from "dscheck";
export default defineConfig({
  checks: [{ spec: "impure.ts", parameters: { rounds: "any" }, fallback: { rounds: 2 } }],
});`,
    },
    command: "ci --config impure.config.ts --no-cache --workers 1",
    code: 1,
    prints: "Math.random()",
  },
  {
    subject: "a TLA+ action that enumerates an infinite set",
    files: firstStep(String.raw`\E n \in Nat : x' = n`),
    command: "tlc Step",
    code: 75,
    prints: "The behavior up to this point is",
  },
  {
    subject: "a TLA+ action that violates an invariant before a later branch fails",
    files: firstStep(String.raw`x' = 1 \/ x' = CHOOSE n \in {} : TRUE`),
    command: "tlc Step",
    code: 12,
    prints: "Invariant Inv is violated",
  },
  {
    subject: "a simulation whose bug only the bug finder reaches",
    files: { "lock.ts": LOCK_TEXT },
    command: "lock.ts --simulate --vary --max-states 5000 --no-deadlock --types off",
    code: 12,
    prints: "VIOLATED: invariant Closed",
  },
];

const FORGETS_RECORD = specText({
  parameters: 'nodes: integer({ default: 1, meaning: "nodes" })',
  model: `const count = m.history("count", 0, (n) => Math.min(n + 1, 2));
    m.action("Grant", (s) => s.set(on, true).record(count, 1));
    m.invariant("Once", (s) => s.get(count) < 2);`,
});

const HISTORIES: readonly Case[] = [
  {
    subject: "a repair that only stops recording a history",
    files: { "bug.ts": FORGETS_RECORD, "repair.ts": FORGETS_RECORD.replace(".record(count, 1)", "") },
    command: DIFF,
    code: 152,
    prints: "changes only",
  },
];

const scratch = new Scratch();
afterAll(() => scratch.remove());

for (const { subject, files, command, code, prints, isSkipped } of [
  ...CHECKS,
  ...REPAIRS_AND_ERRORS,
  ...HISTORIES,
])
  test.skipIf(isSkipped)(`${subject} gives ${code}`, () => {
    for (const [name, text] of Object.entries(files)) scratch.write(name, text);
    const ran = dscheck(command.split(" "), scratch.directory);
    expect([ran.code, ran.stdout + ran.stderr]).toEqual([code, expect.stringContaining(prints)]);
  });
