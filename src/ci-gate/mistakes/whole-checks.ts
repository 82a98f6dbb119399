/** Runs the real checks on a mutant. Quick searches only suspect that a mistake is lost; these runs decide it. */

import type { PairedMistake } from "../../mutate/evidence/comparison.ts";
import type { Escapes } from "../../mutate/evidence/escapes.ts";
import { mutatedSource } from "../../mutate/evidence/mutant-text.ts";
import type { PlacedMutant } from "../../mutate/read-mutants.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { extraRow, type FinishedChecks, throwIfEnded } from "../change/finished-checks.ts";
import { boundedCheck } from "../fallback/bounded-check.ts";
import { whyOutOfReach } from "../fallback/fallback.ts";
import type { CiRow } from "../gate-text.ts";
import type { CiCheck } from "../recorded-check.ts";
import { checksOf, type Trial } from "./trial.ts";

/** A mutant may have endless states. So its check gets this much more time than the slowest check of the gate took. */
const TIME = { factor: 5, addedSeconds: 60 } as const;

/** The real checks run on at most this many suspects. One lost mistake ends these runs. */
const SUSPECTS_MAX = 3;

export interface Lost {
  readonly mistake: PairedMistake;
  /** The check of the base that catches it. */
  readonly check: CiCheck;
}

/** A suspect is lost only if the checks of the base catch it, and those of the change do not. */
export async function firstLost(
  { edited, run, probed, comparison }: Trial,
  escapes: Escapes,
): Promise<Lost | null> {
  let triedCount = 0;
  for await (const mistake of escapes.suspects()) {
    const likeliest = probed.old[mistake.witnesses[0].model].name;
    const [old, now] = [checksOf(edited).old, checksOf(edited).now].map((checks) =>
      checks.toSorted((a, b) => Number(b.name === likeliest) - Number(a.name === likeliest)),
    );
    if ((await checkThatCatches(comparison.now.mutants[mistake.partner], now, run)) !== null)
      escapes.caught.push(mistake);
    else {
      const placed = comparison.old.mutants[mistake.mutant];
      const check = await run.base.config!.inBase(() => checkThatCatches(placed, old, run));
      if (check !== null) return { mistake, check };
    }
    if (++triedCount === SUSPECTS_MAX) break;
  }
  return null;
}

/** Returns the first check that finds a failure of the mutant, or null. A limit or a note is no finding. */
async function checkThatCatches(
  placed: PlacedMutant,
  checks: readonly CiCheck[],
  run: FinishedChecks,
): Promise<CiCheck | null> {
  const texts = new Map([[placed.path, mutatedSource(placed)]]);
  const slowest = Math.max(0, ...run.rows.map(({ input }) => input?.result.seconds ?? 0));
  const rowOf = (check: CiCheck): Promise<CiRow> =>
    extraRow({ ...check, texts }, run, Math.ceil(TIME.factor * slowest + TIME.addedSeconds));
  for (const check of checks) {
    const full = await rowOf(check);
    const fallsBack = check.fallback !== undefined && whyOutOfReach(full) !== null;
    if (hasFinding(fallsBack ? await rowOf(boundedCheck(check)) : full)) return check;
  }
  throwIfEnded(run);
  return null;
}

function hasFinding({ good, input }: CiRow): boolean {
  if (good !== false || input === null) return false;
  const { result } = input;
  return (
    result.violations.length > 0 ||
    result.unconfirmed !== undefined ||
    judgementOf(result).verdict === "unreached"
  );
}
