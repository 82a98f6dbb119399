/** The options of a run for which dscheck has selected a former model of the spec (`m.isModelOf`). */

import type { RunInfo } from "../../../report/run-info.ts";
import { MODEL_OF } from "../../../spec/variants/former-models.ts";
import type { CheckedOptions } from "../../options/options.ts";

/** Returns options that name the model which these parameters select. */
export function withModelOf(options: CheckedOptions, used: RunInfo["parameters"]): CheckedOptions {
  const { parameters } = options;
  if (!Object.hasOwn(used, MODEL_OF) || parameters.some(({ name }) => name === MODEL_OF)) return options;
  return { ...options, parameters: [...parameters, { name: MODEL_OF, value: used[MODEL_OF], by: "set" }] };
}
