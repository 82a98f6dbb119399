/**
 * The JSON document of a run, and what `check()` resolves to. Scripts and CI read it: fields are added,
 * never changed, while `schemaVersion` is 1. Everything outside `time`, `memory` and `workers` is the same
 * for any number of workers and from run to run, unless a limit or an interrupt ended the run.
 */
import { FORMATS } from "../../formats.ts";
import type { BoundResult, PropertyResult, SearchResult, Verdict } from "../../search/result.ts";
import type {
  FairProcess,
  Itf,
  ItfState,
  ReadValue,
  TraceMessage,
  TraceStep,
  Violation,
  ViolationKind,
} from "../../walk/trace.ts";
import { changesByPosition, changesOf, isSetChange, type ListChanges, listChangesIn } from "../changes.ts";
import { inNotation } from "../notation.ts";
import type { AddedProperty, Declared, Expected, FaultScope, RunInfo, TlaFiles } from "../run-info.ts";
import { storyOf } from "../story.ts";
import { headline } from "../text/trace-text.ts";
import { type Warning, warningsOf } from "../warnings.ts";

export const SCHEMA_VERSION = FORMATS.report;

/** A changed value (without `before` or `after` where there is none), or the members a set gained and lost. */
export type ReportedChange =
  | { readonly before?: Itf; readonly after?: Itf }
  | { readonly added: readonly Itf[]; readonly removed: readonly Itf[] };

export interface ReportedStep {
  readonly step: number;
  /** `Timeout(n1)`; null for the initial state. */
  readonly action: string | null;
  readonly arguments?: Readonly<Record<string, Itf>>;
  readonly fault?: boolean;
  readonly faultKind?: string;
  /** Whether this step was the last to write something that the failed property read. */
  readonly relevant?: boolean;
  readonly sent?: readonly TraceMessage[];
  readonly received?: readonly TraceMessage[];
  /** Taken out of a network unread. */
  readonly discarded?: readonly TraceMessage[];
  /** What the network did by itself. */
  readonly lost?: readonly TraceMessage[];
  readonly doubled?: readonly TraceMessage[];
  /** By path, such as `server[n1].log[2]`; not at step 0. */
  readonly changed?: Readonly<Record<string, ReportedChange>>;
  /** Where a list lost or gained others than its last items, and `changed` has new values of items that only moved. */
  readonly lists?: ListChanges;
  /** At the first and the last step; at every step when full states are asked for, and in a check of TLA+. */
  readonly state?: ItfState;
  /** The value of the ALIAS of a spec in TLA+. */
  readonly alias?: ItfState;
}

export interface ReportedViolation {
  readonly kind: ViolationKind;
  readonly property: string;
  /** What threw, where it is not the property itself: a constraint, or the property's premise. */
  readonly question?: "constraint" | "premise";
  /** Values of the property's parameters for which it failed: `(n1, n2)`, or empty. */
  readonly instance: string;
  /** What was thrown, for assertions and errors; else empty. */
  readonly message: string;
  readonly location: { readonly file: string; readonly line: number; readonly column: number } | null;
  /** What failed, after how many steps and where it is declared, in one line. */
  readonly title: string;
  /** What the property means, as the spec says it; may be empty. */
  readonly meaning: string;
  /** What made it fail, in sentences for people; none where the causes are not known. */
  readonly story: readonly string[];
  /** Length of the trace in steps. */
  readonly steps: number;
  readonly trace: readonly ReportedStep[];
  /**
   * Of a temporal property, the step to whose state the last one returns, so that the steps after it can repeat for ever;
   * the last step itself where nothing more has to happen. Else null.
   */
  readonly loopTo: number | null;
  /** Of a temporal property, who must go on where it can, and why the run is fair to it; else left out. */
  readonly fair?: readonly FairProcess[];
  /** Of `leadsTo`, the step since which it is due. */
  readonly dueAt?: number;
  /** Steps that the failure goes back to, and by what they changed; the latest first. */
  readonly causes?: Violation["causes"];
  /** The values that the failed property read. */
  readonly reads: readonly ReadValue[];
}

