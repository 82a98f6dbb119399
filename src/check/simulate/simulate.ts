/**
 * `--simulate` looks for violations in a model that is too large to search. It runs three kinds of search:
 *
 * 1. An exhaustive search that ends at the first wide level. It gives a small model its verdict and a shortest trace.
 * 2. Random walks (search/walks). A guided search confirms each failure that they find.
 * 3. Searches that expand a sample of each level. Each sample is four times as large as the last, so a model of medium
 *    size is eventually searched in full.
 *
 * With a time limit, walks get three quarters of the time. Without one, only counts of states decide what runs next, so
 * the result is the same on every machine. Only a search that has skipped no state can say that a property holds.
 */
import type { RunInfo } from "../../report/run-info.ts";
import {
  EXIT_BOUND,
  type FoundFailure,
  type SearchHooks,
  type SearchOptions,
  type SearchResult,
} from "../../search/result.ts";
import { failureName } from "../../search/walks/failure-names.ts";
import {
  type Candidate,
  ROUND_STATES_MAX,
  type WalkReport,
  type WalkRound,
} from "../../search/walks/round.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { GuideKey, Key, SampleKey } from "../options/repeat-keys.ts";
import { missingEvidence, skipsNothing } from "./evidence.ts";
import { Findings, type Suspect, withParameters } from "./findings.ts";
import {
  failedBy,
  isExhaustive,
  notRepeated,
  spentBudgets,
  withEvidence,
  withoutVerdict,
  withViolations,
} from "./outcome.ts";
import { WalkTotals } from "./totals.ts";

/** The first search ends at a level of more states than this. It is slow, because the audit tests all first evaluations. */
const NARROW_WIDTH = 100;
const WIDTH_MIN = 1_000;
const WIDENING = 4;
const WALK_SHARE = 0.75;

/** Walks and sampled levels share this time first. Each further cycle is twice as long as the last. */
const CYCLE_SECONDS = 60;

/** Without a time limit, the first sample follows this many states of walks. The number grows like the samples. */
const CYCLE_STATES = 100_000;

/** The shrinker has its own limit on steps. This one is for specs with slow steps, and applies only with a time limit. */
const SHRINK_SECONDS_MAX = 20;

/** A search that confirms a failure gets this time, even after the limit. A function of the spec may not return. */
const CONFIRM_SECONDS_MIN = 60;

/** After an interrupt, that search gets this time. CI systems kill a job 7 to 10 s after their first signal. */
const CONFIRM_GRACE_MS = 5000;

/** The size of the bitmap of values that walks have seen. */
const SEEN_BYTES = 2 ** 24;

const NOTHING_FOUND = {
  by: "sample",
  message: "only a sample of the states was explored; no verdict",
  growing: "",
} as const;

interface Searched {
  readonly found: SearchResult;
  readonly loadedInfo?: RunInfo | null;
}

type Search<Found> = (options: CheckedOptions, hooks: SearchHooks, round: SearchOptions) => Promise<Found>;

/** `repeating`: the options of a command that gives the same result. */
export type Simulated<Found> = Found & { readonly repeating: CheckedOptions };

export interface Failing extends Pick<FoundFailure, "name" | "stage"> {
  /** The options of a command that repeats all failures so far. */
  readonly repeating: CheckedOptions;
}

export interface SimulationHooks extends SearchHooks {
  /** Called when a failure is found or reaches another stage. Null withdraws a failure that a search has refuted. */
  readonly onFailing?: (failing: Failing | null) => void;
}

/** The limits of some walks: the time of the simulation, and the states of all its walks, at which they end. */
interface WalkLimits {
  readonly until: number;
  readonly untilStates?: number;
  readonly endsIfStale?: boolean;
}

export class Simulation<Found extends Searched> {
  /** The parameters change if `--vary` finds a violation. */
  #options: CheckedOptions;
  readonly #seed: number;
  readonly #hooks: SimulationHooks;
  readonly #search: Search<Found>;
  readonly #startedAt = performance.now();
  readonly #totals = new WalkTotals();
  readonly #findings = new Findings();
  readonly #seen = new SharedArrayBuffer(SEEN_BYTES);
  /** Aborted CONFIRM_GRACE_MS after an interrupt. */
  readonly #graceOver = new AbortController();

