/** The labels of a check's text report, in their order. docs/commands/CLI.md explains each of them. */
import { hang } from "../../base/text/layout.ts";

export const LABELS = [
  "Cause",
  "Read",
  "Sizes",
  "Checked",
  "Bounds",
  "Faults",
  "Tried",
  "Left out",
  "Assumed",
  "Search",
  "States",
  "Sets",
  "Size",
  "Time",
  "Next",
  "Command",
  "Debug",
  "Accepted",
  "Warning",
  "Doubt",
  "Verdict",
] as const;

export type ReportLabel = (typeof LABELS)[number];

/** Prose wraps at words. A command or other code stays on one line, so that it can be copied. */
export type Paragraph = string | { readonly code: string };

export function labelled(label: ReportLabel, paragraphs: readonly Paragraph[], width: number): string[] {
  return paragraphs.flatMap((one, at) => {
    const start = (at === 0 ? label : "").padEnd(10);
    return typeof one === "string" ? hang(start, one, width) : start + one.code;
  });
}
