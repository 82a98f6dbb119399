/** A search of engine 13 restarts if its spec uses a corrected construct, and continues if it only has similar code. */
import { describe, expect, test } from "vitest";
import { correctionsSince } from "../../../../src/check/stored-searches/upgrade/corrections.ts";
import type { Evidence } from "../../../../src/check/stored-searches/upgrade/evidence.ts";
import { ParsedModule } from "../../../../src/sanitizer/lint/parsed-module.ts";

interface Stored extends Partial<Evidence["search"]["model"]> {
  readonly words?: readonly string[];
  readonly tla?: string;
  readonly engine?: number;
  /** The depth of the first check's violation, plus 1. */
  readonly found?: number;
}

function subjects(
  code: string,
  { words = [], found = 0, engine = 13, tla, ...given }: Stored = {},
): string[] {
  const model = {
    sets: [],
    variables: [],
    actions: ["Reboot"],
    instances: 0,
    checks: [],
    limits: [],
    kinds: [],
    ...given,
  };
  const tables = { "found by check": [found], "check threw": [0], "action threw": [0] };
  return correctionsSince(engine, {
    search: { model, tables },
    words,
    tla: tla ?? null,
    module: new ParsedModule(code, []),
  });
}

const fault = (name: string, kind: string): string => `m.action("${name}", {}, run, { fault: ${kind} });`;
const REBOOT = fault("Reboot", '"restart"');
const RAFT = 'm.hasFaultAction("restart");';
const CRASHES: Stored = { variables: [["down", "cell", 0, 1]] };
const MONITOR: Stored = { variables: [["Ops", "history", 0, 1]], checks: [["invariant", "Ops", 1]] };
const REFINES: Stored = { words: ["--refines", "log.ts"] };

test.each<[subject: string, code: string, stored: Stored]>([
  ["own faults", REBOOT, CRASHES],
  ["own faults", REBOOT, { variables: [["paused fault", "cell", 0, 1]] }],
  ["own faults", fault("Reboot", "kind"), CRASHES],
  ["own faults", fault("Restart", "true"), { ...CRASHES, actions: ["Restart"] }],
  ["own faults", 'const options = { fault: "amnesia" };', CRASHES],
  ["own faults", 's.asFault("restart");', CRASHES],
  ["Raft modules", RAFT + REBOOT, { limits: ["restart"] }],
  ["ToJson", "", { tla: "ToJsonObject(x)" }],
  ["ToJson", "", { tla: "ToJson(JsonDeserialize(f))" }],
  ["one-way", "", { words: ["--faults", "loss=1,oneWayPartition=2"] }],
  ["clients", "", { ...MONITOR, actions: ["LosePower"] }],
  ["arrange", "m.initial((s, order) => s); m.startAfter(steps);", {}],
  ["sort()", 'm.orderedIds("role", ["b", "a"]); all.sort();', {}],
  ["sort()", 'm.orderedIds("node", 10); all.toSorted();', {}],
  ["refinement", "s.mailbox(net, to, from);", REFINES],
  ["driver", "m.implementation();", {}],
  ["false violations", "", { ...MONITOR, found: 3 }],
  ["false violations", "", { checks: [["step", "CommitMonotonic", 1]], found: 3 }],
])("restarts for %s: %s %j", (subject, code, stored) => {
  expect(subjects(code, stored)).toEqual([expect.stringContaining(subject)]);
});

test.each<[what: string, code: string, stored: Stored]>([
  ["a restart without crashes", REBOOT, {}],
  ["crashes and a fault of another kind", fault("Reboot", "true"), CRASHES],
  ["crashes and a restart that is switched off", REBOOT, { ...CRASHES, actions: ["Crash"] }],
  [
    "Raft's usual restart",
    RAFT + fault("Restart", '"restart"'),
    { actions: ["Restart"], limits: ["restart"] },
  ],
  ["a single one-way partition", "", { words: ["--faults", "oneWayPartition=1"] }],
  ["clients that never restart", "", MONITOR],
  ["m.startAfter without arrange", "m.initial((s) => s); m.startAfter(steps);", {}],
  ["sort() with few default names", 'm.orderedIds("node", 9); all.sort();', {}],
  ["sort() with a comparator", 'm.orderedIds("node", 10); all.sort(compare);', {}],
  ["a refinement without a network", "s.get(log);", REFINES],
  ["another violation", "", { checks: [["invariant", "OneLeader", 1]], found: 3 }],
])("continues with %s", (_, code, stored) => {
  expect(subjects(code, stored)).toEqual([]);
});

