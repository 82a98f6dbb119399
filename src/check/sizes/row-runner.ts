/**
 * Runs the rows of one command, in threads of this process. They share its bundle, its workers, its progress line, and its
 * limits on time and memory. Only the runner reads the clock and the memory. It chooses no row; schedule.ts does.
 */

import { EXIT, UserError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import { freeReserved } from "../../search/memory/reserved.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress, SearchResult } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import { withAdvice } from "../advice/advising.ts";
import { FailureProgress } from "../attempts/failure-progress.ts";
import { reachVerdict } from "../attempts/reach-verdict.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import type { Surroundings } from "../attempts/search-or-simulate.ts";
import { errorData } from "../errors/error-data.ts";
import { describeRun, explainResult } from "../explain/explain.ts";
import { bundleData } from "../load/bundle.ts";
import { decisive } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { SpecToCheck } from "../prepare/unloaded-spec.ts";
import { ask, NO_MEMORY } from "../questions/ask.ts";
import type { Profile } from "../questions/profile.ts";
import { isLarge } from "./forecast.ts";
import { Lanes, type WorkerShare } from "./lanes.ts";
import { completeSpendsOf, listedRow, listedSteps, valuesInWords } from "./listed-row.ts";
import {
  type EndedRow,
  hasAnyRounds,
  holds,
  type PlannedRow,
  type SearchedRow,
  type SizedCheck,
  type SkippedRow,
  stopOf,
  valuesOf,
} from "./row.ts";
import { rowOptions } from "./row-options.ts";
import { RunningRow } from "./running-row.ts";
import { RowWorkLimit } from "./work-limit.ts";

/** This limit ends a spec that never returns for other parameters. */
const PROFILE_SECONDS_MAX = 600;

/** A search that begins after the time limit only reports that limit. */
const SECONDS_MIN = 0.01;

export interface RowHooks extends SearchHooks {
  /** Called for each smaller size that holds, if the main size is too large for the ordinary search. */
  readonly onSize?: (row: SizeRow) => void;
}

export interface RowSetting extends Pick<Surroundings, "path" | "searchOnce"> {
  readonly hooks: RowHooks;
}

/** The error of a row that was still waiting when the time ran out, or at an interrupt. */
class NotBegun extends UserError {}

/** How time, memory or an interrupt has ended a row. */
export type Shortage = Pick<NonNullable<SearchResult["stopped"]>, "by" | "message">;

/** The parts of the runner with which rows are chosen. A test can give recorded results. */
export type RowSource = Pick<RowRunner, "asked" | "attempt" | "profileOf" | "announce">;

export class RowRunner {
  readonly asked: CheckedOptions;
  readonly lanes: Lanes;
  readonly #spec: SpecToCheck;
  readonly #setting: RowSetting;
  readonly #began = performance.now();
  /** In the order in which they have begun. The progress line shows the first. */
  readonly #running: RunningRow[] = [];
  readonly #all: RunningRow[] = [];
  readonly #progresses: FailureProgress[] = [];
  readonly #explained = new Map<SearchResult, Promise<SearchResult>>();
  readonly #profiles = new Map<string, Promise<Profile | null>>();
  readonly #ending = new AbortController();
  /** By the row's options: the number of its steps that are announced. */
  readonly #stepCounts = new Map<CheckedOptions, number>();
  #outOfReach: string | undefined;
  #obstacle = "";
  #shortage: Shortage | null = null;
  #hasEndedRow = false;

  constructor(spec: SpecToCheck, setting: RowSetting) {
    this.asked = spec.options;
    this.lanes = new Lanes(spec.options.search);
    this.#spec = spec;
    this.#setting = setting;
  }

  /** The first shortage. With one, the command cannot pass. */
  get shortage(): Shortage | null {
    return this.#setting.hooks.signal?.aborted ? { by: "interrupt", message: "interrupted" } : this.#shortage;
  }

  /** The sentence on the code that rules out a faster method for a main size that is out of reach, or "". */
  get obstacle(): string {
    return this.#obstacle;
  }

  get #secondsLeft(): number {
    return (this.asked.search.secondsMax ?? Infinity) - (performance.now() - this.#began) / 1000;
  }

  /** Begins a row as soon as a lane is free. `cancelling` ends it. */
  start(row: PlannedRow, cancelling?: AbortSignal): RunningRow {
    const running = new RunningRow(row, (self) => this.#runInLane(row, self), cancelling);
    this.#all.push(running);
    return running;
  }

  /** Runs a row. It is skipped if it cannot begin: the spec refuses its options, or the command has stopped. */
  async attempt(row: PlannedRow, cancelling?: AbortSignal): Promise<EndedRow> {
    return this.start(row, cancelling).done.catch((error) => skippedFor(row, error));
  }

  /** Gives the caller a row that holds, because the verdict may be far off. */
  announce(row: SearchedRow): void {
    this.#announceSteps(row, row.run, completeSpendsOf(row));
    if (this.asked.sizes === "several" && holds(row))
      this.#setting.hooks.onSize?.(listedRow(row, this.asked));
  }

  /** Adds a lasting line to the progress. `obstacle` names the code that rules out a faster method, or is empty. */
  async noteOutOfReach(sentences: readonly string[], obstacle: string): Promise<void> {
    this.#obstacle = (await this.#spec.bundling).rewrite(obstacle);
    const all = [
      "The main size may be out of reach, but its search continues.",
      ...sentences,
      this.#obstacle,
    ];
    this.#outOfReach = all.join(" ").trimEnd();
  }

  #announceSteps(row: PlannedRow, run: RunInfo, completeSpends: number): void {
    const steps = listedSteps(row, run, completeSpends, this.asked);
    for (const step of steps.slice(this.#stepCounts.get(row.options))) {
      this.#stepCounts.set(row.options, steps.indexOf(step) + 1);
      if (this.asked.sizes === "several") this.#setting.hooks.onSize?.(step);
    }
  }

  /** Returns null after a shortage. */
  profileOf(size: SizedCheck): Promise<Profile | null> {
    return this.#profiles.getOrInsertComputed(JSON.stringify(size.run.parameters), () => this.#profile(size));
  }

  /** Returns the result of a row with the source lines and causes of its failures. */
  explain({ run, result, last, progress }: SearchedRow): Promise<SearchResult> {
    return this.#explained.getOrInsertComputed(result, async () =>
      explainResult(run, { ...last, found: result }, await this.#spec.bundling, progress),
    );
  }

  /** Ends the rows that still run, and waits for their threads. */
  async cancelAll(): Promise<void> {
    this.#ending.abort();
    for (const running of this.#all) running.cancel();
    await Promise.allSettled([...this.#all.map(({ done }) => done), ...this.#profiles.values()]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cancelAll();
    for (const progress of this.#progresses) progress[Symbol.dispose]();
  }

  async #profile({ run, options }: SizedCheck): Promise<Profile | null> {
    const { hooks } = this.#setting;
    const signal = AbortSignal.any([this.#ending.signal, hooks.signal ?? []].flat());
    const bundle = bundleData(await this.#spec.bundling);
    const secondsMax = Math.max(SECONDS_MIN, Math.min(PROFILE_SECONDS_MAX, this.#secondsLeft));
    const tried = await ask({ bundle, options, run, signal, secondsMax }, "profile", null);
    if (tried.outcome === "answered") return tried.answer;
    if (signal.aborted) return null;
    if (tried.outcome === "refused") throw new UserError(EXIT.spec, `in another size: ${tried.because}`);
    const lacksMemory = tried === NO_MEMORY;
    const why = lacksMemory ? "--max-memory leaves no room" : "model() has not returned in time";
    this.#shortage ??= { by: lacksMemory ? "memory" : "seconds", message: `${why} for the other sizes` };
    return null;
  }

  async #runInLane(row: PlannedRow, running: RunningRow): Promise<SearchedRow> {
    const taken = this.lanes.take();
    const lane = taken instanceof Promise ? await taken : taken;
    this.#running.push(running);
    try {
      if (running.isCancelled) throw new UserError(EXIT.interrupted, "interrupted");
      this.#expectTime();
      const searched = await this.#search(row, running, lane);
      // An error may be due to a fault that the audit would name.
      const isUnclear = isCutAtFailure(searched) || (row.claimsNothing && searched.result.failure !== null);
      const last = isUnclear ? await this.#search(withoutLimits(row), running, lane) : searched;
      if (!running.isCancelled) this.#noteStop(last);
      return last;
    } finally {
      this.#running.splice(this.#running.indexOf(running), 1);
      lane.end();
      if (this.#all.length > 1) void freeReserved();
    }
  }

  /** The first search always begins, so that there is a report. */
  #expectTime(): void {
    const by = this.shortage?.by;
    const hasStopped = this.#secondsLeft <= 0 || by === "seconds" || by === "interrupt";
    if (!hasStopped || !this.#hasEndedRow) return;
    this.#shortage ??= { by: "seconds", message: `stopped at --max-seconds ${this.asked.search.secondsMax}` };
    throw new NotBegun(EXIT.stopped, "the command has stopped before it");
  }

  #noteStop(row: SearchedRow): void {
    this.#hasEndedRow = true;
    const by = stopOf(row);
    if (by === "seconds" || by === "memory" || by === "capacity") this.#shortage ??= row.result.stopped;
  }

  async #search(row: PlannedRow, running: RunningRow, lane: WorkerShare): Promise<SearchedRow> {
    const { bundling, file } = this.#spec;
    const options = this.#withTimeLeft(row);
    const hooks = this.#hooksOf(row, running, lane);
    const progress = new FailureProgress(hooks);
    this.#progresses.push(progress);
    const limit =
      row.workMax === undefined
        ? null
        : new RowWorkLimit(row.workMax, hasAnyRounds(options.parameters), row.standsFor && withoutLevels);
    const advising = this.#advising(row, running);
    const searchOnce = limit?.searchOnce ?? (row.standsFor ? withoutLevels : this.#setting.searchOnce);
    const { path } = this.#setting;
    const last = await reachVerdict(
      { file, bundling, options },
      { path, hooks, progress, searchOnce, advising },
    );
    // A printed command has the user's own limit on time.
    const given = { ...last.repeating.given, maxSeconds: this.asked.given.maxSeconds };
    const repeating = row.role === "main" ? last.repeating : { ...last.repeating, given };
    const described = describeRun(file, { ...last, repeating }, await bundling);
    const run = { ...described, limits: { ...described.limits, seconds: this.asked.search.secondsMax } };
    return {
      ...row,
      run,
      result: last.found,
      last: { ...last, repeating },
      progress,
      work: limit?.spent ?? 0,
    };
  }

  #withTimeLeft({ options }: PlannedRow): CheckedOptions {
    // The first search has the whole time. A resumed one counts it in its own way.
    if (this.#all.length === 0) return options;
    const [seconds, secondsGiven] = [this.#secondsLeft, this.asked.search.secondsMax];
    if (secondsGiven === null) return options;
    return {
      ...options,
      search: { ...options.search, secondsMax: Math.max(SECONDS_MIN, seconds), secondsGiven },
    };
  }

  #hooksOf(row: PlannedRow, running: RunningRow, lane: WorkerShare): SearchHooks {
    const { onSize, signal, onProgress, ...hooks } = this.#setting.hooks;
    const secondsBefore = (performance.now() - this.#began) / 1000;
    const size =
      row.role === "main"
        ? "main size"
        : valuesInWords({ parameters: valuesOf(row.options.parameters) }, this.asked.parameters);
    const show = (own: Progress): void => {
      const progress = this.#outOfReach === undefined ? own : { ...own, advice: this.#outOfReach };
      if (this.asked.sizes !== "several") onProgress?.(progress);
      else onProgress?.({ ...progress, seconds: secondsBefore + progress.seconds, row: size });
    };
    return {
      ...hooks,
      signal: running.signalWith(signal),
      workersMax: () => this.lanes.workersOfRow,
      onProgress: (progress) => {
        if (isLong(row, progress)) lane.giveWay();
        running.noteProgress(progress);
        const { completeSpends } = progress;
        if (completeSpends !== undefined)
          void running.loaded.then((run) => run && this.#announceSteps(row, run, completeSpends));
        if ((this.#running.at(0) ?? running) === running) show(progress);
      },
    };
  }

  #advising({ role }: PlannedRow, running: RunningRow): Surroundings["advising"] {
    return (hooks, options) => {
      const advised = role === "main" ? withAdvice(hooks, options, this.#spec.bundling) : hooks;
      const onLoaded = (loaded: unknown): void => {
        running.noteLoaded(loaded as RunInfo);
        advised.onLoaded?.(loaded);
      };
      return { ...advised, onLoaded };
    };
  }
}

/** A row that stands for the ordinary search must not become that search again. */
const withoutLevels: SearchOnce = (spec, options, hooks) => {
  if (options.plan.method !== "levels") return searchInThreads(spec, options, hooks);
  throw new UserError(EXIT.rule, options.plan.givenUp.reduce ?? "--reduce does not apply");
};

/** A row with a higher limit on its work must not keep a cheap one waiting. */
const SHORT_WORK_MAX = 20;

function isLong({ workMax, claimsNothing }: PlannedRow, progress: Progress): boolean {
  const mayBeLong = workMax === undefined || (workMax > SHORT_WORK_MAX && !claimsNothing);
  return mayBeLong && (isLarge(progress) || progress.countsCases === true);
}

/** These rows try another method, which may refuse a correct spec. */
const OF_OTHER_METHOD: readonly SizeRow["role"][] = ["reduced", "bug-finder", "progress"];

/** Throws unless the error says that the command has stopped, or that the spec does not accept the row's options. */
export function skippedFor({ role, name, options }: PlannedRow, error: unknown): SkippedRow {
  const { code, message, place } = errorData(error);
  const parameters = valuesOf(options.parameters);
  const isRefusedBySpec =
    code === EXIT.assumption ||
    code === EXIT.option ||
    (code === EXIT.rule && OF_OTHER_METHOD.includes(role));
  if (!isRefusedBySpec && !(error instanceof NotBegun) && code !== EXIT.interrupted) {
    if (code === EXIT.internal || role === "main") throw error;
    throw new UserError(code, `with ${valuesInWords({ parameters }, [])}: ${message}`, place);
  }
  return {
    role,
    ...(name !== undefined && { name }),
    parameters,
    because: message,
    ...(isRefusedBySpec && { isRefusedBySpec }),
  };
}

/** Returns the row as its printed command searches it. */
function withoutLimits({ workMax, claimsNothing, options, ...row }: PlannedRow): PlannedRow {
  const { search, ...whole } = rowOptions(options, "support", decisive(options.given));
  return { ...row, options: { ...whole, search: { ...search, plan: options.search.plan } } };
}

/** Whether the limit on work has come within the level of a failure. The row's command would complete that level. */
function isCutAtFailure({
  workMax,
  options,
  result: { stopped, violations, unconfirmed },
}: SearchedRow): boolean {
  const hasFailed = violations.length > 0 || unconfirmed !== undefined;
  return workMax !== undefined && stopped?.by === "states" && hasFailed && !options.search.keepGoing;
}
