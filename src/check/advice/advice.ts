/** Chooses the next steps for the user, from the facts of a check alone. Advice runs no search, and never changes a verdict. */

import type { Advice, NextCommands, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";
import { checkOfRepair, diagram, excludedSize, regressionCheck } from "./after-failure.ts";
import { hiddenFailures, longerSimulation, widerCheck, widerSimulation } from "./after-pass.ts";
import { largestSize, missingIgnore, severalSizes, smallerModel, withoutObstacles } from "./after-stop.ts";
import type { DiffCommand } from "./diff-command.ts";
import { outlookAdvice } from "./outlook.ts";
import { missingShortcuts, slowCode } from "./speed.ts";

export interface AdvisedCheck {
  /** The row that gives the verdict, with its options. */
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly options: CheckedOptions;
  /** The user's own options, and those that repeat the result. */
  readonly asked: CheckedOptions;
  readonly repeating: CheckedOptions;
  /** The command that checks a repair of the failure, if there is one. */
  readonly diff: DiffCommand | null;
  readonly next: NextCommands | null;
}

/** Each rule returns nothing unless it applies. The default report prints only the first entries. */
const RULES: readonly ((check: AdvisedCheck) => Advice[])[] = [
  hiddenFailures,
  excludedSize,
  checkOfRepair,
  diagram,
  regressionCheck,
  largestSize,
  missingIgnore,
  severalSizes,
  outlookAdvice,
  widerCheck,
  widerSimulation,
  longerSimulation,
  withoutObstacles,
  missingShortcuts,
  slowCode,
  smallerModel,
];

export function adviceFor(check: AdvisedCheck): Advice[] {
  return RULES.flatMap((rule) => rule(check));
}
