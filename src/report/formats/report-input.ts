/** The data from which every report format is written. */
import type { Place } from "../../engine/step/trace.ts";
import type { SourceRoot } from "../source-root.ts";
import type { Concluded } from "../text/summary.ts";
import type { CheckReport } from "./json.ts";

/** A branch in the source of a spec, from its first to its last token. */
export interface SpecBranch {
  readonly first: Place;
  readonly last: Place;
  readonly conditionLines: readonly [first: number, last: number];
  readonly hasRun: boolean;
}

export interface ReportInput extends Concluded {
  /** Whether to include the full state at every step. */
  readonly fullStates: boolean;
  /** Whether to include the counts for each action, in formats that omit them by default. */
  readonly coverage?: boolean;
  readonly verbose?: boolean;
  /** The environment variables that the search read, with hashes of their values. */
  readonly variablesRead?: readonly (readonly [name: string, hash: string])[];
  readonly report: CheckReport;
  /** Set in CI, if the spec has changed since the base revision. */
  readonly branches?: readonly SpecBranch[];
  /** Set in CI, if the configuration names the check. */
  readonly name?: string;
  /** Set in CI, if `run.command` would pass: the command that fails again. */
  readonly gateCommand?: string;
  /** Set in CI, to make paths relative to the repository's root. */
  readonly sourceRoot?: SourceRoot | undefined;
  /** The user's category for GitHub code scanning. By default it is derived from the spec and its parameters. */
  readonly category?: string | undefined;
}
