/** Implements `replay()`: validates the options, then replays the steps in a separate thread. */

import { readFileSync } from "node:fs";
import { orElse, wrongOption } from "../../base/errors.ts";
import { callSite } from "../../spec/call-site.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { policyFor, withDoubts } from "../doubts/conclude.ts";
import { DoubtLog } from "../doubts/doubt-log.ts";
import { SpecThread } from "../load/spec-thread.ts";
import { inheritedIn, refuseContainer, withInherited } from "../options/inherited.ts";
import { checkOptions } from "../options/options.ts";
import { FILE_FIELDS } from "../options/tla-files.ts";
import type { Replay, ReplayOptions } from "./replay-options.ts";
import { scenarioIn } from "./scenario-fields.ts";

const TEST_HEADER = /^\s*\/\/ Written by dscheck (\d+\.\d+\.\d+):/;

const OPTIONS: readonly (keyof ReplayOptions)[] = [
  "nodes",
  "set",
  "faults",
  "initial",
  "steps",
  "expect",
  ...FILE_FIELDS,
  "library",
  "messageFields",
  "strict",
  "allowNotes",
];

/** `call` has the stack of the user's call. */
export async function replayFor(spec: string | URL, options: ReplayOptions, call: Error): Promise<Replay> {
  refuseContainer("the options of replay()", options);
  for (const name of Object.keys(options))
    if (!OPTIONS.some((known) => known === name))
      throw wrongOption(`replay() has no option ${name}${didYouMean(name, OPTIONS)}`);
  const { initial, steps, expect, nodes, set, faults, ...others } = withInherited(options, OPTIONS);
  const inherited = inheritedIn({ set, faults });
  const { files, notePolicy } = checkOptions(others, "program");
  const log = new DoubtLog(notePolicy);
  const { scenario, claim } = scenarioIn({ initial, steps, expect }, (message, _field, step) =>
    wrongOption(step === undefined ? message : `steps[${step}]: ${message}`),
  );
  const thread = new SpecThread<typeof import("./run-replay.ts")>(
    new URL("./run-replay.js", import.meta.url),
    { onDoubt: log.add },
  );
  const writtenBy = releaseOfCaller(call);
  const request = {
    ...(writtenBy && { writtenBy }),
    ...inherited,
    spec: String(spec),
    files,
    parameters: {},
    scenario,
    claim,
    source: null,
    fullStates: true,
  };
  const { report } = await thread.callOnce("runReplay", request, { nodes, set, faults }, "program");
  // `overridden` lists overridden parameters of a scenario file. `replay()` has no such file.
  return {
    ...withDoubts(report, log.notes, policyFor(report.file, notePolicy)),
    overridden: [],
    failed: report.trace.at(-1)?.failed ?? [],
  };
}

/**
 * Finds the release that generated a test (`--report vitest`). The test asserts the effects of its steps, but passes only
 * the steps to `replay()`. These may fit several models of a spec, so only the test's header shows which one it is for.
 * `call` has the stack of a call of `replay()`. A file may have several tests, so the last header before the call counts.
 */
function releaseOfCaller(call: Error): string | undefined {
  const site = callSite(call);
  if (site === null) return undefined;
  const lines = orElse(() => readFileSync(site.file, "utf8"), "").split("\n", site.line);
  return lines.flatMap((line) => TEST_HEADER.exec(line)?.[1] ?? []).at(-1);
}
