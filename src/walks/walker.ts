/**
 * One worker's part of a batch of walks. After a failure, the walks that have begun still end, and the failure with the
 * lowest number counts. So the result does not depend on the number of workers; see also walk-numbers.ts.
 *
 * The worker reports a failure at once, and again whenever it has a better route to it. So the main thread keeps the
 * failure even if this thread is terminated.
 *
 * In a continuing batch every failure counts. The worker shrinks it, tells the other workers its cause, and walks on.
 *
 * Start here to read `src/walks`, which has the random walks and the bug finder of `--simulate`, as a worker runs them. This
 * folder may not know `reduce`, or how the main thread schedules the batches.
 */
import { STOP } from "../engine/stop.ts";
import { CONTROL, STATS, statsOf } from "../engine/store/memory.ts";
import type { GuidedSearchInput, WalkBatch, WalkScope } from "./batch.ts";
import { CauseChannel } from "./causes/cause-channel.ts";
import { Coverage } from "./coverage.ts";
import { warningsOf } from "./failure-names.ts";
import { Finder } from "./finder/finder.ts";
import { LiveSubject } from "./live/live-subject.ts";
import { ModelSubject } from "./model-subject.ts";
import { PlainSubject } from "./plain/plain-subject.ts";
import { testedProperties } from "./progress/sampling.ts";
import { Random } from "./random.ts";
import { depthOfWalks, type ExaminedWalk, type WalkedModel, type WalkerSetup } from "./subject.ts";
import type { WalkedSystem, WalkTrace } from "./system.ts";
import { type Schedule, walk } from "./walk.ts";
import { WalkNumbers } from "./walk-numbers.ts";

export function walkBatch(setup: WalkerSetup, batch: WalkBatch): void {
  if (batch.finder !== undefined) return new Finder(setup, batch, batch.finder).run();
  const { driverHooks, frontEnd } = setup.given.model;
  if (driverHooks !== null) new Walker(setup, batch, new LiveSubject(setup, batch)).run();
  else if (frontEnd === null) new Walker(setup, batch, new ModelSubject(setup, batch)).run();
  else new Walker(setup, batch, new PlainSubject(setup, batch)).run();
}

class Walker<State> {
  readonly #setup: WalkerSetup;
  readonly #batch: WalkBatch;
  readonly #control: Int32Array;
  readonly #numbers: WalkNumbers;
  readonly #coverage: Coverage;
  readonly #subject: WalkedModel<State>;
  /** Null unless the batch continues after a failure. */
  readonly #channel: CauseChannel | null;

  constructor(setup: WalkerSetup, batch: WalkBatch, subject: WalkedModel<State>) {
    this.#setup = setup;
    this.#batch = batch;
    this.#control = setup.memory.control;
    this.#numbers = new WalkNumbers(setup, batch);
    this.#coverage = new Coverage(batch.seen, depthOfWalks(setup.options), setup.post);
    this.#subject = subject;
    this.#channel = batch.channel === undefined ? null : new CauseChannel(batch.channel);
    this.#coverage.report.scope = scopeOf(setup, subject);
  }

