/**
 * `--simulate` looks for violations in a model that is too large to search. It runs three kinds of search:
 *
 * 1. An exhaustive search that ends at the first wide level. It gives a small model its verdict and a shortest trace.
 * 2. Random walks (search/walks), for three quarters of the time. A guided search confirms each failure that they find.
 * 3. Searches that expand a sample of each level, for the rest. Each sample is four times as large as the last, so a
 *    model of medium size is eventually searched in full.
 *
 * Only a search that has skipped no state can say that a property holds.
 */
import type { RunInfo } from "../../report/run-info.ts";
import { EXIT_BOUND, type SearchHooks, type SearchOptions, type SearchResult } from "../../search/result.ts";
import { failureName } from "../../search/walks/failure-names.ts";
import type { Candidate, ParameterValues, WalkReport } from "../../search/walks/round.ts";
import type { Violation } from "../../walk/trace.ts";
import type { GivenParameter } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type Key, keysText } from "../options/repeat-keys.ts";
import { isExhaustive, spentBudgets, withoutVerdict, withViolations } from "./outcome.ts";
import { WalkTotals } from "./totals.ts";

/** The first search ends at a level of more states than this. It is slow, because the audit tests all first evaluations. */
const NARROW_WIDTH = 100;
const WIDTH_MIN = 1_000;
const WIDENING = 4;
const WALK_SHARE = 0.75;

/** Walks and sampled levels share this time first. Each further cycle is twice as long as the last. */
const CYCLE_SECONDS = 60;

/** A guided search is short. It has a time limit only because a function of the spec may not return. */
const GUIDED_SECONDS_MIN = 60;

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

export class Simulation<Found extends Searched> {
  /** The parameters change if `--vary` finds a violation. */
  #options: CheckedOptions;
  readonly #seed: number;
  readonly #hooks: SearchHooks;
  readonly #search: Search<Found>;
  readonly #startedAt = performance.now();
  readonly #totals = new WalkTotals();
  readonly #seen = new SharedArrayBuffer(SEEN_BYTES);

  /** The search that has ended the simulation. */
  #last: Found | null = null;
  /** The widest search of levels so far. It supplies the counts if nothing is found. */
  #widest: Found | null = null;
  /** The width of the next search of levels; null if there will be none. */
  #width: number | null = WIDTH_MIN;
  #nextWalk = 0;
  #ignoreOff: SearchResult["ignoreOff"];
  #peakBytes = 0;
  readonly #violations: Violation[] = [];
  readonly #keys: Key[] = [];
  #isNotRepeated = false;
  /** The failure of a walk, until a search has confirmed or refuted it. */
  #unconfirmed: string | null = null;

  constructor(options: CheckedOptions, seed: number, hooks: SearchHooks, search: Search<Found>) {
    this.#options = options;
    this.#seed = seed;
    this.#hooks = hooks;
    this.#search = search;
  }

  async run(): Promise<Simulated<Found>> {
    if (this.#options.repeat !== undefined) await this.#repeat(this.#options.repeat);
    if (this.#last === null) await this.#searchNarrowLevels();
    for (let seconds = CYCLE_SECONDS; this.#isOpen(this.#secondsMax); seconds *= 2) {
      if (this.#width === null && !this.#canWalk) break;
      await this.#runCycle(Math.min(seconds, this.#secondsMax - this.#seconds));
    }
    return this.#result();
  }

  get #seconds(): number {
    return (performance.now() - this.#startedAt) / 1000;
  }

  get #secondsMax(): number {
    return this.#options.search.secondsMax ?? Number.POSITIVE_INFINITY;
  }

  /** --max-states also limits the states that walks visit. */
  get #stepsLeft(): number | null {
    const { statesMax } = this.#options.search;
    const { steps, walks } = this.#totals.sum;
    return statesMax === null ? null : Math.max(0, statesMax - steps - walks);
  }

  /** A TLA+ spec that depends on the order of the search cannot use the engine, which walks need. */
  get #canWalk(): boolean {
    return this.#widest?.found.inOrder === undefined && this.#stepsLeft !== 0;
  }

