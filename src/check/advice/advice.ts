/** Chooses the next steps for the user, from the facts of a check alone. Advice runs no search, and never changes a verdict. */

import type { Advice } from "../../report/run-info.ts";
import type { AdvisedCheck } from "./advised-check.ts";
import { checkOfRepair, diagram, excludedSize, regressionCheck } from "./after-failure.ts";
import { hiddenFailures, longerSimulation, widerCheck, widerSimulation } from "./after-pass.ts";
import { largestSize, missingIgnore, severalSizes, smallerModel, withoutObstacles } from "./after-stop.ts";
import { outlookAdvice } from "./outlook.ts";
import { missingShortcuts, slowCode } from "./speed.ts";

/** Each rule returns nothing unless it applies. The default report prints only the first entries. */
const RULES: readonly ((check: AdvisedCheck) => Advice[])[] = [
  hiddenFailures,
  checkOfRepair,
  excludedSize,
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
