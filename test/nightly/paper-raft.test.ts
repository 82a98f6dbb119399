/** The relaxed search at full size: the paper's Raft, mistakes in it, and the states of its real behaviours. */
// Resumes at any test.
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { SampleWalk } from "../../src/reduce/rounds/infer/sample-walk.ts";
import { searched } from "../reduce/reduced.ts";
import { declaring, type Edit, paperRaft } from "../reduce/rounds/relaxed/paper.ts";
import { checked } from "../support/check.ts";
import { memoryFor } from "../support/engine.ts";

/** Writes a spec where it can import dscheck. */
function written(name: string, text: string): string {
  const folder = new URL("../../.vitest/paper-raft/", import.meta.url);
  mkdirSync(folder, { recursive: true });
  writeFileSync(new URL(`${name}.ts`, folder), text);
  return fileURLToPath(new URL(`${name}.ts`, folder));
}

const FIVE = { nodes: 5, requests: 1 };
const THREE = { nodes: 3, requests: 2 };

const MISTAKES: [name: string, size: typeof FIVE, edit: Edit][] = [
  ["two-votes", FIVE, [" && (me.votedFor ?? from) === from", ""]],
  ["vote-not-persistent", FIVE, ['"votedFor", "log"]', '"log"]']],
  ["log-not-persistent", FIVE, ['"votedFor", "log"]', '"votedFor"]']],
  ["any-log-wins", FIVE, [" && isUpToDate", ""]],
  ["small-quorum", FIVE, ["1 + me.matchIndex.count", "2 + me.matchIndex.count"]],
  ["term-not-persistent", THREE, ['["currentTerm", "votedFor"', '["votedFor"']],
  [
    "current-as-last-term",
    THREE,
    ["lastLogTerm: termAt(me.log, me.log.size)", "lastLogTerm: me.currentTerm"],
  ],
  ["stale-append", THREE, ["if (term < me.currentTerm) return reply(me, false, 0);", ""]],
  [
    "replies-add-up",
    THREE,
    ["Math.max(match, me.matchIndex.get(from, 0))", "match + me.matchIndex.get(from, 0)"],
  ],
  ["figure-8", THREE, ["p.bug ||", "true ||"]],
  ["longest-log-wins", THREE, ["lastLogTerm > lastTerm || (lastLogTerm === lastTerm &&", "("]],
  [
    "always-truncates",
    THREE,
    ["withEntries(me.log, prevLogIndex, entries);", "me.log.take(prevLogIndex).concat(entries);"],
  ],
];

test.for(MISTAKES)("the mistake %s has a real trace", async ([name, size, edit]) => {
  const report = await checked(written(name, paperRaft(edit)), {
    set: { ...size, maxTerm: "any" },
    faults: { restart: "any" },
    audit: false,
  });
  expect(report.error).toBeNull();
  expect(report.verdict).toBe("violated");
});

test("a mistake that needs the answer to a stale request has a real trace", async () => {
  const text = paperRaft(
    ["reply(me, false, 0)", "reply(me, false, me.log.size)"],
    ["reply(follower, false, 0)", "reply(follower, false, Math.min(me.log.size, prevLogIndex - 1))"],
    ["Math.max(1, me.nextIndex.get(from, 1) - 1)", "Math.min(match, me.log.size) + 1"],
    [
      'me.set("nextIndex", me.nextIndex.set(from, earlier))',
      "me.merge({ nextIndex: me.nextIndex.set(from, earlier), matchIndex: me.matchIndex.set(from, earlier - 1) })",
    ],
  );
  const report = await checked(written("hint-as-match", text), { set: { maxTerm: "any" } });
  expect(report.verdict).toBe("violated");
});

const WATCH = `m.invariant("Watch", (s) => {
  const all = [...nodes].map((i) => s.get(server, i));
  const terms = Set(all.flatMap(({ log }) => [...log].map(({ term }) => term)));
  const text = ({ term, command }) => terms.count((other) => other <= term) + ":" + command;
  seen.add(all.map((me) => [me.role === "leader", me.commitIndex, ...me.log.map(text)]).sort().join(" "));
  return true;
});`;

test.for([FIVE, THREE])("$nodes servers: the search has every state of real walks", async (size) => {
  const text = `export const seen = new globalThis.Set();\n${paperRaft(declaring(WATCH))}`;
  const { default: spec, seen } = await import(/* @vite-ignore */ written(`watched-${size.nodes}`, text));
  const modelOf = () => spec.instantiate(spec.resolve({ ...size, maxTerm: "any", restart: "any" }));
  const model = modelOf();
  searched(model, { properties: ["Watch"], audit: false }, memoryFor(model, 2 ** 30));
  const covered = new Set(seen);
  seen.clear();
  for (let seed = 0; seed < 40; seed++) {
    const walk = new SampleWalk(modelOf(), seed);
    for (const { parts } of walk.steps(2000, seed % 4 === 0))
      walk.stepper.violatedInvariants(parts, ({ name }) => name === "Watch");
  }
  console.log(`the walks have ${seen.size} of ${covered.size} combinations of leaders, logs and commits`);
  expect(seen.size).toBeGreaterThan(20);
  expect([...seen].filter((one) => !covered.has(one))).toEqual([]);
});
