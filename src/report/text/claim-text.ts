/** The wording of a check's conclusion: its verdict, and the lines that limit it. All formats take it from here. */

import { listed, plural } from "../../base/text/layout.ts";
import type { SearchResult } from "../../search/result.ts";
import { type Conclusion, conclusionOf } from "../conclusion.ts";
import { acceptingInWords } from "../doubts.ts";
import { searchRemarks } from "../doubts-of-check.ts";
import type { Advice, Expected, RunInfo } from "../run-info.ts";
import {
  assumptionsInWords,
  boundsInWords,
  checkedInRows,
  checkedInWords,
  coverageInWords,
  methodInWords,
  shortcutsInWords,
} from "./coverage-text.ts";
import { faultsBesideTable, faultsOfRun, lacksFaults } from "./faults-text.ts";
import type { Paragraph } from "./labels.ts";
import { pathsInWords } from "./paths-text.ts";
import { noveltyInWords, resizedInWords, walksInWords } from "./simulation-text.ts";
import { leftOutInWords, originInWords, tabledRows, triedInWords } from "./sizes-text.ts";
import { sparkInWords } from "./spark-text.ts";
import { refutingInWords, roundsInWords } from "./unlimited-text.ts";
import { isError, verdictParagraphs } from "./verdict-text.ts";

/** The paragraphs of each line. A line without paragraphs is omitted. */
export type ClaimParagraphs = Readonly<
  Record<
    "checked" | "bounds" | "faults" | "tried" | "leftOut" | "assumed" | "search" | "verdict",
    readonly Paragraph[]
  >
>;

export function claimParagraphs(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  compact: boolean,
): ClaimParagraphs {
  const conclusion = conclusionOf(run, result);
  // A counterexample is valid whatever the bounds are. They matter only if some property is said to hold.
  const hasScope = !compact || result.violations.length === 0 || conclusion.claimsAbsence;
  const rows = tabledRows(run, result);
  const isTabled = compact && rows.length > 0;
  const assumed = assumptionsInWords(run, conclusion, compact);
  const caveats = caveatsInWords(run, result, conclusion, assumed.length > 0);
  const ofSizes = run.sizes === undefined ? [] : originInWords(run.sizes, conclusion.isPass);
  const ofOneSize = (texts: readonly string[]): string[] =>
    texts.map((text, at) =>
      rows.length > 0 && at === 0 ? `in the ${conclusion.isPass ? "main" : "undecided"} size: ${text}` : text,
    );
  const hasOtherRows = run.sizes !== undefined && result.violations.length === 0;
  return {
    checked:
      isTabled && conclusion.isPass
        ? [...checkedInRows(run, result), ...coverageInWords(run, result, compact)]
        : [...(compact ? checkedInWords(run, result) : []), ...coverageInWords(run, result, compact)],
    bounds: hasScope && !isTabled ? ofOneSize(boundsInWords(run, result, compact)) : [],
    faults: isTabled
      ? faultsBesideTable(run, result)
      : hasScope
        ? ofOneSize(faultsOfRun(run, result, compact))
        : [],
    tried: hasOtherRows && compact ? triedInWords(run.sizes!) : [],
    leftOut: hasOtherRows && conclusion.isPass ? leftOutInWords(run, result) : [],
    assumed:
      assumed.length === 0
        ? []
        : [`but not checked: ${assumed.join("; ")}`, ...(compact ? [] : shortcutsInWords(run))],
    search: isTabled ? limitsOfSearch(run, result) : searchInWords(run, result, compact),
    verdict: [
      ...verdictParagraphs(run, result),
      ...(ofSizes.length === 0 ? [] : [ofSizes.join(" ")]),
      ...(caveats.length === 0 ? [] : [caveats.join(" ")]),
      ...(expected === null ? [] : [`Expected ${expected.outcome}: ${expected.met ? "met" : "NOT MET"}`]),
      ...doubtedInWords(run, conclusion, expected),
    ],
  };
}

/** Beside a failure that the user does not expect, doubts do not decide the exit code. */
function doubtedInWords({ doubts }: RunInfo, { isPass }: Conclusion, expected: Expected | null): string[] {
  const accepting = acceptingInWords(doubts);
  if (accepting === null) return [];
  if (isPass) return [accepting];
  return expected?.met ? [`A doubt still fails the check. ${accepting}`] : [];
}

function caveatsInWords(
  run: RunInfo,
  result: SearchResult,
  { isPass, claimsAbsence, kind }: Conclusion,
  hasAssumptions: boolean,
): string[] {
  const { violations } = result;
  const isOnlyError =
    kind === "failed" &&
    result.failure?.kind !== "assertion" &&
    violations.every(isError) &&
    !result.properties.some((one) => one.verdict === "violated");
  // Omitted behaviours cannot cause a counterexample. Only the assumptions of a library's driver can.
  const isTraceReal = violations.length > 0 && run.implementation === undefined;
  const assuming = isTraceReal ? "The trace is real; only the properties that hold rest" : "This rests";
  return [
    isOnlyError && !claimsAbsence && "This error does not say whether the properties hold.",
    (isPass || kind === "nothing-found") &&
      lacksFaults(run, result) &&
      tabledRows(run, result).length === 0 &&
      "No faults were injected.",
    hasAssumptions &&
      kind !== "stopped" &&
      tabledRows(run, result).length === 0 &&
      `${assuming} on the assumptions above.`,
  ].filter((sentence) => sentence !== false);
}

/** Returns the paragraphs of the line `Search` that depend on timing. They do not limit the verdict. */
export function measurementsInWords(result: SearchResult): string[] {
  const novelty = result.simulation === undefined ? [] : [noveltyInWords(result.simulation)];
  return [...novelty, ...effortInWords(result), ...sparkInWords(result)];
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

export function adviceInWords(advice: readonly Advice[]): Paragraph[] {
  return advice.flatMap(({ reason, commands }) => [
    reason,
    ...commands.map((command) => ({ code: `  ${command}` })),
  ]);
}

/** Beside a table, the method of one row is of no interest. Only what limits the verdict remains. */
function limitsOfSearch(run: RunInfo, result: SearchResult): Paragraph[] {
  return [...searchRemarks(run, result), ...methodInWords(run, result, true)];
}

function searchInWords(run: RunInfo, result: SearchResult, compact: boolean): Paragraph[] {
  const { inOrder, sampled, ignoreLearned, splitVariables } = result;
  const texts = [
    ...walksInWords(result),
    ...resizedInWords(run, result),
    ...roundsInWords(result, compact),
    ...refutingInWords(result),
    ...pathsInWords(result, compact),
    ...effortInWords(result),
    ...sparkInWords(result),
    ...searchRemarks(run, result),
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
