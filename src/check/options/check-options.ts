/** The options of `check()`. The command's flags have the same names. */

import type { TypesMode } from "../../report/type-check.ts";
import type { Progress } from "../../search/result.ts";

/** The options of `check` and `assertHolds`. Most of them stand for a flag of the command. */
export interface CheckOptions {
  /** TLA+ only: the configuration file. The default is the `.cfg` file with the spec's name. */
  readonly config?: string;
  /** TLA+ only: directories to search for modules that are not next to the spec. */
  readonly library?: readonly string[];
  /** TLA+ only: the fields with the sender and the receiver of a message, as `"src,dst"`, or `"none"`. The default is a guess. */
  readonly messageFields?: string;
  /** The file of an abstract spec. Checks that the spec refines it, instead of checking the spec's own properties. */
  readonly refines?: string;
  /** With `refines`: the file that maps the spec's states to those of the abstract spec; see `defineRefinement`. */
  readonly map?: string;
  /** TLA+ only: apply the VIEW even if it may hide a violation. */
  readonly trustView?: boolean;
  /** TLA+ only: apply the SYMMETRY without testing that the spec is symmetric. */
  readonly trustSymmetry?: boolean;
  /** Short for `set: { nodes }`. */
  readonly nodes?: number;
  /** Parameter values by name. Other parameters keep their defaults. */
  readonly set?: Readonly<Record<string, number | boolean | string>>;
  /** Another name for `set`, as in dscheck.config.ts. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>;
  /** Values of the fault budget parameters, by name. "any" allows any number of a fault. */
  readonly faults?: Readonly<Record<string, number | "any">>;
  /**
   * True: search only the given size. False: search several sizes, as the plain command does. By default, a check searches
   * several unless it gives a number or "any" to a parameter or fault.
   */
  readonly oneModel?: boolean;
  /** The number of worker threads for a large search (default: as many as the work pays for, up to all cores). */
  readonly workers?: number;
  /** False turns symmetry reduction off. */
  readonly symmetry?: boolean;
  /** False: a deadlock is not an error. */
  readonly deadlock?: boolean;
  /** Skip losses, and deliveries that change nothing, if no property can depend on them. A smaller size covers deadlocks. */
  readonly skipIdle?: boolean;
  /**
   * Search sets of states, as `--reduce` does. Deadlocks and temporal properties are then checked in a smaller size. This is
   * the default for any number of rounds, unless `simulate` or `maxDepth` is given.
   */
  readonly reduce?: boolean;
  /** Check only these properties. An empty list checks none. */
  readonly properties?: readonly string[];
  /** Check all properties but these. A property that a shortcut rests on is still checked. */
  readonly skipProperties?: readonly string[];
  /**
   * Check only the temporal properties, only the others, or only those of `m.guarantees`. Assertions stay checked. So do
   * deadlocks, except for "safety" with `reduce` or `skipIdle`.
   */
  readonly only?: "safety" | "temporal" | "guarantees";
  /** Stop, without a verdict, at this many distinct states. */
  readonly maxStates?: number;
  /** Do not expand states at this depth. */
  readonly maxDepth?: number;
  /** Stop the search after this many seconds. */
  readonly maxSeconds?: number;
  /** Bytes, or text such as "4GiB" or "75%" (of the machine's or container's memory). */
  readonly maxMemory?: number | string;
  /** Continue after a violation until every property is decided. */
  readonly continue?: boolean;
  /**
   * Audits purity and symmetry. By default every evaluation is audited. "full" also tries every renaming, "sample"
   * audits only some evaluations, and false audits none.
   */
  readonly audit?: boolean | "full" | "sample";
  /** False: store each Set or Map in a cell as one value, and never split it by key. */
  readonly split?: boolean;
  /** Look for violations with random walks, in a model that is too large to search. Proves nothing. */
  readonly simulate?: boolean;
  /** With `simulate`: also try other numbers of nodes, and larger budgets. A list names the only parameters to vary. */
  readonly vary?: boolean | readonly string[];
  /** With `simulate`: "no progress" towards a temporal property fails the check, even if the property is not selected. */
  readonly requireProgress?: boolean;
  /** With `simulate` on a library: the names of the findings that do not fail the check. It implies `continue`. */
  readonly known?: readonly string[];
  /** With `simulate`: repeat the violations of an earlier run. The value is `simulation.repeat` of its report. */
  readonly repeat?: string;
  /** Seeds a simulation, and the random values of a TLA+ spec. */
  readonly seed?: number;
  /** The directory for checkpoints, for `resume` or `dscheck resume`. It is removed once there is a verdict. */
  readonly checkpoint?: string;
  /** Like `checkpoint`, but the directory also stores the states that do not fit in memory. */
  readonly disk?: string;
  /** The minimum time between checkpoints (default: 10). 0 writes them as often as possible. */
  readonly checkpointMinutes?: number;
  /** Resume from the checkpoint in `checkpoint` or `disk`. The spec and the options must be the same. */
  readonly resume?: boolean;
  /** Include the full state at every step of a trace, not only at the first and the last. */
  readonly fullStates?: boolean;
  /** The expected outcome, as for `--expect`. It changes only `exitCode`. */
  readonly expect?: string;
  /**
   * TypeScript only: with "error" (the default), a likely type error is a doubt that fails the check. With "note", it
   * is only a warning. "off" skips the type check.
   */
  readonly types?: TypesMode;
  /**
   * Whether a doubt sets the report's `error` and `exitCode`, and turns a pass into the verdict `in-doubt`. Default: true,
   * but false for TLA+.
   */
  readonly strict?: boolean;
  /** The doubts to accept. An entry is a kind, or an id of the form `kind:name`. */
  readonly allowNotes?: readonly string[];
  /** Gets the counts while the search runs. */
  readonly onProgress?: (progress: Progress) => void;
  /** Aborting the signal ends the check with a partial result. */
  readonly signal?: AbortSignal;
}
