/** The advice that concerns other sizes: to search them, or to keep the one that has failed. */

import { listed } from "../../base/text/layout.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { largestInWords, largestRow } from "../../report/text/sizes-text.ts";
import type { SearchResult } from "../../search/result.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { commandFor, decisive } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { isShrinking } from "./outlook.ts";
import { isTooLarge } from "./speed.ts";

/** A search that has stopped below both of these says nothing about the size of its model. */
const LARGE = { states: 100_000, seconds: 10 };

/** After a search of one model has stopped, advises the command that searches several sizes. */
export function severalSizesAdvice(run: RunInfo, result: SearchResult, options: CheckedOptions): Advice[] {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  if (options.sizes !== "one" || options.seed !== null || options.files.refines !== undefined || !isOwnModel)
    return [];
  const isLarge = result.states.distinct >= LARGE.states || result.seconds >= LARGE.seconds;
  if (!isTooLarge(result) || !isLarge || isShrinking(result)) return [];
  const reason = "To search smaller sizes too, and to let --reduce and the bug finder try this one:";
  return [{ reason, commands: [severalSizesCommand(run.file, options)] }];
}

/** After a stop in a main size that is out of reach, gives the command of the largest size that holds. */
export function largestSizeAdvice({ sizes }: RunInfo, { violations, stopped }: SearchResult): Advice[] {
  const largest = sizes && largestRow(sizes.rows);
  if (largest?.role !== "smaller" || violations.length > 0 || stopped === null || stopped.by === "bounds")
    return [];
  const sentences = [sizes!.obstacle ?? [], largestInWords(sizes!.rows), "This command ends:"].flat();
  return [{ reason: sentences.join(" "), commands: [largest.command!] }];
}

export function severalSizesCommand(file: string, options: CheckedOptions): string {
  const { maxDepth, oneModel, ...given } = decisive(options.given);
  return commandFor(file, { ...options, given }, false);
}

/** After a failure at a size that dscheck has chosen, prints the line that keeps or excludes it. `options` are those of that size. */
export function regressionAdvice(run: RunInfo, result: SearchResult, options: CheckedOptions): Advice[] {
  const {
    role,
    name: fault,
    impliedFaults = [],
  } = run.sizes?.rows.find(({ isReported }) => isReported) ?? {};
  const faults = role === "fault" ? [fault!] : impliedFaults;
  if (faults.length > 0) {
    const reason = `If the protocol is not meant to tolerate ${listed(faults)}, add this line to defineSpec:`;
    return [{ reason, commands: [`notTolerated: [${faults.map((name) => `"${name}"`).join(", ")}],`] }];
  }
  if (result.violations.length === 0 || (role !== "larger" && role !== "smaller")) return [];
  const isSize = (name: string): boolean =>
    typeof run.parameters[name] === "number" || run.parameters[name] === ANY;
  const valuesOf = (areFaults: boolean): string | undefined =>
    literal(
      options.parameters
        .filter(({ name, by }) => isSize(name) && (by === "faults") === areFaults)
        .map(({ name }) => [name, JSON.stringify(run.parameters[name])]),
    );
  const { properties, skipProperties, only, deadlock } = options.given;
  const others = Object.entries({ properties, skipProperties, only, deadlock });
  const entry = literal([
    ["parameters", valuesOf(false)],
    ["faults", valuesOf(true)],
    ...others.map(([name, value]) => [name, JSON.stringify(value)] as const),
  ]);
  const excluding = role === "larger" ? "lower the parameter's max" : "raise the parameter's min";
  const reason = `To keep this size as a regression check, add this entry to the field checks of defineSpec. If the protocol is not meant for it, ${excluding}.`;
  return [{ reason, commands: [entry ?? "{}"] }];
}

/** Returns an object literal with the fields that have a value; undefined if none has. */
function literal(fields: readonly (readonly [name: string, code: string | undefined])[]): string | undefined {
  const keyOf = (name: string): string => (/^[a-z_$][\w$]*$/i.test(name) ? name : JSON.stringify(name));
  const given = fields.flatMap(([name, code]) => (code === undefined ? [] : `${keyOf(name)}: ${code}`));
  return given.length === 0 ? undefined : `{ ${given.join(", ")} }`;
}
