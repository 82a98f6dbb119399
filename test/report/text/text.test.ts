/**
 * The report for people, from results made by hand. The whole texts are in golden/, to be read as prose
 * when they change; `vitest -u` rewrites them.
 */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Itf, TraceMessage, Violation } from "../../../src/engine/step/trace.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import { LABELS } from "../../../src/report/text/labels.ts";
import { paintFor, wantsColour } from "../../../src/report/text/style.ts";
import { textReport } from "../../../src/report/text/text.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { PLAIN, result, run, step, violation, withDoubts } from "../results.ts";

const golden = async (name: string, text: string): Promise<void> => {
  await expect(text).toMatchFileSnapshot(`golden/${name}.txt`);
};

const servers = (...values: Itf[]): Itf => ({ "#map": values.map((value, at) => [`n${at + 1}`, value]) });
const server = (changes: Record<string, Itf> = {}): Itf => ({
  currentTerm: 1,
  votedFor: null,
  role: "follower",
  log: [],
  votes: { "#set": [] },
  ...changes,
});
const vote: TraceMessage = {
  network: "net",
  from: "n2",
  to: "n1",
  message: { type: "VoteResponse", from: "n2", to: "n1", term: 2 },
};
const request: TraceMessage = {
  network: "net",
  from: "n1",
  to: "n2",
  message: { type: "VoteRequest", from: "n1", to: "n2", term: 2, lastTerm: 0 },
};
const mailboxes = (...messages: TraceMessage[]): Itf => ({
  "#map": ["n1", "n2", "n3"].map((to) => [
    to,
    { "#map": messages.filter((message) => message.to === to).map(({ message }) => [message, 1]) },
  ]),
});

const candidate = { currentTerm: 2, votedFor: "n1", role: "candidate", votes: { "#set": ["n1"] } };
const ELECTION: Violation = violation({
  instance: "(n1, n3)",
  trace: [
    step(0, null, {
      server: servers(server(), server(), server({ role: "leader" })),
      net: mailboxes(),
      elections: 2,
    }),
    step(
      1,
      "Timeout(n1)",
      {
        server: servers(server(candidate), server(), server({ role: "leader" })),
        net: mailboxes(request),
        elections: 1,
      },
      { sent: [request] },
    ),
    step(
      2,
      "HandleVoteRequest(n1->n2)",
      {
        server: servers(
          server(candidate),
          server({ currentTerm: 2, votedFor: "n1" }),
          server({ role: "leader" }),
        ),
        net: mailboxes(vote),
        elections: 1,
      },
      { received: [request], sent: [vote] },
    ),
    step(
      3,
      "Duplicate(n2->n1)",
      {
        server: servers(
          server(candidate),
          server({ currentTerm: 2, votedFor: "n1" }),
          server({ role: "leader" }),
        ),
        net: {
          "#map": [
            ["n1", { "#map": [[vote.message, 2]] }],
            ["n2", { "#map": [] }],
            ["n3", { "#map": [] }],
          ],
        },
        elections: 1,
      },
      { fault: true },
    ),
    step(
      4,
      "HandleVoteResponse(n2->n1)",
      {
        server: servers(
          server({
            ...candidate,
            role: "leader",
            votes: { "#set": ["n1", "n2"] },
            log: [{ term: 2, value: "v1" }],
          }),
          server({ currentTerm: 2, votedFor: "n1" }),
          server({ role: "leader" }),
        ),
        net: mailboxes(vote),
        elections: 1,
      },
      { received: [vote], relevant: true },
    ),
  ],
  reads: [
    { what: "server[n1].role", side: "after", value: "leader", writtenAt: 4 },
    { what: "server[n3].role", side: "after", value: "leader", writtenAt: 0 },
  ],
});

