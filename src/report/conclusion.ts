/**
 * The claim of a check. All formats, the exit code, `--expect` and `ci` take that from `conclusionOf`, which is a pure
 * function of the last search and its settings. Read `judged`, `verdictOf` and then `kindOf`; the first match decides.
 * A doubt changes the kind of a pass, but not its verdict.
 *
 * Start here to read `src/report`, which decides what a result claims, and writes it as text and in other formats. This folder
 * may not know a model or a running search. It sees results and traces only as data.
 */

import { isOfProperty, type Violation, type ViolationKind } from "../engine/step/trace.ts";
import { stopTraits } from "../engine/stop.ts";
import type { BoundResult, SearchFailure, SearchResult, Unjudged, Verdict } from "../search/result.ts";
import { assumptionsOf } from "./assumptions.ts";
import { queuedOf } from "./counts.ts";
import { failingDoubts } from "./doubts.ts";
import { isTemporal } from "./lasso.ts";
import { REFINES, type RunInfo } from "./run-info.ts";

/** The line `Verdict` starts with these words in capitals. It prints `-within` as `WITHIN BOUNDS`. */
export type ConclusionKind =
  | Verdict
  | ("counted" | "refines" | "refines-within" | "does-not-refine" | "vacuous" | "in-doubt")
  | ("interrupted" | "undecided" | "nothing-found" | "nothing-new" | "no-evidence");

export interface ReportedConclusion {
  /** The verdict of the text report. Unlike `verdict`, it distinguishes a run that has only `counted` the states. */
  readonly kind: ConclusionKind;
  /** The bounds that cut off some behaviours; null if the search ended before it knew its bounds. */
  readonly bounds: readonly BoundResult[] | null;
  /** The fault budgets that were not 0. */
  readonly faults: Readonly<Record<string, number | "any">>;
  /** The properties that were left out, whether deadlocks were, and the TLA+ operators with unexplored `values`. */
  readonly notChecked: {
    readonly properties: readonly string[];
    readonly deadlocks: boolean;
    readonly values: readonly string[];
  };
  /** The unchecked claims on which this conclusion rests. */
  readonly assumed: readonly string[];
}

/** The part of a conclusion that follows from a search alone. A check also uses it to decide on further searches. */
export interface Judgement {
  readonly verdict: Verdict;
  /** Whether the search is complete and has found no failure. A doubt may still fail the check. */
  readonly isPass: boolean;
  /** Whether the search explored every state within the bounds. It is also complete if it found no violation. */
  readonly sawAll: boolean;
  readonly isComplete: boolean;
  /** Whether the result says that some violation does not exist, even beside another violation. */
  readonly claimsAbsence: boolean;
  /** Whether a search or a simulation has reached its normal end without a finding. */
  readonly foundNothing: boolean;
  /** The first of these three that is set decides the exit code. Otherwise the verdict does. */
  readonly isInterrupted: boolean;
  readonly error: SearchFailure["kind"] | null;
  readonly violation: ViolationKind | "temporal-error" | null;
  /** The values of `--expect` that are met, apart from `holds-without-warnings`. */
  readonly meets: readonly string[];
}

export interface Conclusion extends Judgement, ReportedConclusion {
  /** The verdict for headings and tables. */
  readonly label: Verdict | "counted" | "in-doubt";
}

/** Gives the result of a search its verdict. */
export function judged({ isAtEnd, beganAgain, ...facts }: Unjudged): SearchResult {
  return { verdict: verdictOf({ ...facts, verdict: isAtEnd ? verdictAtEnd(facts) : "stopped" }), ...facts };
}

/** Returns the verdict of a search that has run to its end, unless it has a finding. */
function verdictAtEnd({ properties, bounds }: Pick<SearchResult, "properties" | "bounds">): Verdict {
  if (properties.some(({ verdict }) => verdict === "unreached")) return "unreached";
  return bounds.some(({ hit }) => hit) ? "holds-within" : "holds";
}

