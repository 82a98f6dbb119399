/** Reads the catalogue of fault-tolerance patterns (specs/patterns), each with a summary and its recorded runs. */

import { inSpecs } from "../../base/os/packaged.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import type { BugRun } from "./registry.ts";

export type PatternRun = Omit<BugRun, "spec" | "seconds">;

/** A small packaged spec that `dscheck init --pattern` copies, with its recorded checks. */
export interface Pattern {
  readonly id: string;
  /** The established name of the pattern. */
  readonly name: string;
  /** The spec's path, relative to specs/. */
  readonly spec: string;
  /** `symptom`, `cause` and `remedy` summarize the pattern in one sentence each. */
  readonly symptom: string;
  readonly cause: string;
  readonly remedy: string;
  /** More keywords for the problem. They are used only by the search of `dscheck bugs`. */
  readonly words: string;
  /** The first run checks the naive version of the spec. The last run checks a repaired version. */
  readonly runs: readonly PatternRun[];
}

export async function readPatterns(): Promise<readonly Pattern[]> {
  return (await loadDefaultExport(inSpecs("patterns/index.ts"))) as readonly Pattern[];
}
