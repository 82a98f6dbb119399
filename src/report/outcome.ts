/** The name of a result, and the lines that state it. The viewer uses this file too, so it imports only types. */

import type { ConclusionKind } from "./conclusion.ts";

/** A replay says nothing about other traces, so it has no verdict. It has only a scenario's claim, if any. */
export type ReplayOutcome = "replayed" | "claim-met" | "claim-not-met";

export type ResultKind = ConclusionKind | ReplayOutcome;

/** A labelled line from the end of the text report. */
export interface SummaryLine {
  /** Such as `Checked`, `Bounds`, `Faults`, `Assumed` or `Verdict`. */
  readonly label: string;
  /** One text for each paragraph. Never empty. */
  readonly text: readonly string[];
}

/** Only an outcome that shows something to be true is "good". */
export const TONES: Readonly<Record<ResultKind, "good" | "unsure" | "bad">> = {
  holds: "good",
  "holds-within": "good",
  refines: "good",
  "refines-within": "good",
  "claim-met": "good",
  counted: "unsure",
  stopped: "unsure",
  interrupted: "unsure",
  undecided: "unsure",
  "nothing-found": "unsure",
  "nothing-new": "unsure",
  "no-evidence": "unsure",
  replayed: "unsure",
  violated: "bad",
  deadlock: "bad",
  "no-progress": "bad",
  unreached: "bad",
  vacuous: "bad",
  "in-doubt": "bad",
  "does-not-refine": "bad",
  failed: "bad",
  "claim-not-met": "bad",
};

/** Returns a text such as `holds within bounds`. The line `Verdict` starts with these words in capitals. */
export function outcomeWords(outcome: ResultKind): string {
  return outcome.replace(/-within$/, " within bounds").replaceAll("-", " ");
}

export function isOfReplay(outcome: ResultKind | null): outcome is ReplayOutcome {
  return outcome === "replayed" || outcome === "claim-met" || outcome === "claim-not-met";
}

/** Returns the paragraph that a page or a message starts with: the verdict, or else the first line. */
export function leadOf(summary: readonly SummaryLine[]): string {
  const { label, text } = summary.find((line) => line.label === "Verdict") ?? summary[0];
  return label === "Verdict" ? text[0] : `${label} ${text[0]}`;
}

/** Returns the lines without one that would only repeat the heading. Any other line stays whole, to fit its label. */
export function withoutRepetition(summary: readonly SummaryLine[], heading: string): SummaryLine[] {
  return summary.filter(({ text }) => text.some((one) => one !== heading));
}
