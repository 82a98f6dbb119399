/**
 * One worker's part of a round of walks. Workers claim the numbers of walks from a shared counter. After a failure, the
 * walks that have begun still end, and the failure with the lowest number counts. So the result does not depend on the
 * number of workers.
 */
import { STOP } from "../../engine/stop.ts";
import { CONTROL, STATS, statsOf, total } from "../../engine/store/memory.ts";
import { WALKS } from "./control.ts";
import { Coverage } from "./coverage.ts";
import { LiveSubject } from "./live/live-subject.ts";
import { ModelSubject } from "./model-subject.ts";
import { Random } from "./random.ts";
import type { Candidate, WalkRound } from "./round.ts";
import { depthOfWalks, type Subject, type WalkerSetup } from "./subject.ts";
import type { Path, WalkedSystem } from "./system.ts";
import { type Schedule, walk } from "./walk.ts";

/** The shrinker has its own limit on steps. This limit applies only to specs with slow steps. */
const SHRINK_MS_MAX = 20_000;

export function walkRound(setup: WalkerSetup, round: WalkRound): void {
  if (setup.given.model.driverHooks === null) new Walker(setup, round, new ModelSubject(setup, round)).run();
  else new Walker(setup, round, new LiveSubject(setup, round)).run();
}

class Walker<State> {
  readonly #setup: WalkerSetup;
  readonly #round: WalkRound;
  readonly #control: Int32Array;
  readonly #coverage: Coverage;
  readonly #subject: Subject<State>;

  constructor(setup: WalkerSetup, round: WalkRound, subject: Subject<State>) {
    this.#setup = setup;
    this.#round = round;
    this.#control = setup.memory.control;
    this.#coverage = new Coverage(round.seen, setup.post);
    this.#subject = subject;
    for (const [name, values] of subject.varied) this.#coverage.report.varied.set(name, values);
  }

  run(): void {
    const { seed, firstWalk } = this.#round;
    while (this.#isOpen() && !this.#isDismissed()) {
      // The counter only hands out numbers; no other memory access pairs with it.
      const claimed = Atomics.add(this.#control, WALKS.claimed, 1);
      const random = new Random(seed, firstWalk + claimed);
      const system = this.#subject.nextSystem(random);
      if (system.starts.length === 0) continue;
      const path = this.#walk(system, random);
      statsOf(this.#setup.memory, this.#setup.worker)[STATS.generated] += path.steps.length + 1;
      this.#coverage.note(system, path);
      if (path.failure !== null && this.#isFirstFailure(claimed)) {
        this.#coverage.report.shrinking = path.failure;
        this.#coverage.post();
        this.#coverage.report.candidate = this.#candidate(path, claimed, random);
      }
    }
    this.#coverage.post();
  }

  #isOpen(): boolean {
    const control = this.#control;
    const { stepsMax, endsIfStale } = this.#round;
    const isSpent = stepsMax !== null && total(this.#setup.memory, STATS.generated) >= stepsMax;
    const isStale = this.#coverage.isStale && this.#coverage.stepCount < this.#subject.staleStepsMax;
    // Pairs with the load below in the other workers.
    if (isSpent || (endsIfStale && isStale)) Atomics.store(control, WALKS.isClosed, 1);
    return Atomics.load(control, WALKS.isClosed) === 0 && control[CONTROL.interrupt] === STOP.none;
  }

  #isDismissed(): boolean {
    // Pairs with the store in search.ts.
    const kept = Atomics.load(this.#control, WALKS.workersKept);
    return kept !== 0 && this.#setup.worker >= kept;
  }

  #walk(system: WalkedSystem<State>, random: Random): Path<State> {
    const start = random.below(system.starts.length);
    const empty = { start, steps: [], failure: system.startFailures[start] };
    if (empty.failure !== null) return empty;
    const schedule = this.#subject.nextSchedule(random);
    const untilStopped: Schedule = {
      next: (walked, state) =>
        this.#control[CONTROL.interrupt] === STOP.none ? schedule.next(walked, state) : null,
    };
    return walk(system, untilStopped, empty, depthOfWalks(this.#setup.options));
  }

  /** Closes the round. Returns whether no walk with a lower number has failed so far. */
  #isFirstFailure(claimed: number): boolean {
    const control = this.#control;
    // Pairs with the load in `#isOpen`.
    Atomics.store(control, WALKS.isClosed, 1);
    // From here on, a limit does not stop the workers, so a late failure is not lost.
    control[CONTROL.explored] = 1;
    for (let first = 0; first === 0 || first > claimed; ) {
      // Pairs with the same call in other workers, and with the load in `#candidate`.
      const found = Atomics.compareExchange(control, WALKS.failed, first, claimed + 1);
      if (found === first) return true;
      first = found;
    }
    return false;
  }

  #candidate(path: Path<State>, claimed: number, random: Random): Candidate {
    const control = this.#control;
    const endAt = performance.now() + SHRINK_MS_MAX;
    const mustStop = (): boolean =>
      Atomics.load(control, WALKS.failed) !== claimed + 1 ||
      control[CONTROL.interrupt] === STOP.interrupt ||
      performance.now() > endAt;
    const shrunk = this.#subject.shrunk(path, random, mustStop);
    return { walk: this.#round.firstWalk + claimed, failure: path.failure!, ...shrunk };
  }
}
