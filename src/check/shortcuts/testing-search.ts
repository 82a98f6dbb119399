/**
 * Withholds the pass of any kind of search until the spec's shortcuts are tested, unless its sources are in the record. If
 * a shortcut hides a failure, or a property has read a value that it changes (`m.hides`), the attempt gets an objection.
 * So every verdict comes from the user's own model.
 * The test follows the search, because a violation needs none. A large search gets it sooner (early-test.ts).
 */

import { orElse } from "../../base/errors.ts";
import { firstByKey } from "../../base/maps.ts";
import { after } from "../../base/os/timers.ts";
import type { Objection, SwitchedOffShortcut } from "../../engine/objections/objection.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup, type Shortcuts } from "../../report/shortcuts.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Doubt, Observation } from "../../spec/doubts.ts";
import { type HiddenRead, hiddenReadsIn } from "../../spec/shortcuts/hidden-fields.ts";
import { switchNameOf } from "../../spec/shortcuts/switch.ts";
import type { Bundle } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withoutVerdict } from "../simulate/outcome.ts";
import type { FinishedSearch } from "../simulate/state.ts";
import { EarlyTest, type RunShortcutTest } from "./early-test.ts";
import { assumedOfCopy } from "./edited-copy.ts";
import type { TestRequest, TestResult } from "./model-test.ts";
import { areRecorded } from "./record.ts";
import { requestOf, testInThreads } from "./run-test.ts";
import { describeHidden, describeRead } from "./switch-off.ts";

interface Check {
  readonly bundling: Promise<Bundle>;
  readonly options: CheckedOptions;
  readonly signal: AbortSignal | undefined;
}

const NO_TESTS: TestResult = { tests: [], jointTests: [], untested: [], hidden: [] };

interface ObservedSearch extends FinishedSearch {
  readonly observationLog: { readonly observations: readonly Observation[] };
}

export interface TestedSearch<Last> {
  /** Its `seconds` include those of the test. */
  readonly searched: Last;
  readonly objection: Objection | null;
}

/** The tests of one check. */
export class ShortcutTester {
  readonly #check: Check;
  readonly #recording: Promise<boolean>;
  #isSearching = false;