function verdictOf({ failure, violations: [first], stopped, verdict }: SearchResult): Verdict {
  // The spec is wrong or was refused, or the system failed.
  if (failure !== null) return "failed";
  if (first?.kind === "action-error" || first?.kind === "property-error") return "failed";
  if (first?.kind === "deadlock" || first?.kind === "no-progress") return first.kind;
  // A counterexample is valid even if a limit came later. A "scenario" is a replay in which nothing fails.
  if (first !== undefined) return first.kind === "scenario" ? "stopped" : "violated";
  return stopped === null ? verdict : "stopped";
}

function kindOf(run: RunInfo, result: SearchResult, { verdict, isPass }: Judgement): ConclusionKind {
  const { properties, violations } = result;
  if (verdict === "stopped") return kindOfStop(result);
  if (isPass && failingDoubts(run.doubts).length > 0) return "in-doubt";
  if (run.files?.refines !== undefined) {
    if (verdict === "violated" && isOfProperty(violations[0], REFINES)) return "does-not-refine";
    const refines = properties.some((one) => one.name === REFINES && one.verdict === "holds");
    if (refines && verdict === "unreached") return "vacuous";
    if (refines && isPass) return verdict === "holds" ? "refines" : "refines-within";
  }
  const hasChecked = properties.length > 0 || run.deadlockChecked || run.hasAssertions || onlyAssumes(run);
  return isPass && (!hasChecked || coversNothing(run, result)) ? "counted" : verdict;
}

/** A pass claims no more than its weakest row. */
function withRows(judgement: Judgement, { sizes }: RunInfo): Judgement {
  const isBounded = judgement.isPass && sizes?.rows.some(({ checks }) => checks?.isBounded);
  return isBounded ? { ...judgement, verdict: "holds-within" } : judgement;
}

/** Whether a check with "any" has no property left of which it can say that it holds. */
export function coversNothing({ limitReaders }: RunInfo, { properties }: SearchResult): boolean {
  const hasClaim = properties.some(({ verdict }) => verdict === "holds" || verdict === "vacuous");
  return limitReaders !== undefined && !hasClaim;
}

function kindOfStop({ stopped, noEvidence, findings = [] }: SearchResult): ConclusionKind {
  // A simulation took no step, or tested none of the selected properties.
  if (noEvidence !== undefined) return "no-evidence";
  if (stopped?.by === "interrupt") return "interrupted";
  // The search was full, but a temporal property fails only in behaviours that end at a bound.
  if (stopped?.by === "bounds") return "undecided";
  // A simulation has used its budget. If it has searched the whole model instead, it is no stop.
  if (stopped?.by === "sample")
    return findings.some(({ status }) => status === "known") ? "nothing-new" : "nothing-found";
  // A limit on states, depth, time, memory or disk space.
  return "stopped";
}

/** The check of a TLA+ model without a behaviour evaluates only its ASSUME statements. */
export function onlyAssumes({ declared }: RunInfo): boolean {
  return declared.notation !== undefined && declared.variables.length === 0;
}

/** Whether a run was asked to test temporal properties, but had none to test. */
export function lacksTemporal(
  { selected, requiresProgress }: RunInfo,
  { properties, violations }: SearchResult,
): boolean {
  if (!requiresProgress && selected?.filter?.only !== "temporal") return false;
  return violations.length === 0 && !properties.some(({ kind }) => isTemporal(kind));
}

export function conclusionOf(run: RunInfo, result: SearchResult): Conclusion {
  const { bounds, properties, stopped, violations } = result;
  const judgement = withRows(judgementOf(result), run);
  const kind = kindOf(run, result, judgement);
  const hasFailed = judgement.error !== null || (kind === "failed" && violations.length === 0);
  const checked = new Set(properties.flatMap((one) => (one.verdict === "not-checked" ? [] : one.name)));
  const hasWalked = result.simulation !== undefined && (kind === "nothing-found" || kind === "nothing-new");
  // A counterexample needs no assumption, except those of a driver: repeated random numbers can invent a violation.
  const ofTrace = run.implementation && violations.length > 0 ? (result.assumed ?? []) : [];
  return {
    ...judgement,
    kind,
    label: kind === "counted" || kind === "in-doubt" ? kind : judgement.verdict,
    bounds: bounds.length === 0 && (hasFailed || stopped !== null) ? null : bounds.filter(({ hit }) => hit),
    faults: Object.fromEntries([
      ...bounds.flatMap((one) => (one.kind === "fault" && one.limit ? [[one.name, one.limit]] : [])),
      ...(run.unlimitedFaults ?? []).map((name) => [name, "any"]),
    ]),
    notChecked: {
      properties: run.declared.properties.flatMap(({ name }) => (checked.has(name) ? [] : name)),
      deadlocks: !run.deadlockChecked,
      values: run.uncovered ?? [],
    },
    assumed: judgement.isPass || judgement.claimsAbsence || hasWalked ? assumptionsOf(run, result) : ofTrace,
  };
}

