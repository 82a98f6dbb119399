/** The data that a page of the viewer shows. An HTML report embeds it, and the live page builds it from its server's answers. */

import type { Cause, TraceStep, Violation } from "../../engine/step/trace.ts";
import type { ResultKind, SummaryLine } from "../outcome.ts";
import type { RunInfo } from "../run-info.ts";
import type { SizeRow } from "../sizes.ts";

/** The fields of a run that a page shows. */
export type ShownRun = Pick<
  RunInfo,
  | "version"
  | "spec"
  | "file"
  | "parameters"
  | "command"
  | "declared"
  | "networks"
  | "budgets"
  | "meanings"
  | "atDefault"
>;

/** The data of the page header: the spec that was checked, and the command that repeats the run. */
export type PageHeader = ShownRun & {
  /** Null unless the page shows a check or a replay. */
  readonly verdict: ResultKind | null;
  /** The result and its limits. Absent on a live page, and in the links of 0.10.0 and earlier. */
  readonly summary?: readonly SummaryLine[];
  /** The rows of a check that has searched several sizes. The parameters and the facts are those of the reported row. */
  readonly sizeRows?: readonly SizeRow[];
  /** Statistics of the search, such as `distinct states`, in display order. */
  readonly facts: readonly { readonly label: string; readonly value: string }[];
};

/** The violation at the end of a trace, as far as a live page knows it. */
export interface FailureNow
  extends Pick<
    Violation,
    "kind" | "property" | "instance" | "message" | "explanation" | "reads" | "location" | "ending"
  > {
  /** Sentences that explain the failure; see report/story.ts. Absent if the causes were not computed. */
  readonly story?: readonly string[];
}

/** The violation at the end of a trace. */
export interface ShownFailure extends FailureNow, Pick<Violation, "idleSteps" | "unfairSteps"> {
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
  readonly failure: ShownFailure | null;
  /** Set if the steps do not list the enabled actions. */
  readonly omitsEnabled?: true;
}

/** Describes a run that the user opened in place of the page's own run. It has at most one of `file` and `carried`. */
export interface OpenedRun {
  /** The name of the report file. */
  readonly file?: string;
  /** The encoded trace of a link. */
  readonly carried?: string;
  /** One line that says why the last file or link could not be opened. */
  readonly error?: string;
}

export interface Snapshot {
  readonly subject: PageHeader;
  /** Never empty. A live source has exactly one trace. */
  readonly traces: readonly ShownTrace[];
  readonly opened?: OpenedRun;
  /** Only on a live page: the text that names the path in a URL. */
  readonly pathLink?: string;
}
