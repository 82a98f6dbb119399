/**
 * The JSON report of a run, which `check()` also returns. Within one `schemaVersion`, fields may be added but never
 * changed. Unless a limit or an interrupt ended the run, only `time`, `memory`, `workers` and `spark` vary between runs.
 *
 * Users read the doc comments of these types in docs/schemas. `npm run test:schemas -- -u` writes those files.
 */

import { FORMATS } from "../../base/formats.ts";
import type { Suspicion } from "../../engine/objections/objection.ts";
import { type FairProcess, meaningOf, type Place, type Violation } from "../../engine/step/trace.ts";
import type { LibraryFinding, ToleratedStall } from "../../search/methods/simulation-result.ts";
import type { BoundResult, PropertyResult, SearchResult, Verdict } from "../../search/result.ts";
import { assumptionsOf } from "../assumptions.ts";
import { conclusionOf, isPassing, type ReportedConclusion } from "../conclusion.ts";
import { coverageOf, type RowsCoverage } from "../coverage.ts";
import type { DoubtFields } from "../doubts.ts";
import { inNotation } from "../notation.ts";
import type { SummaryLine } from "../outcome.ts";
import type {
  AddedProperty,
  Advice,
  DeclaredModel,
  Expected,
  FaultScope,
  RunInfo,
  TlaFiles,
} from "../run-info.ts";
import type { Shortcuts } from "../shortcuts.ts";
import type { SizeRow } from "../sizes.ts";
import { storyOf } from "../story.ts";
import { violatedBy } from "../text/findings.ts";
import { headline } from "../text/headline.ts";
import { summaryOf } from "../text/summary.ts";
import type { TypeCheck } from "../type-check.ts";
import { type ReportedStep, reportedStep } from "./json-step.ts";
import { scenarioFile } from "./scenario.ts";

// The generator of docs/schemas needs the explicit type.
export const SCHEMA_VERSION: 2 = FORMATS.report;

/** The fields that describe a failure, in the reports of both checks and replays. */
export type FailureFields = "property" | "question" | "instance" | "message" | "location" | "reads";

export interface ReportedViolation
  extends Pick<
    Violation,
    "kind" | "falseConjunct" | "explanation" | "idleSteps" | "unfairSteps" | FailureFields
  > {
  /** A one-line headline: the property, the number of steps, and the location. */
  readonly title: string;
  /** The spec's description of the property; may be empty. */
  readonly meaning: string;
  /** Sentences that explain the failure; empty if the causes are unknown. */
  readonly story: readonly string[];
  /** Length of the trace in steps. */
  readonly steps: number;
  /** The initial state, and then the steps. */
  readonly trace: readonly ReportedStep[];
  /** The step whose state a lasso's loop returns to. It is the last step if the lasso stutters. Null if no lasso. */
  readonly loopTo: number | null;
  /** Only for a lasso: the fair actions, and why the loop is fair to each. */
  readonly fair?: readonly FairProcess[];
  /** Only for a lasso: the actions that are enabled in the loop, but have no fairness; absent if none. */
  readonly unfair?: readonly string[];
  /** For `leadsTo(P, Q)`: a step at which P is true. Q is false at this step and at all later steps. */
  readonly dueAt?: number;
  /** The changes on which the failure or a later step depended. They need not include the mistake. */
  readonly causes?: Violation["causes"];
  /** The first step that differs in a version of the spec without the bug; absent if none is known. */
  readonly differsAt?: number;
}

export interface ReportedFinding
  extends Pick<LibraryFinding, "name" | "status" | "names" | "command" | "seconds"> {
  /** The properties, and the actions with assertions, that its traces violate. */
  readonly violates: readonly string[];
  readonly violation: ReportedViolation;
  /** The text of a scenario file for `violation`. Its path to the spec starts in the working directory. */
  readonly scenario: string;
}

export interface ReportedError {
  /** The exit code for this error. */
  readonly code: number;
  readonly message: string;
  /** The action that failed, if any. */
  readonly action: string | null;
  /** The place of the mistake in a source file; null if it has none, like a wrong option. */
  readonly location: Place | null;
  /** Set if a check for any number of rounds has neither proved nor refuted a property. */
  readonly suspicion?: Suspicion;
}

