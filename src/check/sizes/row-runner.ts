/**
 * Runs the rows of one command, in threads of this process. They share its bundle, its workers, its progress line, and its
 * limits on time and memory. The runner decides nothing; schedule.ts does.
 */

import { EXIT, UserError, writeInternalError } from "../../base/errors.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import { freeReserved } from "../../search/memory/reserved.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress, SearchResult } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import { withEarlierAttempts } from "../attempts/earlier-attempts.ts";
import { FailureProgress } from "../attempts/failure-progress.ts";
import { reachVerdict } from "../attempts/reach-verdict.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import type { Surroundings } from "../attempts/search-or-simulate.ts";
import { errorData } from "../errors/error-data.ts";
import { describeRun, explainResult } from "../explain/explain.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { SpecToCheck } from "../prepare/unloaded-spec.ts";
import type { Profile } from "../trials/questions/profile.ts";
import { Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";
import { isLarge } from "./forecast.ts";
import { Lanes, type WorkerShare } from "./lanes.ts";
import { listedRow, valuesInWords } from "./listed-row.ts";
import {
  type EndedRow,
  isRequired,
  type PlannedRow,
  type SearchedRow,
  type SizedCheck,
  skippedRow,
  stopOf,
  valuesOf,
} from "./row.ts";
import { RunningRow } from "./running-row.ts";
import { RowWorkLimit } from "./work-limit.ts";

/** A row with a limit on work gets this many seconds for each unit. That only ends a spec that never returns. */
const SECONDS_PER_WORK = 30;

/** The question declares dozens of models, and competes with the workers for the cores. */
const PROFILE_SECONDS_MAX = 60;

/** A search that begins after the time limit only reports that limit. */
const SECONDS_MIN = 0.01;

export interface RowHooks extends SearchHooks {
  /** Called for each row as soon as it is decided, if the check searches several sizes. */
  readonly onSize?: (row: SizeRow) => void;
}

export interface RowSetting extends Pick<Surroundings, "path" | "searchOnce" | "advising"> {
  readonly hooks: RowHooks;
}

/** The error of a row that was still waiting when the time ran out, or at an interrupt. */
export class NotBegun extends UserError {}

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
  readonly #announced = new Set<EndedRow>();
  readonly #explained = new Map<SearchResult, Promise<SearchResult>>();
  readonly #profiles = new Map<string, Promise<Profile | null>>();
  /** Set once a required row has stopped. Further rows need not begin only to report the same limit. */
  #lacksVerdict = false;

  constructor(spec: SpecToCheck, setting: RowSetting) {
    this.asked = spec.options;
    this.lanes = new Lanes(spec.options.search);
    this.#spec = spec;
    this.#setting = setting;
  }

  /** The time until `--max-seconds`. */
  get secondsLeft(): number {
    return (this.asked.search.secondsMax ?? Infinity) - (performance.now() - this.#began) / 1000;
  }

  get isInterrupted(): boolean {
    return this.#setting.hooks.signal?.aborted === true;
  }

  /** Whether a further row may begin. */
  get hasTime(): boolean {
    return !this.isInterrupted && this.secondsLeft > 0;
  }

  /** Begins a row as soon as a lane is free. `cancelling` ends it. */
  start(row: PlannedRow, cancelling?: AbortSignal): RunningRow {
    const running = new RunningRow(row, (self) => this.#runInLane(row, self), cancelling);
    this.#all.push(running);
    return running;
  }

  /** Runs a row that the command can do without. It is skipped if the spec or dscheck refuses it. */
  async attempt(row: PlannedRow, cancelling?: AbortSignal): Promise<EndedRow> {
    try {
      const searched = await this.start(row, cancelling).done;
      const { failure } = searched.result;
      if (failure?.kind === "internal") writeInternalError(failure.message);
      return failure === null ? searched : skippedRow(searched, failure.message);
    } catch (error) {
      const { code, message, stack } = errorData(error);
      if (code === EXIT.internal) writeInternalError(stack!);
      const parameters = valuesOf(row.options.parameters);
      return {
        role: row.role,
        parameters,
        because: message,
        ...(code !== EXIT.internal && { isRefusedBySpec: true }),
      };
    }
  }

  /** Gives a decided row to the caller, once. */
  announce(row: EndedRow): void {
    if (this.asked.sizes !== "several" || this.#announced.has(row)) return;
    this.#announced.add(row);
    this.#setting.hooks.onSize?.(listedRow(row, this.asked));
  }

  /** Returns null after an interrupt or the time limit, or if the spec does not return for other parameters. */
  profileOf({ run, options }: SizedCheck): Promise<Profile | null> {
    const { path, hooks } = this.#setting;
    return this.#profiles.getOrInsertComputed(JSON.stringify(run.parameters), async () => {
      const trials = new Trials({ path, bundling: this.#spec.bundling, options, run }, hooks.signal);
      const secondsMax = Math.max(SECONDS_MIN, Math.min(PROFILE_SECONDS_MAX, this.secondsLeft));
      return answerOr(await trials.ask("profile", null, secondsMax), null);
    });
  }

  /** Returns the result of a row with the source lines and causes of its failures. */
  explain({ run, result, last, progress }: SearchedRow): Promise<SearchResult> {
    return this.#explained.getOrInsertComputed(result, async () =>
      explainResult(run, { ...last, found: result }, await this.#spec.bundling, progress),
    );
  }

  /** Ends the rows that still run, and waits for their threads. */
  async cancelAll(): Promise<void> {
    for (const running of this.#all) running.cancel();
    await Promise.allSettled([...this.#all.map(({ done }) => done), ...this.#profiles.values()]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cancelAll();
    for (const progress of this.#progresses) progress[Symbol.dispose]();
  }

  async #runInLane(row: PlannedRow, running: RunningRow): Promise<SearchedRow> {
    const taken = this.lanes.take();
    const lane = taken instanceof Promise ? await taken : taken;
    this.#running.push(running);
    try {
      if (running.isCancelled) throw new UserError(EXIT.interrupted, "interrupted");
      if (this.#lacksVerdict) throw new NotBegun(EXIT.stopped, "the command has stopped before it");
      const searched = await this.#search(row, running, lane);
      this.#lacksVerdict ||=
        isRequired(row) && !running.isCancelled && !this.hasTime && stopOf(searched) !== undefined;
      const { workMax, ...unlimited } = row;
      return isCutAtFailure(searched) ? await this.#search(unlimited, running, lane) : searched;
    } finally {
      this.#running.splice(this.#running.indexOf(running), 1);
      lane.end();
      if (this.#all.length > 1) void freeReserved();
    }
  }

  async #search(row: PlannedRow, running: RunningRow, lane: WorkerShare): Promise<SearchedRow> {
    const { bundling, file } = this.#spec;
    const options = this.#withTimeLeft(row);
    const own = this.#hooksOf(row, running, lane);
    // The searches of a simulation have their own progress.
    const hooks = options.seed === null ? withEarlierAttempts(own, bundling) : own;
    const progress = new FailureProgress(hooks);
    this.#progresses.push(progress);
    const limit = row.workMax === undefined ? null : new RowWorkLimit(row.workMax);
    const advising = this.#advising(row, running);
    const searchOnce = limit?.searchOnce ?? this.#searchOnceOf(row);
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

  #withTimeLeft({ options, workMax }: PlannedRow): CheckedOptions {
    // The first search has the whole time. A resumed one counts it in its own way.
    if (this.#all.length === 0) return options;
    const own = options === this.asked ? null : options.search.secondsMax;
    const seconds = Math.min(this.secondsLeft, own ?? Infinity, SECONDS_PER_WORK * (workMax ?? Infinity));
    if (seconds === Infinity) return options;
    const secondsGiven = this.asked.search.secondsMax ?? seconds;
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
        ? null
        : valuesInWords({ parameters: valuesOf(row.options.parameters) }, this.asked.parameters);
    const show = (progress: Progress): void => {
      if (size === null) onProgress?.(progress);
      else onProgress?.({ ...progress, seconds: secondsBefore + progress.seconds, row: size });
    };
    return {
      ...hooks,
      signal: running.signalWith(signal),
      workersMax: () => this.lanes.workersOfRow,
      onProgress: (progress) => {
        if (row.workMax === undefined && isLarge(progress, this.asked.search.secondsMax)) lane.giveWay();
        running.noteProgress(progress);
        if ((this.#running.at(0) ?? running) === running) show(progress);
      },
    };
  }

  #advising({ role }: PlannedRow, running: RunningRow): Surroundings["advising"] {
    return (hooks, options) => {
      const advised = role === "main" ? this.#setting.advising(hooks, options) : hooks;
      const onLoaded = (loaded: unknown): void => {
        running.noteLoaded(loaded as RunInfo);
        advised.onLoaded?.(loaded);
      };
      return { ...advised, onLoaded };
    };
  }

  /** A row that stands for the ordinary search must not become that search again. */
  #searchOnceOf({ standsFor }: PlannedRow): SearchOnce | undefined {
    if (standsFor === undefined) return this.#setting.searchOnce;
    return (spec, options, hooks) => {
      if (options.plan.method !== "levels") return searchInThreads(spec, options, hooks);
      throw new UserError(EXIT.rule, options.plan.givenUp.reduce ?? "--reduce does not apply");
    };
  }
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