export function isPassing(verdict: Verdict): boolean {
  return verdict === "holds" || verdict === "holds-within";
}

export function judgementOf(result: SearchResult): Judgement {
  const { stopped, failure, properties, violations } = result;
  const verdict = verdictOf(result);
  const isPass = isPassing(verdict);
  // A pass has queued states only if the spec has ended the search with TLCSet("exit").
  const isDrained = failure === null && queuedOf(result) === 0;
  const isComplete = isDrained && (isPass || verdict === "unreached");
  const { saw } = stopTraits(stopped);
  const hasEnded = stopped ? saw === "all" : properties.every((one) => one.verdict !== "undecided");
  // A simulation stops at its depth if it has searched all states that a walk could reach.
  const isSpent = verdict === "stopped" && (saw === "sample" || saw === "depth");
  const foundNothing = result.unconfirmed === undefined && (isPass || isSpent);
  return {
    ...{ verdict, isPass, isComplete, foundNothing },
    sawAll: isComplete || (isDrained && hasEnded && violations.every(({ kind }) => kind !== "action-error")),
    claimsAbsence: isComplete || properties.some((one) => one.verdict === "holds"),
    isInterrupted: stopped?.by === "interrupt",
    error: failure?.kind ?? null,
    violation: violations.length === 0 ? null : classOf(violations[0], result),
    meets: [
      ...(isPass ? ["holds"] : verdict === "stopped" ? ["stopped"] : []),
      ...(foundNothing && result.noEvidence === undefined ? ["nothing-found"] : []),
      ...failuresIn(result, verdict),
    ],
  };
}

/** Classifies a violation as TLC does. In a TypeScript spec, a temporal property that throws is a class of its own. */
function classOf({ kind, property, isInitial, isSafety }: Violation, { properties }: SearchResult) {
  if (isInitial || isSafety) return isInitial ? "step" : "invariant";
  const declared = properties.find(({ name }) => name === property)?.kind;
  const isLiveness = declared !== undefined && declared !== "temporal" && isTemporal(declared);
  return kind === "property-error" && isLiveness ? "temporal-error" : kind;
}

/** Returns all failures in the words of `--expect`, both with and without their names. */
function failuresIn({ violations, properties, noProgress = [] }: SearchResult, verdict: Verdict): string[] {
  const found: string[] = [];
  const add = (outcome: string, name: string) => found.push(outcome, `${outcome}:${name}`);
  for (const { kind, property, isSafety, isInitial } of violations) {
    if (kind === "deadlock") found.push(kind);
    // If a property and an action share a name, the name means the property, not an assertion in the action.
    if (kind === "assertion" && properties.some(({ name }) => name === property)) found.push("violated");
    else if (["invariant", "step", "temporal", "assertion"].includes(kind)) add("violated", property);
    // A fair loop or a dead end proves the stall that "no progress" only suspects.
    if (kind === "no-progress" || (kind === "temporal" && !isSafety && !isInitial))
      add("no-progress", property);
  }
  for (const { violation } of noProgress) add("no-progress", violation.property);
  for (const one of properties) {
    if (one.verdict === "violated") found.push(`violated:${one.name}`);
    if (one.verdict === "unreached" && verdict === "unreached") add("unreached", one.name);
  }
  return found;
}

/** Adds an error, a violation or a stop that became known after a search. The result is never a pass. */
export function amended(result: SearchResult, facts: Partial<Omit<SearchResult, "verdict">>): SearchResult {
  const all = { ...result, ...facts };
  return { ...all, verdict: verdictOf({ ...all, verdict: "stopped" }) };
}