const VIOLATED: SearchResult = result({
  verdict: "violated",
  states: { generated: 4321, distinct: 1234, queued: 321, boundTerminal: 0, depth: 4 },
  properties: [
    { name: "ElectionSafety", kind: "invariant", verdict: "violated" },
    { name: "LogMatching", kind: "invariant", verdict: "undecided" },
    { name: "LeaderElected", kind: "reachable", verdict: "reached" },
  ],
  bounds: [{ name: "elections", kind: "budget", limit: 2, hit: true }],
  violations: [ELECTION],
  reached: [{ property: "LeaderElected", steps: 3 }],
  coverage: { actions: { Timeout: { enabled: 5, generated: 9 }, Restart: { enabled: 0, generated: 0 } } },
});

const HOLDS: SearchResult = result({
  properties: [
    { name: "ElectionSafety", kind: "invariant", verdict: "holds" },
    { name: "CommitMonotonic", kind: "step", verdict: "holds" },
    { name: "LeaderElected", kind: "reachable", verdict: "reached" },
  ],
  reached: [{ property: "LeaderElected", steps: 3 }],
});

const WITHIN: SearchResult = result({
  verdict: "holds-within",
  states: { generated: 31003790, distinct: 8891248, queued: 0, boundTerminal: 1200, depth: 48 },
  properties: [
    { name: "ElectionSafety", kind: "invariant", verdict: "holds" },
    { name: "SnapshotsAgree", kind: "invariant", verdict: "vacuous" },
    { name: "LeaderElected", kind: "reachable", verdict: "reached" },
    { name: "EntryTruncated", kind: "reachable", verdict: "not-checked" },
  ],
  bounds: [
    { name: "elections", kind: "budget", limit: 2, hit: true },
    { name: "loss", kind: "fault", limit: 1, hit: false },
    { name: "maxTerm", kind: "bound", limit: 3, hit: true },
    { name: "ShortLogs", kind: "constraint", limit: null, hit: true },
  ],
  reached: [
    { property: "LeaderElected", steps: 3 },
    { property: "EntryTruncated", steps: null },
  ],
  coverage: {
    actions: {
      Timeout: { enabled: 5, generated: 9 },
      Restart: { enabled: 0, generated: 0 },
      Snapshot: { enabled: 0, generated: 0 },
    },
  },
});

const UNREACHED: SearchResult = result({
  verdict: "unreached",
  properties: [
    { name: "LeaderElected", kind: "reachable", verdict: "unreached" },
    { name: "TwoLeaders", kind: "reachable", verdict: "unreached" },
  ],
  reached: [
    { property: "LeaderElected", steps: null },
    { property: "TwoLeaders", steps: null },
  ],
});

const DEADLOCK: SearchResult = result({
  verdict: "deadlock",
  states: { generated: 20, distinct: 11, queued: 0, boundTerminal: 0, depth: 1 },
  violations: [
    violation({
      kind: "deadlock",
      property: "deadlock",
      location: null,
      trace: [
        step(0, null, { lock: null, waiting: { "#set": [] } }),
        step(1, "Lock(n1)", { lock: "n1", waiting: { "#set": ["n1"] } }),
      ],
    }),
  ],
});

const SEVERAL: SearchResult = result({
  verdict: "violated",
  properties: [
    { name: "Monotonic", kind: "step", verdict: "violated" },
    { name: "Bounded", kind: "invariant", verdict: "violated" },
    { name: "Another", kind: "invariant", verdict: "violated" },
  ],
  violations: [
    violation({
      property: "Bounded",
      trace: [step(0, null, { x: 9 }, { relevant: true })],
      reads: [{ what: "x", side: "after", value: 9, writtenAt: 0 }],
    }),
    violation({
      kind: "step",
      property: "Monotonic",
      instance: "(n1)",
      trace: [
        step(0, null, { x: 9, y: "a" }),
        step(1, "Reset", { x: 0, y: "a" }, { relevant: true, fault: true }),
      ],
      reads: [
        { what: "x", side: "before", value: 9, writtenAt: 0 },
        { what: "x", side: "after", value: 0, writtenAt: 1 },
        { what: "y", side: "before", value: "a", writtenAt: 0 },
        { what: "y", side: "after", value: "a", writtenAt: 0 },
      ],
    }),
  ],
});

const assertion = (kind: Violation["kind"], message: string): SearchResult =>
  result({
    verdict: "violated",
    violations: [
      violation({
        kind,
        property: "Append",
        instance: "(n1)",
        message,
        trace: [step(0, null, { x: 0 }), step(1, "Append(n1)", { x: 1 })],
      }),
    ],
  });