  #isOpen(until: number): boolean {
    return this.#last === null && this.#seconds < until;
  }

  /** Runs the searches that the keys name. If they find nothing, as after a repair, the simulation runs as usual. */
  async #repeat(keys: readonly Key[]): Promise<void> {
    let round: Found | null = null;
    for (const key of keys) if (this.#last === null) round = await this.#searchBy(key, this.#secondsMax);
    if (this.#violations.length > 0) this.#last ??= round;
    this.#isNotRepeated = this.#violations.length === 0;
  }

  async #searchNarrowLevels(): Promise<void> {
    this.#widest = await this.#searchBy({ width: WIDTH_MIN }, this.#secondsMax, { widthMax: NARROW_WIDTH });
    this.#ignoreOff = this.#widest.found.ignoreOff;
  }

  async #runCycle(seconds: number): Promise<void> {
    // Each round starts new driver processes, and levels are slow on a library. So only stale walks give way to them.
    const isFirstOnLibrary = this.#widest!.loadedInfo?.implementation !== undefined && this.#nextWalk === 0;
    if (isFirstOnLibrary) return this.#walkUntil(this.#secondsMax, true);
    const end = this.#seconds + seconds;
    const shareEnd = this.#seconds + WALK_SHARE * seconds;
    if (this.#width !== null) await this.#walkUntil(shareEnd, true);
    // Walks end early if the model seems small. The levels then get the rest of their share, and walks the last quarter.
    const levelsEnd = !this.#canWalk ? this.#secondsMax : this.#seconds < end - seconds / 2 ? shareEnd : end;
    while (this.#width !== null && this.#isOpen(levelsEnd)) await this.#sampleLevels(this.#width, levelsEnd);
    await this.#walkUntil(end, false);
  }

  async #sampleLevels(width: number, until: number): Promise<void> {
    const round = await this.#searchBy({ width }, until);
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

  async #walkUntil(until: number, endsIfStale: boolean): Promise<void> {
    while (this.#canWalk && this.#isOpen(until)) {
      const candidate = await this.#walkRound(until, endsIfStale);
      if (candidate === undefined || this.#last !== null) return;
      await this.#confirm(candidate);
    }
  }

  async #walkRound(until: number, endsIfStale: boolean): Promise<Candidate | undefined> {
    const candidates: Candidate[] = [];
    const onWalks = (report: WalkReport): void => {
      this.#totals.add(report, this.#seconds);
      this.#nextWalk += report.walks;
      this.#unconfirmed = report.shrinking ?? this.#unconfirmed;
      if (report.candidate !== undefined) candidates.push(report.candidate);
    };
    const walkRound = {
      seed: this.#seed,
      firstWalk: this.#nextWalk,
      stepsMax: this.#stepsLeft,
      endsIfStale,
      varies: this.#options.varies === true,
      known: this.#violations.map(failureName),
      seen: this.#seen,
    };
    const keepsIgnored = this.#ignoreOff !== undefined;
    const round = await this.#searchWith({ walkRound, keepsIgnored, others: "together" }, until, { onWalks });
    const [first] = candidates.sort((a, b) => a.walk - b.walk);
    const { failure, stopped } = round.found;
    if (first !== undefined) this.#nextWalk = first.walk + 1;
    else if (failure !== null) this.#last = round;
    else if (stopped !== null && (stopped.by !== "seconds" || stopped.unended !== undefined))
      this.#last = { ...round, found: withoutVerdict(this.#widest!.found, stopped) };
    return first;
  }

  async #confirm({ guide, failure, parameters }: Candidate): Promise<void> {
    const given = this.#options;
    const knownCount = this.#violations.length;
    const keepsIgnored = this.#ignoreOff !== undefined;
    this.#options = withParameters(given, parameters);
    const round = await this.#searchBy({ guide, keepsIgnored }, this.#secondsMax);
    const isConfirmed = this.#violations.length > knownCount;
    const isCutShort = round.found.stopped !== null && round.found.stopped.by !== "sample";
    this.#unconfirmed = isCutShort && !isConfirmed ? failure : null;
    if (this.#last !== null || isConfirmed) return;
    this.#options = given;
    // The failure was due to dropped messages, so later walks keep them.
    if (!keepsIgnored && round.found.ignoreOff !== undefined) this.#ignoreOff = round.found.ignoreOff;
    else
      this.#last =
        round.found.stopped?.by === "seconds"
          ? round
          : { ...round, found: unconfirmed(round.found, failure) };
  }

  /** Runs the search that a key names, records its new violations, and notes whether it ends the simulation. */
  async #searchBy(key: Key, until: number, more: Partial<SearchOptions> = {}): Promise<Found> {
    const round = await ("width" in key
      ? this.#searchWith({ sample: { width: key.width, seed: this.#seed }, ...more }, until)
      : this.#searchWith(
          { ...key, symmetry: false, workers: 1, statesMax: null, known: this.#violations.map(failureName) },
          Math.max(until, this.#seconds + GUIDED_SECONDS_MIN),
          // An interrupt ends the shrinking of a failure, but must not lose the failure.
          this.#hooks.signal?.aborted === true ? { signal: new AbortController().signal } : {},
        ));
    const isNew = (one: Violation): boolean =>
      this.#violations.every((known) => failureName(known) !== failureName(one));
    const added = round.found.violations.filter(isNew);
    this.#violations.push(...added);
    for (const { name, verdict } of round.found.properties)
      if (verdict === "reached") this.#totals.sum.reached.add(name);
    if (added.length > 0) this.#keys.push(key);
    if (this.#isFinal(round.found, "width" in key)) this.#last = round;
    if (isExhaustive(round.found)) this.#width = null;
    return round;
  }

  #isFinal({ stopped, failure, violations, bounds }: SearchResult, isOfLevels: boolean): boolean {
    if (failure !== null || stopped?.unended !== undefined) return true;
    if (violations.length > 0 && !this.#options.search.keepGoing) return true;
    if (bounds.some(({ name }) => name === EXIT_BOUND)) return true;
    switch (stopped?.by) {
      case "sample":
      case "seconds":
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
      secondsMax: until - this.#seconds,
      secondsGiven: options.search.secondsMax,
      sample: { width: 1, seed: this.#seed },
      ...changes,
    };
    const onProgress: SearchHooks["onProgress"] = (progress) =>
      this.#hooks.onProgress?.({
        ...progress,
        seconds: this.#seconds,
        ...(changes.walkRound && { walks: this.#totals.coverage(this.#widest!.found) }),
      });
    const round = await this.#search(options, { ...this.#hooks, ...hooks, onProgress }, search);
    this.#peakBytes = Math.max(this.#peakBytes, round.found.memory.peakBytes);
    return round;
  }

  #result(): Simulated<Found> {
    const round = this.#last ?? this.#widest!;
    const timed = {
      ...round.found,
      seconds: this.#seconds,
      memory: { ...round.found.memory, peakBytes: this.#peakBytes },
    };
    const hasSkipped = this.#totals.sum.walks > 0 || timed.sampled !== undefined;
    // Walks ignore a VIEW, so they can find a violation that even an exhaustive search misses.
    const hasAllViolations = this.#violations.every((known) =>
      timed.violations.some((one) => failureName(one) === failureName(known)),
    );
    if (this.#last !== null && hasAllViolations && (isExhaustive(timed) || !hasSkipped))
      return { ...round, found: timed, repeating: this.#options };
    const stopped = hasSkipped || timed.stopped?.by !== "seconds" ? NOTHING_FOUND : timed.stopped;
    const ended = this.#last === null ? withoutVerdict(timed, stopped) : timed;
    const result = withViolations(ended, this.#violations);
    const repeat = keysText(this.#keys);
    const found: SearchResult = {
      ...this.#totals.mergedInto(result),
      workers: result.inOrder === undefined ? this.#options.search.workers : 1,
      sampled: result.sampled ?? { width: WIDTH_MIN, seed: this.#seed },
      ...(this.#ignoreOff && { ignoreOff: this.#ignoreOff }),
      simulation: {
        ...this.#totals.coverage(result),
        ...(repeat !== "" && { repeat, spent: spentBudgets(result) }),
        ...(this.#unconfirmed !== null && { unconfirmed: this.#unconfirmed }),
        ...(this.#isNotRepeated && { isNotRepeated: true }),
      },
    };
    const { vary, ...given } = this.#options.given;
    return {
      ...round,
      found,
      repeating: repeat === "" ? this.#options : { ...this.#options, given: { ...given, repeat } },
    };
  }
}

function withParameters(options: CheckedOptions, values: ParameterValues): CheckedOptions {
  const parameters = new Map<string, GivenParameter>(options.parameters.map((one) => [one.name, one]));
  for (const [name, value] of Object.entries(values))
    parameters.set(name, {
      name,
      value,
      by: parameters.get(name)?.by ?? (name === "nodes" ? "nodes" : "set"),
    });
  return { ...options, varies: false, parameters: [...parameters.values()] };
}

function unconfirmed(result: SearchResult, name: string): SearchResult {
  const message = `${name} failed in a random walk, but not when the walk was repeated; the spec's functions must depend only on the state, and not on module variables. If they do so, please report this as a bug in dscheck`;
  return {
    ...result,
    verdict: "failed",
    stopped: null,
    failure: { kind: "rule", message, action: null, location: null },
  };
}
