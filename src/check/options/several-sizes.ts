/** Decides whether a check searches several sizes of its model, or only one. The main thread imports this file. */
import { wrongOption } from "../../base/errors.ts";
import { labelOf, type OptionName } from "./option-table.ts";
import type { CheckedOptions } from "./options.ts";

/** These options ask about one model. */
const OF_ONE_MODEL = [
  "expect",
  "maxStates",
  "maxDepth",
  "checkpoint",
  "disk",
  "simulate",
  "refines",
] as const;

/** Returns an option that implies `--one-model`, if one is given. A check without properties only counts states. */
export function implyingOneModel(given: CheckedOptions["given"]): OptionName | undefined {
  if (Array.isArray(given.properties) && given.properties.length === 0) return "properties";
  return OF_ONE_MODEL.find((name) => given[name] !== undefined && given[name] !== false);
}

/** Marks the options of a check whose verdict the user gets. Several sizes are the default only for the command. */
export function withSizes(options: CheckedOptions): CheckedOptions {
  const { given, caller } = options;
  const implying = implyingOneModel(given);
  if (given.oneModel === false && implying !== undefined)
    throw wrongOption(`${labelOf(implying, caller)} applies to one model; remove it, or oneModel: false`);
  const isOne = given.oneModel ?? (caller === "program" || isOneModelByDefault());
  return { ...options, sizes: isOne || implying !== undefined ? "one" : "several" };
}

export function isOneModelByDefault(): boolean {
  const value = process.env.DSCHECK_ONE_MODEL ?? "";
  if (!["", "0", "1"].includes(value))
    throw wrongOption(`DSCHECK_ONE_MODEL: unknown value ${JSON.stringify(value)}; set it to 1, or remove it`);
  return value === "1";
}
