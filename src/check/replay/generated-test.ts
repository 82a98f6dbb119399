/**
 * Finds the release that generated a test (`--report vitest`). The test asserts the effects of its steps, but passes only
 * the steps to `replay()`. These may fit several models of a spec, so only the test's header shows which one it is for.
 */
import { readFileSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { callSite } from "../../spec/call-site.ts";

const HEADER = /^\s*\/\/ Written by dscheck (\d+\.\d+\.\d+):/;

/** `call` has the stack of a call of `replay()`. A file may have several tests, so the last header before the call counts. */
export function releaseOfCaller(call: Error): string | undefined {
  const site = callSite(call);
  if (site === null) return undefined;
  const lines = orElse(() => readFileSync(site.file, "utf8"), "").split("\n", site.line);
  return lines.flatMap((line) => HEADER.exec(line)?.[1] ?? []).at(-1);
}
