/** The command that continues a search on Spark after it has stopped at a limit. */

import { shellCommand } from "../../base/os/shell.ts";
import { outlookOf } from "../../check/advice/outlook.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { givenWords } from "../../check/command-line/raw-options.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";

/** A setting with such a name may be a credential, which must not reach a log. */
const SECRET = /^[^=]*(secret|password|token|key)/i;

/** Replaces the command for a longer search, which would start again on this machine and ignore the stored states. */
export function continuedOnSpark<Run extends Pick<FinishedRun, "run" | "result">>(
  finished: Run,
  given: CommandArguments,
): Run {
  const { run, result } = finished;
  if (run.next?.longer == null) return finished;
  const limits = result.stopped?.by === "depth" ? ["max-states", "max-depth"] : ["max-states"];
  const hasSecret = (given.values.get("conf") ?? []).some((setting) => SECRET.test(setting));
  const longer = hasSecret ? null : shellCommand(["spark", given.spec!, ...givenWords(given, limits)]);
  const next = { ...run.next, longer };
  const advice = (run.advice ?? []).map((one) => (one.topic === "outlook" ? outlookOf(next, result) : one));
  return { ...finished, run: { ...run, next, advice } };
}
