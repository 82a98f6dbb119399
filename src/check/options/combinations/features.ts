/** The features that the table combines: modes, options and kinds of model. */
import type { SourceLocation } from "../../../spec/call-site.ts";

/**
 * The ways to run a check. `check` is part of every run. The row of a mode decides how it combines with the modes before
 * it. A row is applied as soon as its mode is known, so the modes that `check()` can select precede those of commands.
 */
export const MODES = [
  "check",
  "checkpoint",
  "disk",
  "simulate",
  "skipIdle",
  "reduce",
  "dumpGraph",
  "minimalFaults",
  "watch",
  "tlc",
  "tlcDump",
  "tlcSimulate",
  "spark",
  "ci",
] as const;

export type RunMode = (typeof MODES)[number];

/** The options of a check that select no mode. check/options/option-table.ts accepts no name that is missing here. */
export type Option =
  | "nodes"
  | "set"
  | "faults"
  | "oneModel"
  | "config"
  | "library"
  | "messageFields"
  | "refines"
  | "map"
  | "seed"
  | "vary"
  | "requireProgress"
  | "known"
  | "walks"
  | "repeat"
  | "properties"
  | "skipProperties"
  | "only"
  | "deadlock"
  | "continue"
  | "expect"
  | "types"
  | "strict"
  | "allowNotes"
  | "symmetry"
  | "trustSymmetry"
  | "trustView"
  | "audit"
  | "split"
  | "maxDepth"
  | "maxStates"
  | "maxSeconds"
  | "maxMemory"
  | "workers"
  | "checkpointMinutes"
  | "resume"
  | "format"
  | "report"
  | "verbose"
  | "quiet"
  | "fullStates"
  | "coverage";

/** The kinds of model that some mode cannot check, with their names in the manual. A model may be of several kinds. */
export const MODEL_KINDS = {
  tla: "a TLA+ spec",
  ordered: "a TLA+ spec that depends on the order of the search",
  level: 'a TLA+ spec that reads `TLCGet("level")`',
  view: "a `VIEW` that is applied",
  unappliedView: "a `VIEW` that is not applied",
  asksMode: 'a TLA+ spec that reads `TLCGet("config").mode`',
  noBehaviour: "a TLA+ spec without a behaviour",
  tlaFiles: "a TLA+ spec that reads data files",
  scriptFiles: "a TypeScript spec that may read files",
  driver: "a real library",
  temporal: "a selected temporal property",
} as const;

export type ModelKind = keyof typeof MODEL_KINDS;

export type Feature = RunMode | Option | ModelKind;

/** The source of the options: command line or program. Messages name an option by its flag or field accordingly. */
export type Caller = "command" | "program";

/** How a run uses a feature. */
export interface FeatureUsage {
  /** The words that name the feature in a message, such as `--no-audit`, `skipIdle` or `VIEW V`. */
  readonly label: string;
  /** The value of an option. */
  readonly value?: unknown;
  /** The place of a construct in the spec. */
  readonly location?: SourceLocation;
}

/** The features of a run, as far as they are known. */
export type Features = { readonly [Name in Feature]?: FeatureUsage | undefined };

type Before<Last extends RunMode, List> = List extends readonly [infer First, ...infer Rest]
  ? First extends Last
    ? never
    : First | Before<Last, Rest>
  : never;

/** The features for which the row of a mode must have a cell. */
export type ColumnOf<Row extends RunMode> = Exclude<Before<Row, typeof MODES>, "check"> | Option | ModelKind;
