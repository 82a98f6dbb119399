/** Runs the scenarios of a configuration. A replay takes about a second, so its result is never cached. */

import { onAbort } from "../../../base/disposal.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { shellCommand } from "../../../base/os/shell.ts";
import { errorData } from "../../../check/errors/error-data.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import type { CiRow } from "../gate-text.ts";
import type { CiScenario } from "../load-config.ts";
import { inputOfError, notRun } from "../rows.ts";

/** This limit ends a spec that never returns. */
const SECONDS_MAX = 600;

export function scenarioNotRun(scenario: CiScenario, why: string | null): CiRow {
  return { ...notRun({ ...scenario, signature: scenario.name, expect: "scenario" }, why), isScenario: true };
}

export async function scenarioRow(
  scenario: CiScenario,
  secondsLeft: number,
  signal: AbortSignal,
): Promise<CiRow> {
  const row = scenarioNotRun(scenario, null);
  const file = displayPath(scenario.path);
  const thread = new SpecThread<typeof import("./scenario-thread.ts")>(
    new URL("./scenario-thread.js", import.meta.url),
  );
  const timeUp = AbortSignal.timeout(Math.ceil(1000 * Math.max(0, Math.min(SECONDS_MAX, secondsLeft))));
  using _listener = onAbort(timeUp, thread.interrupt);
  try {
    const { message, failed } = await thread.callOnce("replayScenario", file);
    if (failed === null) return { ...row, good: true, why: message };
    return { ...row, input: failed, good: false, differences: [message] };
  } catch (error) {
    if (signal.aborted) return { ...row, why: "interrupted" };
    if (timeUp.aborted) return { ...row, good: false, why: "the time limit was reached" };
    const input = inputOfError(error, file, shellCommand(["replay", file]));
    return { ...row, input, good: false, differences: [errorData(error).message] };
  }
}
