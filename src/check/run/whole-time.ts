/** Makes the time of a report cover all work for it: the loading, the search, its advice and the type check. */
import { timeOf } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";

export interface TimedRun extends Pick<ReportInput, "result" | "report"> {
  /** The time of the earlier commands whose search this one has continued. */
  readonly earlierSeconds: number;
}

/** `began` is a value of `performance.now()`. */
export function secondsSince(began: number): number {
  return (performance.now() - began) / 1000;
}

/** Sets the time of a run to the time since `began`. A caller that has begun earlier, or ends later, calls this again. */
export function withWholeTime<Run extends TimedRun>(run: Run, began: number): Run {
  const { searchSeconds = run.result.seconds } = run.result;
  const result = { ...run.result, searchSeconds, seconds: run.earlierSeconds + secondsSince(began) };
  return { ...run, result, report: { ...run.report, time: timeOf(result) } };
}
