/** The thread program that tests shortcuts. It declares other models than the check, so no worker of the search can run it. */
import { mute } from "../../guard/patches/spec-console.ts";
import { type BundleFile, openBundle } from "../load/bundle.ts";
import { openSpec } from "../load/load-spec.ts";
import type { TestRequest, TestResult } from "./model-test.ts";
import { testShortcuts } from "./test-shortcuts.ts";

export async function test(file: string, bundle: BundleFile, request: TestRequest): Promise<TestResult> {
  mute(true);
  const loaded = await openSpec(file, openBundle(bundle));
  const result = testShortcuts(loaded.spec, { ...request, parameters: loaded.resolve(request.parameters) });
  const untested = result.untested.map((one) => ({ ...one, because: loaded.bundle.rewrite(one.because) }));
  return { ...result, untested };
}
