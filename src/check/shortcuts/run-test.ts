/** Starts the test of a check's shortcuts, from the main thread. */

import { onAbort } from "../../base/disposal.ts";
import { EXIT, UserError } from "../../base/errors.ts";
import { isAddressSpaceLimited } from "../../base/os/address-space.ts";
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { TestRequest, TestResult } from "./model-test.ts";
import { type ExtraThread, ExtraThreads } from "./searches/extra-threads.ts";
import { SEARCH_BYTES_MAX, THREADS_MAX, threadsWithin } from "./searches/test-memory.ts";
import type { ThreadSetup } from "./test-thread.ts";

/** Returns the request that tests the claim that every selected property holds. */
export function requestForPass(run: RunInfo, { search }: CheckedOptions): TestRequest {
  const { properties, deadlock, plan, memoryBytesMax } = search;
  const checksTemporal =
    plan.method !== "reduce" && run.declared.properties.some(({ kind }) => isTemporal(kind));
  const claim = {
    properties,
    deadlock,
    symmetry: plan.symmetry,
    memoryBytesMax,
    checksTemporal,
    violations: [],
    unreached: [],
  };
  return { parameters: run.parameters, claim, states: null, isAudited: run.audited };
}

export function requestOf(run: RunInfo, found: SearchResult, options: CheckedOptions): TestRequest {
  const request = requestForPass(run, options);
  const unreached = found.properties.filter(({ verdict }) => verdict === "unreached");
  const claim = {
    ...request.claim,
    // A reduced search that has fallen back to the ordinary one may have checked a temporal property.
    checksTemporal: found.properties.some(
      ({ kind, verdict }) => isTemporal(kind) && (request.claim.checksTemporal || verdict === "holds"),
    ),
    violations: found.violations.map(({ kind, property }) => ({ kind, property })),
    unreached: found.verdict === "unreached" ? unreached.map(({ name }) => name) : [],
  };
  const hasAllStates = judgementOf(found).isComplete && found.reduce?.applied !== true;
  return { ...request, claim, states: hasAllStates ? found.states.distinct : null };
}

export interface TestLimits {
  readonly workers: number;
  /** Returns whether the check's own search still needs the workers. */
  readonly isSearching: () => boolean;
  readonly signal?: AbortSignal | undefined;
}

/** Returns null after an interrupt. */
export async function testInThreads(
  file: string,
  bundle: Bundle,
  request: TestRequest,
  { workers, isSearching, signal }: TestLimits,
): Promise<TestResult | null> {
  if (signal?.aborted === true) return null;
  // A search that cannot reserve its memory leaves a shortcut untested. So with such a limit, only one exists at a time.
  const memoryBytesMax = isAddressSpaceLimited() ? SEARCH_BYTES_MAX : request.claim.memoryBytesMax;
  const threadsMax = threadsWithin(workers, memoryBytesMax);
  // Beside a search, the test takes only the smallest share of the memory.
  const bytesMax = memoryBytesMax / (isSearching() ? THREADS_MAX : threadsMax);
  const setup = { file, bundle: bundleData(bundle), bytesMax };
  const thread = newThread();
  await using extra = new ExtraThreads(
    () => extraThread(setup),
    () => (isSearching() ? 0 : threadsMax - 1),
  );
  using _listener = onAbort(signal, thread.interrupt);
  try {
    return await thread.callOnce("test", setup, request, extra.channelName);
  } catch (error) {
    if (error instanceof UserError && error.code === EXIT.interrupted) return null;
    throw error;
  }
}

function newThread(): SpecThread<typeof import("./test-thread.ts")> {
  return new SpecThread(new URL("./test-thread.js", import.meta.url));
}

function extraThread(setup: ThreadSetup): ExtraThread {
  const thread = newThread();
  return {
    search: (task) => thread.call("search", setup, task),
    [Symbol.asyncDispose]: () => thread[Symbol.asyncDispose](),
  };
}
