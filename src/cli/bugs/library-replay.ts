/** The thread program of `reproduce --real` for a bug without a model: replays its scenario on one version of the library. */

import { EXIT, UserError } from "../../base/errors.ts";
import { runReplay } from "../../check/replay/run-replay.ts";
import { requestIn } from "../../check/trace-files/replay-file.ts";
import type { DriveResult } from "../../real-code/replay/drive.ts";
import type { ReplayReport } from "../../report/formats/replay-json.ts";

/** The lines about a step that show the delivered message, and how the node changes. */
const ON_NODE = /^(received |server\[)/;

export async function replayOnLibrary(file: string, driver: string, library: string): Promise<DriveResult> {
  const request = await requestIn(file, null);
  const property = request.claim!.name!;
  const parameters = { ...request.parameters, driver };
  const { report } = await runReplay({ ...request, parameters, fullStates: false }, {}, "command");
  const steps = report.trace.slice(1).map((step, at) => ({
    step: at + 1,
    text: request.scenario.steps[at].action,
    commands: step.told.filter((line) => ON_NODE.test(line)),
  }));
  return { library, property, ...outcomeOf(report, property, library), stepCount: steps.length, steps };
}

/** A version counts as repaired only if it takes every step, and no property fails. */
function outcomeOf(
  { expected, findings }: ReplayReport,
  property: string,
  library: string,
): Pick<DriveResult, "answer" | "reason"> {
  if (expected?.met) return { answer: "reproduced", reason: `${property} is violated` };
  if (findings.length === 0)
    return { answer: "not reproduced", reason: "the library took all steps, and did not fail" };
  const [other] = findings;
  throw new UserError(
    EXIT.different,
    `${library} differs from the recorded result: ${other.property} fails at step ${other.step}`,
  );
}