  /** The search that has ended the simulation. */
  #last: Found | null = null;
  /** The most recent search, of any kind. */
  #latest: Found | null = null;
  /** The widest search of levels so far. It supplies the counts if nothing is found. */
  #widest: Found | null = null;
  /** A search of levels that has skipped no state. */
  #full: SearchResult | null = null;
  /** The width of the next search of levels; null if there will be none. */
  #width: number | null = WIDTH_MIN;
  #nextWalk = 0;
  #ignoreOff: SearchResult["ignoreOff"];
  #peakBytes = 0;
  #isNotRepeated = false;

  constructor(options: CheckedOptions, seed: number, hooks: SimulationHooks, search: Search<Found>) {
    this.#options = options;
    this.#seed = seed;
    this.#hooks = hooks;
    this.#search = search;
  }

  async run(): Promise<Simulated<Found>> {
    const startGrace = (): void => void setTimeout(() => this.#graceOver.abort(), CONFIRM_GRACE_MS).unref();
    this.#hooks.signal?.addEventListener("abort", startGrace);
    try {
      if (this.#options.repeat !== undefined) await this.#repeat(this.#options.repeat);
      if (this.#last === null) await this.#searchNarrowLevels();
      await (this.#options.search.secondsMax === null ? this.#runByStates() : this.#runByTime());
    } catch (error) {
      // Each search loads the spec again. That fails if a driver no longer starts, and must not hide a finding.
      if (this.#latest === null || this.#findings.isEmpty) throw error;
      this.#last = { ...this.#latest, found: failedBy(this.#latest.found, error) };
    } finally {
      this.#hooks.signal?.removeEventListener("abort", startGrace);
    }
    return this.#result();
  }

  get #seconds(): number {
    return (performance.now() - this.#startedAt) / 1000;
  }

  get #secondsMax(): number {
    return this.#options.search.secondsMax ?? Number.POSITIVE_INFINITY;
  }

  get #confirmUntil(): number {
    return Math.max(this.#secondsMax, this.#seconds + CONFIRM_SECONDS_MIN);
  }

  /** --max-states also limits the states that walks visit. */
  get #statesMax(): number {
    return this.#options.search.statesMax ?? Number.POSITIVE_INFINITY;
  }

  /** A TLA+ spec that depends on the order of the search cannot use the engine, which walks need. */
  get #canWalk(): boolean {
    return this.#widest?.found.inOrder === undefined && this.#totals.stateCount < this.#statesMax;
  }

  #isOpen(until: number): boolean {
    return this.#last === null && this.#seconds < until;
  }

  #hasWork(): boolean {
    return this.#isOpen(this.#secondsMax) && (this.#width !== null || this.#canWalk);
  }

  /** Runs the searches that the keys name. If they find nothing, as after a repair, the simulation runs as usual. */
  async #repeat(keys: readonly Key[]): Promise<void> {
    for (const key of keys) if (this.#last === null) await this.#repeatKey(key);
    if (!this.#findings.isEmpty) this.#last ??= this.#latest;
    this.#isNotRepeated = this.#last === null;
  }

  async #repeatKey(key: Key): Promise<void> {
    if ("width" in key) await this.#searchLevels(key, this.#secondsMax);
    else if ("guide" in key) await this.#searchAlong(key);
    else {
      const walk = { firstWalk: key.walk, statesMax: 1, endsIfStale: false };
      await this.#walkRound(walk, this.#confirmUntil, key.keepsIgnored);
    }
  }