describe("sets of ids", () => {
  const START = 'const nodes = m.scalarset("node", 3); const quorums = nodes.subsets(2);';

  test.each([
    "quorums.has(votes)",
    "quorums.filter(test).toSet().has(votes)",
    "Set(quorums).has(votes)",
    "[...quorums].includes(votes)",
    "quorums.some((q) => q === votes)",
    "quorums.map((q) => q).has(votes)",
    "for (const q of quorums) is(q, votes)",
    "is(nodes.filter(test), other)",
    "nodes.map((i) => nodes.others(i)).toSet().size",
    "[nodes.filter(test)].includes(other)",
    "function up() { return nodes.filter(test); } seen.has(up())",
    "const equal = (a, b) => is(a, b); equal(other, nodes)",
    "const rules = { equal: (a) => is(a, other) }; rules[name](nodes)",
    "const cluster = { all: quorums }; function test({ all }) { return all.has(votes); }",
    'm.invariant("Meet", { a: quorums }, (s, { a }) => a !== other)',
    "const table = { two: quorums }; table[rule].has(votes)",
    "const table = { two: quorums }; const pick = (all) => all[rule]; pick(table).has(votes)",
    "const table = { two: quorums }; const { [rule]: all } = table; all.has(votes)",
    "const table = { two: quorums }; Object.values(table).some((all) => all.has(votes))",
  ])("restart a search with %s", (code) => {
    expect(subjects(START + code)).toEqual(["comparisons of sets of ids"]);
  });

  test.each([
    "quorums.some((q) => q.every(test) && q.has(i))",
    "quorums.map((q) => q.toSet()).has(votes)",
    "for (const j of nodes.others(i)) votes.has(j)",
    "is(log.filter(test), other)",
    "const count = (all) => all.size; count(nodes.filter(test))",
    'const one = { i: nodes }; m.action("Vote", one, (s, { i }) => votes.has(i))',
    'm.action("Elect", { q: quorums }, (s, { q }) => q.has(i))',
    "const cluster = { nodes }; const limits = { low: 1 }; cluster.nodes.size > limits[name]",
  ])("let a search continue with %s", (code) => {
    expect(subjects(START + code)).toEqual([]);
  });
});

describe("a search of engine 14", () => {
  const RAFT_FILE = "node_modules/dscheck/specs/raft/reductions.ts";
  const ZAB_FILE = "node_modules/dscheck/specs/zab/ensemble.ts";

  /** The bundle has the packaged file `imported` with `packaged` as its code, and then the user's `code`. */
  function subjectsOf(code: string, imported = "node_modules/dscheck/specs/zab.ts", packaged = "") {
    const text = `\n// ${imported}\n${packaged}\n// own.ts\n${code}`;
    const files = [imported, "own.ts"].map((name) => ({ name, path: name, isOwn: name === "own.ts" }));
    const model = { sets: [], variables: [], actions: [], instances: 0, checks: [], limits: [], kinds: [] };
    const evidence = { search: { model, tables: {} }, words: [], tla: null };
    return correctionsSince(14, { ...evidence, module: new ParsedModule(text, files) });
  }

  test.each([
    ["default values", 'm.invariant("Low", (s, limit = 1) => true);'],
    ["default values", 'function low(s, limit = 1) {} low(s); m.invariant("Low", low);'],
    ["default values", "const rules = { isUp(i, strict = false) {} };"],
    ["stuttering", 'm.stepProperty("Fresh", test, { sees: ["Read"] });'],
    ["Raft's shortcuts", "const isQuorum = (me) => me.awaiting.size === 0;", RAFT_FILE],
    ["Raft's shortcuts", 'const isQuorum = (me) => me.get("commitSent");', RAFT_FILE],
    ["Raft's shortcuts", "const rules = { appended: (log) => log };", RAFT_FILE],
    ["Zab's transactions", "const rules = { newEpoch: (epoch) => epoch };", ZAB_FILE],
  ])("restarts for %s: %s", (subject, code, imported = undefined) => {
    expect(subjectsOf(code, imported)).toEqual([expect.stringContaining(subject)]);
  });

  test.each([
    ["a default in a function that is only called", "const send = (s, copies = 1) => s; send(s);"],
    ["a default of the first parameter", "nodes.some((i = 0) => true);"],
    ["a field named awaiting outside Raft", "me.awaiting;"],
    ["another rule of Raft", "const rules = { mayVoteFor: () => true };", RAFT_FILE, "me.awaiting;"],
    ["another rule of Zab", "const rules = { commitsAll: false };", ZAB_FILE, "f((s, limit = 1) => 0);"],
  ])("continues with %s", (_, code, imported = undefined, packaged = undefined) => {
    expect(subjectsOf(code, imported, packaged)).toEqual([]);
  });
});

