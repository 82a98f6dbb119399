/**
 * Judges the properties whose code has changed.
 *
 * The rule: a property must still catch each mistake that it caught, and no later. But mutants are only a sample of the
 * mistakes, so they give no evidence that another formula is as strong: a new exemption may hide only a bug of this very
 * change. They clear a property only if it is rearranged or the rules are unchanged, and if they test the edit: for each mutant of the
 * removed or added code, a mistake must escape, or the correct spec must fail.
 */
import type { PlacedMutant } from "../read-mutants.ts";
import type { ModelWitness } from "./catalogue.ts";
import { hasSteps, type MutantComparison, type PairedMistake } from "./comparison.ts";
import type { MutableSpec } from "./mutable-spec.ts";
import { type FailureName, isSameFailure } from "./witness.ts";

export type PropertyJudgement =
  /** The property still catches this many mistakes. If it is "kept", they also test the edit. */
  | { readonly outcome: "kept" | "rewritten"; readonly count: number }
  /** No mistake of the catalogue that the new version can have violates the old property. */
  | { readonly outcome: "unviolated" }
  /** No search finds the failure any more, or the steps that showed it no longer do. */
  | { readonly outcome: "lost" | "later"; readonly mistake: PairedMistake }
  /** No mistake depends on this code, which the property has in only one version. */
  | { readonly outcome: "untested"; readonly code: PlacedMutant; readonly version: "old" | "new" };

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
  comparison: MutantComparison,
  mistakes: readonly PairedMistake[],
  { names, rearranged }: { readonly names: readonly string[]; readonly rearranged: readonly string[] },
): Promise<Map<string, PropertyJudgement>> {
  const judgements = new Map<string, PropertyJudgement>();
  const kept = new Map<string, Kept>();
  for (const name of names) {
    const found = await mistakesKeptBy(comparison, mistakes, name);
    if ("outcome" in found) judgements.set(name, found);
    else if (rearranged.includes(name)) kept.set(name, found);
    else judgements.set(name, { outcome: "rewritten", count: found.before.length });
  }
  const edits = new Map<string, EditedCode>();
  for (const name of kept.keys()) edits.set(name, await editedCodeOf(comparison, name));
  const testsOf = (caught: keyof Kept, mutants: keyof EditedCode): PropertyTest[] =>
    [...kept].map(([name, one]) => ({ name, caught: one[caught], mutants: edits.get(name)![mutants] }));
  const removed = await untestedCode(comparison.old, testsOf("before", "removed"));
  const added = await untestedCode(comparison.now, testsOf("after", "added"));
  for (const [name, { before }] of kept) {
    const code = removed.get(name) ?? added.get(name);
    const version = removed.has(name) ? "old" : "new";
    judgements.set(
      name,
      code ? { outcome: "untested", code, version } : { outcome: "kept", count: before.length },
    );
  }
  return judgements;
}

async function mistakesKeptBy(
  comparison: MutantComparison,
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
  comparison: MutantComparison,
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

/** The mutants of the code that a property runs in only one version. */
interface EditedCode {
  readonly removed: readonly number[];
  /** Only conditions, because the other mutants of new code have their counterparts among the removed ones. */
  readonly added: readonly number[];
}

/** A helper counts as removed if the property no longer calls it, even if the rules still do. */
async function editedCodeOf({ old, now, partners }: MutantComparison, name: string): Promise<EditedCode> {
  const [before, after] = [await old.mutantsOfProperty(name), await now.mutantsOfProperty(name)];
  const kept = new Set(before.map((at) => partners.get(at)));
  const isCondition = (at: number): boolean =>
    ["condition", "guard"].includes(now.mutants[at].mutant.operator);
  return {
    removed: before.filter((at) => !after.includes(partners.get(at) ?? -1)),
    added: after.filter((at) => !kept.has(at) && isCondition(at)),
  };
}

interface PropertyTest {
  readonly name: string;
  readonly caught: readonly Caught[];
  /** The mutants of the property's own code that must be noticed. */
  readonly mutants: readonly number[];
}

/** Returns, by property, a mutant of its code that neither a mistake nor the correct spec notices, in any of these properties. */
async function untestedCode(
  spec: MutableSpec,
  tests: readonly PropertyTest[],
): Promise<Map<string, PlacedMutant>> {
  const untested = new Map<string, PlacedMutant>();
  for (const mutant of new Set(tests.flatMap(({ mutants }) => mutants))) {
    const users = tests.filter(({ mutants }) => mutants.includes(mutant));
    const open = users.filter(({ name }) => !untested.has(name));
    let isTested = open.length === 0;
    for (const { name, caught } of users)
      isTested ||= await isNoticed(spec, { kind: "property", name }, caught, mutant);
    for (const { name } of isTested ? [] : open) untested.set(name, spec.mutants[mutant]);
  }
  return untested;
}

async function isNoticed(
  spec: MutableSpec,
  failure: FailureName,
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
