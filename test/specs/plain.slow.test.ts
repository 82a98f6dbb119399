/** The specs in specs/plain have the states of the full specs, their guarantees can fail, and they start a project. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";
import { seedCount, smallOrLarge } from "../support/full.ts";
import { skipPacking } from "../support/no-packing.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
skipPacking();

const textOf = (protocol: string): string => readFileSync(join(ROOT, `specs/plain/${protocol}.ts`), "utf8");

test.each<[string, CheckOptions]>([
  ["raft", { set: { requests: 1 }, faults: { restart: 1 } }],
  ["zab", { faults: { disconnect: 0, restart: 1 } }],
  ["raft", { nodes: 4, set: { requests: 1 } }],
  ["raft", smallOrLarge<CheckOptions>({ set: { maxElections: 3 }, nodes: 2 }, { set: { maxElections: 3 } })],
  ["raft", { nodes: 2, faults: { crash: 1, restart: 1, duplication: 1 } }],
  ["raft", { set: { requests: 1 }, faults: { loss: 1, partition: 1 } }],
  ["zab", { set: { election: "free" } }],
  ["zab", { nodes: 4 }],
  ["zab", smallOrLarge<CheckOptions>({ set: { requests: 2 }, nodes: 2 }, { set: { requests: 2 } })],
  ["zab", smallOrLarge<CheckOptions>({ faults: { disconnect: 2 }, nodes: 2 }, { faults: { disconnect: 2 } })],
  ["zab", { nodes: 2, faults: { crash: 1, restart: 1, partition: 1 } }],
])("plain %s has the counts of the full spec with %j", { tags: "costly" }, async (protocol, options) => {
  const plain = await checked(`specs/plain/${protocol}.ts`, options);
  // The audited search above confirms the counts of this one.
  const full = await checked(`specs/${protocol}.ts`, { ...options, properties: [], audit: false });
  expect([plain.error, plain.verdict]).toEqual([null, "holds-within"]);
  expect(plain.levels).toEqual(full.levels);
  expect(plain.states.generated).toBe(full.states.generated);
  expect(plain.warnings).toEqual(full.warnings.filter(({ kind }) => kind === "stuck"));
});

test.for([
  ["raft", { requests: 1, maxElections: "any", restart: "any" }],
  ["paxos", { ballots: "any" }],
  ["zab", { restart: 1 }],
  ["zab-star", { election: "free" }],
] as const)(
  "a copy of plain %s passes a strict check with %o",
  { tags: "costly" },
  async ([protocol, values]) => {
    const copy = scratch.write("copy.ts", textOf(protocol));
    const report = await checked(copy, { set: { nodes: 2, ...values }, reduce: true, strict: true });
    expect([report.exitCode, report.notes ?? []]).toEqual([0, []]);
  },
);

test.each(["raft", "zab"])("plain %s imports only dscheck and immutable", (protocol) => {
  expect(textOf(protocol).match(/(?<= from ")[^"]+/g)).toEqual(["dscheck", "immutable"]);
});

test.each([
  ["raft", "ElectionSafety", "votesGranted.size < nodes.majority", "votesGranted.size < 1"],
  ["raft", "LeaderAppendOnly", "me.log.push(me.currentTerm)", "List([me.currentTerm])"],
  ["raft", "LogMatching", "me.log.take(prevLogIndex).concat", "me.log.concat"],
  ["raft", "LeaderCompleteness", " || !isUpToDate", ""],
  ["raft", "StateMachineSafety", " || !isUpToDate", ""],
  ["zab", "OneLeaderPerEpoch", "highestEpoch + 1", "1"],
  ["zab", "PrimaryIntegrity", "history: bestOffer.history, ", ""],
  ["zab", "TotalOrderAndAgreement", "history: bestOffer.history, ", ""],
])("a mistake in plain %s violates %s", { tags: "costly" }, async (protocol, property, right, wrong) => {
  const file = scratch.write("mistake.ts", textOf(protocol).replace(right, wrong));
  const set = { requests: protocol === "raft" ? 3 : 2 };
  const report = await checked(file, { set, properties: [property], audit: false });
  expect(report.violations[0]?.property).toBe(property);
});

test.each(["raft", "zab"])(
  "init copies plain %s, with learned messages instead of a written test",
  { tags: "costly" },
  (protocol) => {
    const { stdout } = dscheck(["init", protocol, "--pattern", protocol], scratch.directory);
    expect(stdout).toMatch(new RegExp(`npx dscheck specs/${protocol}.ts +check the spec`));
    const copy = readFileSync(join(scratch.directory, protocol, `specs/${protocol}.ts`), "utf8");
    expect(copy).toBe(
      textOf(protocol).replace("learn: flag({ default: false", "learn: flag({ default: true"),
    );
    expect(copy.includes("learn: flag({ default: true")).toBe(copy.includes("m.ignore("));
  },
);

test.each(["raft", "zab"])(
  "the checks that init writes for %s pass",
  { tags: "costly", timeout: 600_000 },
  (protocol) => {
    dscheck(["init", protocol, "--pattern", protocol], scratch.directory);
    const config = join(protocol, "dscheck.config.ts");
    const written = readFileSync(join(scratch.directory, config), "utf8");
    expect(written).toContain(`maxStates: ${protocol === "raft" ? 150_000 : 100_000}`);
    const shortened = (states: string): string => `${seedCount(Number(states) / 10, Number(states))}`;
    scratch.write(config, written.replaceAll(/(?<=simulate: true,[^}]*maxStates: )\d+/g, shortened));
    const { code, stdout } = dscheck(["ci", "--workers", "1"], join(scratch.directory, protocol));
    expect(code, stdout).toBe(0);
    expect(stdout).not.toContain("FELL BACK");
  },
);
