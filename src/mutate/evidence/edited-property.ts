/**
 * Judges the properties whose code has changed.
 *
 * The rule: a property must still catch each mistake that it caught, and no later. Mutants are only a sample, so they must
 * also test the edit: without a condition that the edit removes or adds, a mistake must escape, or the correct spec must fail.
 */
import { addTo } from "../../util/maps.ts";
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

/** The mistakes that one property catches in each version. */
interface Kept {
  readonly before: readonly Caught[];
  readonly after: readonly Caught[];
}

/** Judges all edited properties together, because they may share a helper, which only one of them needs to test. */
export async function judgeProperties(
  comparison: Comparison,
  mistakes: readonly PairedMistake[],
  names: readonly string[],
): Promise<Map<string, PropertyJudgement>> {
  const judgements = new Map<string, PropertyJudgement>();
  const kept = new Map<string, Kept>();
  for (const name of names) {
    const found = await mistakesKeptBy(comparison, mistakes, name);
    if ("outcome" in found) judgements.set(name, found);
    else kept.set(name, found);
  }
  const { old, now, partners } = comparison;
  const caughtIn = (side: keyof Kept) => new Map([...kept].map(([name, one]) => [name, one[side]]));
  const removed = await untestedConditions(old, caughtIn("before"), new Set(partners.keys()));
  const added = await untestedConditions(now, caughtIn("after"), new Set(partners.values()));
  for (const [name, { before }] of kept) {
    const condition = removed.get(name) ?? added.get(name);
    const version = removed.has(name) ? "old" : "new";
    judgements.set(
      name,
      condition ? { outcome: "untested", condition, version } : { outcome: "kept", count: before.length },
    );
  }
  return judgements;
}

async function mistakesKeptBy(
  comparison: Comparison,
  mistakes: readonly PairedMistake[],
  name: string,
): Promise<Kept | PropertyJudgement> {
  const [before, after]: Caught[][] = [[], []];
  for (const mistake of mistakes) {
    const witness = mistake.witnesses.find((one) => isSameFailure(one, { kind: "property", name }));
    if (witness === undefined) continue;
    const now = await witnessNow(comparison, mistake.partner, witness);
    if (now === "lost" && (await comparison.hasNoEffect(mistake))) continue;
    if (typeof now === "string") return { outcome: now, mistake };
    before.push({ mutant: mistake.mutant, witness });
    after.push({ mutant: mistake.partner, witness: now });
  }
  return before.length === 0 ? { outcome: "unviolated" } : { before, after };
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

/** Returns, by property, a condition without a partner whose removal neither a mistake nor the correct spec shows. */
async function untestedConditions(
  spec: MutableSpec,
  caughtBy: ReadonlyMap<string, readonly Caught[]>,
  paired: ReadonlySet<number>,
): Promise<Map<string, PlacedMutant>> {
  const users = new Map<number, string[]>();
  for (const name of caughtBy.keys())
    for (const at of await spec.mutantsOfProperty(name))
      if (!paired.has(at) && ["condition", "guard"].includes(spec.mutants[at].mutant.operator))
        addTo(users, at, name);
  const untested = new Map<string, PlacedMutant>();
  for (const [condition, names] of users) {
    let isTested = names.every((name) => untested.has(name));
    for (const name of names)
      isTested ||= await isNoticed(spec, { kind: "property", name }, caughtBy.get(name)!, condition);
    for (const name of isTested ? [] : names)
      untested.set(name, untested.get(name) ?? spec.mutants[condition]);
  }
  return untested;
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
