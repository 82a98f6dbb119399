/**
 * Judges the properties whose code has changed.
 *
 * The rule: an edited property is not weaker if it gives the same answers as before, on the states of the old version and of its
 * mutants. An exemption may hide only a bug of this very change, so the states of the new version count too. Equal answers show
 * nothing about code that decides no answer, so each mutant of the removed or added code must change one.
 */
import { isDeepStrictEqual } from "node:util";
import type { PlacedMutant } from "../read-mutants.ts";
import type { Answers, StateSample } from "./answers.ts";
import type { Catalogue, CaughtMutant } from "./catalogue.ts";
import { hasSteps, type MutantComparison } from "./comparison.ts";
import { type FormerNames, formerVariable } from "./former-names.ts";
import { pairedMutants } from "./pairing.ts";
import type { WitnessStep } from "./witness.ts";

/** The states that are expanded in one model: without a mutant, for all mutants together, and at least for each of them. */
const STATES = { own: 5000, ofMutants: 15_000, ofMutantMin: 100 } as const;

export type Version = "old" | "now";

const VERSIONS = ["old", "now"] as const;

export type PropertyJudgement =
  /** "constant": no state makes the old property give a second answer. */
  | { readonly outcome: "same" | "incomparable" | "constant" }
  /** An answer differs in a state of this version. `mutant` is null for the version itself. */
  | { readonly outcome: "different"; readonly version: Version; readonly mutant: PlacedMutant | null }
  /** No answer depends on this code, which the property has in only one version. */
  | { readonly outcome: "untested"; readonly version: Version; readonly code: PlacedMutant };

export interface EditedProperties {
  readonly names: readonly string[];
  /** Those that depend on nothing but the states that both versions have. */
  readonly comparable: readonly string[];
  /** Further steps of the old version, whose states must be compared. */
  readonly steps?: readonly WitnessStep[];
}

interface SharedStates {
  /** Its variables have the names of the old version. */
  readonly sample: StateSample;
  readonly models: Readonly<Record<Version, number>>;
  readonly origin: { readonly version: Version; readonly mutant: PlacedMutant | null };
}

/** A property whose versions give the same answers. */
interface Compared {
  readonly name: string;
  readonly answers: Map<SharedStates, Answers>;
  /** The mutants whose code each version has run. */
  readonly executed: Record<Version, Set<number>>;
}

/** Judges all edited properties together, because they may share a helper, which only one of them needs to test. */
export async function judgeProperties(
  comparison: MutantComparison,
  catalogue: Catalogue,
  { names, comparable, steps = [] }: EditedProperties,
): Promise<Map<string, PropertyJudgement>> {
  const judgements = new Map<string, PropertyJudgement>();
  const samples = new Map<number, Promise<SharedStates[]>>();
  const same: Compared[] = [];
  for (const name of names) {
    const all: SharedStates[] = [];
    for (const model of comparable.includes(name) ? await comparison.sharedModels(name) : [])
      all.push(
        ...(await samples.getOrInsertComputed(model, () => statesIn(comparison, model, catalogue, steps))),
      );
    const compared = await compareOn(comparison, name, all);
    if ("outcome" in compared) judgements.set(name, compared);
    else same.push(compared);
  }
  for (const one of same) judgements.set(one.name, await judgeCode(comparison, one, same));
  return judgements;
}

