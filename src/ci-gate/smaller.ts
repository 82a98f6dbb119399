/** Suggests settings that make an exhaustive check smaller, after it has run out of time or memory. */

import { stopTraits } from "../engine/stop.ts";
import { SpecThread } from "../load/spec-thread.ts";
import type { ReportInput } from "../report/formats/report-input.ts";
import { isTemporal } from "../report/lasso.ts";
import { errorData } from "../system/error-data.ts";
import { EXIT, writeInternalError } from "../system/errors.ts";
import { boundedCheck } from "./fallback/bounded-check.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";

/** This limit ends a spec that is slow or never returns for other parameters. */
const SECONDS_MAX = 20;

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
  signal: AbortSignal,
): Promise<CiRow> {
  if (!isOutgrown(row) || signal.aborted) return row;
  const settings =
    row.fellBack === undefined
      ? [...(await parameterSettings(check, signal)), ...optionSettings(check, row.input!)]
      : await parameterSettings(boundedCheck(check), signal, "fallback");
  const advice =
    settings.length === 0
      ? "dscheck found no parameter to lower; bound the model, or set simulate: true to explore only a part of it"
      : `to make this check smaller, set ${settings.join(", or ")}`;
  return { ...row, differences: [...row.differences, advice] };
}

/**
 * Returns settings such as "parameters.requests to 1". `commonField` takes both parameters and faults.
 * This only adds advice, so a failure of the thread must not end the run.
 */
export async function parameterSettings(
  check: CiCheck,
  signal: AbortSignal,
  commonField?: "fallback",
): Promise<string[]> {
  const thread = new SpecThread<typeof import("./smaller-thread.ts")>(
    new URL("./smaller-thread.js", import.meta.url),
  );
  const timer = setTimeout(thread.interrupt, SECONDS_MAX * 1000);
  signal.addEventListener("abort", thread.interrupt);
  try {
    const lowered = await thread.callOnce("lowerValues", check);
    return lowered.map(({ name, value }) => {
      const field = commonField ?? (Object.hasOwn(check.faults ?? {}, name) ? "faults" : "parameters");
      return `${field}.${name} to ${value}`;
    });
  } catch (error) {
    const { code, stack } = errorData(error);
    if (code === EXIT.internal) writeInternalError(stack!);
    return [];
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", thread.interrupt);
  }
}

function optionSettings(check: CiCheck, { run, result }: ReportInput): string[] {
  if (check.reduce || result.reduce !== undefined || !check.expect.startsWith("holds")) return [];
  const settings: string[] = [];
  const temporal = result.properties.filter(({ kind, role }) => isTemporal(kind) && role === undefined);
  const hasBothClasses = temporal.length > 0 && temporal.length < result.properties.length;
  if (hasBothClasses && check.properties === undefined && check.only === undefined)
    settings.push('only: "safety" (and leave the temporal properties to a smaller check)');
  if (run.suitsReduce && !check.skipIdle)
    settings.push("reduce: true (which checks no deadlock and no temporal property)");
  return settings;
}
