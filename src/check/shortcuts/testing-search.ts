/**
 * Withholds the pass of any kind of search until the spec's shortcuts are tested, unless its sources are in the record. If
 * a shortcut hides a failure, the search is repeated without it. So every verdict comes from the user's own model.
 * The test follows the search, because a violation needs none.
 */
import { claimsAbsence } from "../../report/assumptions.ts";
import { isComplete, type RunInfo } from "../../report/run-info.ts";
import type { Shortcuts } from "../../report/shortcuts/shortcuts.ts";
import type { SearchResult } from "../../search/result.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { Note } from "../../spec/notes.ts";
import { switchNameOf } from "../../spec/shortcuts/switch.ts";
import { EXIT, orElse, UserError } from "../errors.ts";
import { foundNothing } from "../exit-code.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { Searched } from "../simulate/state.ts";
import { areRecorded } from "./record.ts";
import { asInCheckpoint, describeHidden, fromTheStart, switchOff } from "./switch-off.ts";
import type { TestRequest, TestResult } from "./test-shortcuts.ts";

interface Check {
  readonly bundling: Promise<Bundle>;
  readonly options: CheckedOptions;
  readonly signal: AbortSignal | undefined;
}

const NO_TESTS: TestResult = { tests: [], untested: [], hidden: [] };

/** Returns the last search, with its options. */
export async function testingShortcuts<Last extends Searched>(
  { bundling, options: asked, signal }: Check,
  search: (options: CheckedOptions) => Promise<Last>,
): Promise<Last & { readonly options: CheckedOptions }> {
  // Read the sources now, because the user may edit them during the search. Unreadable ones count as unknown.
  const recording = bundling.then(
    ({ inputs }) => orElse(() => areRecorded(inputs), false),
    () => false,
  );
  let options = await asInCheckpoint(asked);
  let seconds = 0;
  for (;;) {
    const last = { ...(await search(options)), options };
    const { loadedInfo: run, found } = last;
    const isPass = found.failure === null && (claimsAbsence(found) || foundNothing(found));
    if (run === null || !(isPass || options.switchedOff)) return last;

    const isRecorded = await recording;
    const needsTest = isPass && !isRecorded && run.reductionsOn && !options.keepsShortcuts;
    const began = performance.now();
    const tested = needsTest
      ? await testInThread(run.file, await bundling, requestOf(run, found, options), signal)
      : NO_TESTS;
    if (tested === null) return { ...last, found: asInterrupted(found) };
    const spent = found.seconds + (performance.now() - began) / 1000;
    seconds += spent;

    const [hidden] = tested.hidden;
    if (hidden === undefined) {
      const { tests, untested } = tested;
      const evidence = { isRecorded, tests, untested, switchedOff: options.switchedOff?.shortcuts ?? [] };
      return { ...last, loadedInfo: withShortcuts(run, found, evidence), found: { ...found, seconds } };
    }
    options = fromTheStart(switchOff(options, describeHidden(run, options, hidden)), spent);
  }
}

function requestOf(run: RunInfo, found: SearchResult, { search }: CheckedOptions): TestRequest {
  const { properties, deadlock, symmetry, memoryBytesMax } = search;
  const unreached = found.properties.filter(({ verdict }) => verdict === "unreached");
  const claim = {
    properties,
    deadlock,
    symmetry,
    memoryBytesMax,
    checksTemporal: search.kind.name !== "reduced" && found.properties.some(({ kind }) => isTemporal(kind)),
    violations: found.violations.map(({ kind, property }) => ({ kind, property })),
    unreached: found.verdict === "unreached" ? unreached.map(({ name }) => name) : [],
  };
  const hasAllStates = isComplete(found) && found.reduce?.applied !== true;
  const states = hasAllStates ? found.states.distinct : null;
  return { parameters: run.parameters, claim, states, isAudited: run.audited };
}

/** Returns null after an interrupt. */
async function testInThread(
  file: string,
  bundle: Bundle,
  request: TestRequest,
  signal: AbortSignal | undefined,
): Promise<TestResult | null> {
  if (signal?.aborted === true) return null;
  const thread = new SpecThread<typeof import("./test-thread.ts")>(
    new URL("./test-thread.js", import.meta.url),
  );
  signal?.addEventListener("abort", thread.interrupt);
  try {
    return await thread.callOnce("test", file, bundleData(bundle), request);
  } catch (error) {
    if (error instanceof UserError && error.code === EXIT.interrupted) return null;
    throw error;
  } finally {
    signal?.removeEventListener("abort", thread.interrupt);
  }
}

function asInterrupted(found: SearchResult): SearchResult {
  return {
    ...found,
    verdict: found.violations.length > 0 ? found.verdict : "stopped",
    stopped: {
      by: "interrupt",
      message: "interrupted while the shortcuts were being tested; no verdict",
      growing: "",
    },
    properties: found.properties.map((one) =>
      ["holds", "vacuous", "unreached"].includes(one.verdict) ? { ...one, verdict: "undecided" } : one,
    ),
  };
}

function withShortcuts(
  run: RunInfo,
  found: SearchResult,
  evidence: Omit<Shortcuts, "on" | "simplifications">,
): RunInfo {
  const { reductionsOn: on = [], simplifications = [] } = run;
  if (on.length + simplifications.length + evidence.switchedOff.length === 0) return run;
  // Random walks can miss the failure that the test has found.
  const missed = foundNothing(found) && !isComplete(found) ? evidence.switchedOff : [];
  const notes = missed.map(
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
