/** A scenario or a recorded trace in place of the first spec of `diff`. It names that spec, its parameters and its failure. */

import { extname } from "node:path";
import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import type { KnownTrace } from "../../../changes/diff/repair/known-trace.ts";
import type { VersionUnderTest } from "../../../changes/diff/repair/subject.ts";
import type { CommandArguments } from "../../../check/command-line/arguments.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import type { ParameterValue } from "../../../spec/parameters.ts";

const EXTENSIONS = [".yaml", ".yml", ".json"];

export interface GivenScenario {
  readonly file: string;
  readonly spec: string;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
}

export function hasScenario({ command, specs: [first = ""] }: CommandArguments): boolean {
  return command === "diff" && EXTENSIONS.includes(extname(first).toLowerCase());
}

export async function scenarioIn(given: CommandArguments): Promise<GivenScenario | null> {
  if (!hasScenario(given)) return null;
  const [file] = given.specs;
  return { file, ...(await replayThread().callOnce("modelOfFile", file)) };
}

/** Replays the scenario on the old version. Throws a UserError unless it ends in a failure, and in the one that it expects. */
export async function traceOfScenario({ file }: GivenScenario, bug: VersionUnderTest): Promise<KnownTrace> {
  const { call, source, label } = bug.thread;
  const remedy = `the scenario must fail in ${label}, so give the unrepaired spec and its parameters`;
  const { values } = await call("declare", bug.parameters);
  const { ending, report } = await replayThread()
    .callOnce("replayOn", file, { spec: source.path, parameters: values })
    .catch((error: unknown) => {
      // For `diff`, the code of an impossible step would say that the repair fails.
      if (!(error instanceof UserError) || error.code !== EXIT.different) throw error;
      throw wrongOption(`${error.message.split("\n")[0].replace(/[.:]$/, "")}; ${remedy}`);
    });
  if (ending.kind === "scenario") throw wrongOption(`${file}: nothing fails at the last step; ${remedy}`);
  const { expected } = report;
  // A regression check expects that the repaired spec holds.
  if (expected?.met === false && !/^(holds|reached)/.test(expected.outcome))
    throw wrongOption(
      `${file}: expected ${expected.outcome}, but the steps end in a failure of ${ending.property}; ${remedy}`,
    );
  return { scenario: file, failure: ending };
}

function replayThread() {
  return new SpecThread<typeof import("../../../check/trace-files/replay-file.ts")>(
    new URL("../../../check/trace-files/replay-file.js", import.meta.url),
  );
}
