/** What GitHub code scanning makes of SARIF documents: which alert is which, what is shown, and what an upload replaces. */
import { expect, test } from "vitest";
import { ciSarif } from "../../../src/changes/gate/documents.ts";
import type { ReportInput } from "../../../src/report/formats/report-input.ts";
import { sarifReport } from "../../../src/report/formats/sarif.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { sarifErrors } from "../../readers/reports.ts";
import { ciRow, reportInput, result, run, step, violation } from "../results.ts";

interface Run {
  readonly automationDetails: { readonly id: string };
  readonly invocations: readonly { readonly executionSuccessful: boolean }[];
  readonly results: readonly {
    readonly message: { readonly text: string };
    readonly partialFingerprints: Readonly<Record<string, string>>;
    readonly locations: readonly { readonly physicalLocation: { readonly region: object } }[];
    readonly relatedLocations?: readonly { readonly id: number }[];
  }[];
}

function runOf(text: string | null): Run {
  expect(sarifErrors(text!)).toEqual([]);
  return (JSON.parse(text!) as { readonly runs: readonly [Run] }).runs[0];
}

const FAILS: Partial<SearchResult> = {
  verdict: "violated",
  violations: [violation()],
  properties: [{ name: "ElectionSafety", kind: "invariant", verdict: "violated" }],
};

const withNodes = (nodes: number, changes = FAILS): ReportInput =>
  reportInput(result(changes), run({ parameters: { nodes } }));

test("an alert of a configuration stays the same when the first of the checks that have it is repaired", () => {
  const identities = (...nodes: readonly number[]): string[] => {
    const rows = nodes.map((count) => ciRow(count, withNodes(count)));
    const { results } = runOf(ciSarif(rows, "dscheck.config.ts"));
    return results.map(({ partialFingerprints }) => partialFingerprints.primaryLocationLineHash!);
  };
  expect(identities(2, 3)).toHaveLength(1);
  expect(identities(3)).toEqual(identities(2, 3));
  expect(identities(3, 2)).toEqual(identities(2, 3));
});

test("configurations of a repository do not replace each other's findings, and a category that is given decides", () => {
  const id = (config: string, category?: string): string =>
    runOf(ciSarif([ciRow(0, withNodes(3))], config, category)).automationDetails.id;
  expect(id("dscheck.config.ts")).toBe("dscheck/ci/");
  expect(id("specs/dscheck.config.ts")).toBe("dscheck/ci/specs/dscheck.config.ts/");
  expect(id("nightly.config.ts")).toBe("dscheck/ci/nightly.config.ts/");
  expect(id("dscheck.config.ts", "consensus")).toBe("consensus/");
  const given = { ...withNodes(3), category: "consensus/raft/" };
  expect(runOf(sarifReport(given)).automationDetails.id).toBe("consensus/raft/");
  expect(runOf(sarifReport(withNodes(3))).automationDetails.id).toBe("dscheck/raft/nodes=3/");
});

test("a run that a limit ended is no failure of the tool, for which GitHub could refuse the findings of others", () => {
  const stopped = { by: "seconds", message: "--max-seconds 1", growing: "" } as const;
  const { invocations } = runOf(sarifReport(withNodes(3, { verdict: "stopped", stopped })));
  expect(invocations).toEqual([expect.objectContaining({ executionSuccessful: true })]);
});

test("the message links to the last step, without which GitHub does not show it, and has no other markup", () => {
  const location = { file: "specs/raft.ts", line: 60, column: 5 };
  const trace = [step(0, null, {}), step(1, "Timeout(n1)", {}, { location })];
  const given = {
    ...FAILS,
    violations: [violation({ trace, message: `quorum {0} of [a](2)${"x".repeat(2_000)}` })],
  };
  const [found] = runOf(sarifReport(withNodes(3, given))).results;
  const { text } = found!.message;
  expect(text).toMatch(/…\nSee \[the last step of the trace\]\(1\)\.$/);
  expect(text).toContain("quorum { 0 } of [a] (2)x");
  expect(text.length).toBe(1_000);
  expect(found!.relatedLocations).toMatchObject([{ id: 1 }]);
  expect(found!.locations[0]!.physicalLocation.region).toEqual({
    startLine: 123,
    startColumn: 5,
    endLine: 123,
  });
});
