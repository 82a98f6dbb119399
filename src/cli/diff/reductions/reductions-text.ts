/** Formats the result of `dscheck diff --reductions`: a lost behaviour, a row for each search, and the verdict. */

import { columns, grouped, hang, listed } from "../../../base/text/layout.ts";
import {
  type ComparedSearch,
  compareLosses,
  differs,
  type Loss,
  type ReductionsInput,
  type ReductionsReport,
} from "../../../changes/diff/reductions/reductions-report.ts";
import { conclusionOf } from "../../../report/conclusion.ts";
import { doubtLines } from "../../../report/text/doubts-text.ts";
import type { Style } from "../../../report/text/style.ts";
import { violationLines } from "../../../report/text/trace-text.ts";
import { traceLines, VERDICTS } from "../behaviour-diff-text.ts";

export function reductionsText(input: ReductionsInput, report: ReductionsReport, style: Style): string {
  const { paint, width } = style;
  const colour = report.same === null ? paint.unsure : report.same ? paint.good : paint.bad;
  const losing = losingSearches(input);
  const blocks = [
    hang("", [input.run.spec, input.file, ...input.given].join("  "), width).map(paint.strong),
    ...losing.slice(0, 1).map((search) => lossLines(search, input, style)),
    columns(rowsOf(input), "", width),
    [
      ...hang(
        "Compared  ",
        ["the verdicts of all properties and goals", ...input.preserved].join("; "),
        width,
      ),
      ...hang("Verdict   ", verdictOf(input, report), width).map(colour),
      ...remediesOf(input).flatMap((text) => hang("Next      ", text, width)),
      ...doubtLines(report, style),
    ],
  ];
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

/** Returns the searches with a loss. Those that find a violation come first, and among them those of one reduction. */
function losingSearches({ searches }: ReductionsInput): ComparedSearch[] {
  const rank = ({ losses: [first] }: ComparedSearch): number => Number(first.preserved !== null);
  return searches
    .filter(({ losses }) => losses.length > 0)
    .sort(
      (a, b) => rank(a) - rank(b) || a.off.length - b.off.length || compareLosses(a.losses[0], b.losses[0]),
    );
}

/** Returns the reductions that lose a behaviour by themselves, or else those that change a verdict. */
function culpritsOf(input: ReductionsInput): string[] {
  const losing = losingSearches(input);
  const searches = losing.length > 0 ? losing : input.searches.filter(differs);
  return searches.flatMap(({ off }) => (off.length === 1 ? off : []));
}

function inWords(names: readonly string[]): string {
  return `the shortcut${names.length === 1 ? "" : "s"} ${listed(names.map((name) => `"${name}"`))}`;
}

function lossLines(
  { off, losses: [loss] }: ComparedSearch,
  input: ReductionsInput,
  { paint, width }: Style,
): string[] {
  const { preserved, violation, isSampled } = loss;
  const title = hang("", `This behaviour is possible only without ${inWords(off)}:`, width).map(paint.strong);
  if (preserved === null)
    return [
      ...title,
      "",
      ...violationLines(
        violation,
        input.run,
        { paint, width, fullStates: false },
        isSampled ? "replay" : "partial",
      ),
    ];
  return [
    ...title,
    "",
    ...traceLines(violation.trace, input, paint, width),
    "",
    ...hang("", `With all shortcuts, no behaviour reaches this value of "${preserved}":`, width).map(
      paint.strong,
    ),
    ...hang("  ", violation.message, width),
  ];
}

function rowsOf({ run, result, searches }: ReductionsInput): string[][] {
  const rowOf = (search: ComparedSearch): string[] => [
    search.off.length === 1 ? search.off[0] : "all",
    `${search.isComplete ? "" : "over "}${grouped(search.states)}`,
    resultInWords(search),
  ];
  const [all, ...single] = searches;
  return [
    ["Shortcut off", "States", "Result"],
    ["none", grouped(result.states.distinct), VERDICTS[conclusionOf(run, result).label]],
    ...[...single, all].map(rowOf),
  ];
}

function resultInWords({ losses, changedVerdicts = [], isComplete }: ComparedSearch): string {
  const changes = changedVerdicts.map(
    ({ name, withShortcuts, withoutShortcuts }) => `${name} from ${withShortcuts} to ${withoutShortcuts}`,
  );
  const differences = [
    ...(losses.length > 0 ? [`LOST: ${lossesInWords(losses)}`] : []),
    ...(changes.length > 0 ? [`CHANGED: ${changes.join(", ")}`] : []),
  ];
  return differences.join("; ") || `nothing lost${isComplete ? "" : " in a sample"}`;
}

function lossesInWords([{ preserved, violation }, ...others]: readonly Loss[]): string {
  const failure = violation.kind === "deadlock" ? "a deadlock" : `a failure of ${violation.property}`;
  return `${preserved ?? failure}${others.length === 0 ? "" : `, and ${others.length} more`}`;
}

function verdictOf(input: ReductionsInput, { same }: ReductionsReport): string {
  const all = inWords(input.searches[0].off);
  if (same === true) return `SAME: within these bounds, nothing is lost by ${all}. Larger models may differ.`;
  if (same === null)
    return `UNDECIDED: no loss was found, but the model without shortcuts was only sampled. For a complete comparison, lower the bounds, or raise --max-states ${grouped(input.statesMax)}.`;
  const culprits = culpritsOf(input);
  const subject = culprits.length === 0 ? `${all} together` : inWords(culprits);
  const [losing] = losingSearches(input);
  if (losing === undefined) {
    const names = input.searches.flatMap(({ changedVerdicts = [] }) =>
      changedVerdicts.map(({ name }) => name),
    );
    return `DIFFERENT: the verdict of ${listed([...new Set(names)])} depends on ${subject}.`;
  }
  const hidesViolation = losing.losses[0].preserved === null;
  const effect = hidesViolation
    ? "A violation is hidden"
    : "No hidden violation was found, but a larger model may have one";
  return `DIFFERENT: ${subject} ${culprits.length === 1 ? "loses" : "lose"} behaviours. ${effect}.`;
}

function remediesOf(input: ReductionsInput): string[] {
  const culprits = culpritsOf(input);
  if (culprits.length === 0 && losingSearches(input).length > 0)
    return ["Switch off one shortcut that omits a step of this trace, and run this command again."];
  return input.on
    .filter(({ name, howToSwitchOff }) => culprits.includes(name) && howToSwitchOff !== null)
    .map(({ name, howToSwitchOff }) => `To switch "${name}" off, ${howToSwitchOff}.`);
}