/** A search that holds is `in-doubt` if a doubt fails the check, and `unexpected` if another result was expected. */
export type ReportedVerdict = Verdict | "in-doubt" | "unexpected";

export interface ReportedAdvice extends Pick<Advice, "reason" | "commands"> {}

export interface AllSizes extends RowsCoverage {
  /** The labels of the sizes that are unfinished or undecided. A property of `inAll` may still fail in them. */
  readonly openSizes: readonly string[];
}

export interface CheckConclusion extends ReportedConclusion {
  /**
   * The joint coverage of all sizes. The other fields describe only the reported size. Null if the check has found a
   * violation or an error, because the sizes that hold then do not make its result.
   */
  readonly allSizes: AllSizes | null;
}

/** The JSON report of a check. */
export interface CheckReport extends DoubtFields, TlaFiles {
  /** The version of dscheck. */
  readonly dscheck: string;
  /** Within one version, fields may be added, but never change. */
  readonly schemaVersion: typeof SCHEMA_VERSION;
  /** The spec's name; null if the spec could not be loaded. */
  readonly spec: string | null;
  /** The path of the spec; null if the run never began. */
  readonly file: string | null;
  /** The command that reproduces the verdict and trace. */
  readonly command: string | null;
  /** The values of all parameters. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The id sets that symmetry reduction permuted. */
  readonly symmetry: readonly string[];
  /** The model's ids and variables, for interpreting its states; null if the spec could not be loaded. */
  readonly model: Pick<DeclaredModel, "idSets" | "variables" | "notation" | "library"> | null;
  /** The places at which the actions are declared. */
  readonly actions: readonly { readonly name: string; readonly location: Place | null }[];
  /** The number of worker threads. */
  readonly workers: number;
  /**
   * It is `holds` or `holds-within` only if `exitCode` is 0. `holds-within` means within the bounds. `stopped` means no
   * verdict, also after a simulation that found nothing. For `failed` and `in-doubt`, see `error`.
   */
  readonly verdict: ReportedVerdict;
  /** The claim of the check, and its limits. */
  readonly conclusion: CheckConclusion;
  /** The verdict and its limits in words, as in the last lines of the text report. The wording may change between releases. */
  readonly summary: readonly SummaryLine[];
  /** The next steps, the most useful first. The wording of a `reason` may change between releases. */
  readonly advice: readonly ReportedAdvice[];
  /**
   * `generated` counts states with repetitions, `distinct` counts different states, and `queued` those that were not
   * expanded. `boundTerminal` counts the states that have no successor because of a bound. `depth` counts steps.
   */
  readonly states: SearchResult["states"];
  /** The stuck states that are not final, and no deadlocks only because of a bound or budget; absent if none. */
  readonly excused?: number;
  /**
   * One row for each size that was searched; absent if the check has only one search. The other fields describe the row
   * with `isReported`: the main size, or the one that has failed.
   */
  readonly sizes?: readonly SizeRow[];
  /** The number of distinct states at each depth. */
  readonly levels: readonly number[];
  /** The verdict of each property. */
  readonly properties: readonly PropertyResult[];
  /** The properties that were not selected, but were checked because a shortcut depends on them; absent if none. */
  readonly added?: readonly AddedProperty[];
  /** Present with the option `only` or `skipProperties`: the properties that were left out. */
  readonly leftOut?: readonly string[];
  /** The networks on which `m.ignore` was turned off, each with the reason; absent if none. */
  readonly ignoreOff?: SearchResult["ignoreOff"];
  /** The searches that this run has started, in order. The last one has given the verdict. Releases may add methods and reasons. */
  readonly attempts?: SearchResult["attempts"];
  /** Present with the option `skipIdle`: whether it was applied or why not, and that deadlocks were not checked. */
  readonly skipIdle?: SearchResult["skipIdle"];
  /** Present with the option `reduce`: the counts of sets of states, which replace `states`, or why it was not applied. */
  readonly reduce?: SearchResult["reduce"];
  /** The real library of `m.implementation`. The verdict rests on the digests of its driver. */
  readonly implementation?: { readonly library: string; readonly digestsAudited: boolean };
  /**
   * The `networks` whose `m.ignore` test was learned; absent if none. `rounds` counts the attempts. Messages of the
   * `keptTypes` were never dropped.
   */
  readonly ignoreLearned?: SearchResult["ignoreLearned"];
  /** The properties that prevent rounds or learned messages, with the command that leaves them out. */
  readonly obstacles?: RunInfo["obstacles"];
  /**
   * The unchecked claims on which the verdict depends, such as those of `m.assume`, `byzantineQuorum` and
   * `--trust-symmetry`; absent if none.
   */
  readonly assumed?: readonly string[];
  /** The shortcuts on which a pass rests, with their tests, and those that dscheck switched off; absent if none. */
  readonly shortcuts?: Shortcuts;
  /** Describes each TLA+ operator for which only some possible results were explored; absent if there is none. */
  readonly uncovered?: readonly string[];
  /** The bounds, budgets and constraints of the model. */
  readonly bounds: readonly BoundResult[];
  /** The scope of each fault; absent if the model has no faults. */
  readonly faults?: readonly FaultScope[];
  /** The fault budgets that are `any`; absent if none. `bounds` and states omit them. */
  readonly unlimitedFaults?: readonly string[];
  /** The counterexamples, shortest first. */
  readonly violations: readonly ReportedViolation[];
  /** The number of steps to each goal; null for a goal that was not reached. */
  readonly reached: SearchResult["reached"];
  /** For each action: the number of states that enable it, and the number of successors that it generated. */
  readonly coverage: SearchResult["coverage"];
  /**
   * `runs` counts the distinct evaluations of actions, and `audited` those that were tested for purity and symmetry;
   * null without an audit. For TLA+ without `--audit full`, both omit the evaluations that need no test or pass it at
   * once.
   */
  readonly audit: NonNullable<SearchResult["audit"]> | null;
  /** How far a search in memory has audited a TypeScript spec before its search on Spark; absent otherwise. */
  readonly shortAudit?: NonNullable<SearchResult["shortAudit"]>;
  /** The Spark application, and the executors that it lost; absent unless the search ran on Spark. */
  readonly spark?: NonNullable<SearchResult["spark"]>;
  /** How many states were cross-checked by evaluating the spec directly; null without a cross-check. */
  readonly secondOpinion: { readonly states: number } | null;
  /**
   * The TLA+ construct that forced a search in TLC's order, with one worker and no cache; absent if none. With
   * `StateDeque`, the search was depth-first: traces, `depth` and `levels` follow paths that need not be shortest.
   */
  readonly inOrder?: string;
  /** The result of the type check; absent if it is off, or the spec is not TypeScript. */
  readonly types?: TypeCheck;
  /** The limit or interrupt that ended the run without a verdict, or null. */
  readonly stopped: SearchResult["stopped"];
  /** Set if only a sample was searched (`--simulate`). Traces may then not be shortest. */
  readonly sampled?: SearchResult["sampled"];
  /** The coverage of `--simulate`, unless it searched the whole model. */
  readonly simulation?: SearchResult["simulation"];
  /** The properties and actions that failed, if the run ended before it had their traces. `command` repeats them. */
  readonly unconfirmed?: readonly string[];
  /** Why a simulation that found nothing does not count as a pass. */
  readonly noEvidence?: string;
  /** The findings of the kind "no-progress" that do not fail a simulation; absent if none. */
  readonly noProgress?: readonly (ReportedViolation & Pick<ToleratedStall, "parameters" | "command">)[];
  /** The broken rules of a library that only warn; absent if none. */
  readonly ruleWarnings?: readonly (ReportedViolation & Pick<ToleratedStall, "parameters" | "command">)[];
  /** With `simulate` and `continue` on a library: one entry for each cause of a failure or a warning. */
  readonly findings?: readonly ReportedFinding[];
  /** The entries of `known` that cover no finding; absent if none. */
  readonly unmatchedKnown?: readonly string[];
  /** The outcome that `--expect` names, and whether it was met; null without that option. */
  readonly expected: Expected | null;
  /** The duration of the whole run, and that of its search alone. */
  readonly time: { readonly wallSeconds: number; readonly searchSeconds?: number };
  /** The memory of the run. If states are on disk, `diskBytes` is set, and `bytesPerState` measures disk space. */
  readonly memory: SearchResult["memory"];
  /** The error of a failed search, or the doubts that fail the check; otherwise null. */
  readonly error: ReportedError | null;
  /** The exit code; see docs/commands/CLI.md. */
  readonly exitCode: number;
}

