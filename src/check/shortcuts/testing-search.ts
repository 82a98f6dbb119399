/**
 * Withholds the pass of any kind of search until the spec's shortcuts are tested, unless its sources are in the record. If
 * a shortcut hides a failure, the search is repeated without it. So every verdict comes from the user's own model.
 * It is also repeated if a property has read a value that a shortcut changes (`m.hides`).
 * The test follows the search, because a violation needs none. A large search gets it sooner (early-test.ts).
 */

import { amended, judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup, type Shortcuts } from "../../report/shortcuts/shortcuts.ts";
import type { SearchHooks, SearchResult } from "../../search/result.ts";
import type { Note, Observation } from "../../spec/notes.ts";
import { type HiddenRead, hiddenReadsIn } from "../../spec/shortcuts/hidden-fields.ts";
import { switchNameOf } from "../../spec/shortcuts/switch.ts";
import { firstByKey } from "../../util/maps.ts";
import { orElse } from "../errors.ts";
import type { Bundle } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { Searched } from "../simulate/state.ts";
import { EarlyTest, type Test } from "./early-test.ts";
import type { TestResult } from "./model-test.ts";
import { areRecorded } from "./record.ts";
import { requestOf, testInThread } from "./run-test.ts";
import { asInCheckpoint, describeHidden, describeRead, fromTheStart, switchOff } from "./switch-off.ts";

interface Check {
  readonly bundling: Promise<Bundle>;
  readonly options: CheckedOptions;
  readonly signal: AbortSignal | undefined;
}

const NO_TESTS: TestResult = { tests: [], jointTests: [], untested: [], hidden: [] };

/** `watch` adds to the hooks of an exhaustive search. */
type Search<Last> = (options: CheckedOptions, watch: (hooks: SearchHooks) => SearchHooks) => Promise<Last>;

interface Observed extends Searched {
  readonly notebook: { readonly observations: readonly Observation[] };
}

/** Returns the last search, with its options. */
export async function testingShortcuts<Last extends Observed>(
  { bundling, options: asked, signal }: Check,
  search: Search<Last>,
): Promise<Last & { readonly options: CheckedOptions }> {
  // Read the sources now, because the user may edit them during the search. Unreadable ones count as unknown.
  const recording = bundling.then(
    ({ inputs }) => orElse(() => areRecorded(inputs), false),
    () => false,
  );
  const test: Test = async (run, request, stop) =>
    run.reductionsOn === undefined || asked.keepsShortcuts || (await recording)
      ? NO_TESTS
      : testInThread(run.file, await bundling, request, stop);
  let options = await asInCheckpoint(asked);
  let seconds = 0;
  for (;;) {
    const early = new EarlyTest(options, test, signal);
    const searched = await search(options, early.watch).catch(early.cancel);
    const last = { ...searched, options };
    const { loadedInfo: run, found } = last;
    if (run === null) return last;

    const isPass =
      found.failure === null && (judgementOf(found).claimsAbsence || judgementOf(found).foundNothing);
    const reads = readsOfShortcuts(last, run, isPass);
    const request = isPass && reads.length === 0 ? requestOf(run, found, options) : null;
    const began = performance.now();
    const tested =
      (await early.resultFor(found, request)) ??
      (request === null ? NO_TESTS : await test(run, request, signal));
    if (tested === null) return { ...last, found: asInterrupted(found) };
    const spent = found.seconds + (performance.now() - began) / 1000;
    seconds += spent;

    if (reads.length > 0) {
      options = fromTheStart(
        reads.map((one) => describeRead(run, options, one)).reduce(switchOff, options),
        spent,
      );
      continue;
    }
    const [hidden] = tested.hidden;
    if (hidden !== undefined) {
      options = fromTheStart(describeHidden(run, options, hidden).reduce(switchOff, options), spent);
      continue;
    }
    if (!isPass && options.switchedOff === undefined) return last;
    const { tests, jointTests, untested } = tested;
    const switchedOff = options.switchedOff?.shortcuts ?? [];
    const evidence = {
      isRecorded: await recording,
      tests,
      ...(jointTests.length > 0 && { jointTests }),
      untested,
      switchedOff,
    };
    return { ...last, loadedInfo: withShortcuts(run, found, evidence), found: { ...found, seconds } };
  }
}

/**
 * Returns one read for each shortcut that is on, although a property can observe it. After a failure, only the failed
 * property counts: it may have failed because the shortcut gives a value another form.
 */
function readsOfShortcuts({ notebook, found }: Observed, run: RunInfo, isPass: boolean): HiddenRead[] {
  const { reductionsOn = [] } = run;
  const matters = (name: string): boolean =>
    isPass || found.violations.some(({ property }) => property === name);
  const reads = hiddenReadsIn(notebook.observations).filter(
    ({ shortcut, property }) => reductionsOn.includes(shortcut) && matters(property),
  );
  return firstByKey(reads, ({ shortcut }) => shortcut);
}

function asInterrupted(found: SearchResult): SearchResult {
  return amended(found, {
    stopped: {
      by: "interrupt",
      message: "interrupted while the shortcuts were being tested; no verdict",
      growing: "",
    },
    properties: found.properties.map((one) =>
      ["holds", "vacuous", "unreached"].includes(one.verdict) ? { ...one, verdict: "undecided" } : one,
    ),
  });
}

function withShortcuts(
  run: RunInfo,
  found: SearchResult,
  evidence: Omit<Shortcuts, "on" | "simplifications">,
): RunInfo {
  const { reductionsOn: on = [], simplifications = [] } = run;
  if (on.length + simplifications.length + evidence.switchedOff.length === 0) return run;
  // Random walks can miss the failure that the test has found.
  const missed =
    judgementOf(found).foundNothing && !judgementOf(found).isComplete
      ? oneOfEachGroup(evidence.switchedOff)
      : [];
  const notes = missed
    .filter(({ readBy }) => readBy === undefined)
    .map(
      ({ shortcut, hides, command }): Note => ({
        kind: "shortcut",
        name: switchNameOf(shortcut),
        message: `this search found nothing, but a small model has ${hides}; run ${command} to see it`,
        location: null,
      }),
    );
  return {
    ...run,
    shortcuts: { on, simplifications, ...evidence },
    ...(notes.length > 0 && { notes: [...(run.notes ?? []), ...notes] }),
  };
}