  run(): void {
    for (let number = this.#claim(); number !== null; number = this.#claim()) {
      for (const caused of this.#channel?.received() ?? []) this.#subject.learn!(caused);
      const random = new Random(this.#batch.seed, this.#batch.firstWalk + number);
      const system = this.#subject.nextSystem(random, this.#batch.firstWalk + number);
      const path = this.#walk(system, random, this.#batch.firstWalk + number);
      const stateCount = path.steps.length + 1;
      statsOf(this.#setup.memory, this.#setup.worker)[STATS.generated] += stateCount;
      const isWhole = path.failure === null && system.starts.length > 0;
      const tested = isWhole ? this.#subject.testProgress?.(path, this.#batch.firstWalk + number) : null;
      const examined = this.#examine(number, path, random);
      const failure =
        examined === null ? (path.failure ?? tested?.finding?.failure ?? null) : examined.failure;
      this.#coverage.note(number, system, path, {
        tested: tested ?? null,
        isSkipped: examined?.isSkipped ?? false,
      });
      if (failure !== null) this.#noteFailure(number, failure);
      else if (tested?.isImpatient === true) this.#askForPatience(number);
      this.#numbers.release(stateCount);
      if (failure !== null) {
        if (this.#channel === null) return this.#endAtFailure(number, { ...path, failure }, random);
        this.#continueAfterFailure(number, { ...path, failure }, random);
      }
      this.#coverage.countBefore(Math.min(this.#numbers.firstRunning, this.#numbers.firstFailed));
    }
    this.#countRemaining();
  }

  get #isStopped(): boolean {
    return this.#control[CONTROL.interrupt] !== STOP.none;
  }

  #claim(): number | null {
    const isStale = this.#coverage.isStale && this.#coverage.stepCount < this.#subject.staleStepsMax;
    if (this.#batch.endsIfStale && isStale) this.#numbers.close();
    return this.#isStopped ? null : this.#numbers.claim();
  }

  #walk(system: WalkedSystem<State>, random: Random, number: number): WalkTrace<State> {
    // The constraints of a model may exclude all its initial states.
    if (system.starts.length === 0) return { start: 0, steps: [], failure: null };
    const start = random.below(system.starts.length);
    const empty = { start, steps: [], failure: system.startFailures[start] };
    if (empty.failure !== null) return empty;
    const schedule = this.#subject.nextSchedule(random, number);
    const untilStopped: Schedule = {
      next: (walked, state) => (this.#isStopped ? null : schedule.next(walked, state)),
    };
    return walk(system, untilStopped, empty, depthOfWalks(this.#setup.options));
  }

  #examine(number: number, path: WalkTrace<State>, random: Random): ExaminedWalk | null {
    const onShrinking = (failure: string): void => {
      this.#coverage.report.shrinking = failure;
      this.#coverage.post();
    };
    // A walk after the batch's first failure does not count. A continuing batch closes at its limit.
    const mustStop = (): boolean =>
      this.#isStopped ||
      (this.#channel === null ? this.#numbers.firstFailed < number : this.#numbers.isClosed);
    return this.#subject.examine?.(path, { random, mustStop, onShrinking }) ?? null;
  }

  #noteFailure(number: number, failure: string): void {
    // While this count is not 0, a limit does not stop the workers, so a late failure still gets its trace.
    Atomics.add(this.#control, CONTROL.explored, 1);
    if (this.#channel === null) this.#numbers.noteFailure(number);
    this.#postCandidate(number, failure, null);
  }

  /** Ends the batch like a failure, so that the same walks count for any number of workers. */
  #askForPatience(number: number): void {
    this.#numbers.noteFailure(number);
    this.#coverage.report.impatientWalk = this.#batch.firstWalk + number;
    this.#coverage.post();
  }

  #postCandidate(number: number, failure: string, route: GuidedSearchInput | null): void {
    this.#coverage.report.candidate = { walk: this.#batch.firstWalk + number, failure, route };
    this.#coverage.post();
  }

  /** Counts and reports this worker's last walks, except those after the first failure. */
  #countRemaining(): void {
    this.#numbers.awaitWalksBefore(this.#coverage.lastNumber, () => this.#isStopped);
    this.#coverage.countBefore(this.#numbers.firstFailed + 1);
    this.#coverage.post();
  }

  #endAtFailure(number: number, path: WalkTrace<State>, random: Random): void {
    this.#countRemaining();
    if (this.#numbers.firstFailed === number) this.#shrink(number, path, random);
  }

  #continueAfterFailure(number: number, path: WalkTrace<State>, random: Random): void {
    const caused = this.#shrink(number, path, random).caused!;
    this.#channel!.send(caused);
    this.#subject.learn!(caused);
    // After a limit the workers end by themselves. Pairs with the addition in `#noteFailure`.
    if (!this.#numbers.isClosed) Atomics.sub(this.#control, CONTROL.explored, 1);
  }

  /** Reports each route to the failure, and returns the best. */
  #shrink(number: number, path: WalkTrace<State>, random: Random): GuidedSearchInput {
    let best!: GuidedSearchInput;
    const endAt = performance.now() + 1000 * (this.#batch.shrinkSecondsMax ?? Number.POSITIVE_INFINITY);
    this.#subject.shrink(path, {
      random,
      mustStop: () => this.#control[CONTROL.interrupt] === STOP.interrupt || performance.now() > endAt,
      onRoute: (route) => {
        best = route;
        this.#postCandidate(number, path.failure!, route);
      },
    });
    return best;
  }
}

function scopeOf(
  { given: { model }, options, keepsIgnored }: WalkerSetup,
  {
    varied,
    fixed,
    givenSizes,
    alternatives,
    undivided,
  }: Pick<WalkedModel<unknown>, "varied" | "fixed" | "givenSizes" | "alternatives" | "undivided">,
): WalkScope {
  const safety = model
    .checkedProperties(options.properties)
    .filter(({ kind, role }) => (kind === "invariant" || kind === "step") && role === undefined);
  const dropping = keepsIgnored ? [] : model.ignores.map(({ network }) => network.name);
  return {
    varied,
    fixed,
    givenSizes,
    alternatives,
    undivided,
    checked: [...new Set(safety.map(({ name }) => name))],
    warnings: warningsOf(model, options.properties).map(({ name }) => name),
    temporal: testedProperties(model, options),
    dropping: [...new Set(dropping)],
    suitsFinder:
      model.driverHooks === null &&
      model.frontEnd === null &&
      model.actions.some(({ receive }) => receive !== null),
  };
}
