/**
 * The types of `dscheck.config.ts`, which lists the checks that `dscheck ci` runs.
 *
 *   import { defineConfig } from "dscheck";
 *   export default defineConfig({
 *     checks: [
 *       { spec: "specs/raft.ts", parameters: { nodes: 3 }, expect: "holds", maxSeconds: 600, maxMemory: "4GiB" },
 *       { spec: "specs/classic/die-hard.ts", expect: "violated:BigIsNot4" },
 *     ],
 *   });
 *
 * This module imports only types, because every spec loads it through the package's main export. load-config.ts
 * validates the values at run time, since a configuration may be written in JavaScript.
 */
import type { CheckOptions } from "../../check/options/check-options.ts";
import type { TypesMode } from "../../report/type-check.ts";

/** One check: a spec, its parameter values, the properties to check, the expected result and the limits. */
export interface CheckConfig
  extends Pick<CheckOptions, "symmetry" | "deadlock" | "properties" | "continue" | "audit" | "split">,
    Pick<CheckOptions, "simulate" | "seed" | "vary" | "requireProgress" | "known" | "skipIdle" | "reduce">,
    Pick<CheckOptions, "trustView" | "trustSymmetry" | "maxDepth" | "maxMemory" | "types" | "oneModel">,
    Pick<CheckOptions, "strict" | "allowNotes" | "messageFields" | "skipProperties" | "only"> {
  /** A short, unique name such as "restart", for reports and `dscheck ci NAME`. Default: the spec's path and the options. */
  readonly name?: string;
  /** The path of the spec, relative to the configuration file. */
  readonly spec: string;
  /** Another name for `oneModel: false`. */
  readonly sizes?: "all";
  /** TLA+ only: the `.cfg` file, relative to the configuration file. By default `Foo.tla` uses `Foo.cfg`. */
  readonly config?: string;
  /** TLA+ only: more directories to search for modules, relative to the configuration file. */
  readonly library?: readonly string[];
  /** An abstract spec, relative to the configuration file. The check then decides only whether `spec` refines it. */
  readonly refines?: string;
  /** With `refines`: the file of the refinement map, relative to the configuration file. */
  readonly map?: string;
  /** Parameter values by name, such as `{ nodes: 3 }`. Omitted parameters keep their defaults. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>;
  /** Fault budgets by name, such as `{ loss: 1, restart: "any" }`. They may also be given in `parameters`. */
  readonly faults?: Readonly<Record<string, number | "any">>;
  /**
   * An outcome of `--expect`, such as "violated:ElectionSafety", or "violated:Refines" with `refines`. Default: "holds".
   * A simulation expects "nothing-found" by default, or else "violated", "violated:NAME", "deadlock" or "no-progress".
   */
  readonly expect?: string;
  /** The exact counts that the search must produce. Any difference fails the check. They imply `oneModel`. Not with `reduce` or `simulate`. */
  readonly counts?: ExpectedCounts;
  /**
   * Exceptions to the coverage rule, which fails if an action is never enabled, or a property is vacuous, in all checks.
   * A simulation has no such rule, and refuses this field.
   */
  readonly allow?: Allowances;
  /**
   * The time limit of the search in one run of `dscheck ci`, in seconds. It includes the time to load a checkpoint.
   * A simulation that expects "nothing-found" fails as unfinished if `--max-seconds` leaves it less time than this.
   */
  readonly maxSeconds?: number;
  /**
   * With `simulate`: a budget of states. Without `maxSeconds`, the result is the same on every machine, and is cached.
   * With `reduce` or values in `fallback`: a limit on the sets of states, or on local states in a search by paths. Other checks refuse this field.
   */
  readonly maxStates?: number;
  /**
   * True: the check searches several sizes. A size that is out of reach is lost, with a warning, and a smaller one with at least
   * three nodes replaces the main size. For one search with `any` rounds or `reduce`, give other values instead, such as
   * `{ maxElections: 3 }`. An ordinary search with them then follows a limit or a refusal, without `maxStates` and `maxSeconds`.
   */
  readonly fallback?: true | Readonly<Record<string, number | boolean | string>>;
  /** With values in `fallback`: the time limit of the ordinary search, in seconds. Default: no limit. */
  readonly fallbackSeconds?: number;
}

/** The counts that a check of `dscheck ci` must report. */
export interface ExpectedCounts {
  /** The number of different states. */
  readonly distinct?: number;
  /** The number of states that the search computed, including repeated ones. */
  readonly generated?: number;
  /** The depth of the search, in steps from an initial state. */
  readonly depth?: number;
  /** The number of steps in the counterexample that `expect` names. */
  readonly traceLength?: number;
}

/** A check of a packaged spec, as in specs/manifest.ts. The spec's path is relative to specs/. */
export interface RecordedCheck extends Omit<CheckConfig, "sizes"> {
  /** Where the expected counts come from. */
  readonly source: string;
  /**
   * The kind of `source`:
   * - `published`: a publication or another project's repository.
   * - `tlc`: our run of TLC on the same model.
   * - `formula`: a closed form.
   * - `reference`: confirmed by the reference search.
   * - `recorded`: only dscheck's own search.
   */
  readonly origin?: "published" | "tlc" | "formula" | "reference" | "recorded";
  /** If false, `dscheck suite` runs the check only with `--all`. */
  readonly small?: boolean;
}

/** The coverage gaps that a check accepts, by name. `dscheck ci` warns about entries that are no longer needed. */
export interface Allowances {
  /** The actions that may stay disabled in every state. */
  readonly neverEnabled?: readonly string[];
  /**
   * The properties that may hold vacuously: an invariant whose premise is never true, a property over an empty set, or a
   * step property whose actions never occur.
   */
  readonly vacuous?: readonly string[];
}

/** "junit", "sarif" and "markdown" write one file for all checks; the others write files for each counterexample. */
export type CiReport = "junit" | "sarif" | "markdown" | "html" | "itf" | "scenario";

/** The configuration of `dscheck ci`. */
export interface CiConfig {
  /** The checks to run. */
  readonly checks: readonly CheckConfig[];
  /**
   * Scenario files, relative to the configuration file. A saved counterexample passes if it no longer fails. If the spec
   * refuses a step before its last, the file must name that step with `refusedAt`. A scenario that claims `holds` or `reached`
   * passes if it meets that claim.
   */
  readonly scenarios?: readonly string[];
  /**
   * As for `--types`, which overrides it. It applies to each check of a TypeScript spec that has no such field.
   * Default: "error", but "note" if `strict` is false. Every run checks the types again, also for cached results.
   */
  readonly types?: TypesMode;
  /**
   * Whether a doubt fails its check. It applies to each check that has no such field. Default: true, but false for
   * TLA+. `dscheck ci --strict` overrides the file.
   */
  readonly strict?: boolean;
  /** The directory for reports, relative to the configuration file. Default: "dscheck-report". */
  readonly reportDirectory?: string;
  /** The reports to write, of "junit", "sarif", "markdown", "html", "itf" and "scenario". Default: all. */
  readonly reports?: readonly CiReport[];
}

/** The value that `defineConfig` returns. */
export class Config {
  readonly definition: CiConfig;
  /** Holds the stack of the `defineConfig` call, so that error messages can name its line. */
  readonly made: Error;

  constructor(definition: CiConfig) {
    this.definition = definition;
    this.made = new Error("defineConfig");
  }
}

/** Declares the checks that `dscheck ci` runs. Make the result the default export of `dscheck.config.ts`. */
export function defineConfig(definition: CiConfig): Config {
  return new Config(definition);
}