export interface ExitStatus {
  readonly exitCode: number;
  readonly error: ReportedError | null;
  readonly expected: Expected | null;
}

type Searched = { readonly run: RunInfo; readonly result: SearchResult };

export function checkReport(
  run: RunInfo,
  result: SearchResult,
  ending: ExitStatus,
  fullStates: boolean,
): CheckReport {
  const { kind, bounds, faults, notChecked, assumed } = conclusionOf(run, result);
  const allAssumed = assumptionsOf(run, result);
  const reportedTolerated = ({ violation, ...where }: ToleratedStall) => ({
    ...reportedViolation(violation, run, fullStates),
    ...where,
  });
  return {
    dscheck: run.version,
    schemaVersion: SCHEMA_VERSION,
    spec: run.spec,
    file: run.file,
    ...run.files,
    command: run.command,
    parameters: run.parameters,
    symmetry: result.symmetry,
    model: {
      idSets: run.declared.idSets,
      variables: run.declared.variables,
      ...(run.declared.notation && { notation: run.declared.notation }),
      ...(run.declared.library && { library: run.declared.library }),
    },
    actions: run.declared.actions.map(({ name, location }) => ({ name, location })),
    workers: result.workers,
    verdict: reportedVerdict({ run, result }, ending.exitCode === 0),
    conclusion: { kind, bounds, faults, notChecked, assumed, allSizes: allSizesOf(run, result) },
    summary: summaryOf({ run, result, expected: ending.expected }),
    advice: reportedAdvice(run.advice),
    states: result.states,
    ...(result.excused === undefined ? {} : { excused: result.excused }),
    ...(run.sizes && { sizes: run.sizes.rows }),
    levels: result.levels,
    properties: result.properties,
    ...(run.selected?.added === undefined ? {} : { added: run.selected.added }),
    ...(run.selected?.leftOut && { leftOut: run.selected.leftOut }),
    ...(result.attempts && { attempts: result.attempts }),
    ...(result.ignoreOff === undefined ? {} : { ignoreOff: result.ignoreOff }),
    ...(result.skipIdle && { skipIdle: result.skipIdle }),
    ...(result.reduce && { reduce: result.reduce }),
    ...(run.implementation && {
      implementation: {
        library: run.implementation.library,
        digestsAudited: run.audited && !result.stopped && !result.failure,
      },
    }),
    ...(result.ignoreLearned && { ignoreLearned: result.ignoreLearned }),
    ...(run.obstacles && { obstacles: run.obstacles }),
    ...(allAssumed.length > 0 && { assumed: allAssumed }),
    ...(run.shortcuts && { shortcuts: run.shortcuts }),
    ...(run.uncovered === undefined ? {} : { uncovered: run.uncovered }),
    bounds: result.bounds,
    ...(run.faults === undefined ? {} : { faults: run.faults }),
    ...(run.unlimitedFaults && { unlimitedFaults: run.unlimitedFaults }),
    violations: result.violations.map((violation) =>
      inNotation(run, () =>
        reportedViolation(violation, run, fullStates || run.declared.notation !== undefined),
      ),
    ),
    reached: result.reached,
    coverage: result.coverage,
    audit: result.audit ?? null,
    ...(result.shortAudit && { shortAudit: result.shortAudit }),
    ...(result.spark && { spark: result.spark }),
    secondOpinion: result.crossCheck ?? null,
    ...(result.inOrder === undefined ? {} : { inOrder: result.inOrder }),
    ...run.doubts,
    stopped: result.stopped,
    ...(result.sampled === undefined ? {} : { sampled: result.sampled }),
    ...(result.simulation && { simulation: result.simulation }),
    ...(result.unconfirmed && { unconfirmed: result.unconfirmed }),
    ...(result.noEvidence && { noEvidence: result.noEvidence }),
    ...(result.noProgress && { noProgress: result.noProgress.map(reportedTolerated) }),
    ...(result.ruleWarnings && { ruleWarnings: result.ruleWarnings.map(reportedTolerated) }),
    ...(result.findings && { findings: result.findings.map((one) => reportedFinding(one, run, fullStates)) }),
    ...(result.unmatchedKnown && { unmatchedKnown: result.unmatchedKnown }),
    expected: ending.expected,
    time: timeOf(result),
    memory: result.memory,
    error: ending.error,
    exitCode: ending.exitCode,
  };
}