const stopped = (
  by: NonNullable<SearchResult["stopped"]>["by"],
  { message = "", growing = "" } = {},
): SearchResult =>
  result({
    ...HOLDS,
    verdict: "stopped",
    stopped: { by, message, growing },
    states: { generated: 900, distinct: 500, queued: 70, boundTerminal: 0, depth: 6 },
  });

const LIMITS: RunInfo = run({ limits: { states: 500, depth: 6, seconds: 1.5, memoryBytes: 4 * 2 ** 30 } });

const CASES: readonly (readonly [string, RunInfo, SearchResult])[] = [
  ["invariant", run(), VIOLATED],
  ["several", run({ command: "npx dscheck specs/raft.ts --continue" }), SEVERAL],
  ["deadlock", run(), DEADLOCK],
  ["assertion", run(), assertion("assertion", "the log has no gap")],
  ["action-error", run(), assertion("action-error", "Cannot read properties of undefined (reading 'term')")],
  ["holds", run(), HOLDS],
  ["holds-within", withDoubts(run(), WITHIN, false), WITHIN],
  ["in-doubt", withDoubts(run(), WITHIN), WITHIN],
  ["unreached", run(), UNREACHED],
  ["stopped-states", LIMITS, stopped("states")],
  ["stopped-depth", LIMITS, stopped("depth")],
  ["stopped-seconds", LIMITS, stopped("seconds")],
  ["stopped-memory", LIMITS, stopped("memory")],
  [
    "stopped-capacity",
    LIMITS,
    stopped("capacity", {
      message:
        "stopped because there is no room for more states: 500 distinct states, depth 6, 70 queued; no verdict. Lower the bounds",
    }),
  ],
  [
    "stopped-growing",
    LIMITS,
    stopped("depth", { growing: "still growing: clock (4, 5, 6 after 4, 5, 6 steps)" }),
  ],
  ["interrupted", LIMITS, stopped("interrupt")],
  [
    "impure",
    run(),
    result({
      verdict: "failed",
      coverage: { actions: {} },
      failure: {
        kind: "rule",
        action: "Timeout",
        location: null,
        message: "action Timeout gave different successors for the same state; actions must not read time",
      },
    }),
  ],
  [
    "unchecked",
    run({ selected: { checked: 1, declared: 9 }, deadlockChecked: false, audited: false }),
    result({ properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "holds" }] }),
  ],
];

describe.each(CASES)("%s", (name, info, found) => {
  const text = textReport(info, found, null, PLAIN);

  test("matches its golden file", () => golden(name, text));

  test("fits 80 columns, has no colour and no blanks at line ends", () => {
    for (const line of text.split("\n")) {
      expect(line.length).toBeLessThanOrEqual(80);
      expect(line).toBe(line.trimEnd());
    }
    expect(text).not.toContain("\u001b");
  });

  test("claims nothing beyond the search, and has the counts and the depth", () => {
    expect(text).not.toMatch(/verified|proved|correct/i);
    expect(text).toMatch(/\nVerdict {3}[A-Z ]+[: ]/);
    expect(text).toMatch(/\nStates +[\d,]+ generated, [\d,]+ distinct, [\d,]+ queued; stored exactly/);
    expect(text).toMatch(/\n +depth: [\d,]+ steps? \(TLC would report depth [\d,]+\)/);
  });

  test("has the command that repeats it, unless it passes", () => {
    const passes = found.verdict.startsWith("holds") && !text.includes("IN DOUBT");
    expect(text.includes(`\nCommand   ${info.command}\n`)).toBe(!passes);
  });

  test.each([true, false])("has its labels in order, with the verdict last (compact: %s)", (compact) => {
    const summary = textReport(info, found, null, { ...PLAIN, compact, quiet: true });
    const labels = [...new Set(summary.match(/^\S+/gm))];
    expect(labels).toEqual(LABELS.filter((label) => labels.includes(label)));
    expect(summary).toMatch(/\nVerdict .*\n( .*\n)*$/);
  });

  test("has only the last lines under --quiet", () => {
    const quiet = textReport(info, found, null, { ...PLAIN, quiet: true });
    expect(quiet).toMatch(/^(Checked|Bounds|Faults|States) /);
    expect(text.endsWith(quiet)).toBe(true);
  });
});