/** Returns nothing unless both versions have states in this model of the old one. */
async function statesIn(
  comparison: MutantComparison,
  model: number,
  { mistakes }: Catalogue,
  steps: readonly WitnessStep[],
): Promise<SharedStates[]> {
  const models = { old: model, now: comparison.checks.get(model)! };
  const sampled = async (version: Version, mistake: CaughtMutant | null): Promise<SharedStates[]> => {
    const spec = comparison[version];
    const witnesses = mistake?.witnesses.filter(hasSteps).map((one) => one.steps) ?? [steps];
    const share = Math.max(STATES.ofMutantMin, STATES.ofMutants / mistakes.length);
    const probe = { model: models[version], inRules: mistake?.mutant ?? null };
    const sample = await spec.statesOf(probe, witnesses, mistake === null ? STATES.own : share);
    if (sample === null) return [];
    const origin = { version, mutant: mistake && spec.mutants[mistake.mutant] };
    const variables = sample.variables.map((name) => formerVariable(formerIn(comparison, version), name));
    return [{ origin, models, sample: { ...sample, variables } }];
  };
  const all = [...(await sampled("old", null)), ...(await sampled("now", null))];
  if (all.length < VERSIONS.length) return [];
  for (const mistake of mistakes) all.push(...(await sampled("old", mistake)));
  return all;
}

function formerIn({ former }: MutantComparison, version: Version): FormerNames {
  return version === "old" ? new Map() : former;
}

function answersIn(
  comparison: MutantComparison,
  version: Version,
  name: string,
  { models, sample }: SharedStates,
  inProperties: number | null = null,
) {
  const probe = { model: models[version], inRules: null, inProperties };
  return comparison[version].answers(probe, name, sample, formerIn(comparison, version));
}

async function compareOn(
  comparison: MutantComparison,
  name: string,
  all: readonly SharedStates[],
): Promise<Compared | PropertyJudgement> {
  const compared: Compared = { name, answers: new Map(), executed: { old: new Set(), now: new Set() } };
  for (const states of all) {
    const before = await answersIn(comparison, "old", name, states);
    const after = await answersIn(comparison, "now", name, states);
    if (before === null || before.answers.setting !== after?.answers.setting)
      return { outcome: "incomparable" };
    if (!isDeepStrictEqual(before.answers, after.answers)) return { outcome: "different", ...states.origin };
    compared.answers.set(states, before.answers);
    compared.executed.old = compared.executed.old.union(before.executed);
    compared.executed.now = compared.executed.now.union(after.executed);
  }
  const results = new Set([...compared.answers.values()].flatMap((one) => one.results));
  results.delete("error");
  return results.size > 1 ? compared : { outcome: all.length === 0 ? "incomparable" : "constant" };
}

/** Looks for a mutant of the edited code that changes no answer, in any of the properties that run it. */
async function judgeCode(
  comparison: MutantComparison,
  property: Compared,
  all: readonly Compared[],
): Promise<PropertyJudgement> {
  const edited = editedCodeOf(comparison, property);
  for (const version of VERSIONS)
    for (const mutant of edited[version]) {
      const users = all.filter(({ executed }) => executed[version].has(mutant));
      if (!(await changesAnswer(comparison, version, mutant, users)))
        return { outcome: "untested", version, code: comparison[version].mutants[mutant] };
    }
  return { outcome: "same" };
}

/**
 * Returns the mutants of the code that a property runs in only one version. Of the new code, it returns only the conditions,
 * because the other mutants have their counterparts in the old code.
 */
function editedCodeOf(
  { old, now, former }: MutantComparison,
  { executed }: Compared,
): Record<Version, number[]> {
  const partners = pairedMutants(old.mutants, now.mutants, former, true);
  const kept = new Set([...executed.old].map((at) => partners.get(at)));
  const isCondition = (at: number): boolean =>
    ["condition", "guard"].includes(now.mutants[at].mutant.operator);
  return {
    old: [...executed.old].filter((at) => !executed.now.has(partners.get(at) ?? -1)),
    now: [...executed.now].filter((at) => !kept.has(at) && isCondition(at)),
  };
}

async function changesAnswer(
  comparison: MutantComparison,
  version: Version,
  mutant: number,
  properties: readonly Compared[],
): Promise<boolean> {
  for (const { name, answers } of properties)
    for (const [states, original] of answers) {
      const mutated = await answersIn(comparison, version, name, states, mutant);
      if (!isDeepStrictEqual(mutated?.answers, original)) return true;
    }
  return false;
}
