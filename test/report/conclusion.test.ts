/** Each kind of conclusion goes to each format, and all formats must claim the same. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { verdictLabel } from "../../src/ci-gate/gate-text.ts";
import { amended, type ConclusionKind, conclusionOf } from "../../src/report/conclusion.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";
import type { ReportInput } from "../../src/report/formats/report-input.ts";
import type { RunInfo } from "../../src/report/run-info.ts";
import type { SearchResult, Verdict } from "../../src/search/result.ts";
import type { Violation } from "../../src/step/trace.ts";
import { exitCodeOf } from "../../src/system/exit-code.ts";
import { snapshotOfReport } from "../../src/viewer/report-file.ts";
import { reportInput, result, run, violation } from "./results.ts";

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

const CASES: Record<ConclusionKind, [Verdict, exitCode: number, Facts, Partial<RunInfo>?]> = {
  holds: ["holds", 0, {}],
  "holds-within": ["holds-within", 0, { bounds: [BOUND] }],
  counted: ["holds-within", 0, { bounds: [BOUND] }, { deadlockChecked: false }],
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

describe.each(Object.entries(CASES))("%s", (kind, [verdict, exitCode, facts, settings]) => {
  const input = reportInput(result({ verdict, ...facts }), run(settings));
  const words = kind.replace("within", "within bounds").replaceAll("-", " ").toUpperCase();
  const label = kind === "counted" ? kind : verdict;

  test("all formats claim the same", async () => {
    const { text, json, markdown, junit, sarif, html, github, ...others } = await formatsOf(input);
    expect(others).toEqual({});
    expect(JSON.parse(json)).toMatchObject({ verdict, conclusion: { kind } });
    const phrase = `${words}(?! [A-Z]{2})`;
    for (const one of [text, junit]) expect(one).toMatch(new RegExp(`Verdict +${phrase}`));
    expect(markdown).toMatch(new RegExp(`^## raft: ${label}\n.*\\*\\*${phrase}`, "s"));
    expect(sarif).toMatch(new RegExp(`"exitCodeDescription": "${phrase}`));
    expect(junit).toContain(`name="verdict" value="${label}"`);
    expect(html).toMatch(new RegExp(`<title>raft: ${label}(?!-)`));
    expect(snapshotOfReport(json).subject.verdict).toBe(label);
    expect([label, words]).toContain(verdictLabel(input));
    const fails = exitCode !== 0 && verdict !== "stopped";
    expect([github.includes("::error"), /<(failure|error) /.test(junit)]).toEqual([fails, fails]);
    expect(github.includes("has no verdict")).toBe(verdict === "stopped");
  });

  test("the exit code and --expect agree", () => {
    const conclusion = conclusionOf(input.run, input.result);
    expect(exitCodeOf(conclusion)).toBe(exitCode);
    expect(conclusion.meets.includes("holds")).toBe(exitCode === 0);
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
    const stored = JSON.stringify({ ...input.report, conclusion: undefined });
    expect(snapshotOfReport(stored).subject.verdict).toBe(verdict);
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

test.each([IMPURE, stop("interrupt")])(
  "no format denies the bounds that a search does not know",
  async (facts) => {
    const input = reportInput(amended(result(), facts), run(), { verbose: true });
    const { text, markdown, junit } = await formatsOf(input);
    expect(input.report.conclusion?.bounds).toBeNull();
    expect(text + markdown + junit).not.toContain("Bounds");
  },
);

test.each(["report", "ci-gate", "cli/ci"])("src/%s does not read the verdict of a search", (folder) => {
  const root = new URL(`../../src/${folder}/`, import.meta.url);
  const readers = readdirSync(root, { recursive: true, encoding: "utf8" }).filter(
    (name) => name.endsWith(".ts") && /\bresult\.verdict\b/.test(readFileSync(new URL(name, root), "utf8")),
  );
  expect(readers).toEqual([]);
});
