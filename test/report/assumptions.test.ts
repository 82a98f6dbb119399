/** Every report names the assumptions of a verdict. */
import { expect, test } from "vitest";
import { ciAnnotations, ciMarkdown, ciSarif } from "../../src/changes/gate/documents.ts";
import { footnoteLines } from "../../src/changes/gate/log/footnotes.ts";
import { githubReport } from "../../src/report/formats/github.ts";
import { junitReport } from "../../src/report/formats/junit.ts";
import { markdownReport } from "../../src/report/formats/markdown.ts";
import { sarifReport } from "../../src/report/formats/sarif.ts";
import { sarifErrors } from "../readers/reports.ts";
import { ciRow, reportInput, result, run, violation } from "./results.ts";

const declared = run({ assumed: ["disks work"] });
const passed = reportInput(result({ assumed: ["time stands still", "disks work"] }), declared);
const row = ciRow(0, passed, { good: true });

test.each([
  ["github", () => githubReport(passed)],
  ["junit", () => junitReport(passed)],
  ["markdown", () => markdownReport(passed)],
  ["sarif", () => sarifReport(passed)],
  ["ci text", () => footnoteLines([row]).join("\n")],
  ["ci github", () => ciAnnotations([row])],
  ["ci markdown", () => ciMarkdown([row], { end: "passed", change: null })],
  ["ci sarif", () => ciSarif([row], "dscheck.config.ts")],
])("%s names the assumptions of the spec and of the search", async (_, write) => {
  const text = (await write())?.replace(/\s+/g, " ");
  expect(text).toMatch(/(ASSUMED,|Assumed\W+but) not checked: disks work; time stands still/);
});

test("JSON lists each assumption once", () => {
  expect(passed.report.assumed).toEqual(["disks work", "time stands still"]);
});

test("an assumption is no alert in code scanning", () => {
  const text = sarifReport(passed);
  expect(sarifErrors(text)).toEqual([]);
  expect(JSON.parse(text).runs[0].results).toEqual([]);
});

test("a counterexample rests on no assumption", () => {
  const found = result({ verdict: "violated", properties: [], violations: [violation()] });
  expect(githubReport(reportInput(found, declared))).not.toContain("ASSUMED");
});
