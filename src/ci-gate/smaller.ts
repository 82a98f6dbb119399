/** Suggests settings that make an exhaustive check smaller, after it has run out of time or memory. */

import { allowsTrials, isWorthTrials, Remedies } from "../check/remedies/remedies.ts";
import type { Change } from "../check/trials/change.ts";
import { stopTraits } from "../engine/stop.ts";
import type { ReportInput } from "../report/formats/report-input.ts";
import { isTemporal } from "../report/lasso.ts";
import { listed } from "../report/layout.ts";
import { boundedCheck } from "./fallback/bounded-check.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";
import { type TrialSetting, withTrials } from "./trials.ts";

/** Whether an exhaustive check has failed without a finding, because its model is too large for its limits. */
export function isOutgrown({ good, simulate, expect, input }: CiRow): boolean {
  if (good !== false || simulate || expect === "stopped" || input === null) return false;
  const { stopped, violations } = input.result;
  if (stopped === null || stopped.unended !== undefined) return false;
  const { needs, repeats } = stopTraits(stopped);
  return violations.length === 0 && needs !== null && !repeats;
}

export async function rowWithSmallerSettings(
  row: CiRow,
  check: CiCheck,
  setting: TrialSetting,
): Promise<CiRow> {
  if (!isOutgrown(row) || setting.signal.aborted) return row;
  const advice =
    row.fellBack === undefined
      ? [...(await remediesInWords(check, row.input!, setting)), ...withoutTemporal(check, row.input!)]
      : await remediesInWords(boundedCheck(check), row.input!, setting, "fallback");
  const otherwise =
    "to make this check smaller, lower its bounds, or set simulate: true to explore only a part of it";
  return { ...row, differences: [...row.differences, ...(advice.length === 0 ? [otherwise] : advice)] };
}

/** Returns a line for a violation, or for each remedy that a trial supports. `commonField` takes both parameters and faults. */
export async function remediesInWords(
  check: CiCheck,
  { run, result }: ReportInput,
  setting: TrialSetting,
  commonField?: "fallback",
): Promise<string[]> {
  if (!isWorthTrials(result)) return [];
  const found = await withTrials({ check, run }, setting, async (trials) =>
    allowsTrials(trials.check) ? new Remedies(trials).after(result) : null,
  );
  if (found === null) return [];
  if (found.violation !== null) return [`${found.violation.reason} ${found.violation.commands[0]}`];
  return found.suggestions.map(({ reason, evidence, change }) => {
    if (change === null) return `${reason} ${evidence}`;
    return `to make this check smaller, set ${listed(settingsOf(change, check, commonField))}. ${evidence}`;
  });
}

/** Returns settings such as "parameters.requests to 1". */
function settingsOf(
  { values = {}, mode, skip = [] }: Change,
  check: CiCheck,
  commonField?: "fallback",
): string[] {
  const fieldOf = (name: string): string =>
    commonField ?? (Object.hasOwn(check.faults ?? {}, name) ? "faults" : "parameters");
  return [
    ...Object.entries(values).map(([name, value]) => `${fieldOf(name)}.${name} to ${JSON.stringify(value)}`),
    ...(mode === "reduce" && !check.reduce
      ? ["reduce: true (which checks no deadlock and no temporal property)"]
      : []),
    ...(skip.length === 0 ? [] : [`skipProperties to include ${listed(skip)}`]),
  ];
}

/** Deciding temporal properties needs all states and steps in memory, so this advice needs no trial. */
function withoutTemporal(check: CiCheck, { result }: ReportInput): string[] {
  if (check.reduce || result.reduce !== undefined || !check.expect.startsWith("holds")) return [];
  const temporal = result.properties.filter(({ kind, role }) => isTemporal(kind) && role === undefined);
  const hasBothClasses = temporal.length > 0 && temporal.length < result.properties.length;
  if (!hasBothClasses || check.properties !== undefined || check.only !== undefined) return [];
  return [
    'to make this check smaller, set only: "safety" (and leave the temporal properties to a smaller check)',
  ];
}
