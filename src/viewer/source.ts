import type { FailureNow, ModelAnswer } from "../explore/api.ts";
import type { BoundResult, Verdict } from "../search/result.ts";
import type { Cause, TraceStep, Violation } from "../step/trace.ts";

/** The data of the page header: the spec that was checked, and the command that repeats the run. */
export type Subject = ModelAnswer["run"] & {
  /** Null if no search was run. */
  readonly verdict: Verdict | "counted" | null;
  /** Statistics of the search, such as `distinct states`, in display order. */
  readonly facts: readonly { readonly label: string; readonly value: string }[];
  readonly bounds: readonly BoundResult[];
};

/** The violation at the end of a trace. */
export interface Failure extends FailureNow, Pick<Violation, "ending"> {
  /** Sentences that explain the failure; see report/story.ts. Absent if the causes were not computed. */
  readonly story?: readonly string[];
  /** The earlier changes that a later step or the failure depended on. Absent if the causes were not computed. */
  readonly causes?: readonly Pick<Cause, "step" | "what" | "by">[];
  /** The first step that differs in another version of the spec. Absent if none is known. */
  readonly differsAt?: number;
}

export interface ShownTrace {
  /** Such as `Invariant ElectionSafety is violated after 7 steps (specs/raft.ts:123)`. */
  readonly title: string;
  /** Empty in a report without a counterexample, and in a live source before an initial state is picked. */
  readonly steps: readonly TraceStep[];
  /** Null if the trace does not end in a violation. */
  readonly failure: Failure | null;
  /** Set if the steps do not list the enabled actions. */
  readonly omitsEnabled?: true;
}

/** The value of `Opened.from` for a run that is embedded in the URL. */
export const LINK = "the link";

/** Describes a run that the user opened from a file or link, in place of the page's own run. */
export interface Opened {
  /** The name of the report file, or LINK. Null while the page shows its own run. */
  readonly from: string | null;
  /** One line that says why the last file or link could not be opened, or null. */
  readonly error: string | null;
}

export interface Snapshot {
  readonly subject: Subject;
  /** Never empty. A live source has exactly one trace. */
  readonly traces: readonly ShownTrace[];
  readonly opened?: Opened;
}
