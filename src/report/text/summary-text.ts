/** The labelled lines at the end of a text report: warnings, verdict, bounds and counts. */

import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { setsInWords } from "../counts.ts";
import { bytes, duration, grouped, hang, listed, plural } from "../layout.ts";
import { noteFields } from "../notes.ts";
import type { Beyond, Expected, RunInfo } from "../run-info.ts";
import { oneOfEachGroup, recordedInWords } from "../shortcuts/shortcuts.ts";
import { warningsOf, warningText } from "../warnings.ts";
import { boundsInWords, checkedInWords, coverageInWords, goalNeedInWords } from "./coverage-text.ts";
import { faultsInWords } from "./faults-text.ts";
import { noteLines } from "./notes-text.ts";
import { outlookOf } from "./outlook-text.ts";
import {
  loweringEndInWords,
  neighboursInWords,
  resizedInWords,
  spentInWords,
  walksInWords,
} from "./simulation-text.ts";
import {
  ignoreAdvice,
  isLarge,
  isTooLarge,
  learningInWords,
  namesShortcuts,
  obstaclesInWords,
  reduceAdvice,
  reductionAdvice,
  speedAdvice,
} from "./speed-advice.ts";
import { causeLines, type TextOptions } from "./trace-text.ts";
import { typesLines } from "./types-text.ts";
import { ANY_ROUNDS_ADVICE, inferredLines, roundsRows } from "./unlimited-text.ts";
import { verdictInWords } from "./verdict-text.ts";

