/** Each kind of conclusion goes to each format, and all formats must claim the same. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { verdictLabel } from "../../src/changes/gate/gate-text.ts";
import { doubtError } from "../../src/check/doubts/conclude.ts";
import { exitCodeOf } from "../../src/check/errors/exit-code.ts";
import { replayText } from "../../src/cli/replay/replay-text.ts";
import type { Violation } from "../../src/engine/step/trace.ts";
import { scenarioOf } from "../../src/report/claim.ts";
import { amended, type ConclusionKind, conclusionOf } from "../../src/report/conclusion.ts";
import { REPORT_KINDS, type ReportKindName, reportFiles, textOfRun } from "../../src/report/formats/kinds.ts";
import type { Snapshot } from "../../src/report/formats/page-data.ts";
import type { ReportInput } from "../../src/report/formats/report-input.ts";
import { outcomeWords, type ReplayOutcome, type ResultKind, TONES } from "../../src/report/outcome.ts";
import type { RunInfo } from "../../src/report/run-info.ts";
import type { ReplaySummary } from "../../src/report/text/replay-lines.ts";
import type { SearchResult, Verdict } from "../../src/search/result.ts";
import { snapshotOfReport } from "../../src/viewer/app/report-file.ts";
import { shownBy } from "./pages.ts";
import { PLAIN, reportInput, result, run, step, violation } from "./results.ts";

type Facts = Partial<SearchResult>;
type Limit = NonNullable<SearchResult["stopped"]>["by"];

const stop = (by: Limit): Facts => ({ stopped: { by, message: "stopped", growing: "" } });
const found = (changes: Partial<Violation>): Facts => ({
  violations: [violation(changes)],
  properties: [{ name: violation(changes).property, kind: "invariant", verdict: "undecided" }],
});

const BOUND = { name: "elections", kind: "budget", limit: 2, hit: true } as const;
const GOAL = { name: "Leader", kind: "reachable", verdict: "unreached" } as const;
const REFINES = { name: "Refines", kind: "step", verdict: "holds" } as const;
const REFINING = { files: { refines: "abstract.ts" } };
const IMPURE = { failure: { kind: "rule", message: "impure", action: null, location: null } } as const;
const KNOWN = {
  name: "old",
  status: "known",
  names: [],
  violation: violation(),
  others: [],
  command: "",
  seconds: 1,
} as const;

const DOUBT = { id: "spec:a", kind: "spec", name: "a", message: "A", location: null, fails: true };

const WARNING = {
  ...DOUBT,
  id: "unused:helper",
  kind: "unused",
  name: "helper",
  message: "helper is never used",
  fails: false,
};

const CASES: Record<ConclusionKind, [Verdict, exitCode: number, Facts, Partial<RunInfo>?]> = {
  holds: ["holds", 0, {}],
  "holds-within": ["holds-within", 0, { bounds: [BOUND] }],
  counted: ["holds-within", 0, { bounds: [BOUND] }, { deadlockChecked: false }],
  "in-doubt": ["holds", 150, {}, { doubts: { notes: [DOUBT] } }],
  refines: ["holds", 0, { properties: [REFINES] }, REFINING],
  "refines-within": ["holds-within", 0, { properties: [REFINES], bounds: [BOUND] }, REFINING],
  "does-not-refine": ["violated", 13, found({ kind: "step", property: "Refines" }), REFINING],
  vacuous: ["unreached", 15, { properties: [REFINES, GOAL] }, REFINING],
  violated: ["violated", 12, found({})],
  deadlock: ["deadlock", 11, found({ kind: "deadlock" })],
  "no-progress": ["no-progress", 17, found({ kind: "no-progress" })],
  unreached: ["unreached", 15, { properties: [GOAL] }],
  failed: ["failed", 78, IMPURE],
  stopped: ["stopped", 152, stop("states")],
  interrupted: ["stopped", 130, stop("interrupt")],
  undecided: ["stopped", 152, stop("bounds")],
  "nothing-found": ["stopped", 152, stop("sample")],
  "nothing-new": ["stopped", 152, { ...stop("sample"), findings: [KNOWN] }],
  "no-evidence": ["stopped", 152, { ...stop("sample"), noEvidence: "no walk took a step" }],
};

async function formatsOf(input: ReportInput): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const [name, kind] of Object.entries(REPORT_KINDS))
    if (kind.of === "run") texts[name] = await kind.write(input);
  return texts;
}

/** Gives a check a limit of each kind: a goal that was not checked, a fault that was off, assumptions, and a note. */
function withLimits({ run: info, result: searched }: ReportInput): ReportInput {
  const skipped = { name: "TwoLeaders", kind: "reachable", verdict: "not-checked" } as const;
  const shortcuts = { on: ["steps"], simplifications: [], tests: [], untested: [], switchedOff: [] };
  return reportInput(
    { ...searched, properties: info.deadlockChecked ? [...searched.properties, skipped] : [] },
    {
      ...info,
      audited: false,
      faultsOff: ["restart"],
      assumed: ["disks work"],
      shortcuts: { ...shortcuts, isRecorded: true },
      doubts: { notes: [...(info.doubts?.notes ?? []), WARNING] },
    },
  );
}

