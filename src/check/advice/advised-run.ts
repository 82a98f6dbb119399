/** Collects the facts that advice needs, and adds the advice to the description of a run. */

import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { isMet } from "../errors/exit-code.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { adviceFor } from "./advice.ts";
import type { AdvisedCheck } from "./advised-check.ts";
import { restoredBudgets } from "./after-failure.ts";
import { obstaclesOf } from "./after-stop.ts";
import { diffCommand } from "./diff-command.ts";
import { nextCommands } from "./next-commands.ts";

const QUESTION_SECONDS_MAX = 10;

export async function advisedRun(
  check: Omit<AdvisedCheck, "diff" | "next">,
  bundle: Bundle,
  signal: AbortSignal | undefined,
): Promise<RunInfo> {
  const { run, result, options, repeating } = check;
  // A check that expects the violation is no request to repair it, and each model of a library would start its driver.
  const isExpected = options.expect !== null && isMet(options.expect, judgementOf(result));
  const wantsDiff = options.advisesRepair === true && !isExpected && run.implementation === undefined;
  const asked = { run, options: repeating, bundle: bundleData(bundle), signal };
  const preferred = Object.entries(restoredBudgets(check)).filter(([name]) => run.parameters[name] === 0);
  const diff = wantsDiff
    ? await diffCommand({ ...asked, secondsMax: QUESTION_SECONDS_MAX }, result, Object.fromEntries(preferred))
    : null;
  const next = nextCommands(run, result, options, bundle.readers.length > 0);
  const obstacles = obstaclesOf(check);
  const advice = adviceFor({ ...check, diff, next });
  return { ...run, ...(next && { next }), ...(obstacles && { obstacles }), advice };
}