function allSizesOf(run: RunInfo, result: SearchResult): AllSizes | null {
  if (result.failure !== null || result.violations.length > 0) return null;
  const open = run.sizes?.rows.filter(({ outcome }) => outcome === "unfinished" || outcome === "undecided");
  return { ...coverageOf(run, result), openSizes: [...new Set(open?.map(({ label }) => label))] };
}

/** Returns the verdict of a search. It reads as a pass only if the check has passed too. */
export function reportedVerdict({ run, result }: Searched, hasPassed: boolean): ReportedVerdict {
  const { verdict, kind } = conclusionOf(run, result);
  if (hasPassed || !isPassing(verdict)) return verdict;
  return kind === "in-doubt" ? kind : "unexpected";
}

export function reportedAdvice(advice: readonly Advice[] = []): ReportedAdvice[] {
  return advice.map(({ reason, commands }) => ({ reason, commands }));
}

/** Brings a report up to date, after the doubts of its run were judged. */
export function withEnding(
  { notes: _notes, hiddenNotes: _hidden, unmatchedNotes: _unmatched, ...report }: CheckReport,
  { run, result }: Searched,
  ending: ExitStatus,
): CheckReport {
  return {
    ...report,
    verdict: reportedVerdict({ run, result }, ending.exitCode === 0),
    conclusion: { ...report.conclusion, kind: conclusionOf(run, result).kind },
    summary: summaryOf({ run, result, expected: ending.expected }),
    ...run.doubts,
    ...(run.types && { types: run.types }),
    ...ending,
  };
}

