/** GitHub shows nothing of a job summary that is too large: no run may have one, whatever failed and however much it says. */
import { describe, expect, test } from "vitest";
import { ciMarkdown } from "../../../src/changes/gate/documents.ts";
import type { ItfState, Violation } from "../../../src/engine/step/trace.ts";
import { markdownReport } from "../../../src/report/formats/markdown.ts";
import type { ReportInput } from "../../../src/report/formats/report-input.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { ciRow, reportInput, result, step, violation } from "../results.ts";

/** actions/runner, FileCommandManager.cs: `AttachmentSizeLimit`. */
const GITHUB_BYTES_MAX = 1024 * 1024;

/** Each step changes four of 60 variables, so that its row and its note in the diagram are long. */
function trace(steps: number): Violation["trace"] {
  const stateAt = (at: number): ItfState =>
    Object.fromEntries(
      Array.from({ length: 60 }, (_, of) => [`v${of}`, of < 4 ? `${at}`.repeat(30) : "é".repeat(90)]),
    );
  return Array.from({ length: steps + 1 }, (_, at) => step(at, at === 0 ? null : "Step(n1)", stateAt(at)));
}

const input = (changes: Partial<SearchResult>): ReportInput =>
  reportInput(result({ verdict: "violated", ...changes }));

const violations = (count: number, one: Partial<Violation>): Violation[] =>
  Array.from({ length: count }, (_, at) => violation({ ...one, property: `P${at}` }));

const bytes = (text: string): number => Buffer.byteLength(text);

describe("the summary of a run", () => {
  const many = (count: number, steps: number): ReportInput =>
    input({ violations: violations(count, { trace: trace(steps) }) });

  test("stays below GitHub's limit with many counterexamples that have diagrams and large states", () => {
    const text = markdownReport(many(90, 30));
    expect(bytes(text)).toBeLessThan(GITHUB_BYTES_MAX);
    expect(bytes(text)).toBeGreaterThan(GITHUB_BYTES_MAX / 2);
    expect(text.split("### Invariant P")).toHaveLength(61);
    expect(text).toContain("\n30 more counterexamples are left out here, because GitHub limits a summary");
  });

  test("leaves out diagrams first, then initial states, then steps", () => {
    const one = many(1, 40);
    const has = (bytesMax: number): boolean[] => {
      const text = markdownReport(one, bytesMax);
      expect(bytes(text)).toBeLessThanOrEqual(bytesMax);
      return ["```mermaid", "<summary>Initial state", "| 15 | <code>Step(n1)"].map((part) =>
        text.includes(part),
      );
    };
    expect(has(200_000)).toEqual([true, true, true]);
    expect(has(40_000)).toEqual([false, true, true]);
    expect(has(20_000)).toEqual([false, false, true]);
    expect(has(4_000)).toEqual([false, false, false]);
  });

  test.each([0, 50, 200, 1_000, 5_000, 20_000, 60_000])(
    "is never larger than %i bytes, if that is the limit",
    (bytesMax) => {
      const text = markdownReport(many(3, 10), bytesMax);
      expect(bytes(text)).toBeLessThanOrEqual(bytesMax);
      expect(text.split("<details>").length).toBe(text.split("</details>").length);
      expect((text.match(/^```/gm) ?? []).length % 2).toBe(0);
    },
  );

  test("keeps the violated ones among thousands of properties, and counts the omitted ones", () => {
    const properties = Array.from({ length: 20_000 }, (_, at) => ({
      name: `Property${at}`,
      kind: "invariant" as const,
      verdict: at === 19_999 ? ("violated" as const) : ("holds" as const),
    }));
    const actions = Object.fromEntries(
      Array.from({ length: 20_000 }, (_, at) => [`Action${at}`, { enabled: at, generated: at }]),
    );
    const text = markdownReport(input({ properties, coverage: { actions } }));
    expect(bytes(text)).toBeLessThan(GITHUB_BYTES_MAX);
    expect(text).toContain("<code>Property19999</code>");
    expect(text).toMatch(/\d+ more rows are left out here/);
  });

  test("truncates a message that is larger than the page", () => {
    const [one] = violations(1, { message: "a | b ".repeat(300_000), trace: trace(3) });
    const text = markdownReport(input({ violations: [one!] }));
    expect(bytes(text)).toBeLessThan(GITHUB_BYTES_MAX);
    expect(text).toContain("| 3 | <code>Step(n1)");
  });
});

describe("the summary of a configuration", () => {
  test("has room for each of many checks that fail", () => {
    const failed = input({ violations: violations(1, { trace: trace(30) }) });
    const rows = Array.from({ length: 40 }, (_, at) => ciRow(at, failed));
    const text = ciMarkdown(rows, { end: "40 failed", change: null });
    expect(bytes(text)).toBeLessThan(GITHUB_BYTES_MAX);
    expect(text.split("### Invariant P0")).toHaveLength(41);
  });

  test("stays below GitHub's limit with thousands of checks", () => {
    const rows = Array.from({ length: 20_000 }, (_, at) => ciRow(at, null));
    const text = ciMarkdown(rows, { end: "none ran", change: null });
    expect(bytes(text)).toBeLessThan(GITHUB_BYTES_MAX);
    expect(text).toMatch(/\n\n\d+,\d+ more checks are left out here/);
  });
});
