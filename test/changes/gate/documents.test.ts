/** The annotations and the summary of all checks of `dscheck ci`. */
import { expect, test } from "vitest";
import { ciAnnotations, ciMarkdown } from "../../../src/changes/gate/documents.ts";
import { ciRow, reportInput, result, violation } from "../../report/results.ts";

test("a simulation that passes gets no annotation, and one that fails gets the warning", () => {
  const stopped = { by: "sample", message: "", growing: "" } as const;
  const properties = [{ name: "ElectionSafety", kind: "invariant", verdict: "undecided" }] as const;
  const input = reportInput(result({ verdict: "stopped", stopped, properties }));
  expect(ciAnnotations([ciRow(0, input, { good: true })])).toBe("");
  expect(ciAnnotations([ciRow(0, input, { good: false })])).toMatch(/^::(warning|error) /);
});

test("the reason for each failure stands under that check's heading", () => {
  const input = reportInput(result({ verdict: "violated", violations: [violation()] }));
  const rows = ["first", "second"].map((why, at) => ciRow(at, input, { differences: [why] }));
  const lines = ciMarkdown(rows, { end: "2 failed", change: null }).match(/^(## |- (first|second)$)/gm);
  expect(lines).toEqual(["## ", "- first", "## ", "- second"]);
});

test("many weaker changes hide neither a violation nor the one warning on branches", () => {
  const places = Array.from({ length: 12 }, (_, at) => ({ file: "a.ts", line: at + 1, column: 1 }));
  const removed = { kind: "check", name: "a", change: "removed", within: [], isWeaker: true } as const;
  const change = {
    revision: "main",
    label: null,
    changes: places.map((location) => ({ ...removed, detail: `${location.line}`, location })),
    branches: { notRun: places, unmeasured: [] },
    mutants: [],
    sourceRoot: undefined,
  };
  const warnings = ciAnnotations([], { ...change, fails: false }).match(/^::warning .*/gm)!;
  expect(warnings).toHaveLength(13);
  expect(warnings[1]).toMatch(/No check ran the changed code at a\.ts:1, .* and a\.ts:12\./);
  const failed = ciRow(0, reportInput(result({ verdict: "violated", violations: [violation()] })));
  expect(ciAnnotations([failed], { ...change, fails: true })).toMatch(/^::error .*is violated/);
});
