/** The labelled lines at the end of a text report. Every kind of result has them in one order, with the verdict last. */

import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { setsInWords } from "../counts.ts";
import { bytes, duration, grouped, listed, plural } from "../layout.ts";
import { noteFailure, noteFields, notesOf } from "../notes.ts";
import type { Advice } from "../run-info.ts";
import { type Expected, type RunInfo, usersCommand } from "../run-info.ts";
import { typeFailure } from "../type-check.ts";
import { warningsOf, warningText } from "../warnings.ts";
import {
  assumptionsInWords,
  boundsInWords,
  checkedInWords,
  coverageInWords,
  methodInWords,
  shortcutsInWords,
} from "./coverage-text.ts";
import { faultsOfRun, lacksFaults } from "./faults-text.ts";
import { type Label, labelled, type Paragraph } from "./labels.ts";
import { noteLines } from "./notes-text.ts";
import { pathsInWords } from "./paths-text.ts";
import { neighboursInWords, resizedInWords, walksInWords } from "./simulation-text.ts";
import { sizeInWords } from "./size-text.ts";
import { sparkInWords } from "./spark-text.ts";
import { causeLines, type TextOptions } from "./trace-text.ts";
import { typesLines } from "./types-text.ts";
import { refutingInWords, roundsInWords } from "./unlimited-text.ts";
import { isError, verdictParagraphs } from "./verdict-text.ts";

/** Only `--verbose` prints more advice. A search without a verdict has room for a second remedy. */
const ADVICE_MAX = { usual: 2, stopped: 3 };

