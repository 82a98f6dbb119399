/** Short texts about the steps of a trace, for tables, diagrams and SARIF code flows. */

import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import { broadcastText } from "../broadcasts.ts";
import { format, MESSAGE_WORDS } from "../itf.ts";
import { inNotation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { readsByPath } from "./read-rows.ts";
import { effectRows } from "./trace-text.ts";

/**
 * Returns a step's changes, other than the messages that it sent and received. A `path` is like `server[n1].role`. A
 * `text` is like `follower -> leader`, or for a set `+ n1  - n2`.
 */
export function changeSummaries(step: TraceStep, before: TraceStep | undefined, run: RunInfo) {
  if (before === undefined) return [];
  const { changes } = inNotation(run, () => effectRows(step, before, run.networks));
  return changes.map(([path, text]) => ({ path, text }));
}

/** Lists a step's messages, each as the word for what happened to it and a text like `n1->n2 RequestVote {term: 1}`. */
export function messageSummaries(step: TraceStep, { networks }: RunInfo): string[][] {
  return MESSAGE_WORDS.flatMap((word) =>
    step[word].map((one) => [word, broadcastText([one], networks, " ")]),
  );
}

/** Returns the values that the failed property read, each with its path (`what`) and the step that wrote it. */
export function readSummaries({ reads }: Violation, run: RunInfo) {
  return readsByPath(reads).map(({ before, after, last: { what, writtenAt } }) => {
    const values = [before, after].flatMap((read) => (read ? inNotation(run, () => format(read.value)) : []));
    return { what, value: [...new Set(values)].join(" -> "), writtenAt };
  });
}
