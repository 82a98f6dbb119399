/** Turns the options of `check` and `assertHolds` into those of a check. */

import { wrongOption } from "../../base/errors.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { CheckOptions } from "./check-options.ts";
import { refuseContainer, withInherited } from "./inherited.ts";
import type { RawOptions } from "./option-reader.ts";
import { OPTION_TABLE } from "./option-table.ts";

const NAMES = [...Object.keys(OPTION_TABLE), "parameters"];

/** Names from other tools, and short forms, that are too far from the option for a spelling suggestion. */
const SYNONYMS = new Map([
  ["params", "parameters"],
  ["constants", "parameters"],
  ["timeout", "maxSeconds"],
  ["depth", "maxDepth"],
  ["invariants", "properties"],
  ["threads", "workers"],
]);

export function rawOptionsOf(caller: "check" | "assertHolds", options: CheckOptions): RawOptions {
  refuseContainer(`the options of ${caller}()`, options);
  const unknown = Object.keys(options).find((name) => !NAMES.includes(name));
  if (unknown !== undefined)
    throw wrongOption(`${caller}() has no option ${unknown}${suggestionFor(unknown)}`);
  const { parameters, ...others } = withInherited(options, NAMES);
  if (parameters === undefined) return others;
  if (!isFields(parameters))
    throw wrongOption(`parameters: expected an object of names and values, such as { nodes: 5 }`);
  refuseContainer("parameters", parameters);
  if (others.set !== undefined) throw wrongOption("set and parameters are one option; give only one of them");
  return { ...others, set: parameters };
}

function suggestionFor(name: string): string {
  const otherwise = `; if it is a parameter of the spec, write parameters: { ${name}: ... }`;
  return didYouMean(SYNONYMS.get(name) ?? name, NAMES, otherwise);
}
