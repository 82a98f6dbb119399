/**
 * The parameter that selects the model which a spec had in an earlier release (`m.isModelOf`). dscheck sets it for stored
 * data of that release. Because it is a parameter, every report, scenario and printed command names the model.
 */
import { type ParameterValue, text } from "../parameters.ts";

export const MODEL_OF = "model-of";

export const MODEL_OF_PARAMETER = text({ default: "" });

type Values = Readonly<Record<string, ParameterValue>>;

export function isRelease(given: unknown): given is string {
  return typeof given === "string" && /^\d+\.\d+\.\d+$/.test(given);
}

export function compareReleases(first: string, second: string): number {
  const [a, b] = [first, second].map((release) => release.split(".").map(Number));
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}

/**
 * Returns the values that select the model of `release`. `formerModels` has the last release of each former model.
 * Returns `values` itself if that release had today's model, or if they already select one.
 */
export function asInRelease(
  values: Values,
  formerModels: Iterable<string>,
  release: string | undefined,
): Values {
  if (!isRelease(release) || Object.hasOwn(values, MODEL_OF)) return values;
  const last = [...formerModels].sort(compareReleases).find((one) => compareReleases(release, one) <= 0);
  return last === undefined ? values : { ...values, [MODEL_OF]: last };
}