const REPLAYS: Record<ReplayOutcome, ReplaySummary["expected"]> = {
  replayed: null,
  "claim-met": { outcome: "holds", met: true, why: null },
  "claim-not-met": { outcome: "deadlock", met: false, why: "the expected failure does not occur" },
};

/** Returns a replay in which nothing fails, or which ends in `failure`. */
function replayInput(expected: ReplaySummary["expected"], failure?: Violation): ReportInput {
  const ending = failure ?? scenarioOf([step(0, null, {}), step(1, "Timeout(n1)", {})]);
  const input = reportInput(amended(result(), { violations: [ending] }), run(), { expected });
  const outside = [{ step: 1, constraint: "Small" }];
  const replay = { scenario: "a.yaml", overridden: [], findings: [], reached: [], outside, expected };
  return { ...input, replay };
}

const INPUTS: readonly (readonly [ResultKind, string, ReportInput])[] = [
  ...Object.entries(CASES).flatMap(([kind, [verdict, , facts, settings]]) => {
    const input = reportInput(result({ verdict, ...facts }), run(settings));
    return [
      [kind as ResultKind, "a plain check", input] as const,
      [kind as ResultKind, "a check with limits", withLimits(input)] as const,
    ];
  }),
  ...Object.entries(REPLAYS).map(
    ([kind, claim]) => [kind as ResultKind, "a replay", replayInput(claim)] as const,
  ),
  [
    "claim-met",
    "a replayed failure",
    replayInput({ outcome: "violated", met: true, why: null }, violation()),
  ],
];

/** The lines of the terminal that claim nothing. Any other line must be in every format of a run. */
const STATISTICS = ["States", "Sets", "Size", "Time", "Next", "Command", "Debug", "Cause", "Read"];

async function terminalOf(input: ReportInput): Promise<string> {
  const style = { ...PLAIN, width: 10_000 };
  const { run: info, replay, result: searched } = input;
  return replay ? replayText(info, replay, searched.violations[0], style) : textOfRun(input, style);
}

/** Returns the paragraphs of the labelled lines that end a text. */
function claimsIn(terminal: string): string[] {
  let label = "";
  return terminal
    .trimEnd()
    .split("\n\n")
    .at(-1)!
    .split("\n")
    .flatMap((line) => {
      label = line.slice(0, 10).trim() || label;
      return STATISTICS.includes(label) ? [] : line.slice(10).replaceAll(/\s+/g, " ");
    });
}

function shownIn({ subject: { verdict, summary = [] }, traces }: Snapshot): string {
  const lines = [...traces.map(({ title }) => title), ...summary.flatMap(({ text }) => text)];
  return [outcomeWords(verdict!).toUpperCase(), ...lines].join("\n");
}

const withoutEntities = (text: string): string =>
  text.replaceAll(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));

/** A format of a run gives the text that its reader sees. A format of a trace gives whether it claims a failure. */
type Reader = { readonly shown: (text: string) => string } | { readonly failure: RegExp };

const FAILURE = /is violated|VIOLATED|DOES NOT REFINE|Deadlock|DEADLOCK|No progress|NO PROGRESS|has the bug/;