export function summaryLines(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string[] {
  const { paint, width, compact = false } = options;
  const row = (label: Label, paragraphs: readonly Paragraph[]) => labelled(label, paragraphs, width);
  const { violations } = result;
  const conclusion = conclusionOf(run, result);
  const { verdict, isPass, claimsAbsence, kind } = conclusion;
  const colour = isPass ? paint.good : verdict === "stopped" ? paint.unsure : paint.bad;
  // A counterexample is valid whatever the bounds are. They matter only if some property is said to hold.
  const hasScope = !compact || violations.length === 0 || claimsAbsence;
  const explained =
    result.findings === undefined && (violations.length === 1 || options.quiet) ? violations : [];
  const assumed = assumptionsInWords(run, conclusion, compact);
  const failsAnyway = (noteFailure(notesOf(run), run.notePolicy) ?? typeFailure(run.types)) !== null;
  const isOnlyError =
    kind === "failed" &&
    result.failure?.kind !== "assertion" &&
    violations.every(isError) &&
    !result.properties.some((one) => one.verdict === "violated");
  // Omitted behaviours cannot cause a counterexample. Only the assumptions of a library's driver can.
  const isTraceReal = violations.length > 0 && run.implementation === undefined;
  const assuming = isTraceReal ? "The trace is real; only the properties that hold rest" : "This rests";
  const caveats = [
    isOnlyError && !claimsAbsence && "This error does not say whether the properties hold.",
    (isPass || kind === "nothing-found") && lacksFaults(run, result) && "No faults were injected.",
    assumed.length > 0 && kind !== "stopped" && `${assuming} on the assumptions above.`,
    isPass && failsAnyway && "The command still fails; see above.",
  ].filter(Boolean);
  const found = (run.advice ?? []).filter(({ topic }) => topic === "violation");
  const next = (run.advice ?? []).filter((one) => !found.includes(one));
  const nextMax = compact ? ADVICE_MAX[verdict === "stopped" ? "stopped" : "usual"] : Infinity;
  return [
    ...row("Found", adviceInWords(found)).map(paint.bad),
    ...row("Checked", [
      ...(compact ? checkedInWords(run, result) : []),
      ...coverageInWords(run, result, compact),
    ]),
    ...row("Bounds", hasScope ? boundsInWords(run, result, compact) : []),
    ...row("Faults", hasScope ? faultsOfRun(run, result, compact) : []),
    ...row(
      "Assumed",
      assumed.length === 0
        ? []
        : [`but not checked: ${assumed.join("; ")}`, ...(compact ? [] : shortcutsInWords(run))],
    ),
    ...row("Search", searchInWords(run, result, compact)),
    ...row(result.reduce?.sets === undefined ? "States" : "Sets", countsInWords(result, compact)),
    ...row("Size", sizeOfRun(run, result)),
    ...row("Time", [timeInWords(result, compact)]),
    ...row("Next", adviceInWords(next.slice(0, nextMax))),
    ...row("Command", !isPass || expected?.met === false ? [{ code: usersCommand(run) }] : []),
    ...row("Debug", run.debugCommand === undefined ? [] : [{ code: run.debugCommand }]),
    ...warningsOf(run, result).flatMap((one) => row("Warning", [warningText(one)]).map(paint.unsure)),
    ...noteLines(noteFields(run.notes, run.notePolicy), run.notePolicy, options),
    ...typesLines(run.types, options),
    ...explained.flatMap((one) => causeLines(one, run, options)),
    ...row("Verdict", [
      ...verdictParagraphs(run, result),
      ...(caveats.length === 0 ? [] : [caveats.join(" ")]),
      ...(expected === null ? [] : [`Expected ${expected.outcome}: ${expected.met ? "met" : "NOT MET"}`]),
    ]).map(colour),
  ];
}

function sizeOfRun({ declared }: RunInfo, { census, simulation }: SearchResult): string[] {
  if (census === undefined || simulation !== undefined) return [];
  return [
    sizeInWords(census, (action) => declared.actions.find(({ name }) => name === action)?.location ?? null),
  ];
}

/** Names the furthest attempt, if the counts of the last one are lower. */
function effortInWords({ effort, states, reduce, simulation }: SearchResult): string[] {
  if (effort === undefined || simulation !== undefined || reduce?.paths !== undefined) return [];
  const counts = [
    ...(effort.states > states.distinct ? [plural(effort.states, "state")] : []),
    ...(effort.sets > (reduce?.sets?.stored ?? 0) ? [plural(effort.sets, "set")] : []),
  ];
  return counts.length === 0 ? [] : [`the search began again; its furthest attempt stored ${listed(counts)}`];
}

function adviceInWords(advice: readonly Advice[]): Paragraph[] {
  return advice.flatMap(({ reason, commands }) => [
    reason,
    ...commands.map((command) => ({ code: `  ${command}` })),
  ]);
}

function searchInWords(run: RunInfo, result: SearchResult, compact: boolean): Paragraph[] {
  const { inOrder, sampled, ignoreLearned, splitVariables } = result;
  const texts = [
    ...walksInWords(result),
    ...resizedInWords(run, result),
    ...neighboursInWords(result),
    ...roundsInWords(result, compact),
    ...refutingInWords(result),
    ...pathsInWords(result, compact),
    ...effortInWords(result),
    ...sparkInWords(result),
  ];
  if (inOrder !== undefined && !sampled?.walks)
    texts.push(
      result.isDepthFirst
        ? "depth-first (StateDeque), with one worker, no cache and no audit. The depth is that of the longest path taken"
        : `one worker, no cache and no audit, because ${inOrder} depends on the order of the search`,
    );
  if (ignoreLearned !== undefined) {
    const { networks, rounds, keptTypes } = ignoreLearned;
    const kept = keptTypes.length === 0 ? "" : `; it never drops ${listed(keptTypes)}`;
    texts.push(`learned m.ignore on ${listed(networks)}, in ${plural(rounds, "attempt")}${kept}`);
  }
  if (!compact && splitVariables !== undefined) texts.push(`${listed(splitVariables)}: stored key by key`);
  return [...texts, ...methodInWords(run, result, compact)];
}

function countsInWords({ states, sampled, reduce }: SearchResult, compact: boolean): string[] {
  // Scripts may read this line, so the cases of a search by paths keep its form.
  if (reduce?.sets !== undefined && reduce.paths !== undefined)
    return [`${setsInWords(reduce.sets)}; each is a case`];
  if (reduce?.sets !== undefined)
    return [
      `${setsInWords(reduce.sets)}; ${compact ? "each is a set of states" : "sets of states, stored exactly, not as hashes"}`,
    ];
  const queued = `${grouped(states.queued)} ${sampled === undefined ? "queued" : "not explored"}`;
  const counts =
    sampled?.walks === undefined
      ? `${grouped(states.generated)} generated, ${grouped(states.distinct)} distinct, ${queued}`
      : `${grouped(states.generated)} generated in ${plural(sampled.walks.count, "random walk")} with seed ${sampled.seed}`;
  if (compact) return [`${counts}; depth ${grouped(states.depth)}`];
  const levels = states.generated === 0 ? 0 : states.depth + 1;
  return [
    `${counts}; ${sampled?.walks ? "none stored" : "stored exactly, not as hashes"}`,
    `depth: ${plural(states.depth, "step")} (TLC would report depth ${grouped(levels)})`,
  ];
}

function timeInWords({ seconds, workers, memory, states, reduce }: SearchResult, compact: boolean): string {
  const disk = memory.diskBytes === undefined ? "" : `; on disk ${bytes(memory.diskBytes)}`;
  const time = `${duration(seconds)} with ${plural(workers, "worker")}; memory ${bytes(memory.peakBytes)}${disk}`;
  // In a small model the tables are mostly empty, so bytes per state would mislead.
  const hasSize = !compact && !reduce?.sets && states.distinct >= 10_000 && memory.bytesPerState > 0;
  return hasSize ? `${time}, ${Math.round(memory.bytesPerState)} bytes per state` : time;
}
