/** The text of `dscheck mutate`: the surviving mutants by file and line, then one line of totals. */

import { grouped, hang, plural } from "../../base/text/layout.ts";
import { countOf, type TriedChange } from "../../changes/mutate/judge.ts";
import type { MutationReport } from "../../changes/mutate/mutate.ts";
import type { SearchedCounts } from "../../changes/mutate/search.ts";
import type { Paint } from "../../report/text/style.ts";

const NUMBER_COLUMNS = 6;

export function mutationText(report: MutationReport, paint: Paint, width: number): string {
  const { changes, states } = report;
  const lines: string[] = [];
  let file = "";
  for (const [at, change] of changes.entries()) {
    const { outcome, like } = change;
    if (like !== null || (outcome !== "survived" && outcome !== "undecided")) continue;
    if (change.file !== file) lines.push(paint.strong(change.file));
    file = change.file;
    const alike = changes.filter((other) => other.like === at).length;
    const others = alike === 0 ? "" : `; ${plural(alike, "more change")} like this one`;
    lines.push(...changeLines(change, `${difference(change, states)}${others}`, paint), "");
  }
  lines.push(...hang("", totals(report), width));
  return `${lines.join("\n")}\n`;
}

function changeLines({ line, before, after }: TriedChange, remark: string, paint: Paint): string[] {
  return [
    ...before.map((one) => paint.bad(`- ${one}`)),
    ...after.map((one) => paint.good(`+ ${one}`)),
    paint.faint(`  ${remark}`),
  ].map((one, at) => `${(at === 0 ? String(line) : "").padStart(NUMBER_COLUMNS)} ${one}`);
}

function difference({ outcome, states }: TriedChange, original: SearchedCounts): string {
  if (states === null) return "undecided: the search ran out of time or memory";
  const ofStates = `${plural(states.distinct, "state")} instead of ${grouped(original.distinct)}`;
  if (outcome === "undecided")
    return `undecided: no violation in the first ${plural(states.distinct, "state")} (the original spec has ${grouped(original.distinct)})`;
  if (states.distinct !== original.distinct) return ofStates;
  if (states.generated !== original.generated)
    return `${plural(states.generated, "step")} instead of ${grouped(original.generated)}`;
  return "as many states and steps as in the original spec, but some of them are different";
}

const OUTCOME_WORDS = [
  ["noticed", "noticed"],
  ["survived", "not noticed"],
  ["undecided", "undecided"],
  ["same-counts", "with no effect"],
] as const;

function totals({ changes, notRun, untried, unread }: MutationReport): string {
  const counted = OUTCOME_WORDS.flatMap(([outcome, words]) => {
    const count = countOf(changes, outcome);
    return count === 0 ? [] : [`${grouped(count)} ${words}`];
  });
  const remarks = [
    `${[`${plural(changes.length, "change")} tried`, counted.join(", ")].filter(Boolean).join(": ")}.`,
  ];
  if (untried > 0) remarks.push(`Interrupted: ${grouped(untried)} not tried.`);
  if (notRun > 0)
    remarks.push(`Skipped ${plural(notRun, "change")} in code that is never executed with these parameters.`);
  for (const { file, message } of unread)
    remarks.push(`${file} could not be parsed, so it was not mutated: ${message}.`);
  return remarks.join(" ");
}
