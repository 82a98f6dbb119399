/**
 * The rules for a check with `simulate`. It passes if nothing is found, and is never reported as holding. How far a
 * simulation gets may depend on the machine, so it has no expected counts, no coverage rule and no cached result.
 */
import { SIMULATED } from "../../check/options/options.ts";
import { withoutVerdict } from "../../check/simulate/outcome.ts";
import { checkReport } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { CheckConfig } from "./config.ts";

export const NOTHING_FOUND = "nothing-found";

/** Returns the check's own time limit. */
export function secondsOf({ maxSeconds, maxStates, simulate }: CheckConfig): number {
  return (
    maxSeconds ?? (simulate && maxStates === undefined ? SIMULATED.secondsMax : Number.POSITIVE_INFINITY)
  );
}

/** Whether a check is a simulation that only its states limit. A time limit would change what it does, and let it pass early. */
export function isUntimed(check: CheckConfig): boolean {
  return check.simulate === true && !Number.isFinite(secondsOf(check));
}

/** Removes the verdict of a simulation that covered its whole model. No coverage rule has ruled out a vacuous pass. */
export function withoutHolds(input: ReportInput): ReportInput {
  const { result, report } = input;
  if (result.verdict !== "holds" && result.verdict !== "holds-within") return input;
  const message = 'the model is small enough for a full search; remove "simulate" to get a verdict';
  const stopped = { by: "sample", message, growing: "" } as const;
  const undecided = withoutVerdict(result, stopped);
  return { ...input, result: undecided, report: checkReport(input.run, undecided, report, input.fullStates) };
}
