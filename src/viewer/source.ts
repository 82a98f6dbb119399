/**
 * The interface between the viewer and its data. A source is either a report, which has all its traces from the start,
 * or live (`dscheck explore`), with one path that grows and shrinks as the user picks steps.
 *
 * Snapshots are plain, immutable data, and the viewer compares them by identity.
 */
import type { ReadonlySignal } from "@preact/signals";
import type { FailureNow, ModelAnswer, Offer } from "../explore/api.ts";
import type { BoundResult, Verdict } from "../search/result.ts";
import type { Cause, TraceStep, Violation } from "../walk/trace.ts";

/** The data of the page header: the spec that was checked, and the command that repeats the run. */
export type Subject = ModelAnswer["run"] & {
  /** Null if no search was run. */
  readonly verdict: Verdict | null;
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

/** An option that the user can pick: a successor of the last step, or an initial state if the path is empty. */
export interface Choice extends Pick<Offer, "action" | "actionName" | "fault" | "violates"> {
  /** Text that tells this choice from others with the same `action`, such as its messages and changes. May be empty. */
  readonly detail: string;
  /** Short badges, for example that the choice was taken before or returns to an earlier state. */
  readonly notes: readonly string[];
}

export interface LiveSnapshot {
  readonly choices: readonly Choice[];
  /** The failures of the last state or the last step. */
  readonly violated: readonly FailureNow[];
  /** Why the last state has no successor; null if it has one. */
  readonly end: "final" | "deadlock" | "bound" | null;
  /** The properties that can be passed to `LiveCommands.jump`. */
  readonly jumps: readonly string[];
  /** Whether a request is pending. Commands are ignored meanwhile. */
  readonly busy: boolean;
  /** The one-line error of the last command, or null. */
  readonly error: string | null;
}

/** The commands of a live page. Each produces a new snapshot. They never throw, but set `LiveSnapshot.error`. */
export interface LiveCommands {
  /** Takes `choices[index]` of the current snapshot. */
  readonly pick: (index: number) => void;
  /** Truncates the path after `step`. -1 also removes the initial state. */
  readonly backTo: (step: number) => void;
  /** Replaces the path with a shortest trace that violates `property`, which must be in `jumps`. */
  readonly jump: (property: string) => void;
  /** Returns a URL that opens the current path. */
  readonly link: () => string;
  /** Returns the current path as a scenario file. */
  readonly scenario: () => Promise<{ readonly name: string; readonly text: string }>;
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

/** The commands of a report page. They never throw, but set `opened.error` in the next snapshot. */
export interface ReportCommands {
  /** Shows the JSON report in a file. */
  readonly open: (file: {
    readonly name: string;
    readonly arrayBuffer: () => Promise<ArrayBuffer>;
  }) => Promise<void>;
  /** Shows a trace that was embedded in a URL. */
  readonly openLink: (text: string) => Promise<void>;
  /** Shows the page's own run again. */
  readonly close: () => void;
  /** Encodes one trace for embedding in a URL. Returns null if the result is too long. */
  readonly link: (trace: number) => Promise<string | null>;
}

export interface Snapshot {
  readonly subject: Subject;
  /** Never empty. A live source has exactly one trace. */
  readonly traces: readonly ShownTrace[];
  /** Null in a report. */
  readonly live: LiveSnapshot | null;
  readonly opened?: Opened;
}

export interface TraceSource {
  readonly snapshot: ReadonlySignal<Snapshot>;
  /** Null exactly if the snapshot's `live` is null. */
  readonly commands: LiveCommands | null;
  /** Null if the page cannot open other runs. */
  readonly reports: ReportCommands | null;
}
