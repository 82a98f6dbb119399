/** The options of `check()`. Those of the command have the same names. */
import type { Progress } from "../../search/result.ts";

export interface CheckOptions {
  /** For a spec in TLA+: its configuration; the `.cfg` of the same name unless given. */
  readonly config?: string;
  /** For a spec in TLA+: directories with the modules that are not beside it. */
  readonly library?: readonly string[];
  /** For a spec in TLA+: apply its VIEW even if that may hide a violation. */
  readonly trustView?: boolean;
  /** For a spec in TLA+: apply its SYMMETRY without testing that the spec is symmetric. */
  readonly trustSymmetry?: boolean;
  /** Short for `set: { nodes }`. */
  readonly nodes?: number;
  /** Parameter values by name; the others have their defaults. */
  readonly set?: Readonly<Record<string, number | boolean | string>>;
  /** Values of the parameters that are fault budgets, by name. */
  readonly faults?: Readonly<Record<string, number>>;
  /** Worker threads; all cores unless given. */
  readonly workers?: number;
  /** False turns symmetry reduction off. */
  readonly symmetry?: boolean;
  /** False: a state without a successor is not an error. */
  readonly deadlock?: boolean;
  /** Check only these; none when the list is empty. */
  readonly properties?: readonly string[];
  /** Stop, without a verdict, at this many distinct states. */
  readonly maxStates?: number;
  /** Do not expand states at this depth. */
  readonly maxDepth?: number;
  readonly maxSeconds?: number;
  /** Bytes, or text such as "4GiB" or "75%" (of the machine's or container's memory). */
  readonly maxMemory?: number | string;
  /** Go on after a violation until every property is decided. */
  readonly continue?: boolean;
  /**
   * By default every evaluation is audited for purity and symmetry. "full" tries all renamings for each, "sample" audits
   * only some, and false none.
   */
  readonly audit?: boolean | "full" | "sample";
  /** False keeps the Sets and Maps of cells whole. */
  readonly split?: boolean;
  /** Go on from some states of each level only, chosen at random, for models that are too large; proves nothing. */
  readonly simulate?: boolean;
  /** Chooses the states of a simulation, and the random values of a spec in TLA+. */
  readonly seed?: number;
  /**
   * A directory in which the search is kept while it runs, so that another process can resume it: with `resume`, or
   * with `dscheck resume`. It is removed when there is a verdict.
   */
  readonly checkpoint?: string;
  /** The same, and states for which memory has no room are stored there. */
  readonly disk?: string;
  /** Write at most one checkpoint in so many minutes (10 unless given); 0: as often as possible. */
  readonly checkpointMinutes?: number;
  /** Resume the search that is kept in `checkpoint` or `disk`. It must be of the same spec and options. */
  readonly resume?: boolean;
  /** Full states at every step of a trace, not only at the first and the last. */
  readonly fullStates?: boolean;
  /** An outcome, as for `--expect`. It changes `exitCode` alone. */
  readonly expect?: string;
  readonly onProgress?: (progress: Progress) => void;
  /** Aborting ends the check with what it has so far. */
  readonly signal?: AbortSignal;
}