test("full states are reported at every step", () =>
  golden("full-states", textReport(run(), VIOLATED, null, { ...PLAIN, fullStates: true })));

test("an expectation is reported with the verdict", () => {
  expect(textReport(run(), VIOLATED, { outcome: "violated", met: true }, PLAIN)).toContain(
    " Expected violated: met\n",
  );
  expect(textReport(run(), HOLDS, { outcome: "deadlock", met: false }, PLAIN)).toContain(
    " Expected deadlock: NOT MET\n",
  );
});

test("an expectation that is not met is a failure, and has its command", () => {
  const command = `${run().command}\n`;
  expect(textReport(run(), HOLDS, { outcome: "deadlock", met: false }, PLAIN)).toContain(command);
  expect(textReport(run(), HOLDS, { outcome: "holds", met: true }, PLAIN)).not.toContain(command);
});

test("on a terminal the verdict has a colour, which changes nothing else", () => {
  const coloured = textReport(run(), VIOLATED, null, { ...PLAIN, paint: paintFor(true) });
  expect(coloured).toContain("\u001b[");
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes begin with one
  expect(coloured.replaceAll(/\u001b\[\d+m/g, "")).toBe(textReport(run(), VIOLATED, null, PLAIN));
});

test("colour is for terminals, unless NO_COLOR says otherwise", () => {
  expect(wantsColour({ isTTY: true }, {})).toBe(true);
  expect(wantsColour({ isTTY: true }, { NO_COLOR: "" })).toBe(true);
  expect(wantsColour({ isTTY: true }, { NO_COLOR: "1" })).toBe(false);
  expect(wantsColour({ isTTY: true }, { TERM: "dumb" })).toBe(false);
  expect(wantsColour({}, {})).toBe(false);
});

test("an action that was never enabled is a doubt, or is listed under Checked if the search is incomplete", () => {
  const told = (found: SearchResult): string =>
    textReport(withDoubts(run(), found), found, null, { ...PLAIN, quiet: true });
  const coverage = { actions: { Timeout: { enabled: 0, generated: 0 } } };
  expect(told({ ...HOLDS, coverage })).toMatch(
    /\nDoubt {5}specs\/raft\.ts:60: Action Timeout is never enabled\..*\nVerdict {3}IN DOUBT/s,
  );
  const early = told({ ...stopped("seconds"), coverage });
  expect(early).toMatch(/\nVerdict {3}STOPPED/);
  expect(early).toContain("Checked   actions never enabled so far: Timeout\n");
});

test("if every state was explored, the properties that the violation did not affect are decided", () => {
  const properties: SearchResult["properties"] = [
    { name: "Safe", kind: "invariant", verdict: "holds" },
    { name: "Idle", kind: "invariant", verdict: "vacuous" },
    { name: "Broken", kind: "step", verdict: "violated" },
    { name: "Far", kind: "reachable", verdict: "not-checked" },
  ];
  const broken = violation({ kind: "step", property: "Broken" });
  const text = textReport(
    run(),
    result({ verdict: "violated", properties, violations: [broken] }),
    null,
    PLAIN,
  );
  expect(text).toMatch(/Safe +invariant +holds\n/);
  expect(text).not.toContain("so far");
  expect(text).not.toContain("undecided");
});

test("a value that a step property read on one side of the step is not shown as a change", () => {
  const reads: Violation["reads"] = [
    { what: "floor", side: "before", value: 3, writtenAt: 0 },
    { what: "limit", side: "after", value: 1, writtenAt: 0 },
  ];
  const found = result({ verdict: "violated", violations: [violation({ kind: "step", reads })] });
  const text = textReport(run(), found, null, PLAIN);
  expect(text).toContain("floor  3, before the step  (initial value)");
  expect(text).toContain("limit  1  (initial value)");
});

test("the manual explains exactly the labels of a report", () => {
  const page = readFileSync(new URL("../../../docs/commands/CLI.md", import.meta.url), "utf8");
  const section = page.split(/^## /m).find((text) => text.startsWith("Lines of a report"))!;
  expect(
    section
      .match(/^\|.*?\|/gm)!
      .join()
      .match(/(?<=`)\w[\w ]*(?=`)/g),
  ).toEqual(LABELS);
});

describe("the default report", () => {
  const textOf = (settings: Partial<RunInfo>, found = HOLDS, compact = true): string =>
    textReport(run(settings), found, null, { ...PLAIN, compact }).replaceAll(/\s+/g, " ");
  const declared = { ...run().declared, actions: [] };

  test("says in the verdict that a pass had no faults", () => {
    expect(textOf({ declared, faultsOff: ["loss"] })).toMatch(
      /Faults none \(off: loss\).*Verdict .*No faults/,
    );
  });

  test.each<[string, Partial<RunInfo>, SearchResult?]>([
    ["a fault budget", {}, WITHIN],
    ["any number of faults", { unlimitedFaults: ["loss"] }],
    ["Byzantine nodes", { hasByzantineQuorum: true }],
    ["TLA+", { declared: { ...declared, notation: { modelValues: [] } } }],
    [
      "a fault without a budget",
      { declared: { ...declared, actions: [{ name: "Burn", fault: true, location: null }] } },
    ],
  ])("does not deny the faults of a spec with %s", (_, settings, found) => {
    expect(textOf({ declared, ...settings }, found)).not.toMatch(/No faults|Faults none/);
  });

  test("names a bound by its parameter only if their values agree", () => {
    expect(textOf({ parameters: { maxElections: 2 } }, WITHIN)).toContain(" maxElections=2,");
    expect(textOf({ parameters: { maxElections: 3 } }, WITHIN)).toContain(" elections=2,");
  });

  test.each([true, false])("assumes the shortcuts, which --verbose names (packaged: %s)", (isRecorded) => {
    const on = ["ignored", "refusals"];
    const tests = on.map((shortcut) => ({ shortcut, parameters: {}, states: 1, isComplete: true }));
    const shortcuts = { on, isRecorded, tests, simplifications: [], untested: [], switchedOff: [] };
    expect(textOf({ shortcuts })).toMatch(/Assumed .*2 shortcuts.*Verdict .*assumptions/);
    expect(textOf({ shortcuts }, HOLDS, false)).toContain('"ignored" and "refusals" hide no violation');
  });

  test("has one word for all shortcuts, sorts their names, and explains them only with --verbose", () => {
    const shortcuts = {
      on: ["votes", "ignored", "audited"],
      simplifications: ["no disk"],
      meanings: { votes: "Votes are merged.", "no disk": "No node has a disk." },
      isRecorded: false,
      tests: ["votes", "ignored"].map((shortcut) => ({
        shortcut,
        parameters: {},
        states: 1,
        isComplete: true,
      })),
      untested: [],
      switchedOff: [],
    };
    expect(textOf({ shortcuts }, HOLDS, false)).toContain(
      'the shortcuts "ignored" and "votes" hide no violation (tested on a small model); the shortcut "no disk" hides no violation (always on, so not tested) "no disk": No node has a disk. "votes": Votes are merged.',
    );
    expect(textOf({ shortcuts })).toContain("2 of the spec's 3 shortcuts hide no violation (tested");
    expect(textOf({ shortcuts })).not.toContain("Votes are merged");
  });

  test("gives the size of the model, even if no bound was reached", () => {
    for (const found of [HOLDS, WITHIN])
      expect(textOf({}, found)).toContain("Bounds nodes=3, maxElections=2");
  });

  test("has one next command, and --verbose has all", () => {
    const advice = ["a", "b", "c"].map((name) => ({ reason: `${name}:`, commands: [`run ${name}`] }));
    expect(textOf({ advice })).toContain("Next a: run a Verdict");
    expect(textOf({ advice }, HOLDS, false)).toContain("b: run b c: run c Verdict");
  });
});
