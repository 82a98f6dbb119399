/**
 * Judges a property whose code has changed.
 *
 * The rule: the property must still catch each mistake that it caught, and no later. Mutants are only a sample, so they must
 * also test the edit: without a condition that the edit removes or adds, a mistake must escape, or the correct spec must fail.
 */
import type { PlacedMutant } from "../read-mutants.ts";
import type { ModelWitness } from "./catalogue.ts";
import { type Comparison, hasSteps, type PairedMistake } from "./comparison.ts";
import type { MutableSpec } from "./mutable-spec.ts";
import { type Failure, isSameFailure } from "./witness.ts";

export type PropertyJudgement =
  /** The property still catches this many mistakes, and they test the edit. */
  | { readonly outcome: "kept"; readonly count: number }
  /** No mistake of the catalogue that the new version can have violates the old property. */
  | { readonly outcome: "unviolated" }
  /** No search finds the failure any more, or the steps that showed it no longer do. */
  | { readonly outcome: "lost" | "later"; readonly mistake: PairedMistake }
  /** No mistake depends on this condition, which only one version has. */
  | { readonly outcome: "untested"; readonly condition: PlacedMutant; readonly version: "old" | "new" };

/** A mutant of one version's rules, and a way in which it fails there. */
interface Caught {
  readonly mutant: number;
  readonly witness: ModelWitness;
}

export async function judgeProperty(
  comparison: Comparison,
  mistakes: readonly PairedMistake[],
  name: string,
): Promise<PropertyJudgement> {
  const failure: Failure = { kind: "property", name };
  const [before, after]: Caught[][] = [[], []];
  for (const mistake of mistakes) {
    const witness = mistake.witnesses.find((one) => isSameFailure(one, failure));
    if (witness === undefined) continue;
    const now = await witnessNow(comparison, mistake.partner, witness);
    if (now === "lost" && (await comparison.hasNoEffect(mistake))) continue;
    if (typeof now === "string") return { outcome: now, mistake };
    before.push({ mutant: mistake.mutant, witness });
    after.push({ mutant: mistake.partner, witness: now });
  }
  if (before.length === 0) return { outcome: "unviolated" };
  const { old, now, partners } = comparison;
  const removed = await untestedCondition(old, failure, before, new Set(partners.keys()));
  if (removed !== null) return { outcome: "untested", condition: removed, version: "old" };
  const added = await untestedCondition(now, failure, after, new Set(partners.values()));
  if (added !== null) return { outcome: "untested", condition: added, version: "new" };
  return { outcome: "kept", count: before.length };
}

async function witnessNow(
  comparison: Comparison,
  mutant: number,
  witness: ModelWitness,
): Promise<ModelWitness | "lost" | "later"> {
  const failure = comparison.failureNow(witness);
  const followed = hasSteps(witness) ? await comparison.replay(mutant, witness, failure) : null;
  if (followed?.failure) return { ...witness, ...failure, model: followed.model };
  const { found } = await comparison.search(mutant, witness, failure);
  if (found === null) return "lost";
  return followed?.isWhole ? "later" : found;
}

/** Returns a condition of the property that has no partner, and whose removal neither the mistakes nor the spec notice. */
async function untestedCondition(
  spec: MutableSpec,
  failure: Failure,
  caught: readonly Caught[],
  paired: ReadonlySet<number>,
): Promise<PlacedMutant | null> {
  for (const condition of await spec.mutantsOfProperty(failure.name)) {
    const { operator } = spec.mutants[condition].mutant;
    if (paired.has(condition) || (operator !== "condition" && operator !== "guard")) continue;
    if (!(await isNoticed(spec, failure, caught, condition))) return spec.mutants[condition];
  }
  return null;
}

async function isNoticed(
  spec: MutableSpec,
  failure: Failure,
  caught: readonly Caught[],
  inProperties: number,
): Promise<boolean> {
  const fails = async (model: number, inRules: number | null): Promise<boolean> =>
    (await spec.seek({ model, inRules, inProperties }, failure)).witnesses.length > 0;
  for (const model of await spec.models(failure)) if (await fails(model, null)) return true;
  for (const { mutant: inRules, witness } of caught) {
    const { model, steps } = witness;
    const isStillCaught =
      steps === null
        ? await fails(model, inRules)
        : (await spec.take({ model, inRules, inProperties }, failure, steps))?.failure;
    if (!isStillCaught) return true;
  }
  return false;
}
