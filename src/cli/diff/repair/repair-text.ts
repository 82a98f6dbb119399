/** Formats the result of `--max-nodes`: a row for each model, and the verdict. */

import { groups } from "../../../base/maps.ts";
import { capital, columns, hang, listed, plural } from "../../../base/text/layout.ts";
import type { BugRow, SizeOfTable } from "../../../changes/diff/repair/growth.ts";
import {
  GOAL_UNKNOWN,
  isCounted,
  OF_LOWERING,
  type RepairCause,
  type RepairCheck,
  type RepairReport,
  type RepairRow,
  type RepairSearch,
  sizesOf,
} from "../../../changes/diff/repair/repair-report.ts";
import { assumedInWords } from "../../../report/assumptions.ts";
import { doubtLines } from "../../../report/text/doubts-text.ts";
import type { Style } from "../../../report/text/style.ts";
import { VERDICTS } from "../behaviour-diff-text.ts";

const SEARCHES: Readonly<Record<RepairSearch, string>> = {
  ordinary: "ordinary search",
  reduced: "search with --reduce",
  "any-rounds": "search of any number of rounds",
  walks: "simulation",
  trace: "replay of a known trace",
};

const UNDECIDED = "undecided: the bounds cut off the runs that a temporal property needs";

export function repairText(report: RepairReport, style: Style): string {
  return (
    report.rows.map((row) => bugText(row, report, style) + restOfRow(row, style)).join("") +
    verdictText(report, style)
  );
}

export function verdictText(report: RepairReport, style: Style): string {
  const { paint, width } = style;
  const colour = report.repaired === null ? paint.unsure : report.repaired ? paint.good : paint.bad;
  const verdict = [verdictOf(report), ...caveatsOf(report)].join(" ");
  const lines = [...hang("Verdict   ", verdict, width).map(colour), ...doubtLines(report, style)];
  return `${lines.join("\n")}\n`;
}

/** Returns the start of a row, which is known before the repair is checked. */
export function bugText(
  { size, raised, lowered, bug }: BugRow,
  { sizeParameter, isSizeFixed }: SizeOfTable,
  { paint, width }: Style,
): string {
  const heading = [
    isSizeFixed ? "the given model" : `${sizeParameter}=${size}`,
    ...(lowered === undefined ? [] : [`lowered to ${valuesInWords(lowered)}`]),
    ...(Object.keys(raised).length === 0 ? [] : [`raised to ${valuesInWords(raised)}`]),
  ].join(", ");
  const lines = [
    ...hang("", heading, width).map(paint.strong),
    ...hang("  bug     ", `${bugInWords(bug)} (${searchInWords(bug)})`, width),
  ];
  return `${lines.join("\n")}\n`;
}

function valuesInWords(values: RepairRow["raised"]): string {
  return listed(Object.entries(values).map(([name, value]) => `${name}=${value}`));
}

/** The command of a row's last check has its own line, which is not wrapped, so that it can be copied. */
export function restOfRow(row: RepairRow, { paint, width }: Style): string {
  const { command } = row.repair ?? row.bug;
  const lines = [
    ...(row.cause === undefined ? [] : causeLines(row.cause, width)),
    ...hang("  repair  ", repairInWords(row), width),
    ...(command === null ? [] : [paint.faint(`  ${command}`)]),
  ];
  return `${lines.join("\n")}\n\n`;
}

function causeLines({ story, effects }: RepairCause, width: number): string[] {
  return [...hang("  Cause   ", story.join(" "), width), ...columns(effects, " ".repeat(12), width)];
}

function bugInWords(bug: RepairCheck): string {
  if (bug.isUndecided) return UNDECIDED;
  if (bug.verdict === "stopped") return bug.search === "walks" ? "nothing found" : "stopped";
  return bug.failure === null ? "does not fail" : failureOf(bug)!;
}

function repairInWords({ repair, doubt, unrelated }: RepairRow): string {
  if (repair === null) return "not checked";
  const isSampled = repair.verdict === "stopped" && repair.search === "walks";
  const result =
    failureOf(repair) ??
    (repair.isUndecided
      ? UNDECIDED
      : isSampled
        ? "nothing found, which is no evidence"
        : VERDICTS[repair.verdict]);
  const why = unrelated === undefined ? doubt : `${result}; ${unrelated}`;
  const search = repair.search === "trace" ? "trace of the bug" : searchInWords(repair);
  return `${why === null ? result : `not counted: ${why}`} (${search})`;
}

function searchInWords({ search, earlierSearch }: RepairCheck): string {
  const last = SEARCHES[search!];
  const isOnly = earlierSearch === undefined || earlierSearch === search;
  return isOnly ? last : `${last}; the ${SEARCHES[earlierSearch]} gave no verdict`;
}

function failureOf({ verdict, failure, unreached }: RepairCheck): string | null {
  if (unreached !== undefined) return `did not reach ${listed(unreached)}`;
  if (failure === null) return null;
  if (verdict === "no-progress")
    return `no progress towards ${failure.name} after ${plural(failure.steps, "step")}`;
  return `${verdict === "deadlock" ? "deadlock" : `${failure.name} fails`} in ${plural(failure.steps, "step")}`;
}

function sizesInWords({ sizeParameter }: RepairReport, sizes: readonly number[]): string {
  return `${sizeParameter}=${listed(sizes.map(String))}`;
}

export function withSizes({ sizeParameter, isSizeFixed }: SizeOfTable, sizes: readonly number[]): string {
  return isSizeFixed ? "with the given ids" : `with ${sizeParameter}=${listed(sizes.map(String))}`;
}

