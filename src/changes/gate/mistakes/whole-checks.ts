/**
 * Runs the real checks on a mutant. Quick searches only suspect that a mistake is lost. It is lost if a check of the base
 * finds its failure, and the checks of the change pass.
 */

import { judgementOf } from "../../../report/conclusion.ts";
import type { PairedMistake } from "../../mutate/evidence/comparison.ts";
import type { EscapedMistakes } from "../../mutate/evidence/escapes.ts";
import { mutatedSource } from "../../mutate/evidence/mutant-text.ts";
import type { PlacedMutant } from "../../mutate/read-mutants.ts";
import { extraRow, type FinishedChecks, throwIfEnded } from "../change/finished-checks.ts";
import { boundedCheck } from "../fallback/bounded-check.ts";
import { whyOutOfReach } from "../fallback/fallback.ts";
import type { CiRow } from "../gate-text.ts";
import type { CiCheck } from "../recorded-check.ts";
import { type BothChecks, checksOf, type MutantTrial } from "./trial.ts";

/** A mutant may have endless states. So its check gets this much more time than the slowest check of the gate took. */
const TIME = { factor: 5, addedSeconds: 60 } as const;

/** The real checks run on at most this many suspects. One lost mistake ends these runs. */
const SUSPECTS_MAX = 3;

export interface Lost {
  readonly mistake: PairedMistake;
  /** The check of the base that catches it, and the same check in the change. */
  readonly old: CiCheck;
  readonly now: CiCheck;
}

export async function firstLost(trial: MutantTrial, escapes: EscapedMistakes): Promise<Lost | null> {
  const { edited, probed } = trial;
  let triedCount = 0;
  for await (const mistake of escapes.suspects()) {
    const likeliest = probed.old[mistake.witnesses[0].model].signature;
    const [old, now] = [checksOf(edited).old, checksOf(edited).now].map((checks) =>
      checks.toSorted((a, b) => Number(b.signature === likeliest) - Number(a.signature === likeliest)),
    );
    const outcome = await outcomeOf(trial, mistake, { old, now });
    if (outcome === "caught") escapes.caught.push(mistake);
    else if (outcome !== "undecided") return outcome;
    if (++triedCount === SUSPECTS_MAX) break;
  }
  return null;
}

/** Returns null unless a check of one property alone shows that it has lost a mistake. `name` is that of the base. */
export async function lostBy(trial: MutantTrial, name: string, mistake: PairedMistake): Promise<Lost | null> {
  const { comparison, probed } = trial;
  const witness = mistake.witnesses.find((one) => one.name === name)!;
  const failure = comparison.failureNow(witness);
  const [model] = await comparison.modelsFor(witness, failure);
  if (model === undefined) return null;
  const outcome = await outcomeOf(trial, mistake, {
    old: [withOnly(name, probed.old[witness.model])],
    now: [withOnly(failure.name, probed.now[model])],
  });
  return typeof outcome === "string" ? null : outcome;
}

function withOnly(property: string, { only, skipProperties, ...check }: CiCheck): CiCheck {
  return { ...check, properties: [property], deadlock: false, strict: false };
}

async function outcomeOf(
  { comparison, edited, run }: MutantTrial,
  mistake: PairedMistake,
  checks: BothChecks,
): Promise<Lost | "caught" | "undecided"> {
  const passed: CiCheck[] = [];
  for (const check of checks.now) {
    const { row, ran } = await checkMutant(comparison.now.mutants[mistake.partner], check, run);
    if (hasFinding(row)) return "caught";
    if (row.good && (check.strict === false || !hasNewGap(row, run))) passed.push(ran);
  }
  if (passed.length < checks.now.length) return "undecided";
  for (const check of checks.old) {
    const placed = comparison.old.mutants[mistake.mutant];
    const { row, ran } = await run.base.config!.inBase(() => checkMutant(placed, check, run));
    const same = edited.pairs.find(({ old }) => old?.index === check.index)?.now;
    const now = passed.find(({ index }) => index === same?.index) ?? passed[0];
    if (hasFinding(row)) return { mistake, old: ran, now };
  }
  return "undecided";
}

/** Any edit may change the expected counts, so they are left out. `ran` is the check or its fallback. */
async function checkMutant(
  placed: PlacedMutant,
  { counts, ...check }: CiCheck,
  run: FinishedChecks,
): Promise<{ readonly row: CiRow; readonly ran: CiCheck }> {
  const texts = new Map([[placed.path, mutatedSource(placed)]]);
  const slowest = Math.max(0, ...run.rows.map(({ input }) => input?.result.seconds ?? 0));
  const rowOf = (one: CiCheck): Promise<CiRow> =>
    extraRow({ ...one, texts }, run, Math.ceil(TIME.factor * slowest + TIME.addedSeconds));
  const full = await rowOf(check);
  const ran = check.fallback !== undefined && whyOutOfReach(full) !== null ? boundedCheck(check) : check;
  const row = ran === check ? full : await rowOf(ran);
  throwIfEnded(run);
  return { row, ran };
}

/** A limit or a doubt is no finding. */
function hasFinding({ good, input }: CiRow): boolean {
  if (good !== false || input === null) return false;
  const { result } = input;
  return (
    result.violations.length > 0 ||
    result.unconfirmed !== undefined ||
    judgementOf(result).verdict === "unreached"
  );
}

/** An action that a mutant disables may fail the gate. */
function hasNewGap({ index, gaps = [] }: CiRow, { rows }: FinishedChecks): boolean {
  const known = rows.find((row) => row.index === index)?.gaps ?? [];
  return gaps.some(({ id }) => !known.some((one) => one.id === id));
}