function reportedFinding(finding: LibraryFinding, run: RunInfo, fullStates: boolean): ReportedFinding {
  const { name, status, names, command, seconds, violation } = finding;
  return {
    ...{ name, status, names, command, seconds },
    violates: violatedBy(finding),
    violation: reportedViolation(violation, run, fullStates),
    scenario: scenarioFile(run, violation, run.file),
  };
}

function reportedViolation(violation: Violation, run: RunInfo, fullStates: boolean): ReportedViolation {
  const { kind, property, question, instance, message, location, trace, reads, ending, comparison } =
    violation;
  return {
    kind,
    property,
    ...(question === undefined ? {} : { question }),
    instance,
    message,
    location,
    ...(violation.explanation && { explanation: violation.explanation }),
    ...(violation.falseConjunct && { falseConjunct: violation.falseConjunct }),
    title: headline(violation),
    meaning: meaningOf(violation, run.meanings),
    story: storyOf(violation, run),
    steps: Math.max(0, trace.length - 1),
    trace: trace.map((step, at) => reportedStep(trace, step, at, run.networks, fullStates)),
    loopTo: ending?.loopTo ?? null,
    ...(ending === undefined ? {} : { fair: ending.fair }),
    ...(ending?.unfair && { unfair: ending.unfair }),
    ...(violation.idleSteps && { idleSteps: violation.idleSteps }),
    ...(violation.unfairSteps && { unfairSteps: violation.unfairSteps }),
    ...(ending?.dueAt === undefined ? {} : { dueAt: ending.dueAt }),
    reads,
    ...(violation.causes === undefined ? {} : { causes: violation.causes }),
    ...(comparison && "step" in comparison && { differsAt: comparison.step }),
  };
}

export function timeOf({ seconds, searchSeconds }: SearchResult): CheckReport["time"] {
  const rounded = (time: number): number => Math.round(time * 1000) / 1000;
  return {
    wallSeconds: rounded(seconds),
    ...(searchSeconds !== undefined && { searchSeconds: rounded(searchSeconds) }),
  };
}
