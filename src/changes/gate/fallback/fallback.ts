/**
 * Replaces a reduced search that gives no verdict by a search within bounds. A correct change of a spec may put a proof
 * for any number of rounds out of reach. The log and the summary say that the check fell back.
 *
 * The rule: a check falls back only if it has found nothing wrong with the spec. So it has no violation, no attempt has met an
 * error of the spec, and it ends with an objection or at a limit. The scheduler applies the same rule to `fallback: true`.
 */
import { hashOf } from "../../../check/load/content-hash.ts";
import { specErrorOf, whyOutOfReach as whyEndedByCounts } from "../../../check/sizes/row.ts";
import type { SizeRow } from "../../../report/sizes.ts";
import type { CiRow } from "../gate-text.ts";
import { type CiOptions, type LookedUp, lookUp, rowOf, store } from "../run-check.ts";
import { isOutgrown } from "../smaller.ts";
import { boundedCheck } from "./bounded-check.ts";

export async function rowWithFallback(
  looked: LookedUp,
  options: CiOptions,
  secondsLeft: () => number,
): Promise<CiRow> {
  const { check, types } = looked;
  const row = await firstAttempt(looked, options, secondsLeft());
  if (check.fallsBack) return withLostSizes(row);
  const reason = whyOutOfReach(row);
  if (check.fallback === undefined || reason === null) return row;
  const specError = specErrorOf(row.input!.result);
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

/** A refusal or a limit in counts would come again, so it is cached, together with that limit. */
async function firstAttempt(looked: LookedUp, options: CiOptions, secondsLeft: number): Promise<CiRow> {
  const { check, key, known } = looked;
  if (check.fallback === undefined || key === null || known !== null)
    return rowOf(looked, options, secondsLeft);
  const hash = hashOf(JSON.stringify(["out of reach", key.hash, check.maxStates]));
  const earlier = options.cache?.read(hash, check.path) ?? null;
  const row = await rowOf({ ...looked, known: earlier }, options, secondsLeft);
  if (earlier === null && row.input !== null && whyEndedByCounts(row.input) !== null)
    await store(looked, row.input, options, hash);
  return row;
}

export function lostSizes({ input }: CiRow): SizeRow[] {
  return input?.run.sizes?.rows.filter(({ isLost }) => isLost) ?? [];
}

export function lostInWords({ role, name, label }: SizeRow): string {
  if (role === "main") return "the main size";
  return name === undefined ? label : `"${name}" (${label})`;
}

function withLostSizes(row: CiRow): CiRow {
  const lost = lostSizes(row).map(
    (one) => `No verdict for ${lostInWords(one)}, because ${one.because!.replace(/\.$/, "")}.`,
  );
  if (lost.length === 0 || row.good !== true) return row;
  const kept = row.input!.run.sizes!.rows.find(({ isReported }) => isReported)!;
  return { ...row, fellBack: [`FELL BACK to ${kept.label}.`, ...lost].join(" ") };
}

/** Returns the refusal or the limit that has ended a search without a finding; null after any other end. */
export function whyOutOfReach(row: CiRow): string | null {
  if (row.input === null) return null;
  const { unconfirmed, failure, stopped } = row.input.result;
  const isAtLimit = isOutgrown(row) && unconfirmed === undefined && failure === null;
  return isAtLimit ? stopped!.message : whyEndedByCounts(row.input);
}
