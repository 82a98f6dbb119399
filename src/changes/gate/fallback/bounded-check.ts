/** The field `fallback` of a check: its validation, and the check that it describes. */
import { isFields } from "../../../engine/step/pattern.ts";
import type { CheckConfig } from "../config.ts";
import type { CiCheck } from "../recorded-check.ts";

/** Returns what is wrong with the field; null if it is fine or absent. ci-preflight-thread.ts tests what needs the spec. */
export function fallbackMistake({ fallback, fallbackSeconds: seconds, expect }: CheckConfig): string | null {
  if (fallback === undefined)
    return seconds === undefined
      ? null
      : '"fallbackSeconds" has no effect without values in "fallback"; use "maxSeconds"';
  if (seconds !== undefined && !(Number.isFinite(seconds) && seconds > 0))
    return `fallbackSeconds must be a number above 0, got ${typeof seconds === "number" ? seconds : JSON.stringify(seconds)}`;
  if (!isFields(fallback) || Object.keys(fallback).length === 0)
    return `fallback must be true, or give values to parameters or faults, such as { maxElections: 3 }, got ${JSON.stringify(fallback)}`;
  if (expect?.startsWith("holds")) return null;
  return '"fallback" needs a check that expects "holds"; change the check, or remove "fallback"';
}

/** Returns the ordinary search that replaces a check. The limits on sets and time belong only to the first attempt. */
export function boundedCheck(full: CiCheck): CiCheck {
  const { fallback = {}, fallbackSeconds, reduce, maxStates, maxSeconds, ...check } = full;
  const faults = Object.entries(check.faults ?? {}).filter(([name]) => !Object.hasOwn(fallback, name));
  return {
    ...check,
    parameters: { ...check.parameters, ...fallback },
    faults: Object.fromEntries(faults),
    ...(fallbackSeconds !== undefined && { maxSeconds: fallbackSeconds }),
  };
}
