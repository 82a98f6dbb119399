/** Reads the registry of published bugs (specs/bugs), each with the recorded runs that show the bug and its repair. */

import { wrongOption } from "../../base/errors.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import type { CheckConfig, RecordedCheck } from "../../changes/gate/config.ts";
import { loadDefaultExport } from "../../check/load/load-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { ParameterValue } from "../../spec/parameters.ts";

/** A check that shows a bug or its repair. The spec's path is relative to specs/. */
export interface BugRun extends CheckConfig {
  /** What the run shows, in a few words. */
  readonly shows: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly expect: string;
  /** The length of the shortest counterexample; null if there is none. For a simulation, a typical length. */
  readonly steps: number | null;
  /** The approximate duration on two cores. */
  readonly seconds: number;
  /** If true, `dscheck reproduce` prints the verdict of this run, but its trace only on request. */
  readonly isBrief?: boolean;
  /** Marks the one run whose trace ends in the bug's `symptom`. */
  readonly isSymptom?: boolean;
  /**
   * Marks the one run that checks the bug's `repair`. It has the spec and the fairness of the first run that fails, and
   * at least its properties, faults and bounds.
   */
  readonly isMainRepair?: boolean;
}

/**
 * The kind of model in which a bug's first run finds it:
 * - `protocol`: the whole of Raft, Zab or Paxos, with its leader changes and messages.
 * - `automaton`: a small automaton, which has only the steps around the mistake.
 * - `assumed`: a model with a cause that no source confirms.
 */
export type BugKind = "protocol" | "automaton" | "assumed";

/** How `dscheck reproduce --real` takes the counterexample of a bug's first run on the real library. */
export interface RealCode {
  /** The driver's source directory and the map, relative to examples/drivers/. */
  readonly directory: string;
  readonly map: string;
  /** The programs and packages that the build needs, for an error message. */
  readonly needs: string;
  /** The path of the program that a build makes; `driver` by default. */
  readonly program?: string;
  /** `build` runs in a copy of the directory, and must make the program there. The faulty version is first. */
  readonly versions: readonly { readonly build: readonly string[]; readonly isRepaired: boolean }[];
}

/** Like RealCode, for a driver whose builds.json lists the releases. */
export interface RealReleases {
  /** The driver's source directory and the map, relative to examples/drivers/. */
  readonly directory: string;
  readonly map: string;
  readonly faulty: string;
  readonly repaired: string;
  /** These replace parameters of the first run, so that the trace has the faults of the published bug. */
  readonly parameters?: BugRun["parameters"];
  /** Sentences that state the limits of this result. */
  readonly caveat?: string;
}

/** A bug of a real system that `dscheck reproduce` shows, with its sources and its checks. */
export interface PublishedBug {
  readonly id: string;
  readonly system: string;
  readonly kind?: BugKind;
  /** The symptom that was observed, in one line. */
  readonly symptom: string;
  /** The cause and the repair, in one sentence each. */
  readonly cause?: string;
  readonly repair?: string;
  /** The published account of the bug. */
  readonly happened: string;
  /** The details that the spec assumes because they were not published; null if there are none. */
  readonly inference: string | null;
  /** If no run has `isSymptom`: one sentence that says why no trace ends in the symptom. */
  readonly whyNoSymptom?: string;
  /** If no run has `isMainRepair`: one sentence that says why no run checks the repair. */
  readonly whyNoRepair?: string;
  readonly sources: readonly string[];
  /** The published trace length and search time of another model checker for this bug. */
  readonly elsewhere?: { readonly steps: number; readonly seconds: number };
  /** The run that shows the bug best comes first. */
  readonly runs: readonly BugRun[];
  /** A bug has at most one of these two. */
  readonly real?: RealCode;
  readonly releases?: RealReleases;
}

export async function readBugs(): Promise<readonly PublishedBug[]> {
  return (await loadDefaultExport(inSpecs("bugs/index.ts"))) as readonly PublishedBug[];
}

/** Returns the bug with this id, or throws a UserError that suggests a similar bug id or one of `others`. */
export async function findBug(id: string, others: readonly string[]): Promise<PublishedBug> {
  const bugs = await readBugs();
  const found = bugs.find((bug) => bug.id === id.toLowerCase());
  if (found !== undefined) return found;
  const hint = didYouMean(id, [...bugs.map((bug) => bug.id), ...others], "; dscheck bugs lists all bugs");
  throw wrongOption(`unknown bug ${id}${hint}`);
}

/** Returns the bugs whose texts contain all the words, ignoring case. */
export function matching(bugs: readonly PublishedBug[], words: readonly string[]): readonly PublishedBug[] {
  return bugs.filter((bug) => {
    const text = JSON.stringify(bug).toLowerCase();
    return words.every((word) => text.includes(word.toLowerCase()));
  });
}

/** Returns the run that shows the bug. It is the first run, unless that one shows a safeguard at work. */
export function firstFailure(runs: readonly BugRun[]): BugRun | undefined {
  return runs.find(({ steps }) => steps !== null);
}

/** Returns the runs that `dscheck reproduce` shows without --all, in the order in which it prints them. */
export function mainRuns(runs: readonly BugRun[]): readonly BugRun[] {
  const shown = [
    runs[0],
    firstFailure(runs) ?? [],
    runs.filter(({ isSymptom }) => isSymptom),
    runs.filter(({ isBrief }) => isBrief),
    runs.filter(({ isMainRepair }) => isMainRepair),
  ];
  return [...new Set(shown.flat())];
}

/** Returns the first run whose text calls it a repair. A pattern lists its remedy before other repairs. */
export function firstRepair<Run extends Pick<BugRun, "shows">>(runs: readonly Run[]): Run | undefined {
  return runs.find(({ shows }) => shows.startsWith("repaired"));
}

/** Returns the parameters of the runs in which the spec of `run` holds. Prefers the runs that are marked as repairs. */
export function repairsOf(run: BugRun, runs: readonly BugRun[]): BugRun["parameters"][] {
  const holding = runs.filter(({ spec, expect }) => spec === run.spec && expect.startsWith("holds"));
  const marked = holding.filter(({ shows }) => shows.startsWith("repaired"));
  return (marked.length > 0 ? marked : holding).map(({ parameters }) => parameters);
}

/** `dscheck suite` without --all includes the runs that take at most this long. */
const SMALL_SECONDS_MAX = 5;
/** The same limit for runs that find no violation. It is lower, because they cannot reveal that dscheck misses one. */
const SMALL_REPAIR_SECONDS_MAX = 1;

/** Converts a run of a bug or a pattern into a check of the suite. */
export function recordedCheck({ id }: { readonly id: string }, run: BugRun): RecordedCheck {
  const { shows, steps, seconds, isBrief, isSymptom, isMainRepair, ...check } = run;
  return {
    ...check,
    // Shrinking has a time limit, so the trace of a simulation may be longer on a slow machine.
    counts: { ...check.counts, ...(steps === null || run.simulate ? {} : { traceLength: steps }) },
    source: `dscheck reproduce ${id}: ${shows}`,
    small: seconds <= (steps === null ? SMALL_REPAIR_SECONDS_MAX : SMALL_SECONDS_MAX),
  };
}
