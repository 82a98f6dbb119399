/**
 * Takes the tests of numberings out of a large compact search. The search assumes that they pass and read nothing more,
 * and a Tester confirms that, in this worker or in a second one. If one does not, the search starts again and runs all
 * tests itself. So the number of workers affects no result.
 */

import { ObjectionError } from "../../../engine/objections/objection-error.ts";
import { stopTraits } from "../../../engine/stop.ts";
import { CONTROL } from "../../../engine/store/memory.ts";
import type { WorkerContext } from "../../../search/context.ts";
import type { AssumedReads, TestTaker } from "../renumbering/action-tests.ts";
import type { CallWithRecord } from "../renumbering/patterns.ts";
import { SecondWorker } from "./second-worker.ts";
import { sentCase, Tester } from "./tester.ts";

/** The search tests so many cases itself. A small search needs no Tester, and most failures and further reads come early. */
const OWN_TESTS = 300;

export class TestsApart implements TestTaker {
  readonly #context: WorkerContext;
  readonly #second: SecondWorker;
  #tester: Tester | null = null;
  #caseCount = 0;
  #hasFailedHere = false;
  /** The actions whose tests have read more than their first evaluation. */
  readonly #kept = new Set<number>();

  constructor(context: WorkerContext) {
    this.#context = context;
    this.#second = new SecondWorker(context.control);
  }

  keep({ instance }: CallWithRecord): void {
    this.#kept.add(instance.action.ordinal);
  }

  takes(one: CallWithRecord, assumed: AssumedReads): boolean {
    const { engine, options, reporter } = this.#context;
    if (!options.plan.usesTester || this.#kept.has(one.instance.action.ordinal)) return false;
    if (this.#caseCount++ < (options.ownTestsMax ?? OWN_TESTS)) return false;
    if (this.#tester === null) reporter.wantsTester?.();
    this.#tester ??= new Tester(engine.model, options);
    const sent = sentCase(engine, one, assumed);
    this.#hasFailedHere ||= !this.#second.offer(sent) && !this.#tester.passes(sent);
    this.expectNoFailure();
    return true;
  }

  /** Waits for all tests so far, and throws if one has failed. Returns false if time, memory or an interrupt ends the wait. */
  finish(): boolean {
    const second = this.#second;
    const { control } = this.#context;
    const mayWait = (): boolean =>
      [control[CONTROL.interrupt], control[CONTROL.stoppedBy]].every((stop) => stopTraits(stop).repeats);
    while (second.openCount > 0 && !second.hasFailed && mayWait()) second.waitBriefly();
    this.expectNoFailure();
    return second.openCount === 0;
  }

  /** Runs a search. However that ends, a failed test comes first, as it would with one worker. */
  during<Result>(search: () => Result): Result {
    try {
      return search();
    } finally {
      this.finish();
      this.#second.dismiss();
    }
  }

  expectNoFailure(): void {
    if (this.#hasFailedHere || this.#second.hasFailed)
      throw new ObjectionError({
        reason: "tester-disagrees",
        because: "a test of numberings has not confirmed what the search assumed",
      });
  }
}