export interface ReportedError {
  readonly code: number;
  readonly message: string;
  readonly action: string | null;
}

export interface CheckReport extends TlaFiles {
  readonly dscheck: string;
  readonly schemaVersion: typeof SCHEMA_VERSION;
  /** The spec's name; null when it could not be loaded. */
  readonly spec: string | null;
  readonly file: string | null;
  /** The command that gives the same verdict and trace again. */
  readonly command: string | null;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The id sets that symmetry reduction permuted. */
  readonly symmetry: readonly string[];
  /** The ids and variables of the model, by which its states can be read; null when it could not be loaded. */
  readonly model: Pick<Declared, "idSets" | "variables" | "notation"> | null;
  readonly workers: number;
  readonly verdict: Verdict;
  readonly states: SearchResult["states"];
  /** Distinct states of each depth. */
  readonly levels: readonly number[];
  readonly properties: readonly PropertyResult[];
  /** Those that were not selected, and were checked because a reduction of the spec rests on them; left out if none. */
  readonly added?: readonly AddedProperty[];
  /** The networks on which `m.ignore` was switched off, each with the reason; left out if none. */
  readonly ignoreOff?: SearchResult["ignoreOff"];
  /** The claims of the spec on which the verdict rests, and which were not checked; left out if none. */
  readonly assumed?: readonly string[];
  /** The operators of a spec in TLA+ that give only some of the possible values, in words; left out if none. */
  readonly uncovered?: readonly string[];
  readonly bounds: readonly BoundResult[];
  /** What each fault was applied to; left out where there are none. */
  readonly faults?: readonly FaultScope[];
  readonly violations: readonly ReportedViolation[];
  readonly reached: SearchResult["reached"];
  readonly coverage: SearchResult["coverage"];
  /** For how many remembered runs of actions purity and symmetry were shown; null where nothing was audited. */
  readonly audit: NonNullable<SearchResult["audit"]> | null;
  /** For how many states the spec's functions, asked without the search, said the same; null where they were not asked. */
  readonly secondOpinion: { readonly states: number } | null;
  /** The construct of a spec in TLA+ for which the search had one worker, no cache and the order of TLC; left out if none. */
  readonly inOrder?: string;
  /** What to know before relying on the verdict. */
  readonly warnings: readonly Warning[];
  /** Why there is no verdict, when a limit or an interrupt ended the run. */
  readonly stopped: SearchResult["stopped"];
  /** Set when states were left out (`--simulate`): then traces are perhaps not shortest ones. */
  readonly sampled?: SearchResult["sampled"];
  readonly expected: Expected | null;
  readonly time: { readonly wallSeconds: number };
  readonly memory: SearchResult["memory"];
  readonly error: ReportedError | null;
  readonly exitCode: number;
}

export interface Ending {
  readonly exitCode: number;
  readonly error: ReportedError | null;
  readonly expected: Expected | null;
}

export function checkReport(
  run: RunInfo,
  result: SearchResult,
  ending: Ending,
  fullStates: boolean,
): CheckReport {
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
    },
    workers: result.workers,
    verdict: result.verdict,
    states: result.states,
    levels: result.levels,
    properties: result.properties,
    ...(run.selected?.added === undefined ? {} : { added: run.selected.added }),
    ...(result.ignoreOff === undefined ? {} : { ignoreOff: result.ignoreOff }),
    ...(run.assumed === undefined ? {} : { assumed: run.assumed }),
    ...(run.uncovered === undefined ? {} : { uncovered: run.uncovered }),
    bounds: result.bounds,
    ...(run.faults === undefined ? {} : { faults: run.faults }),
    violations: result.violations.map((violation) =>
      inNotation(run, () =>
        reportedViolation(violation, run, fullStates || run.declared.notation !== undefined),
      ),
    ),
    reached: result.reached,
    coverage: result.coverage,
    audit: result.audit ?? null,
    secondOpinion: result.secondOpinion ?? null,
    ...(result.inOrder === undefined ? {} : { inOrder: result.inOrder }),
    warnings: warningsOf(run, result),
    stopped: result.stopped,
    ...(result.sampled === undefined ? {} : { sampled: result.sampled }),
    expected: ending.expected,
    time: { wallSeconds: Math.round(result.seconds * 1000) / 1000 },
    memory: result.memory,
    error: ending.error,
    exitCode: ending.exitCode,
  };
}

