/** The summary of a JSON report of 0.10.0 or earlier, which has none. It lists the limits that the report's fields record. */

import type { CheckReport } from "../../report/formats/json.ts";
import { outcomeWords, type ResultKind, type SummaryLine } from "../../report/outcome.ts";

const EARLIER =
  "This report may not record every limit of its verdict. To see them all, run the check again.";

/** A report with `schemaVersion` 1 has the field `warnings`. */
type EarlierReport = CheckReport & { readonly warnings?: readonly { readonly message: string }[] };

export function earlierSummary(report: EarlierReport, outcome: ResultKind): SummaryLine[] {
  const { conclusion, bounds, warnings = [], notes = [], error, expected } = report;
  const reached = bounds
    .filter(({ hit }) => hit)
    .map(({ name, limit }) => (limit === null ? name : `${name}=${limit}`));
  const faults = Object.entries(conclusion?.faults ?? {}).map((entry) => entry.join("="));
  const verdict = [
    `${outcomeWords(outcome).toUpperCase()}, according to dscheck ${report.dscheck}.`,
    ...(error ? [error.message] : []),
    ...(expected ? [`Expected ${expected.outcome}: ${expected.met ? "met" : "NOT MET"}`] : []),
    EARLIER,
  ];
  return [
    { label: "Checked", text: listing("NOT CHECKED: ", uncheckedIn(report)) },
    { label: "Bounds", text: listing("reached: ", reached) },
    { label: "Faults", text: conclusion === undefined ? [] : [faults.join(", ") || "no fault had a budget"] },
    { label: "Assumed", text: assumedIn(report).map((claim) => `but not checked: ${claim}`) },
    { label: "Warning", text: warnings.map(({ message }) => message) },
    { label: "Note", text: notes.map(({ message }) => message) },
    { label: "Verdict", text: verdict },
  ].filter(({ text }) => text.length > 0);
}

function listing(start: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [start + names.join(", ")];
}

function uncheckedIn({ conclusion, properties, leftOut = [], uncovered = [] }: CheckReport): string[] {
  const skipped = properties.filter(({ verdict }) => verdict === "not-checked").map(({ name }) => name);
  const { properties: names = [...skipped, ...leftOut], deadlocks = false } = conclusion?.notChecked ?? {};
  return [...new Set(names), ...(deadlocks ? ["deadlocks"] : []), ...uncovered];
}

/** The field `assumed` omits the shortcuts of a packaged spec. */
function assumedIn({ assumed = [], shortcuts }: CheckReport): string[] {
  const names = shortcuts?.isRecorded ? [...shortcuts.on, ...shortcuts.simplifications] : [];
  return [...assumed, ...listing("these shortcuts hide no violation: ", names)];
}
