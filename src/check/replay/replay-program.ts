/** Implements `replay()`: validates the options, then replays the steps in a separate thread. */

import { wrongOption } from "../../base/errors.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { SpecThread } from "../load/spec-thread.ts";
import { policyFor, withNotes } from "../notes/conclude.ts";
import { NoteLog } from "../notes/note-log.ts";
import { inheritedIn, refuseContainer, withInherited } from "../options/inherited.ts";
import { checkOptions } from "../options/options.ts";
import { FILE_FIELDS } from "../options/tla-files.ts";
import { releaseOfCaller } from "./generated-test.ts";
import type { Replay, ReplayOptions } from "./replay-options.ts";
import { scenarioIn } from "./scenario-fields.ts";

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
  const log = new NoteLog(notePolicy);
  const { scenario, claim } = scenarioIn({ initial, steps, expect }, (message, _field, step) =>
    wrongOption(step === undefined ? message : `steps[${step}]: ${message}`),
  );
  const thread = new SpecThread<typeof import("./run-replay.ts")>(
    new URL("./run-replay.js", import.meta.url),
    { onNote: log.add },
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
    ...withNotes(report, log.notes, policyFor(report.file, notePolicy)),
    overridden: [],
    failed: report.trace.at(-1)?.failed ?? [],
  };
}