/** The document of a run that never began, because something that it was given is wrong. */
export function errorReport(version: string, error: ReportedError): CheckReport {
  return {
    dscheck: version,
    schemaVersion: SCHEMA_VERSION,
    spec: null,
    file: null,
    command: null,
    parameters: {},
    symmetry: [],
    model: null,
    workers: 0,
    verdict: "failed",
    states: { generated: 0, distinct: 0, queued: 0, boundTerminal: 0, depth: 0 },
    levels: [],
    properties: [],
    bounds: [],
    violations: [],
    reached: [],
    coverage: { actions: {} },
    audit: null,
    secondOpinion: null,
    warnings: [],
    stopped: null,
    expected: null,
    time: { wallSeconds: 0 },
    memory: { peakBytes: 0, bytesPerState: 0 },
    error,
    exitCode: error.code,
  };
}

function reportedViolation(violation: Violation, run: RunInfo, fullStates: boolean): ReportedViolation {
  const { kind, property, question, instance, message, location, trace, reads, ending } = violation;
  return {
    kind,
    property,
    ...(question === undefined ? {} : { question }),
    instance,
    message,
    location,
    title: headline(violation),
    meaning: run.meanings[property] ?? "",
    story: storyOf(violation, run),
    steps: Math.max(0, trace.length - 1),
    trace: trace.map((step, at) => reportedStep(trace, step, at, run.networks, fullStates)),
    loopTo: ending?.loopTo ?? null,
    ...(ending === undefined ? {} : { fair: ending.fair }),
    ...(ending?.dueAt === undefined ? {} : { dueAt: ending.dueAt }),
    reads,
    ...(violation.causes === undefined ? {} : { causes: violation.causes }),
  };
}

export function reportedStep(
  trace: readonly TraceStep[],
  step: TraceStep,
  at: number,
  networks: readonly string[],
  fullStates: boolean,
): ReportedStep {
  const isWhole = fullStates || at === 0 || at === trace.length - 1;
  const state = { ...(isWhole && { state: step.state }), ...(step.alias && { alias: step.alias }) };
  if (at === 0) return { step: step.step, action: step.action, relevant: step.relevant, ...state };
  const lists = listChangesIn(inNotation(null, () => changesOf(trace[at - 1].state, step.state, networks)));
  return {
    step: step.step,
    action: step.action,
    arguments: step.arguments,
    fault: step.fault,
    ...(step.faultKind === undefined ? {} : { faultKind: step.faultKind }),
    relevant: step.relevant,
    sent: step.sent,
    received: step.received,
    discarded: step.discarded,
    lost: step.lost,
    doubled: step.doubled,
    changed: changedByPath(trace[at - 1].state, step.state, networks),
    ...(Object.keys(lists).length === 0 ? {} : { lists }),
    ...state,
  };
}

export function changedByPath(
  before: ItfState,
  after: ItfState,
  networks: readonly string[],
): Record<string, ReportedChange> {
  const changed: Record<string, ReportedChange> = {};
  for (const change of inNotation(null, () => changesByPosition(before, after, networks)))
    changed[change.path] = isSetChange(change)
      ? { added: change.added, removed: change.removed }
      : {
          ...(change.before === undefined ? {} : { before: change.before }),
          ...(change.after === undefined ? {} : { after: change.after }),
        };
  return changed;
}
