/** The text of `--minimal-faults`: for each property, the smallest combinations of faults that violate it. */

import { columns, hang, plural } from "../../base/text/layout.ts";
import type { Breaking, FaultCounts, MinimalFaults } from "../../check/minimal-faults/minimal-faults.ts";
import { assumedInWords } from "../../report/assumptions.ts";
import type { DoubtFields } from "../../report/doubts.ts";
import { doubtLines } from "../../report/text/doubts-text.ts";
import type { TextOptions } from "../../report/text/trace-text.ts";
import type { TypeCheck } from "../../report/type-check.ts";
import { ANY, type FaultAmount } from "../../spec/faults/amounts.ts";

export interface MinimalFaultsReport extends DoubtFields, Omit<MinimalFaults, "breaking" | "declared"> {
  readonly limits: FaultCounts;
  /** The fault budgets that --faults does not vary, such as the spec's defaults. They apply to every combination. */
  readonly fixed: FaultCounts;
  /** The faults of which every combination has any number; absent if there is none. */
  readonly unlimitedFaults?: readonly string[];
  readonly types?: TypeCheck | undefined;
  /** The command that prints the first trace; null if no property is violated. */
  readonly command: string | null;
  readonly properties: readonly { readonly property: string; readonly breaking: readonly Breaking[] }[];
}

export function minimalFaultsText(
  report: MinimalFaultsReport,
  { paint, width }: Pick<TextOptions, "paint" | "width">,
): string {
  const { limits, checked, undecided, excused, goals, properties, command } = report;
  const fixed: Record<string, FaultAmount> = { ...report.fixed };
  for (const name of report.unlimitedFaults ?? []) fixed[name] = ANY;
  const { partlyDeclared, assumed } = report;
  const names = properties.filter(({ breaking }) => breaking.length === 0).map(({ property }) => property);
  const harmless = names.filter((name) => name !== "deadlock");
  const lines: string[] = [];
  const say = (text: string): number => lines.push(...hang("", text, width));
  const paragraph = (text: string, indent = ""): number => lines.push(...hang(indent, text, width), "");
  say(`Checked ${plural(checked, "combination")} of faults, smallest first, up to ${inWords(limits)}.`);
  if (Object.keys(fixed).length > 0)
    say(`Every combination also has ${inWords(fixed)}; only the faults in --faults are varied.`);
  lines.push("");
  const rows = properties.flatMap(({ property, breaking }) =>
    breaking.map(({ faults, steps }, at) => [
      at === 0 ? property : "",
      `${inWords({ ...faults, ...fixed })}, after ${plural(steps, "step")}`,
    ]),
  );
  if (rows.length > 0)
    lines.push(paint.bad("Smallest combinations that violate a property"), ...columns(rows, "  ", width), "");
  if (harmless.length > 0)
    paragraph(
      `${undecided === null ? "Not violated by any combination" : "No violation found so far"}: ${harmless.join(", ")}.`,
    );
  if (partlyDeclared.length > 0)
    paragraph(
      `The spec declares these properties only for some combinations of faults, so only those combinations were checked against them: ${partlyDeclared.join(", ")}.`,
    );
  if (names.includes("deadlock")) {
    const doubt = excused === 0 ? "" : `, but a bound may hide one in up to ${plural(excused, "state")}`;
    paragraph(`No deadlock ${undecided === null ? "with any combination" : "found so far"}${doubt}.`);
  }
  say(
    undecided === null
      ? "Each property holds, within the model's bounds, when there are fewer faults than listed above."
      : `The search with ${inWords(undecided)} did not decide every property, so there may be more violations.`,
  );
  for (const text of assumedInWords(assumed)) say(text);
  if (goals.length > 0) {
    lines.push("");
    say(
      `These reachability goals were not checked: ${goals.join(", ")}. To check them, run without --minimal-faults.`,
    );
  }
  lines.push(...doubtLines(report, { paint, width }));
  if (command !== null) lines.push("", "To print the first trace:", command);
  return `${lines.join("\n")}\n`;
}

function inWords(faults: Readonly<Record<string, FaultAmount>>): string {
  const some = Object.entries(faults).filter(([, count]) => count !== 0);
  return some.length === 0 ? "no fault" : some.map(([name, count]) => `${name}=${count}`).join(" ");
}
