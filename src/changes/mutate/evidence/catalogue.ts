/** Lists the mistakes that the checks of a spec catch: the mutants of its rules that fail, each with its witnesses. */
import type { MutableSpec } from "./mutable-spec.ts";
import { type FailureName, isSameFailure, type Witness } from "./witness.ts";

/** A larger spec gets an even sample of its mutants. */
const MUTANTS_MAX = 200;

/** The work of the whole searches in one model. If it does not suffice for all mutants, the others get only a few runs. */
const WHOLE_WORK_MAX = 300_000;

export interface ModelWitness extends Witness {
  /** The index of the check in whose model the mutant fails. */
  readonly model: number;
}

export interface CaughtMutant {
  /** The index of the mutant. */
  readonly mutant: number;
  /** One for each failure, and never none. */
  readonly witnesses: readonly ModelWitness[];
}

export interface Catalogue {
  readonly mistakes: readonly CaughtMutant[];
  readonly triedCount: number;
  /** The mutants for which no time was left; absent if all were tried. */
  readonly untried?: readonly number[];
}

export interface CataloguePlan {
  /** An unfinished catalogue, which is continued. */
  readonly earlier?: Catalogue | null;
  /** Mutants with a lower distance are tried first. */
  readonly distanceOf?: (mutant: number) => number;
  /** Is called before each mutant. Returns false to end the work. */
  readonly mayContinue?: (triedCount: number, of: number) => boolean;
}

/** A failure that the spec has without a mutant never counts. */
export async function catalogueOf(
  spec: MutableSpec,
  { earlier, distanceOf = () => 0, mayContinue = () => true }: CataloguePlan = {},
): Promise<Catalogue> {
  const all = await spec.mutantsOfRules();
  const tried = evenSample(all, MUTANTS_MAX);
  const models = await spec.models("all");
  const own: Witness[] = [];
  const searchedWhole = new Map<number, readonly number[]>();
  for (const model of models) {
    own.push(...(await spec.seek({ model, inRules: null }, "all")).witnesses);
    const size = await spec.sizeOf(model);
    searchedWhole.set(model, size === null ? [] : evenSample(tried, Math.floor(WHOLE_WORK_MAX / size.work)));
  }
  const mistakes = [...(earlier?.mistakes ?? [])];
  const distances = new Map(tried.map((mutant) => [mutant, distanceOf(mutant)]));
  const untried = (earlier?.untried ?? tried).toSorted((a, b) => distances.get(a)! - distances.get(b)!);
  while (untried.length > 0 && mayContinue(tried.length - untried.length, tried.length)) {
    const mutant = untried.shift()!;
    const witnesses = await witnessesOf(spec, mutant, { searchedWhole, own });
    if (witnesses.length > 0) mistakes.push({ mutant, witnesses });
  }
  mistakes.sort((a, b) => a.mutant - b.mutant);
  return { mistakes, triedCount: tried.length - untried.length, ...(untried.length > 0 && { untried }) };
}

interface SearchPlan {
  /** For each model: the mutants that get a whole search in it. */
  readonly searchedWhole: ReadonlyMap<number, readonly number[]>;
  /** The failures without a mutant. */
  readonly own: readonly FailureName[];
}

async function witnessesOf(
  spec: MutableSpec,
  mutant: number,
  { searchedWhole, own }: SearchPlan,
): Promise<ModelWitness[]> {
  const found: ModelWitness[] = [];
  const isNew = (witness: Witness): boolean => ![...own, ...found].some((one) => isSameFailure(one, witness));
  for (const [model, whole] of searchedWhole) {
    const probe = { model, inRules: mutant };
    const { witnesses } = await (whole.includes(mutant)
      ? spec.seek(probe, "all")
      : spec.sample(probe, "all"));
    found.push(...witnesses.filter(isNew).map((witness) => ({ ...witness, model })));
  }
  return found;
}

function evenSample<Item>(items: readonly Item[], countMax: number): readonly Item[] {
  if (items.length <= countMax) return items;
  return Array.from({ length: countMax }, (_, at) => items[Math.floor((at * items.length) / countMax)]);
}