  async #searchNarrowLevels(): Promise<void> {
    this.#widest = await this.#searchLevels({ width: WIDTH_MIN }, this.#secondsMax, {
      widthMax: NARROW_WIDTH,
    });
    this.#ignoreOff = this.#widest.found.ignoreOff;
  }

  async #runByStates(): Promise<void> {
    const until = this.#secondsMax;
    for (let states = CYCLE_STATES; this.#hasWork(); states *= WIDENING) {
      await this.#walkUntil({ until, ...(this.#width !== null && { untilStates: states }) });
      if (this.#width !== null && this.#isOpen(until)) await this.#sampleLevels(this.#width, until);
    }
  }

  async #runByTime(): Promise<void> {
    for (let seconds = CYCLE_SECONDS; this.#hasWork(); seconds *= 2)
      await this.#runCycle(Math.min(seconds, this.#secondsMax - this.#seconds));
  }

  async #runCycle(seconds: number): Promise<void> {
    // Each round starts new driver processes, and levels are slow on a library. So only stale walks give way to them.
    const isFirstOnLibrary = this.#widest!.loadedInfo?.implementation !== undefined && this.#nextWalk === 0;
    if (isFirstOnLibrary) return this.#walkUntil({ until: this.#secondsMax, endsIfStale: true });
    const end = this.#seconds + seconds;
    const shareEnd = this.#seconds + WALK_SHARE * seconds;
    if (this.#width !== null) await this.#walkUntil({ until: shareEnd, endsIfStale: true });
    // Walks end early if the model seems small. The levels then get the rest of their share, and walks the last quarter.
    const levelsEnd = !this.#canWalk ? this.#secondsMax : this.#seconds < end - seconds / 2 ? shareEnd : end;
    while (this.#width !== null && this.#isOpen(levelsEnd)) await this.#sampleLevels(this.#width, levelsEnd);
    await this.#walkUntil({ until: end });
  }

  async #sampleLevels(width: number, until: number): Promise<void> {
    const round = await this.#searchLevels({ width }, until);
    const { stopped, states, memory, properties } = round.found;
    // A search whose workers were terminated has no results for the properties.
    const { found: widest } = this.#widest!;
    if (states.distinct > widest.states.distinct && properties.length >= widest.properties.length)
      this.#widest = round;
    if (stopped?.by === "seconds") return;
    const nextBytes = memory.peakBytes + 2 * WIDENING * states.distinct * memory.bytesPerState;
    const fits = nextBytes < this.#options.search.memoryBytesMax;
    this.#width = stopped?.by === "sample" && fits ? width * WIDENING : null;
  }

  async #walkUntil({ until, untilStates = this.#statesMax, endsIfStale = false }: WalkLimits): Promise<void> {
    const statesLeft = (): number => Math.min(untilStates, this.#statesMax) - this.#totals.stateCount;
    for (let hasFailed = true; hasFailed && this.#canWalk && statesLeft() > 0 && this.#isOpen(until); ) {
      const statesMax = Number.isFinite(statesLeft()) ? Math.min(statesLeft(), ROUND_STATES_MAX) : null;
      const walks = { firstWalk: this.#nextWalk, statesMax, endsIfStale };
      hasFailed = await this.#walkRound(walks, until, this.#ignoreOff !== undefined);
    }
  }

  /** Takes walks until one fails, and confirms that failure. Returns whether a walk has failed. */
  async #walkRound(
    walks: Pick<WalkRound, "firstWalk" | "statesMax" | "endsIfStale">,
    until: number,
    keepsIgnored: boolean,
  ): Promise<boolean> {
    const failed: Candidate[] = [];
    const onWalks = (report: WalkReport): void => {
      const { candidate } = report;
      this.#totals.add(report, this.#seconds);
      this.#nextWalk += report.walks;
      if (candidate === undefined || failed.some(({ walk }) => walk < candidate.walk)) return;
      failed.unshift(candidate);
      this.#suspect(suspectOf(candidate, keepsIgnored), "shrinking");
    };
    const walkRound: WalkRound = {
      ...walks,
      seed: this.#seed,
      shrinkSecondsMax: this.#options.search.secondsMax === null ? null : SHRINK_SECONDS_MAX,
      varies: this.#options.varies === true,
      known: this.#findings.names,
      seen: this.#seen,
      walking: new SharedArrayBuffer(4 * this.#options.search.workers),
    };
    const round = await this.#searchWith({ walkRound, keepsIgnored }, until, { onWalks });
    const [first] = failed;
    if (first !== undefined) this.#nextWalk = first.walk + 1;
    const { suspect } = this.#findings;
    if (suspect !== null && "guide" in suspect.key) await this.#confirm(suspect, suspect.key);
    this.#noteEndOfWalks(round, first !== undefined && first.route !== null);
    return first !== undefined;
  }

  /** Ends the simulation if an error or a limit has ended a round of walks. An error counts even beside a violation. */
  #noteEndOfWalks(round: Found, hasRoute: boolean): void {
    const { failure, stopped } = round.found;
    const ended = this.#last ?? (hasRoute ? this.#latest! : round);
    if (failure !== null) this.#last = { ...ended, found: { ...ended.found, verdict: "failed", failure } };
    if (failure !== null || hasRoute) return;
    const isStopped = stopped !== null && (stopped.by !== "seconds" || stopped.unended !== undefined);
    if (isStopped || this.#findings.suspect !== null)
      this.#last = { ...round, found: withoutVerdict((this.#widest ?? round).found, stopped) };
  }

  #suspect(suspect: Suspect, stage: Failing["stage"]): void {
    this.#findings.suspect = suspect;
    this.#hooks.onFailing?.({
      name: suspect.failure,
      stage,
      repeating: this.#findings.repeating(this.#options),
    });
  }

  /** Drops the suspect, after a search has confirmed or refuted it. */
  #settleSuspect(): void {
    this.#findings.suspect = null;
    const name = this.#findings.names.at(-1);
    const repeating = this.#findings.repeating(this.#options);
    const stage = this.#options.search.keepGoing ? "continuing" : "confirming";
    this.#hooks.onFailing?.(name === undefined ? null : { name, stage, repeating });
  }

  async #confirm(suspect: Suspect, key: GuideKey): Promise<void> {
    const given = this.#options;
    const knownCount = this.#findings.violations.length;
    this.#suspect(suspect, "confirming");
    this.#options = withParameters(given, suspect.parameters);
    const round = await this.#searchAlong(key, { signal: this.#graceOver.signal });
    if (this.#findings.violations.length > knownCount) return;
    const { failure, stopped, ignoreOff } = round.found;
    if (failure !== null || (stopped !== null && stopped.by !== "sample")) {
      this.#last = round;
      return;
    }
    this.#options = given;
    this.#settleSuspect();
    // The failure was due to dropped messages, so later walks keep them.
    if (!key.keepsIgnored && ignoreOff !== undefined) this.#ignoreOff = ignoreOff;
    else this.#last = { ...round, found: notRepeated(round.found, suspect.failure) };
  }

  async #searchAlong(key: GuideKey, hooks: SearchHooks = {}): Promise<Found> {
    const guided = { ...key, symmetry: false, workers: 1, statesMax: null, known: this.#findings.names };
    const round = await this.#searchWith(guided, this.#confirmUntil, hooks);
    this.#record(key, round);
    return round;
  }

  async #searchLevels(key: SampleKey, until: number, more: Partial<SearchOptions> = {}): Promise<Found> {
    const sampled = { sample: { width: key.width, seed: this.#seed }, ...more };
    const onFound = (properties: readonly string[]): void => {
      const failure = this.#findings.firstUnknown(properties);
      if (failure !== undefined) this.#suspect({ failure, key, parameters: {} }, "confirming");
    };
    let round = await this.#searchWith(sampled, until, { onFound });
    const { stopped, unconfirmed } = round.found;
    // The time ran out between a finding and its trace.
    if (
      stopped?.by === "seconds" &&
      !stopped.unended &&
      this.#findings.firstUnknown(unconfirmed) !== undefined
    )
      round = await this.#searchWith(sampled, this.#confirmUntil, { onFound });
    this.#settleSuspect();
    this.#record(key, round);
    if (skipsNothing(round.found)) this.#full = round.found;
    if (isExhaustive(round.found) || round.found.stopped?.by === "states") this.#width = null;
    return round;
  }

  /** Records the findings of the search that a key names, and notes whether that search ends the simulation. */
  #record(key: Key, round: Found): void {
    const { violations, properties, unconfirmed } = round.found;
    if (this.#findings.add(key, violations)) this.#settleSuspect();
    for (const { name, verdict } of properties) if (verdict === "reached") this.#totals.sum.reached.add(name);
    const failure = this.#findings.firstUnknown(unconfirmed);
    if (failure !== undefined) this.#findings.suspect ??= { failure, key, parameters: {} };
    if (failure !== undefined || this.#isFinal(round.found, "width" in key)) this.#last = round;
  }

  #isFinal({ stopped, failure, violations, bounds }: SearchResult, isOfLevels: boolean): boolean {
    if (failure !== null || stopped?.unended !== undefined) return true;
    if (violations.length > 0 && !this.#options.search.keepGoing) return true;
    if (bounds.some(({ name }) => name === EXIT_BOUND)) return true;
    switch (stopped?.by) {
      case "sample":
      case "seconds":
      case "states":
        return false;
      case "interrupt":
        return true;
      case "memory":
      case "capacity":
        return !isOfLevels || this.#widest === null;
      default:
        // With --vary, a result for the given parameters says nothing about larger ones.
        return isOfLevels && this.#options.varies !== true;
    }
  }

  async #searchWith(changes: Partial<SearchOptions>, until: number, hooks: SearchHooks = {}): Promise<Found> {
    const options = this.#options;
    const search = {
      ...options.search,
      secondsMax: Number.isFinite(until) ? until - this.#seconds : null,
      secondsGiven: options.search.secondsMax,
      sample: { width: 1, seed: this.#seed },
      ...changes,
    };
    const onProgress: SearchHooks["onProgress"] = (progress) =>
      this.#hooks.onProgress?.({
        ...progress,
        seconds: this.#seconds,
        ...(changes.walkRound && this.#widest && { walks: this.#totals.coverage(this.#widest.found) }),
      });
    const round = await this.#search(options, { ...this.#hooks, ...hooks, onProgress }, search);
    this.#peakBytes = Math.max(this.#peakBytes, round.found.memory.peakBytes);
    this.#latest = round;
    return round;
  }

  #result(): Simulated<Found> {
    const round = this.#last ?? this.#widest!;
    const { violations, suspect } = this.#findings;
    const { unconfirmed: _, ...searched } = round.found;
    const timed: SearchResult = {
      ...searched,
      ...(suspect && { unconfirmed: [suspect.failure] }),
      seconds: this.#seconds,
      memory: { ...searched.memory, peakBytes: this.#peakBytes },
    };
    const hasWalked = this.#totals.sum.walks > 0;
    // Walks ignore a VIEW, so they can find a violation that even an exhaustive search misses.
    const hasAllFindings =
      suspect === null &&
      violations.every((known) => timed.violations.some((one) => failureName(one) === failureName(known)));
    const isOneSearch =
      this.#last !== null &&
      hasAllFindings &&
      (isExhaustive(timed) || (!hasWalked && timed.sampled === undefined));
    const found = isOneSearch ? timed : this.#combined(timed);
    const why = missingEvidence(found, {
      options: this.#options.search,
      deadlockChecked: round.loadedInfo?.deadlockChecked ?? this.#options.search.deadlock,
      hasAssertions: round.loadedInfo?.hasAssertions === true,
      steps: this.#totals.sum.steps,
      checked: this.#totals.scope.checked,
      full: this.#full,
    });
    const repeating = isOneSearch ? this.#options : this.#findings.repeating(this.#options);
    return { ...round, found: withEvidence(found, why), repeating };
  }

  /** Adds the walks, and the findings of all searches, to the result of the last or the widest search. */
  #combined(timed: SearchResult): SearchResult {
    const { violations, suspect, repeat } = this.#findings;
    const hasSkipped = this.#totals.sum.walks > 0 || timed.sampled !== undefined;
    const stopped = hasSkipped || timed.stopped?.by !== "seconds" ? NOTHING_FOUND : timed.stopped;
    const result = withViolations(this.#last === null ? withoutVerdict(timed, stopped) : timed, violations);
    return {
      ...this.#totals.mergedInto(result),
      workers: result.inOrder === undefined ? this.#options.search.workers : 1,
      sampled: result.sampled ?? { width: WIDTH_MIN, seed: this.#seed },
      ...(this.#ignoreOff && { ignoreOff: this.#ignoreOff }),
      ...this.#totals.assumptionsOf(result),
      simulation: {
        ...this.#totals.coverage(result),
        ...(repeat !== "" && { repeat }),
        ...(violations.length > 0 && { spent: spentBudgets(result) }),
        ...(suspect !== null && { unconfirmed: suspect.failure }),
        ...(this.#findings.keepsIgnored && { keepsIgnored: true }),
        ...(this.#isNotRepeated && { isNotRepeated: true }),
      },
    };
  }
}

/** `keepsIgnored`: whether all walks of the candidate's round kept the messages that `m.ignore` drops. */
function suspectOf({ walk, failure, route }: Candidate, keepsIgnored: boolean): Suspect {
  if (route === null) return { failure, key: { walk, keepsIgnored }, parameters: {} };
  return {
    failure,
    key: { guide: route.guide, keepsIgnored: route.keepsIgnored },
    parameters: route.parameters,
  };
}
