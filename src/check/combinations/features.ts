/** The features that the table combines: modes, options and kinds of model. */
import type { SourceLocation } from "../../spec/call-site.ts";
import type { CommandOption, OptionName } from "../options/option-table.ts";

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
  "dumpGraph",
  "minimalFaults",
  "watch",
  "tlc",
  "tlcDump",
  "tlcSimulate",
  "spark",
  "ci",
] as const;

export type Mode = (typeof MODES)[number];

/** These options of `check()` are no features: every mode that `check()` can select takes them. */
export type Callback = "onProgress" | "signal";

/** The options of a check that select no mode. */
export type Option = Exclude<OptionName | CommandOption, Mode | Callback>;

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

export type Feature = Mode | Option | ModelKind;

/** How a run uses a feature. */
export interface Usage {
  /** The words that name the feature in a message, such as `--no-audit`, `skipIdle` or `VIEW V`. */
  readonly label: string;
  /** The value of an option. */
  readonly value?: unknown;
  /** The place of a construct in the spec. */
  readonly location?: SourceLocation;
}

/** The features of a run, as far as they are known. */
export type Features = { readonly [Name in Feature]?: Usage | undefined };

type Before<Last extends Mode, List> = List extends readonly [infer First, ...infer Rest]
  ? First extends Last
    ? never
    : First | Before<Last, Rest>
  : never;

/** The features for which the row of a mode must have a cell. */
export type ColumnOf<Row extends Mode> = Exclude<Before<Row, typeof MODES>, "check"> | Option | ModelKind;
