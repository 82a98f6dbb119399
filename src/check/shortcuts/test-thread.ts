/** The thread program that tests shortcuts. It declares other models than the check, so no worker of the search can run it. */

import { orElse } from "../../base/errors.ts";
import { specScope } from "../../base/spec-scope.ts";
import { mute } from "../../sanitizer/patches/spec-console.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { type LoadedFile, openSpec } from "../load/load-spec.ts";
import type { TestRequest, TestResult } from "./model-test.ts";
import { type LimitedResult, runTask, type SearchTask } from "./searches/limited-search.ts";
import { SharedSearches } from "./searches/shared-searches.ts";
import { limitThreadMemory } from "./searches/test-memory.ts";
import { testShortcuts } from "./test-shortcuts.ts";

export interface ThreadSetup {
  readonly file: string;
  readonly bundle: BundleFile;
  /** This thread's share of the memory limit. */
  readonly bytesMax: number;
}

const opened = specScope.variable<LoadedFile | null>(null);

async function open({ file, bundle, bytesMax }: ThreadSetup): Promise<LoadedFile> {
  mute(true);
  limitThreadMemory(bytesMax);
  opened.value ??= await openSpec(file, openBundle(bundle));
  return opened.value;
}

/** Runs the whole test, and offers its searches to extra threads on this channel. */
export async function test(
  setup: ThreadSetup,
  request: TestRequest,
  channelName: string,
): Promise<TestResult> {
  const { spec, resolve, bundle } = await open(setup);
  const shared = new SharedSearches(channelName);
  try {
    const result = testShortcuts(spec, { ...request, parameters: resolve(request.parameters) }, shared);
    const untested = result.untested.map((one) => ({ ...one, because: bundle.rewrite(one.because) }));
    return { ...result, untested };
  } finally {
    shared.close();
  }
}

/**
 * Runs one search in an extra thread. Returns null after an error, and in a retired thread. There the result could depend
 * on earlier searches, for example through the order of a Set (sanitizer/reuse/identity-hashes.ts).
 */
export async function search(setup: ThreadSetup, task: SearchTask): Promise<LimitedResult | null> {
  const { spec } = await open(setup);
  const result = specScope.isRetired ? null : orElse(() => runTask(spec, task), null);
  return specScope.isRetired ? null : result;
}