export function summaryLines(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string[] {
  const { paint, width, compact = false } = options;
  const row = (label: string, texts: readonly string[]): string[] =>
    texts.flatMap((text, at) => hang((at === 0 ? label : "").padEnd(10), text, width));
  const { violations } = result;
  const { verdict, isPass, isComplete, claimsAbsence } = conclusionOf(run, result);
  const colour = isPass ? paint.good : verdict === "stopped" ? paint.unsure : paint.bad;
  const conclusion = [
    ...warningsOf(run, result).flatMap((one) => row("Warning", [warningText(one)]).map(paint.unsure)),
    ...(result.findings === undefined && (violations.length === 1 || options.quiet)
      ? violations
      : []
    ).flatMap((one) => causeLines(one, run, options)),
    ...row("Expected", expected === null ? [] : [`${expected.outcome}: ${expected.met ? "met" : "NOT MET"}`]),
    ...row("Verdict", [verdictInWords(run, result)]).map(colour),
    ...noteLines(noteFields(run.notes, run.notePolicy), run.notePolicy, options),
    ...typesLines(run.types, options),
  ];
  // A counterexample is valid whatever the bounds are. They matter only if some property is said to hold.
  const hasScope = !compact || violations.length === 0 || claimsAbsence;
  // A failed or interrupted search may not know its bounds, so omit the line rather than print "none".
  const hasBounds = result.bounds.some(({ hit }) => hit || !compact) || (!compact && isComplete);
  const outlook = run.next && outlookOf(run.next, result);
  const exhaustive = result.simulation?.exhaustive;
  const switchedOff = oneOfEachGroup(run.shortcuts?.switchedOff);
  const details = [
    ...row("Outlook", outlook ? [outlook.text] : []),
    // Commands are not wrapped, so that they can be copied.
    ...(outlook?.commands ?? []).map((command, at) => (at === 0 ? "Next" : "  or").padEnd(10) + command),
    ...row("Unbounded", run.anyRounds === undefined ? [] : [ANY_ROUNDS_ADVICE]),
    ...(run.anyRounds === undefined ? [] : ["".padEnd(10) + run.anyRounds]),
    ...row("Smaller", [
      ...(namesShortcuts(run, result) ? reductionAdvice(run) : []),
      ...(isTooLarge(result)
        ? [smallerModel(run, result, options)]
        : isLarge(result)
          ? ignoreAdvice(run, result)
          : []),
    ]),
    ...row("Checked", compact && result.sampled === undefined ? checkedInWords(run, result) : []),
    ...row("Bounds", hasScope && hasBounds ? [boundsInWords(result, compact)] : []),
    ...row("Faults", hasScope ? faultsInWords(run.faults ?? [], compact) : []),
    ...row("Shortcuts", recordedInWords(run.shortcuts)),
    ...(violations.length === 0 ? switchedOff : [])
      .filter(({ readBy }) => readBy === undefined)
      .map(({ command }) => "Hidden".padEnd(10) + command),
    ...(run.beyond === undefined ? [] : ["Beyond".padEnd(10) + beyondInWords(run.beyond)]),
    ...row("Coverage", coverageInWords(run, result, compact)),
    ...(run.goalNeeds ?? []).flatMap((need, at) => [
      ...row(at === 0 ? "Goals" : "", [goalNeedInWords(need)]),
      "".padEnd(10) + need.command,
    ]),
    ...row("Walks", walksInWords(result)),
    ...row("Resized", resizedInWords(run, result)),
    ...row("Nearby", neighboursInWords(result)),
    ...row("Spent", spentInWords(result)),
    ...(exhaustive === undefined ? [] : ["".padEnd(10) + exhaustive.command]),
    ...row("", loweringEndInWords(result)),
    ...row("Learned", learningInWords(result)),
    ...countRows(result, compact).flatMap(([label, text]) => row(label, [text])),
    ...(compact ? [] : inferredLines(result)),
    ...row("Faster", [
      ...speedAdvice(result, options.recipes, run.declared.variables),
      ...obstaclesInWords(run, result),
    ]),
    ...(run.obstacles === undefined ? [] : ["".padEnd(10) + run.obstacles.command]),
    ...row("Strongest", run.strongest === undefined ? [] : [`To check ${run.strongest.covers}:`]),
    ...(run.strongest === undefined ? [] : ["".padEnd(10) + run.strongest.command]),
  ];
  const needsCommand = !isPass || expected?.met === false;
  if (!compact)
    return [...conclusion, ...details, ...(needsCommand ? ["", "To run this again:", run.command] : [])];
  const command = needsCommand ? [`Command   ${run.command}`] : [];
  // After a trace, the reader looks at the last lines first.
  return violations.length > 0
    ? [...details, ...command, ...conclusion]
    : [...conclusion, ...details, ...command];
}

/** The line is not wrapped, and ends with the command, so that it can be copied. */
function beyondInWords({ faultsOff, command }: Beyond): string {
  const faults = faultsOff.length === 0 ? [] : [`faults that were off: ${faultsOff.join(", ")}`];
  return [...faults, ...(command === null ? [] : [`try: ${command}`])].join("; ");
}

function countRows(result: SearchResult, compact: boolean): [label: string, text: string][] {
  const { states, sampled, memory, inOrder, splitVariables } = result;
  const queued = `${grouped(states.queued)} ${sampled === undefined ? "queued" : "not explored"}`;
  const counts =
    sampled?.walks === undefined
      ? `${grouped(states.generated)} generated, ${grouped(states.distinct)} distinct, ${queued}`
      : `${grouped(states.generated)} generated in ${plural(sampled.walks.count, "random walk")} with seed ${sampled.seed}`;
  const time = `${duration(result.seconds)} with ${plural(result.workers, "worker")}; memory ${bytes(memory.peakBytes)}${memory.diskBytes === undefined ? "" : `; on disk ${bytes(memory.diskBytes)}`}`;
  const sets = result.reduce?.sets;
  if (sets !== undefined)
    return [
      [
        "Sets",
        `${setsInWords(sets)}; ${compact ? "each is a set of states" : "sets of states, stored exactly, not as hashes"}`,
      ],
      ...roundsRows(result),
      ["Time", time],
    ];
  const why = result.isDepthFirst
    ? "depth-first (StateDeque), with one worker, no cache and no audit. The depth is that of the longest path taken"
    : `one worker, no cache and no audit, because ${inOrder} depends on the order of the search`;
  const order: [string, string][] = inOrder === undefined || sampled?.walks ? [] : [["Order", why]];
  if (compact)
    return [
      ["States", `${counts}; depth ${grouped(states.depth)}`],
      ...roundsRows(result),
      ["Time", time],
      ...order,
    ];
  // In a small model the tables are mostly empty, so bytes per state would mislead.
  const hasSize = states.distinct >= 10_000 && memory.bytesPerState > 0;
  const levels = states.generated === 0 ? 0 : states.depth + 1;
  const rows: [string, string][] = [
    ["States", `${counts}; ${sampled?.walks ? "none stored" : "stored exactly, not as hashes"}`],
    ["Depth", `${plural(states.depth, "step")} (TLC would report depth ${grouped(levels)})`],
    ...roundsRows(result),
    ["Time", hasSize ? `${time}, ${Math.round(memory.bytesPerState)} bytes per state` : time],
    ...order,
  ];
  if (splitVariables !== undefined) rows.push(["Split", `${listed(splitVariables)}: stored key by key`]);
  return rows;
}

function smallerModel(
  run: RunInfo,
  result: SearchResult,
  { recipes = "docs/guides/RECIPES.md" }: TextOptions,
): string {
  if (run.declared.notation !== undefined)
    return "Lower constants with --set, or add a CONSTRAINT or SYMMETRY to the configuration.";
  return [
    ...reduceAdvice(run, result),
    ...ignoreAdvice(run, result),
    `See "Specs that are fast" in ${recipes}.`,
  ].join(" ");
}