function verdictOf(report: RepairReport): string {
  const { repaired, rows, countedSizes, uncountedSizes, interruptedSize } = report;
  if (repaired === false)
    return `NOT REPAIRED: the repair fails too, ${withSizes(report, [rows.at(-1)!.size])}.`;
  const shown = `${withSizes(report, countedSizes)}, the repair holds in a model in which the bug fails.`;
  if (repaired) return `REPAIRED: ${shown}`;
  const open =
    interruptedSize !== undefined
      ? `INTERRUPTED: the check ${withSizes(report, [interruptedSize])} did not finish.`
      : `UNDECIDED: there is no evidence for the repair ${withSizes(report, uncountedSizes)}.`;
  return countedSizes.length === 0 ? open : `${open} ${capital(shown)}`;
}

function caveatsOf(report: RepairReport): string[] {
  const { repaired, rows, refusedSizes } = report;
  if (repaired === false) return [];
  const counted = rows.filter(isCounted);
  const inCounted = (namesOf: (row: RepairRow) => readonly string[] | undefined): string[] => [
    ...new Set(counted.flatMap((row) => namesOf(row) ?? [])),
  ];
  const disabled = inCounted((row) => row.disabledActions);
  const switched = inCounted((row) => row.switchedChecks);
  const texts = loweringInWords(report);
  if (
    rows.some(
      ({ unrelated }) =>
        unrelated !== undefined && ![...Object.values(OF_LOWERING), GOAL_UNKNOWN].includes(unrelated),
    )
  )
    texts.push(
      "A failure that both versions share was not counted. If it is the bug, the repair is wrong. Otherwise repair it too, or leave it out: add --property NAME or --no-deadlock to this command.",
    );
  if (repaired === null && rows.some(({ unrelated }) => unrelated === OF_LOWERING.nodes))
    texts.push(
      "The repair fails with fewer nodes than you gave. If the protocol needs more nodes with these parameters, give that parameter a min, or add an assumption to the spec. Otherwise the repair is wrong.",
    );
  if (repaired === null && rows.some(({ doubt }) => doubt !== null))
    texts.push(
      "A pass was not counted, because that check may miss the bug. If the repair needs more of a budget or bound, raise it for both versions. If it must edit a property or m.final, leave that out with --property or --no-deadlock of dscheck diff.",
    );
  if (disabled.length > 0)
    texts.push(
      `NEVER ENABLED in the repair: ${listed(disabled)}. Make sure that the repair does not just block the protocol.`,
    );
  if (counted.some((row) => row.hasNoFailingMutant))
    texts.push(
      "NO MUTANT of the repair had the bug's failure in a short search. Make sure that the check can still fail.",
    );
  if (switched.length > 0)
    texts.push(
      `A parameter that differs between the versions is read by ${listed(switched)}. Make sure that the repair does not just check less.`,
    );
  if (repaired === null && rows.some(({ repair }) => hasMetLimit(repair)))
    texts.push("To finish a stopped search, run its command, which has no limit on time or states.");
  if (repaired === null && rows.some(({ bug, repair }) => (repair ?? bug).isUndecided))
    texts.push("To see why a property is undecided, run the command of its row.");
  if (repaired === null && rows.some(({ bug, unrelated }) => hasMetLimit(bug) || unrelated === GOAL_UNKNOWN))
    texts.push("To look further for the bug, raise the limit on time or states, or give higher budgets.");
  if (refusedSizes.length > 0) texts.push(`The spec does not accept ${sizesInWords(report, refusedSizes)}.`);
  const lost = [...new Set(inCounted((row) => row.repair!.lost ?? []))];
  if (lost.length > 0)
    texts.push(
      `These entries of the spec's checks are out of reach, and have NO VERDICT: ${lost.join("; ")}.`,
    );
  texts.push(...notCheckedInWords(report), ...assumedInWords(inCounted((row) => row.repair!.assumed)));
  return texts;
}

function hasMetLimit(check: RepairCheck | null): boolean {
  return check?.verdict === "stopped" && !check.isUndecided;
}

/** A pass in a lowered model says nothing about the given one, which has the first row. */
function loweringInWords({ rows, sizeParameter, isSizeFixed }: RepairReport): string[] {
  const counted = rows.filter(isCounted);
  const isGiven = ({ size, lowered }: RepairRow): boolean => size >= rows[0].size && lowered === undefined;
  if (counted.length === 0 || counted.some(isGiven)) return [];
  const models = counted.map(({ size, lowered, raised }) =>
    valuesInWords({ ...(!isSizeFixed && { [sizeParameter]: size }), ...lowered, ...raised }),
  );
  return [
    `The evidence comes from a LOWERED model, with ${models.join("; and with ")}. No complete search covers the given model.`,
  ];
}

/** Returns a sentence for each group of sizes that leave the same checks out. */
function notCheckedInWords(report: RepairReport): string[] {
  const namesOf = ({ notChecked }: RepairRow): string[] => [
    ...(notChecked?.properties ?? []),
    ...(notChecked?.deadlocks ? ["deadlocks"] : []),
  ];
  const partial = report.rows.filter((row) => isCounted(row) && namesOf(row).length > 0);
  return groups(partial, (row) => namesOf(row).join()).map((same) => {
    const sizes = withSizes(report, sizesOf(same));
    return `NOT CHECKED by a full search ${sizes}: ${listed(namesOf(same[0]))}.`;
  });
}
