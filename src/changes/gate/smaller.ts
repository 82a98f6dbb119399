/** Suggests settings that make an exhaustive check smaller, after it has run out of time or memory. */

import { severalSizesCommand } from "../../check/advice/after-stop.ts";
import { checkOptions } from "../../check/options/options.ts";
import { stopTraits } from "../../engine/stop.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { isTemporal } from "../../report/lasso.ts";
import { boundedCheck } from "./fallback/bounded-check.ts";
import type { CiRow } from "./gate-text.ts";
import { type CiCheck, hasSizes, optionsOf } from "./recorded-check.ts";

/** Whether an exhaustive check has failed without a finding, because its model is too large for its limits. */
export function isOutgrown({ good, simulate, expect, input }: CiRow): boolean {
  if (good !== false || simulate || expect === "stopped" || input === null) return false;
  const { stopped, violations } = input.result;
  if (stopped === null || stopped.unended !== undefined) return false;
  const { needs, repeats } = stopTraits(stopped);
  return violations.length === 0 && needs !== null && !repeats;
}

export function rowWithSmallerSettings(row: CiRow, check: CiCheck): CiRow {
  if (!isOutgrown(row)) return row;
  const isBounded = row.fellBack !== undefined;
  const advice = [
    "to make this check smaller, lower its bounds, or set simulate: true to explore only a part of it",
    ...(isBounded ? [] : withoutTemporal(check, row.input!)),
    ...severalSizesInWords(isBounded ? boundedCheck(check) : check, row.input!),
  ];
  return { ...row, differences: [...row.differences, ...advice] };
}

/** Only a TypeScript spec without a library or a refinement has several sizes. */
function severalSizesInWords(check: CiCheck, { run }: ReportInput): string[] {
  if (run.files !== undefined || run.implementation !== undefined) return [];
  const mainHolds = run.sizes?.rows.some(({ role, outcome }) => role === "main" && outcome === "holds");
  if (hasSizes(check))
    return mainHolds ? ["to search only the main size, which holds, set oneModel: true"] : [];
  const command = severalSizesCommand(run.file, checkOptions(optionsOf(check), "program"));
  return [`to find the largest size that holds, and to try --reduce, run: ${command}`];
}

/** Deciding temporal properties needs all states and steps in memory. */
function withoutTemporal(check: CiCheck, { result }: ReportInput): string[] {
  if (check.reduce || result.reduce !== undefined || !check.expect.startsWith("holds")) return [];
  const temporal = result.properties.filter(({ kind, role }) => isTemporal(kind) && role === undefined);
  const hasBothClasses = temporal.length > 0 && temporal.length < result.properties.length;
  if (!hasBothClasses || check.properties !== undefined || check.only !== undefined) return [];
  return [
    'to make this check smaller, set only: "safety" (and leave the temporal properties to a smaller check)',
  ];
}
