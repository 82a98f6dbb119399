/** The labelled lines at the end of a text report: warnings, verdict, bounds and counts. */

import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { setsInWords } from "../counts.ts";
import { bytes, duration, grouped, hang, listed, plural } from "../layout.ts";
import { noteFields } from "../notes.ts";
import type { Advice, Expected, RunInfo } from "../run-info.ts";
import { recordedInWords } from "../shortcuts/shortcuts.ts";
import { warningsOf, warningText } from "../warnings.ts";
import { boundsInWords, checkedInWords, coverageInWords } from "./coverage-text.ts";
import { faultsInWords } from "./faults-text.ts";
import { noteLines } from "./notes-text.ts";
import { loweringEndInWords, neighboursInWords, resizedInWords, walksInWords } from "./simulation-text.ts";
import {
  ignoreAdvice,
  isLarge,
  isTooLarge,
  learningInWords,
  namesShortcuts,
  reduceAdvice,
  shortcutAdvice,
  speedAdvice,
} from "./speed-advice.ts";
import { causeLines, type TextOptions } from "./trace-text.ts";
import { typesLines } from "./types-text.ts";
import { inferredLines, roundsRows } from "./unlimited-text.ts";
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
  const about = (topic: Advice["topic"]): Advice[] => (run.advice ?? []).filter((one) => one.topic === topic);
  const advise = (topic: Advice["topic"], label: string = topic): string[] =>
    about(topic).flatMap((one, at) => adviceLines(one, at === 0 ? label : "", width));
  const whySlow = speedAdvice(result, options.recipes, run.declared.variables);
  const details = [
    ...advise("Outlook"),
    ...advise("Unbounded"),
    ...row("Smaller", [
      ...(namesShortcuts(run, result) ? shortcutAdvice(run) : []),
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
    ...advise("Hidden"),
    ...advise("Beyond"),
    ...row("Coverage", coverageInWords(run, result, compact)),
    ...advise("Goals"),
    ...row("Walks", walksInWords(result)),
    ...row("Resized", resizedInWords(run, result)),
    ...row("Nearby", neighboursInWords(result)),
    ...advise("Spent"),
    ...row("", loweringEndInWords(result)),
    ...row("Learned", learningInWords(result)),
    ...countRows(result, compact).flatMap(([label, text]) => row(label, [text])),
    ...(compact ? [] : inferredLines(result)),
    ...row("Faster", whySlow),
    ...advise("Faster", whySlow.length === 0 ? "Faster" : ""),
    ...advise("Strongest"),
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

/** A line with a command is not wrapped, so that it can be copied. */
function adviceLines({ topic, reason, commands }: Advice, label: string, width: number): string[] {
  // The verdict already gives this reason.
  if (topic === "Hidden") return commands.map((command) => topic.padEnd(10) + command);
  if (topic === "Beyond")
    return [topic.padEnd(10) + [reason, ...commands.map((one) => `try: ${one}`)].filter(Boolean).join("; ")];
  const labels = topic === "Outlook" ? ["Next", "  or"] : [];
  const lines = commands.map((command, at) => (labels[at] ?? "").padEnd(10) + command);
  return [...hang(label.padEnd(10), reason, width), ...lines];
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