test.each([
  ['m.stepProperty("Fresh", test, { sees: { Read: [] } });', ["the stuttering steps that a property sees"]],
  ['m.stepProperty("Fresh", test);', []],
])("a search of engine 15 with %s restarts for %j", (code, subjects) => {
  const module = new ParsedModule(`\n// own.ts\n${code}`, [{ name: "own.ts", path: "own.ts", isOwn: true }]);
  const model = { sets: [], variables: [], actions: [], instances: 0, checks: [], limits: [], kinds: [] };
  expect(correctionsSince(15, { search: { model, tables: {} }, words: [], tla: null, module })).toEqual(
    subjects,
  );
});

test.each([
  ["specs/raft/modules/pre-vote.ts", "StartElection", ["Raft's won and refused pre-votes"]],
  ["specs/raft/modules/pre-vote.ts", "AskPreVotes", []],
  ["specs/zab.ts", "StartElection", []],
])("a search of engine 15 with %s and the action %s restarts for %j", (path, action, subjects) => {
  const module = new ParsedModule(`\n// ${path}\nrun();`, [{ name: path, path, isOwn: false }]);
  const model = {
    sets: [],
    variables: [],
    actions: [action],
    instances: 0,
    checks: [],
    limits: [],
    kinds: [],
  };
  expect(correctionsSince(15, { search: { model, tables: {} }, words: [], tla: null, module })).toEqual(
    subjects,
  );
});

test.each([
  ["specs/zab/change.ts", "use({ isQuorum: (count, size = 3) => count > size / 2 });", [], 1],
  ["specs/zab/change.ts", "use({ isQuorum: (count) => count > 1 });", [], 0],
  ["specs/plain/zab-star.ts", "", ["--set", "election=free"], 1],
  ["specs/plain/zab-star.ts", "", [], 0],
])("a search of engine 16 with %s, %s and %j has %d corrections", (path, code, words, count) => {
  const files = [path, "own.ts"].map((name) => ({ name, path: name, isOwn: name !== path }));
  const module = new ParsedModule(`\n// ${path}\nrun();\n\n// own.ts\n${code}`, files);
  const model = { sets: [], variables: [], actions: [], instances: 0, checks: [], limits: [], kinds: [] };
  expect(correctionsSince(16, { search: { model, tables: {} }, words, tla: null, module })).toHaveLength(
    count,
  );
});

test.each<[networkCount: number, action: string, restarts: boolean]>([
  [2, "Duplicate", true],
  [2, "Lose", false],
  [1, "Duplicate", false],
])("a search of engine 18 with %i networks and the action %s restarts: %s", (count, action, restarts) => {
  const networks: Stored["variables"] = [
    ["requests", "mailbox", 0, 1],
    ["answers", "channel", 1, 1],
  ];
  const stored = { variables: networks.slice(0, count), actions: [action], engine: 18 };
  expect(subjects("", stored).some((subject) => subject.includes("duplication"))).toBe(restarts);
});
