/** No shortcut hides a mistake that a user makes in a packaged spec, in a copy of it, or in a variant. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { inSpecs } from "../../src/base/os/packaged.ts";
import { Scratch } from "../cli/binary.ts";
import { type CheckReport, checked } from "../support/check.ts";
import { checkEdited } from "../support/mutants/edited-spec.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const textOf = (file: string): string => readFileSync(inSpecs(file), "utf8");

function edit(file: string, before: string, after: string) {
  expect(textOf(file)).toContain(before);
  return { name: after, file, text: textOf(file).replace(before, after) };
}

const switchedOff = ({ shortcuts }: CheckReport) =>
  shortcuts?.switchedOff.map(({ shortcut }) => shortcut) ?? [];

test.each(["raft.ts", "zab.ts", "plain/paxos.ts"])("an unchanged copy of %s needs no test", async (file) => {
  const report = await checkEdited(file, { name: "unchanged", file, text: textOf(file) }, { nodes: 2 });
  expect(report).toMatchObject({ exitCode: 0, shortcuts: { isRecorded: true, tests: [] } });
  expect(report.assumed?.join() ?? "").not.toMatch(/shortcut|simplification/);
});

test.each([
  {
    name: "raft",
    before: "declareRounds(m, cluster);",
    server: "server",
    holds: 'me.role !== "candidate" || me.votesGranted.size < nodes.majority',
    shortcut: "steps",
  },
  {
    name: "zab",
    before: "const awaited =",
    server: "ensemble.server",
    holds: 'me.role !== "following" || me.leader !== null',
    shortcut: "joining",
  },
])(
  "a false invariant in a second file fails a copy of $name",
  { tags: "costly" },
  async ({ name, before, server, holds, shortcut }) => {
    scratch.write(
      "mine.js",
      `export const declareMine = (m, nodes, server) =>
      m.invariant("Mine", { i: nodes }, (s, { i }) => { const me = s.get(server, i); return ${holds}; });`,
    );
    const { text } = edit(`${name}.ts`, before, `declareMine(m, nodes, ${server});\n${before}`);
    const copy = `import { declareMine } from "./mine.js";\n${text.replaceAll('from "./', 'from "dscheck/specs/')}`;
    const report = await checked(scratch.write("copy.ts", copy), { nodes: 2 });
    expect(report.violations).toMatchObject([{ property: "Mine" }]);
    expect(switchedOff(report)).toEqual([shortcut]);
  },
);

test.each([
  ["counts a refused vote", "!answer.granted || !concerns", "!concerns", { requests: 0 }, ["vote refusals"]],
  [
    "advances matchIndex when it sends",
    "(all) => all.add(to))",
    '(all) => all.add(to)).setIn(["matchIndex", to], me.log.size)',
    { nodes: 4 },
    [],
  ],
  [
    "announces its whole log as committed",
    "Math.min(me.commitIndex, index)",
    "Math.min(me.log.size, index)",
    { nodes: 2, unreduced: "all" },
    [],
  ],
  [
    "records a vote that it refuses",
    'granted ? me.set("votedFor", from) : me',
    'me.set("votedFor", from)',
    { nodes: 2, requests: 0 },
    [],
  ],
  [
    "forgets its vote when it refuses outdated entries",
    "return { me, answer: refusal(me, message) };",
    'return { me: me.set("votedFor", null), answer: refusal(me, message) };',
    { nodes: 2, unreduced: "all" },
    [],
  ],
])("a Raft that %s fails", async (_, before, after, set, shortcuts) => {
  const report = await checkEdited("raft.ts", edit("raft/protocol.ts", before, after), { set });
  expect(report.verdict).toBe("violated");
  expect(switchedOff(report)).toEqual(shortcuts);
});

test.each([
  'recognizing: (me) => (me.preVotes.size > 1 ? old.recognizing(me).set("votedFor", null) : old.recognizing(me))',
  "wouldStand: (me, ...others) => me.preVotes.size <= 1 && old.wouldStand(me, ...others)",
])("a variant that goes wrong after the deciding pre-vote fails: %s", { tags: "costly" }, async (rule) => {
  const variant = `import { defineRaft } from "dscheck/specs/raft/define.ts";
    const defaults = { nodes: 2, requests: 0, preVote: true };
    export default defineRaft({ name: "mine", defaults, change: { rules: (old) => ({ ${rule} }) } });`;
  const report = await checked(scratch.write("variant.ts", variant));
  expect(report.verdict).toBe("violated");
  expect(switchedOff(report)).toEqual(["pre-votes"]);
});

test("a Zab server that looks again but keeps its leader fails, also without the shortcut forgetting", async () => {
  const keeping = edit("zab/server.ts", "me.merge(LOOKING)", 'me.merge(LOOKING).set("leader", me.leader)');
  const set = { nodes: 2, requests: 0, restart: 0, unreduced: "forgetting" };
  const report = await checkEdited("zab.ts", keeping, { set });
  expect(report.violations).toMatchObject([{ property: "FieldsOfRole" }]);
});

test.each(["zab-star", "paxos"])(
  "an edited plain/%s.ts names the shortcuts that its comments mark",
  async (name) => {
    const text = textOf(`plain/${name}.ts`);
    const marked = new Set([...text.matchAll(/\/\/ \[([a-z -]+)\]/g)].map(([, mark]) => mark));
    // These have assumptions of their own.
    for (const mark of ["oracle", "free election", "ordering by leader"]) marked.delete(mark);
    // This one needs a budget for restarts.
    marked.delete("idle restarts");
    const { assumed = [] } = await checked(scratch.write("plain.ts", `${text}\nexport const mine = 1;`), {
      nodes: 2,
    });
    const [, names] = /the shortcuts (.*) hide no violation/.exec(assumed.at(-1)!)!;
    expect(new Set(names.replaceAll('"', "").split(/, | and /))).toEqual(marked);
  },
);
