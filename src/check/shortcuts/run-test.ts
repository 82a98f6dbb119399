/** Starts the test of a check's shortcuts, from the main thread. */

import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import { EXIT, UserError } from "../errors.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { TestRequest, TestResult } from "./model-test.ts";

/** Returns the request that tests the claim that every selected property holds. */
export function requestForPass(run: RunInfo, { search }: CheckedOptions): TestRequest {
  const { properties, deadlock, symmetry, memoryBytesMax } = search;
  const checksTemporal =
    search.kind.name !== "reduced" && run.declared.properties.some(({ kind }) => isTemporal(kind));
  const claim = {
    properties,
    deadlock,
    symmetry,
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

/** Returns null after an interrupt. */
export async function testInThread(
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
