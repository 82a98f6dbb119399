/** The sentences that faults and rounds without a limit add to a report. */

import { hang, listed } from "../../base/text/layout.ts";
import { NOTHING_FOUND } from "../../engine/objections/objection.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { stopTraits } from "../../engine/stop.ts";
import {
  addedInWords,
  type SearchResult,
  type StandardFaultName,
  UNDECLARED_ROUNDS,
} from "../../search/result.ts";
import { coversNothing, judgementOf } from "../conclusion.ts";
import type { RunInfo } from "../run-info.ts";
import type { Paragraph } from "./labels.ts";
import { isOfRefuting } from "./trace-origin.ts";

/** The other built-in faults always have a limit. */
const PLURALS: Record<Exclude<StandardFaultName, "corruption" | "clockJump">, string> = {
  crash: "crashes",
  restart: "restarts",
  amnesia: "lost disks",
  powerLoss: "power losses",
  detectedCorruption: "detected corruptions",
  pause: "pauses",
  partition: "partitions",
  isolation: "isolations",
  oneWayPartition: "one-way partitions",
  disconnect: "disconnects",
  loss: "lost messages",
  duplication: "duplicates",
};

export function unlimitedInWords(run: RunInfo, result: SearchResult): string[] {
  const { unlimitedFaults, unlimitedRounds } = run;
  const all = [
    ...(unlimitedRounds ? [unlimitedRounds.budget] : []),
    ...(unlimitedFaults ?? []).map(pluralOf),
  ];
  if (all.length > 0 && judgementOf(result).isComplete)
    return coversNothing(run, result) ? [] : [`This covers any number of ${listed(all)}.`];
  if (unlimitedFaults === undefined) return [];
  const faults = `any number of ${listed(unlimitedFaults.map(pluralOf))}`;
  if (result.violations.some(repeatsFault))
    return [
      `The loop contains a fault: with ${faults}, faults need never stop. To check liveness after the last fault, give each fault a number.`,
    ];
  if (result.violations.length > 0) return [];
  const { saw, needs } = stopTraits(result.stopped);
  if (result.sampled === undefined && saw === "part" && needs !== null)
    return [`With ${faults}, each value that a fault can raise, such as an epoch, needs a low bound.`];
  return [];
}

/** Says that the bug finder has found a violation, or has looked for one before a refusal. */
export function refutingInWords(result: SearchResult): string[] {
  const { attempts = [], violations, failure } = result;
  if (isOfRefuting(result) && violations.length > 0)
    return [
      "the search of sets for any number of rounds gave no verdict. The bug finder then found this violation",
    ];
  const ending = attempts.findLast((one) => one.method === "simulation")?.objection;
  if (ending?.reason !== "nothing-found" || failure === null) return [];
  return [
    ending.because === NOTHING_FOUND.because
      ? "the bug finder found no violation within its limits"
      : `the search for a counterexample did not finish, because ${ending.because}. Raise that limit`,
  ];
}

/** Returns the block of lines for the path of a suspicion, or no block. */
export function suspicionBlocks({ failure }: SearchResult, width: number): string[][] {
  if (failure?.suspicion === undefined) return [];
  const { property, steps } = failure.suspicion;
  const title = `${property} fails at the end of this path, or in one more step. The path is NOT a counterexample: the search has added the steps with a +.`;
  const lines = steps.flatMap(({ round, text, added }, at) => [
    ...(round === steps[at - 1]?.round ? [] : [`round ${round}`]),
    ...hang(`${added === undefined ? " " : "+"}${`${at + 1}`.padStart(3)}  `, text, width),
    ...(added === undefined ? [] : hang("      added: ", added, width)),
  ]);
  return [[...hang("", title, width), "", ...lines]];
}

export function roundsInWords(result: SearchResult, compact: boolean): Paragraph[] {
  const { method, reduce, violations } = result;
  if (isOfRefuting(result) && violations.length > 0) return [];
  if (reduce?.rounds === undefined || method === "paths" || reduce.sets?.generated === 0) return [];
  const { applied, because, location, added = [], inferred } = reduce.rounds;
  const at = location === undefined ? "" : ` (${location.file}:${location.line})`;
  if (!applied)
    return compact && because === UNDECLARED_ROUNDS ? [] : [`m.rounds was off, because ${because}${at}`];
  // No set was expanded.
  if (reduce.sets !== undefined && reduce.sets.queued === reduce.sets.stored) return [];
  const order = "steps were taken in the order of their rounds";
  // A trace has only real steps.
  const isExact = added.length === 0 || violations.length > 0;
  const extra = compact
    ? "extra behaviours, which cannot hide a violation"
    : `behaviours in which ${addedInWords(added)}`;
  const text = isExact ? order : `${order}. The search also covered ${extra}`;
  if (compact || inferred === undefined) return [text];
  return [text, "dscheck inferred this declaration:", ...inferred.split("\n").map((code) => ({ code }))];
}

function pluralOf(budget: string): string {
  return Object.hasOwn(PLURALS, budget) ? PLURALS[budget as keyof typeof PLURALS] : `"${budget}" faults`;
}

function repeatsFault({ ending, trace }: Violation): boolean {
  return ending !== undefined && trace.slice(ending.loopTo + 1).some(({ fault }) => fault);
}