/** A new format does not compile without a reader. */
const READERS: Record<ReportKindName, Reader | "only steps"> = {
  text: { shown: (text) => text },
  json: { shown: (text) => shownIn(snapshotOfReport(text)) },
  html: { shown: (text) => shownIn(shownBy(text)) },
  markdown: { shown: withoutEntities },
  junit: { shown: (text) => text.replaceAll("&quot;", '"') },
  sarif: { shown: (text) => text.replaceAll('\\"', '"').replaceAll("\\n", "\n") },
  github: { shown: (text) => text.replaceAll("%0A", "\n") },
  itf: { failure: /"status": ?"violation"/ },
  mermaid: { failure: FAILURE },
  scenario: { failure: FAILURE },
  vitest: { failure: FAILURE },
  script: { failure: /"failure":\{/ },
  shiviz: "only steps",
  tlc: "only steps",
};

/** Returns the outcomes that a text names in capitals. */
function verdictsIn(text: string): string[] {
  const words = Object.keys(CASES).map((kind) => outcomeWords(kind as ResultKind).toUpperCase());
  const longestFirst = words.sort((a, b) => b.length - a.length).join("|");
  return [...new Set(text.match(new RegExp(`\\b(?:${longestFirst})\\b`, "g")))];
}

/** A replay has its own text and JSON. Only `dscheck ci` writes its other formats of a run, and only if it fails. */
function isWritten(format: string, { replay }: ReportInput): boolean {
  if (replay === undefined || format === "html" || REPORT_KINDS[format].of === "trace") return true;
  return replay.expected?.met === false && format !== "text" && format !== "json";
}

test("every format has a reader, and every outcome a case", () => {
  expect(Object.keys(READERS).sort()).toEqual(Object.keys(REPORT_KINDS).sort());
  expect(new Set(INPUTS.map(([outcome]) => outcome))).toEqual(new Set(Object.keys(TONES)));
});

describe.each(INPUTS)("%s, of %s", (outcome, _, input) => {
  const formats = Object.entries(READERS).filter(([format]) => isWritten(format, input));

  test.each(formats)("%s claims what the terminal claims", async (format, reader) => {
    const terminal = await terminalOf(input);
    const [{ text }] = await reportFiles(REPORT_KINDS[format], "report", input);
    const hasTrace = input.result.violations.length > 0 || input.result.findings !== undefined;
    expect(text !== null).toBe(REPORT_KINDS[format].of === "run" || hasTrace);
    if (text === null) return;
    const shown = typeof reader === "object" && "shown" in reader ? reader.shown(text) : text;
    expect(verdictsIn(terminal)).toEqual(expect.arrayContaining(verdictsIn(shown)));
    if (reader === "only steps") expect(text).not.toMatch(FAILURE);
    else if ("failure" in reader)
      expect(reader.failure.test(text)).toBe(FAILURE.test(terminal) || outcome === "nothing-new");
    // The annotations of a failure are at its place in the spec, and do not say that anything holds.
    else if (format === "github" && !text.startsWith("::notice")) expect(TONES[outcome]).toBe("bad");
    else for (const claim of claimsIn(terminal)) expect(shown.replaceAll(/\s+/g, " ")).toContain(claim);
  });

  test("the page has its badge", async () => {
    const [{ text }] = await reportFiles(REPORT_KINDS.html, "report", input);
    expect(shownBy(text!).subject.verdict).toBe(outcome);
    expect(text).toContain(`<title>raft: ${outcomeWords(outcome)}</title>`);
  });
});

test("Markdown's table does not say that a property holds if the search has stopped", async () => {
  const properties = [{ name: "Safe", kind: "invariant", verdict: "holds" }, GOAL] as const;
  const { markdown } = await formatsOf(reportInput(amended(result({ properties }), stop("states"))));
  expect(markdown).toMatch(/\| holds so far \|.*\| not reached so far \|/s);
});

describe.each(Object.entries(CASES))("%s", (kind, [verdict, exitCode, facts, settings]) => {
  const input = reportInput(result({ verdict, ...facts }), run(settings));
  const words = kind.replace("within", "within bounds").replaceAll("-", " ").toUpperCase();
  const reported = kind === "in-doubt" ? kind : verdict;
  const label = kind === "counted" || kind === "in-doubt" ? kind : verdict;

  test("the terminal names the conclusion, and the fields for programs agree", async () => {
    const { text, json, markdown, junit, sarif, github } = await formatsOf(input);
    expect(text).toMatch(new RegExp(`Verdict +${words}(?! [A-Z]{2})`));
    expect(JSON.parse(json)).toMatchObject({ verdict: reported, conclusion: { kind } });
    expect(markdown).toMatch(new RegExp(`^## raft: ${words.toLowerCase()}\n`));
    expect(JSON.parse(sarif).runs[0].properties).toMatchObject({ verdict: reported, conclusion: kind });
    expect(junit).toContain(`name="verdict" value="${label}"`);
    expect([label, words]).toContain(verdictLabel(input));
    const fails = exitCode !== 0 && verdict !== "stopped";
    expect([github.includes("::error"), /<(failure|error) /.test(junit)]).toEqual([fails, fails]);
    expect(github.includes("has no verdict")).toBe(verdict === "stopped");
    expect(TONES[kind as ResultKind] === "good").toBe(exitCode === 0 && kind !== "counted");
  });

  test("the exit code and --expect agree", () => {
    const conclusion = conclusionOf(input.run, input.result);
    const doubt = doubtError(input.run.doubts);
    expect(doubt?.code ?? exitCodeOf(conclusion)).toBe(exitCode);
    expect(doubt === null && conclusion.meets.includes("holds")).toBe(exitCode === 0);
    expect(conclusion.meets.includes("stopped")).toBe(verdict === "stopped");
  });

  test("a later stop or error leaves no pass", () => {
    const limits = [
      "states",
      "depth",
      "seconds",
      "memory",
      "interrupt",
      "capacity",
      "sample",
      "bounds",
      "disk",
    ] as const;
    for (const later of [...limits.map(stop), IMPURE]) {
      const conclusion = conclusionOf(input.run, { ...input.result, ...later });
      expect(exitCodeOf(conclusion)).not.toBe(0);
      expect(conclusion.meets).not.toContain("holds");
    }
    expect(amended(input.result, { violations: [], stopped: null, failure: null }).verdict).toBe("stopped");
  });

  test("the viewer opens a report that has no conclusion", () => {
    const stored = JSON.stringify({ ...input.report, conclusion: undefined, summary: undefined });
    expect(snapshotOfReport(stored).subject.verdict).toBe(reported);
  });
});

test("a pass carries its bounds, its faults, what was not checked and what was assumed", () => {
  const fault = (name: string, limit: number) => ({ name, kind: "fault", limit, hit: false }) as const;
  const { report } = reportInput(
    result({ verdict: "holds-within", bounds: [BOUND, fault("crash", 1), fault("loss", 0)] }),
    run({
      unlimitedFaults: ["restart"],
      assumed: ["quorums meet"],
      deadlockChecked: false,
      hasAssertions: true,
    }),
  );
  expect(report.conclusion).toEqual({
    allSizes: expect.objectContaining({ sizeCount: 1, faults: { on: ["crash", "restart"], neverOn: [] } }),
    kind: "holds-within",
    bounds: [BOUND],
    faults: { crash: 1, restart: "any" },
    notChecked: {
      properties: run().declared.properties.map(({ name }) => name),
      deadlocks: true,
      values: [],
    },
    assumed: ["quorums meet"],
  });
});

test("the viewer lists the limits of a report that has no summary", () => {
  const { report } = withLimits(reportInput(result({ verdict: "holds-within", bounds: [BOUND] })));
  expect(shownIn(snapshotOfReport(JSON.stringify({ ...report, summary: undefined })))).toMatch(
    /NOT CHECKED: ElectionSafety.*elections=2.*no fault.*disks work.*shortcuts.*steps.*run the check again/s,
  );
});

test.each([IMPURE, stop("interrupt")])(
  "no format denies the bounds that a search does not know",
  async (facts) => {
    const input = reportInput(amended(result(), facts), run(), { verbose: true });
    const { text, markdown, junit } = await formatsOf(input);
    expect(input.report.conclusion?.bounds).toBeNull();
    expect(text + markdown + junit).not.toContain("Bounds");
  },
);

test.each(["report", "changes/gate", "cli/ci"])("src/%s does not read the verdict of a search", (folder) => {
  const root = new URL(`../../src/${folder}/`, import.meta.url);
  const readers = readdirSync(root, { recursive: true, encoding: "utf8" }).filter(
    (name) => name.endsWith(".ts") && /\bresult\.verdict\b/.test(readFileSync(new URL(name, root), "utf8")),
  );
  expect(readers).toEqual([]);
});
