/**
 * The types of `dscheck.config.ts`, which lists the checks that `dscheck ci` runs.
 *
 *   import { defineConfig } from "dscheck";
 *   export default defineConfig({
 *     checks: [
 *       { spec: "specs/raft.ts", parameters: { nodes: 3 }, expect: "holds", maxSeconds: 600, maxMemory: "4GiB" },
 *       { spec: "specs/raft.ts", parameters: { bug: "commit-old-term" }, expect: "violated:CommitOnlyCurrentTerm" },
 *     ],
 *   });
 *
 * This module imports nothing, because every spec loads it through the package's main export. load-config.ts validates
 * the values at run time, since a configuration may be written in JavaScript.
 */

/** One check: a spec, its parameter values, the properties to check, the expected result and the limits. */
export interface CheckConfig {
  /** The path of the spec, relative to the configuration file. */
  readonly spec: string;
  /** TLA+ only: the `.cfg` file, relative to the configuration file. By default `Foo.tla` uses `Foo.cfg`. */
  readonly config?: string;
  /** TLA+ only: more directories to search for modules, relative to the configuration file. */
  readonly library?: readonly string[];
  /** TLA+ only: apply the spec's VIEW even if it may hide a violation. */
  readonly trustView?: boolean;
  /** TLA+ only: apply the spec's SYMMETRY without testing that the spec is symmetric. */
  readonly trustSymmetry?: boolean;
  /** Parameter values by name, such as `{ nodes: 3 }`. Omitted parameters keep their defaults. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>;
  /** Fault budgets by name, such as `{ restart: 1 }`. They may also be given in `parameters`. */
  readonly faults?: Readonly<Record<string, number>>;
  /** The names of the properties to check. Default: all. An empty list checks no property. */
  readonly properties?: readonly string[];
  /** Set to false to turn off symmetry reduction. */
  readonly symmetry?: boolean;
  /** Set to false to allow states without a successor, which otherwise fail the check as a deadlock. */
  readonly deadlock?: boolean;
  /** Continue after a violation until every property is decided. */
  readonly continue?: boolean;
  /**
   * Controls the audit, which tests that the spec's functions are pure and symmetric. By default it covers every
   * evaluation. "full" also tries every permutation of ids, "sample" covers only some evaluations, and false turns the
   * audit off.
   */
  readonly audit?: boolean | "full" | "sample";
  /** Set to false to store each Set or Map in a cell as one value, instead of splitting it by key. */
  readonly split?: boolean;
  /** Do not expand states that are this many steps from an initial state. */
  readonly maxDepth?: number;
  /** The expected outcome, as for `--expect`, such as "violated:ElectionSafety". Default: "holds". */
  readonly expect?: string;
  /** The exact counts that the search must produce. Any difference fails the check. */
  readonly counts?: ExpectedCounts;
  /** Exceptions to the coverage rule, which fails a check if an action is never enabled or a property is vacuous. */
  readonly allow?: Allowances;
  /** The time limit of the search in one run of `dscheck ci`, in seconds. */
  readonly maxSeconds?: number;
  /** The memory limit: a number of bytes, or a text such as "4GiB", "512MiB" or "75%". */
  readonly maxMemory?: number | string;
}

export interface ExpectedCounts {
  readonly distinct?: number;
  readonly generated?: number;
  /** The depth of the search, in steps from an initial state. */
  readonly depth?: number;
  /** The number of steps in the counterexample that `expect` names. */
  readonly traceLength?: number;
}

/** A check of a packaged spec, as in specs/manifest.ts. The spec's path is relative to specs/. */
export interface RecordedCheck extends CheckConfig {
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
  /** The properties that may hold vacuously, such as an invariant whose precondition is never true. */
  readonly vacuous?: readonly string[];
}

/** "junit", "sarif" and "markdown" write one file for all checks; the others write files for each counterexample. */
export type CiReport = "junit" | "sarif" | "markdown" | "html" | "itf" | "scenario";

export interface CiConfig {
  readonly checks: readonly CheckConfig[];
  /** The directory for reports, relative to the configuration file. Default: "dscheck-report". */
  readonly reportDirectory?: string;
  /** The reports to write. Default: all. */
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
