/**
 * Decides whether a check searches several sizes of its model, or only one. The main thread imports this file.
 *
 * The plain command searches several. A test, the gate, `--expect holds` and `--watch` do so too, unless they name a size.
 */
import { wrongOption } from "../../base/errors.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { type GivenParameter, labelOf, type OptionName } from "./option-table.ts";
import type { CheckedOptions } from "./options.ts";

/** These options ask about one model. */
const OF_ONE_MODEL = ["maxStates", "maxDepth", "checkpoint", "disk", "simulate", "refines"] as const;

/** Returns an option that implies `--one-model`, if one is given. A check without properties only counts states. */
export function implyingOneModel(given: CheckedOptions["given"]): OptionName | undefined {
  if (Array.isArray(given.properties) && given.properties.length === 0) return "properties";
  if (given.expect !== undefined && !String(given.expect).startsWith("holds")) return "expect";
  return OF_ONE_MODEL.find((name) => given[name] !== undefined && given[name] !== false);
}

/** A flag or a choice selects a protocol, and no size. The command line gives a number as a text. */
function isSize({ value }: GivenParameter): boolean {
  return value === ANY || value === Infinity || (/\d/.test(String(value)) && !Number.isNaN(Number(value)));
}

/** Whether a check that is not the plain command gets several sizes by default. */
export function leavesSizeOpen({ given, parameters }: CheckedOptions): boolean {
  return implyingOneModel(given) === undefined && !parameters.some(isSize);
}

/** Marks the options of a check whose verdict the user gets. */
export function withSizes(options: CheckedOptions, isPlainCommand = false): CheckedOptions {
  const { given, caller } = options;
  const implying = implyingOneModel(given);
  if (given.oneModel === false && implying !== undefined)
    throw wrongOption(`${labelOf(implying, caller)} applies to one model; remove it, or oneModel: false`);
  const isOne = given.oneModel ?? (isOneModelByDefault() || !(isPlainCommand || leavesSizeOpen(options)));
  return { ...options, sizes: isOne || implying !== undefined ? "one" : "several" };
}

export function isOneModelByDefault(): boolean {
  const value = process.env.DSCHECK_ONE_MODEL ?? "";
  if (!["", "0", "1"].includes(value))
    throw wrongOption(`DSCHECK_ONE_MODEL: unknown value ${JSON.stringify(value)}; set it to 1, or remove it`);
  return value === "1";
}
