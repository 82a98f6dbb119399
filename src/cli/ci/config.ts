/**
 * `dscheck.config.ts`: what `dscheck ci` checks.
 *
 *   import { defineConfig } from "dscheck";
 *   export default defineConfig({
 *     checks: [
 *       { spec: "specs/raft.ts", parameters: { nodes: 3 }, expect: "holds", maxSeconds: 600, maxMemory: "4GiB" },
 *       { spec: "specs/raft.ts", parameters: { bug: "commit-old-term" }, expect: "violated:CommitOnlyCurrentTerm" },
 *     ],
 *   });
 *
 * Specs import this package's main export, so this module imports nothing. Values are checked where the file is
 * loaded (load-config.ts), since a configuration may also be written in JavaScript.
 */

/** One check: a spec with parameter values, what to look for, the expected result, and limits. */
export interface CheckConfig {
  /** The spec's file, relative to the configuration file. */
  readonly spec: string;
  /** For a spec in TLA+: its `.cfg`, if that has another name. Relative to the configuration file, as is `library`. */
  readonly config?: string;
  /** For a spec in TLA+: directories with the modules that are not beside it. */
  readonly library?: readonly string[];
  /** For a spec in TLA+: apply its VIEW even if that may hide a violation. */
  readonly trustView?: boolean;
  /** For a spec in TLA+: apply its SYMMETRY without testing that the spec is symmetric. */
  readonly trustSymmetry?: boolean;
  /** Parameter values by name; the others have their defaults. */
  readonly parameters?: Readonly<Record<string, number | boolean | string>>;
  /** Values of the parameters that are fault budgets, by name. They may also stand among the parameters. */
  readonly faults?: Readonly<Record<string, number>>;
  /** Check only these properties; none when the list is empty. */
  readonly properties?: readonly string[];
  /** False turns symmetry reduction off. */
  readonly symmetry?: boolean;
  /** False: a state without a successor is not an error. */
  readonly deadlock?: boolean;
  /** Go on after a violation until every property is decided. */
  readonly continue?: boolean;
  /**
   * By default every evaluation is audited for purity and symmetry. "full" tries all renamings for each, "sample" audits
   * only some, and false none.
   */
  readonly audit?: boolean | "full" | "sample";
  /** False keeps the Sets and Maps of cells whole. */
  readonly split?: boolean;
  /** Do not expand states at this depth. */
  readonly maxDepth?: number;
  /** The expected outcome, as for `--expect`; "holds" unless given. */
  readonly expect?: string;
  /** Numbers that the search must give; a different one fails the check. */
  readonly counts?: ExpectedCounts;
  /** A check that holds may leave these uncovered. Anything else that it leaves uncovered fails the check. */
  readonly allow?: Allowances;
  /** Time that the search may take. */
  readonly maxSeconds?: number;
  /** "4GiB", "512MiB", "75%" or bytes. */
  readonly maxMemory?: number | string;
}

export interface ExpectedCounts {
  readonly distinct?: number;
  readonly generated?: number;
  /** In steps. */
  readonly depth?: number;
  /** Steps of the counterexample that `expect` is about. */
  readonly traceLength?: number;
}

/** A check of a packaged spec, as in specs/manifest.ts. The spec's file is relative to specs/. */
export interface RecordedCheck extends CheckConfig {
  /** Where its numbers come from. */
  readonly source: string;
  /**
   * The kind of that source. `published`: a publication, or a repository of others. `tlc`: our run of TLC on the same model.
   * `formula`: a closed form. `reference`: the reference search confirms them. `recorded`: dscheck's own search alone.
   */
  readonly origin?: "published" | "tlc" | "formula" | "reference" | "recorded";
  /** False: `dscheck suite` runs it only with `--all`. */
  readonly small?: boolean;
}

/** Exceptions by name. `dscheck ci` reports those that are not needed any more. */
export interface Allowances {
  /** Actions that may be enabled in no state. */
  readonly neverEnabled?: readonly string[];
  /** Invariants whose premise may be true in no state. */
  readonly vacuous?: readonly string[];
}

/** Reports that can be written besides the summary: documents of all checks, and files of each counterexample. */
export type CiReport = "junit" | "sarif" | "markdown" | "html" | "itf" | "scenario";

export interface CiConfig {
  readonly checks: readonly CheckConfig[];
  /** Where reports go, relative to the configuration file; "dscheck-report" unless given. */
  readonly reportDirectory?: string;
  /** All of them unless given. */
  readonly reports?: readonly CiReport[];
}

/** A configuration, with the place in the file at which it was made. */
export class Config {
  readonly definition: CiConfig;
  /** The stack of the call of `defineConfig`. */
  readonly made: Error;

  constructor(definition: CiConfig) {
    this.definition = definition;
    this.made = new Error("defineConfig");
  }
}

/** Declares what `dscheck ci` checks; the default export of `dscheck.config.ts`. */
export function defineConfig(definition: CiConfig): Config {
  return new Config(definition);
}
