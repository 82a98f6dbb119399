/**
 * Replaces a reduced search that gives no verdict by a search within bounds. A correct change of a spec may put a proof
 * for any number of rounds out of reach. The log and the summary say that the check fell back.
 *
 * The rule: a check falls back only if it has found nothing wrong with the spec. So it has no violation, no attempt has met an
 * error of the spec, and it ends with an objection or at a limit. The exit code cannot tell a refusal from an impure spec.
 * The cache has no such results, so every run decides this anew, even if the bounded search is cached.
 */
import type { CiRow } from "../gate-text.ts";
import { type CiOptions, type LookedUp, lookUp, rowOf } from "../run-check.ts";
import { isOutgrown } from "../smaller.ts";
import { boundedCheck } from "./bounded-check.ts";

export async function rowWithFallback(
  looked: LookedUp,
  options: CiOptions,
  secondsLeft: () => number,
): Promise<CiRow> {
  const { check, types } = looked;
  const row = await rowOf(looked, options, secondsLeft());
  const reason = whyOutOfReach(row);
  if (check.fallback === undefined || reason === null) return row;
  const specError = row.input?.result.attempts?.find((one) => one.specError !== undefined)?.specError;
  if (specError !== undefined) {
    // The refusal of a method may have another cause, and then does not name the error.
    const why = `no fallback, because the spec has an error${reason.includes(specError) ? "" : `: ${specError}`}`;
    return { ...row, differences: [...row.differences, why] };
  }
  const sources = { cache: options.cache, base: null, changedOnly: false };
  const [bounded] = await lookUp([boundedCheck(check)], sources, async () => types);
  // Checkpoints are kept only for the checks that the configuration lists.
  const replacement = await rowOf(bounded, { ...options, checkpoints: null }, secondsLeft());
  if (replacement.input === null) return { ...replacement, changed: row.changed };
  const values = Object.entries(check.fallback).map(([name, value]) => `${name}=${value}`);
  const fellBack = `FELL BACK to ${values.join(", ")}. The full check gave no verdict: ${reason}`;
  const { run, result } = replacement.input;
  const isTimeUp = result.stopped?.by === "seconds" && run.limits.seconds === check.fallbackSeconds;
  const limit = isTimeUp ? [`the field fallbackSeconds sets this limit of ${check.fallbackSeconds} s`] : [];
  return {
    ...replacement,
    changed: row.changed,
    fellBack,
    differences: [...replacement.differences, ...limit],
  };
}

/** Returns the refusal or the limit that has ended a search without a finding; null after any other end. */
export function whyOutOfReach(row: CiRow): string | null {
  if (row.input === null) return null;
  const { run, result } = row.input;
  if (result.violations.length > 0 || result.unconfirmed !== undefined) return null;
  const isRefused = result.attempts?.at(-1)?.objection !== undefined && run.unlimitedRounds !== undefined;
  if (result.failure !== null) return isRefused ? result.failure.message : null;
  return isOutgrown(row) || result.stopped?.by === "states" ? result.stopped!.message : null;
}
