/** The state that the stages of a simulation share. Only the main thread uses it. */

import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks, SearchOptions } from "../../search/options.ts";
import type { FoundFailure, SearchResult } from "../../search/result.ts";
import { isTargeted } from "../../spec/selection.ts";
import { type Holding, holdingWith, type SeenHashes, type WalkFailure } from "../../walks/batch.ts";
import { isStallName } from "../../walks/failure-names.ts";
import type { CheckedOptions } from "../options/options.ts";
import { SimulationFindings, type Suspect } from "./findings.ts";
import { WalkTotals } from "./totals.ts";

/** The width of the first sample. */
export const WIDTH_MIN = 1_000;

/** A search that confirms a failure gets this time, even after the limit. A function of the spec may not return. */
const CONFIRM_SECONDS_MIN = 60;

/** The size of each bitmap of the hashes that walks have seen. */
const SEEN_BYTES = 2 ** 24;

/** One finished search. `loadedInfo` is null if the search ended before it had loaded the spec. */
export interface FinishedSearch {
  readonly found: SearchResult;
  readonly loadedInfo: RunInfo | null;
}

/** Loads the spec as `options` describe it, and searches it with the options `search`. */
export type Search = (
  options: CheckedOptions,
  hooks: SearchHooks,
  search: SearchOptions,
) => Promise<FinishedSearch>;

export interface Failing extends Pick<FoundFailure, "name" | "stage"> {
  /** The options of a command that repeats all failures so far. */
  readonly repeating: CheckedOptions;
}

export interface SimulationHooks extends SearchHooks {
  /** Called when a failure is found or reaches another stage. Null withdraws a failure that a search has refuted. */
  readonly onFailing?: (failing: Failing | null) => void;
}

export class SimulationState {
  /** The parameters change if `--vary` finds a violation. */
  options: CheckedOptions;
  readonly seed: number;
  readonly hooks: SimulationHooks;
  readonly search: Search;
  readonly totals = new WalkTotals();
  readonly findings = new SimulationFindings();
  readonly seen: SeenHashes = {
    values: new SharedArrayBuffer(SEEN_BYTES),
    states: new SharedArrayBuffer(SEEN_BYTES),
  };
  /** Aborted a few seconds after an interrupt. It ends a search that confirms a failure. */
  graceOver = new AbortController();
  #startedAt = performance.now();

  /** The most recent search, of any kind. */
  latest: FinishedSearch | null = null;
  /** The widest search of levels so far. It supplies the counts if nothing is found. */
  widest: FinishedSearch | null = null;
  /** A search of levels that has skipped no state. */
  full: SearchResult | null = null;
  /** The width of the next search of levels; null if there will be none. */
  width: number | null = WIDTH_MIN;
  /** Whether `--vary` raises a budget or bound, and not only a number of nodes. */
  raisesLimits = false;
  nextWalk = 0;
  /** A failure of the bug finder that is not the one which the check expects; see finder.ts. */
  unexpected: WalkFailure | null = null;
  /** See the fields of `WalkBatch` with these names. */
  readonly holding: Holding[] = [];
  readonly refuted = new Set<string>();
  patience = 1;
  /** Set if a search has switched `m.ignore` off. Later walks then keep all messages. */
  ignoreOff: SearchResult["ignoreOff"];
  peakBytes = 0;
  /** Whether the keys of `--repeat` have led to no failure. */
  isNotRepeated = false;

  constructor(options: CheckedOptions, seed: number, hooks: SimulationHooks, search: Search) {
    this.options = options;
    this.seed = seed;
    this.hooks = hooks;
    this.search = search;
  }

  /** Returns a new simulation that shares only the clock and the interrupt with this one. */
  trialWith(options: CheckedOptions): SimulationState {
    const trial = new SimulationState(options, this.seed, this.hooks, this.search);
    trial.graceOver = this.graceOver;
    trial.#startedAt = this.#startedAt;
    return trial;
  }

  /** The time since the start of the simulation. Every `until` of the stages is such a time. */
  get seconds(): number {
    return (performance.now() - this.#startedAt) / 1000;
  }

  get secondsMax(): number {
    return this.options.search.secondsMax ?? Number.POSITIVE_INFINITY;
  }

  /** The time limit of a search that starts now to confirm a failure. */
  get confirmUntil(): number {
    return Math.max(this.secondsMax, this.seconds + CONFIRM_SECONDS_MIN);
  }

  /** A seed names the walks, and a check may expect the failure that they or the bug finder find. */
  get expectsFailure(): boolean {
    const { expect } = this.options;
    return expect !== null && ["violated", "deadlock", "no-progress"].includes(expect.outcome);
  }

  /** --max-states also limits the states that walks visit. */
  get statesMax(): number {
    return this.options.search.statesMax ?? Number.POSITIVE_INFINITY;
  }

  /** A TLA+ spec that depends on the order of the search cannot use the engine, which walks need. */
  get canWalk(): boolean {
    return this.widest?.found.inOrder === undefined && this.totals.stateCount < this.statesMax;
  }

  /** Returns whether a failure is a stall or a warning that is only reported, and does not fail the simulation. */
  tolerates(failure: string): boolean {
    return this.isWarning(failure) || (isStallName(failure) && !this.requiresProgress);
  }

  /** Selecting a temporal property requires its progress too. */
  get requiresProgress(): boolean {
    return this.options.requiresProgress === true || isTargeted(this.options.search.properties);
  }

  /** The properties that a search has shown to hold with the given parameters. */
  get holdingAsGiven(): string[] {
    return holdingWith(this.holding, this.widest?.loadedInfo?.parameters ?? {});
  }

  /** Records the properties that hold in a search, and withdraws their stalls. Returns their names. */
  noteHolding({ found, loadedInfo }: FinishedSearch): string[] {
    const holding = found.properties
      .filter(({ verdict }) => found.failure === null && (verdict === "holds" || verdict === "vacuous"))
      .map(({ name }) => ({ property: name, parameters: loadedInfo?.parameters ?? {} }));
    this.holding.push(...holding);
    this.findings.withdrawStalls(holding);
    return holding.map(({ property }) => property);
  }

  isWarning(failure: string): boolean {
    return this.totals.scope.warnings.includes(failure);
  }

  /** Records and reports a failure that has no confirmed trace yet. */
  noteSuspect(suspect: Suspect, stage: Failing["stage"]): void {
    this.findings.suspect = suspect;
    const repeating = this.findings.repeating(this.options);
    this.hooks.onFailing?.({ name: suspect.failure, stage, repeating });
  }

  /** Drops the suspect, after a search has confirmed or refuted it. */
  settleSuspect(): void {
    this.findings.suspect = null;
    const name = this.findings.names.at(-1);
    const repeating = this.findings.repeating(this.options);
    const stage = this.options.search.keepGoing ? "continuing" : "confirming";
    this.hooks.onFailing?.(name === undefined ? null : { name, stage, repeating });
  }
}