  constructor(check: Check) {
    this.#check = check;
    // Read the sources now, because the user may edit them during the search. Unreadable ones count as unknown.
    this.#recording = check.bundling.then(
      ({ inputs }) => orElse(() => areRecorded(inputs), false),
      () => false,
    );
  }

  /** Call this before a search. The result's `watch` must add to the hooks of that search. */
  begin(options: CheckedOptions): EarlyTest {
    this.#isSearching = true;
    return new EarlyTest(options, this.#test, this.#check.signal);
  }

  /** Tests the shortcuts that a search had on. */
  async finish<Last extends ObservedSearch>(
    options: CheckedOptions,
    last: Last,
    early: EarlyTest,
  ): Promise<TestedSearch<Last>> {
    const { signal } = this.#check;
    this.#isSearching = false;
    const { loadedInfo: run, found } = last;
    if (run === null) return { searched: last, objection: null };

    const isPass =
      found.failure === null && (judgementOf(found).claimsAbsence || judgementOf(found).foundNothing);
    const reads = readsOfShortcuts(last, run, isPass);
    const request = isPass && reads.length === 0 ? requestOf(run, found, options) : null;
    const began = performance.now();
    const tested =
      (await early.resultFor(found, request)) ??
      (request === null ? NO_TESTS : await this.#testInTime(run, request, secondsForTest(options, found)));
    if (tested === null) return { searched: { ...last, found: asCutShort(found, signal) }, objection: null };
    const timed = {
      ...last,
      found: { ...found, seconds: found.seconds + (performance.now() - began) / 1000 },
    };

    const shortcuts =
      reads.length > 0
        ? reads.map((one) => describeRead(run, options, one))
        : tested.hidden.slice(0, 1).flatMap((one) => describeHidden(run, options, one));
    if (shortcuts.length > 0) return { searched: timed, objection: objectionTo(shortcuts) };
    if (!isPass && options.switchedOff === undefined) return { searched: last, objection: null };
    const { tests, jointTests, untested } = tested;
    const evidence = {
      isRecorded: await this.#recording,
      tests,
      ...(jointTests.length > 0 && { jointTests }),
      untested,
      switchedOff: options.switchedOff?.shortcuts ?? [],
    };
    return { searched: { ...timed, loadedInfo: withShortcuts(run, found, evidence) }, objection: null };
  }

  async #testInTime(run: RunInfo, request: TestRequest, seconds: number | null): Promise<TestResult | null> {
    const { signal } = this.#check;
    if (seconds === null) return this.#test(run, request, signal);
    const timeUp = new AbortController();
    using _timer = after(1000 * seconds, () => timeUp.abort());
    return await this.#test(run, request, signal ? AbortSignal.any([signal, timeUp.signal]) : timeUp.signal);
  }

  readonly #test: RunShortcutTest = async (run, request, stop) => {
    const { bundling, options } = this.#check;
    if (run.shortcutsOn === undefined || options.keepsShortcuts || (await this.#recording)) return NO_TESTS;
    const limits = { workers: options.search.workers, isSearching: () => this.#isSearching, signal: stop };
    return testInThreads(run.file, await bundling, request, limits);
  };
}

function objectionTo(shortcuts: readonly SwitchedOffShortcut[]): Objection {
  const because = shortcuts
    .map(({ shortcut, hides }) => `the shortcut "${shortcut}" hides ${hides}`)
    .join("; ");
  return { reason: "hiding-shortcuts", because, shortcuts };
}

/**
 * Returns one read for each shortcut that is on, although a property can observe it. After a failure, only the failed
 * property counts: it may have failed because the shortcut gives a value another form.
 */
function readsOfShortcuts(
  { observationLog, found }: ObservedSearch,
  run: RunInfo,
  isPass: boolean,
): HiddenRead[] {
  const { shortcutsOn = [] } = run;
  const matters = (name: string): boolean =>
    isPass || found.violations.some(({ property }) => property === name);
  const reads = hiddenReadsIn(observationLog.observations).filter(
    ({ shortcut, property }) => shortcutsOn.includes(shortcut) && matters(property),
  );
  return firstByKey(reads, ({ shortcut }) => shortcut);
}

/** With several sizes, `--max-seconds` covers the whole command. Otherwise it limits only the search. */
function secondsForTest(
  { sizes, search: { secondsMax } }: CheckedOptions,
  found: SearchResult,
): number | null {
  return sizes === "several" && secondsMax !== null ? Math.max(0, secondsMax - found.seconds) : null;
}

function asCutShort(found: SearchResult, signal: AbortSignal | undefined): SearchResult {
  const by = signal?.aborted ? "interrupt" : "seconds";
  const message = `${by === "interrupt" ? "interrupted" : "stopped at --max-seconds"} while the shortcuts were being tested; no verdict`;
  return withoutVerdict(found, { by, message, growing: "" });
}

function withShortcuts(
  run: RunInfo,
  found: SearchResult,
  evidence: Omit<Shortcuts, "on" | "simplifications">,
): RunInfo {
  const { shortcutsOn: on = [], simplifications = [], shortcutMeanings: meanings } = run;
  if (on.length + simplifications.length + evidence.switchedOff.length === 0) return run;
  // Random walks can miss the failure that the test has found.
  const missed =
    judgementOf(found).foundNothing && !judgementOf(found).isComplete
      ? oneOfEachGroup(evidence.switchedOff)
      : [];
  const notes = missed
    .filter(({ readBy }) => readBy === undefined)
    .map(
      ({ shortcut, hides, command }): Doubt => ({
        kind: "shortcut",
        name: switchNameOf(shortcut),
        message: `this search found nothing, but a small model has ${hides}; run ${command} to see it`,
        location: null,
      }),
    );
  const ofCopy = evidence.isRecorded ? [] : assumedOfCopy(run);
  return {
    ...run,
    ...(ofCopy.length > 0 && { assumed: [...(run.assumed ?? []), ...ofCopy] }),
    shortcuts: { on, simplifications, ...(meanings && { meanings }), ...evidence },
    ...(notes.length > 0 && { notes: [...(run.notes ?? []), ...notes] }),
  };
}
