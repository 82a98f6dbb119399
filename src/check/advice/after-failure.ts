/** The advice after a counterexample. */

import { listed } from "../../base/text/layout.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import { type Advice, type RunInfo, usersCommand } from "../../report/run-info.ts";
import type { SizeRow } from "../../report/sizes.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { commandFor } from "../options/check-words.ts";
import { exhaustiveOptions } from "../simulate/spent.ts";
import type { AdvisedCheck } from "./advised-check.ts";

/** Says how to opt out of a fault or a size that dscheck has chosen. */
export function excludedSize({ run, result }: AdvisedCheck): Advice[] {
  if (result.violations.length === 0) return [];
  const { role, name, impliedFaults = [] } = reportedRow(run) ?? {};
  const faults = role === "fault" ? [name!] : impliedFaults;
  if (faults.length > 0) {
    const field = `notTolerated: [${faults.map((one) => `"${one}"`).join(", ")}]`;
    return [
      {
        reason: `If the protocol need not tolerate ${listed(faults)}, write ${field} in defineSpec.`,
        commands: [],
      },
    ];
  }
  if (role !== "larger" && role !== "smaller") return [];
  const remedy = role === "larger" ? "lower the parameter's max" : "raise the parameter's min";
  return [{ reason: `If the protocol is not meant for this size, ${remedy}.`, commands: [] }];
}

function reportedRow({ sizes }: RunInfo): SizeRow | undefined {
  return sizes?.rows.find(({ isReported }) => isReported);
}

/** `diff` chooses the model and the search itself. Without it, a simulation advises the size that its trace uses. */
export function checkOfRepair(check: AdvisedCheck): Advice[] {
  const { run, result, repeating, diff } = check;
  if (diff !== null) {
    const reason = `To check a repair, ${diff.needsCopy ? "make it in a copy, and " : ""}run:`;
    return [{ topic: "repair", reason, commands: [diff.command] }];
  }
  const needed = result.simulation?.exhaustive;
  if (needed === undefined) return [];
  const parameters = { ...needed.parameters, ...restoredBudgets(check) };
  const command = commandFor(run.file, exhaustiveOptions(run, repeating, { ...needed, parameters }), false);
  const reason = "To check a repair, search all states of a size that has this trace:";
  return [{ topic: "repair", reason, commands: [command] }];
}

/**
 * A repair often waits for something that the bug did not need, such as a committed request. With a budget of 0, the repaired
 * action would then never be enabled. A fault enables nothing that a protocol may wait for, so it stays off.
 */
export function restoredBudgets({
  run,
  result,
  repeating,
  asked,
}: Omit<AdvisedCheck, "diff" | "next">): Record<string, number> {
  const needed = result.simulation?.exhaustive;
  if (needed === undefined) return {};
  const faults = [...(run.faultsOff ?? []), ...Object.keys(conclusionOf(run, result).faults)];
  const values = { ...run.parameters, ...needed.parameters };
  const changed = [...Object.keys(needed.parameters), ...repeating.parameters.map(({ name }) => name)];
  const isOffByUser = (name: string): boolean =>
    asked.parameters.some((one) => one.name === name && Number(one.value) === 0);
  const zeros = changed.filter((name) => values[name] === 0 && !faults.includes(name) && !isOffByUser(name));
  return Object.fromEntries(zeros.map((name) => [name, 1]));
}

export function diagram({ run, result, options }: AdvisedCheck): Advice[] {
  // `dscheck tlc` has other options.
  if (options.command !== undefined || !result.violations.some(({ trace }) => trace.length > 1)) return [];
  const commands = [`${usersCommand(run)} --report html=trace.html`];
  return [{ topic: "diagram", reason: "To see the trace as a diagram:", commands }];
}

/** Gives the entry of `checks` that keeps a size of dscheck's choice. */
export function regressionCheck({ run, result, options }: AdvisedCheck): Advice[] {
  const role = reportedRow(run)?.role;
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
  const reason = `To keep this size as a regression check, add ${entry ?? "{}"} to the field checks of defineSpec.`;
  return [{ reason, commands: [] }];
}

/** Returns an object literal with the fields that have a value; undefined if none has. */
function literal(fields: readonly (readonly [name: string, code: string | undefined])[]): string | undefined {
  const keyOf = (name: string): string => (/^[a-z_$][\w$]*$/i.test(name) ? name : JSON.stringify(name));
  const given = fields.flatMap(([name, code]) => (code === undefined ? [] : `${keyOf(name)}: ${code}`));
  return given.length === 0 ? undefined : `{ ${given.join(", ")} }`;
}
