/**
 * The requests and responses between the page and the server of `dscheck explore`, as plain data. The server does not
 * store the user's path through the model, so the page sends the path with each request.
 */

import type { TraceStep, Violation } from "../../engine/step/trace.ts";
import type { StateChange } from "../../report/changes.ts";
import type { FailureNow, ShownRun } from "../../report/formats/page-data.ts";
import type { SummaryLine } from "../../report/outcome.ts";

/** A path through the model, as 0-based indexes: which initial state, then which successor at each step. */
export type ChoiceSequence = readonly number[];

/** The response to `GET api/model`. */
export interface ModelAnswer {
  readonly run: ShownRun;
  readonly status: StatusAnswer;
}

/** The response to `GET api/status`, which the page polls. */
export interface StatusAnswer {
  /** Counts the loads of the spec. Responses with different counts may describe different models, so never mix them. */
  readonly loading: number;
  /** Whether the files of the spec have changed since it was loaded. */
  readonly isOutdated: boolean;
  readonly search: SearchStatus;
}

export type SearchStatus =
  | { readonly state: "none" }
  | {
      readonly state: "running";
      readonly distinct: number;
      readonly depth: number;
      readonly seconds: number;
    }
  | {
      readonly state: "done";
      /** One line with the outcome and the size of the search. */
      readonly summary: string;
      /** The verdict and its limits, as a check prints them. */
      readonly lines: readonly SummaryLine[];
      /** Whether the search saw every state within the bounds. */
      readonly sawAll: boolean;
      readonly found: readonly FoundTrace[];
    }
  /** `needsReload` means that the spec must be loaded again with `m.ignore` off. */
  | { readonly state: "failed"; readonly message: string; readonly needsReload?: true };

export interface FoundTrace extends Pick<Violation, "kind" | "property" | "instance"> {
  /** Such as `Invariant ElectionSafety is violated after 7 steps (specs/raft.ts:123)`. */
  readonly title: string;
  readonly path: ChoiceSequence;
}

/** A failure after the step with this number. */
export interface EarlierFailure extends Pick<Violation, "kind" | "property" | "instance"> {
  readonly step: number;
}

/** An option that the user can pick: a successor, or one of several initial states. */
export interface StepOption
  extends Omit<TraceStep, "step" | "state" | "enabled" | "relevant" | "choice" | "location"> {
  /** Such as `Timeout(n1)` or `initial state 2`. */
  readonly action: string;
  /** Text that tells this offer from others with the same `action`. Empty if there are no others. */
  readonly detail: string;
  /** The changes that the step would make outside the networks. */
  readonly changes: readonly StateChange[];
  /** The names of the invariants and step properties that the step would violate. */
  readonly violates: readonly string[];
  /** If this offer leads back to a state on the path, the number of that state's step. Otherwise null. */
  readonly repeats: number | null;
}

/**
 * The status of the response to a request whose `loading=N` is not the current count. The spec has been reloaded, so the
 * request's path may select other steps now.
 */
export const RELOADED = 410;

/** The response to `GET api/state?path=0.2.1&from=2&failure=NAME&loading=1`. Only `path` is required. */
export interface StateAnswer {
  readonly loading: number;
  /** The longest valid prefix of the requested path. */
  readonly path: ChoiceSequence;
  /** One line that says why `path` is shorter than requested; null if it is complete. */
  readonly cutShort: string | null;
  /** A hash of the last state. Equal states have equal digests in every process. */
  readonly digest: string;
  /** Identifies the initial state and each step, also in a changed spec, in which `path` may select other steps. */
  readonly taken: readonly string[];
  /** The number of the first step in `steps`. */
  readonly from: number;
  readonly steps: readonly TraceStep[];
  readonly title: string;
  /** The failures in the last state. The one that the request names comes first. */
  readonly failures: readonly FailureNow[];
  /** The failures before the last state, in the order of the steps. */
  readonly earlier: readonly EarlierFailure[];
  readonly initialCount: number;
  /** The steps that last wrote the values that the first failure read. */
  readonly relevant: readonly number[];
  /** The reachability properties that the last state satisfies. */
  readonly reached: readonly string[];
  /** Why the last state has no successor; null if an action is enabled or throws. */
  readonly end: "final" | "deadlock" | "bound" | null;
  /** Whether a bound or a budget blocks some step in the last state. */
  readonly isCut: boolean;
  /** The constraints that the last state violates. A search would not expand such a state. */
  readonly outside: readonly string[];
  readonly offers: readonly StepOption[];
}

/** The response to `POST api/carry`. The request's body has the lines of `taken`, from before a reload. */
export interface CarriedAnswer extends ModelAnswer {
  /** The corresponding path in the reloaded spec, as far as its steps are still enabled. */
  readonly path: ChoiceSequence;
  /** A notice for the user if the reload shortened the path or changed its states. Otherwise null. */
  readonly told: string | null;
}

/** The response to `GET api/scenario?path=0.2.1&loading=1`. */
export interface ScenarioAnswer {
  readonly name: string;
  readonly text: string;
  /** The directory in which the file must lie, because it has a relative path to the spec. */
  readonly directory: string;
}

export interface ErrorAnswer {
  readonly error: string;
}

/** Formats a path as `0.2.1`. The empty path gives "". */
export function pathText(path: ChoiceSequence): string {
  return path.join(".");
}

/** Parses the result of `pathText`. Returns null for an invalid text. */
export function parsePath(text: string): ChoiceSequence | null {
  if (text === "") return [];
  const words = text.split(".");
  return words.every((word) => /^\d{1,6}$/.test(word)) ? words.map(Number) : null;
}

/** A path with the digest of its last state. In a URL it is written as `0.2.1-5f3a9c01`, or `0.2.1-5f3a9c01@1` with a step. */
export interface Permalink {
  readonly path: ChoiceSequence;
  /** Null if the link has no digest to verify. */
  readonly digest: string | null;
  /** The selected step. The default is the last one. */
  readonly step?: number;
}

export function linkText({ path, digest, step }: Permalink): string {
  const text = digest === null || digest === "" ? pathText(path) : `${pathText(path)}-${digest}`;
  return step === undefined || step >= path.length - 1 ? text : `${text}@${step}`;
}

/** Parses the result of `linkText`. Returns null for an invalid text. */
export function parseLink(text: string): Permalink | null {
  const [, choices, digest = null, step] = /^([\d.]*)(?:-([0-9a-f]{8}))?(?:@(\d{1,6}))?$/.exec(text) ?? [];
  const path = choices === undefined ? null : parsePath(choices);
  return path === null ? null : { path, digest, ...(step !== undefined && { step: Number(step) }) };
}
