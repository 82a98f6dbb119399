/** Finds the mistakes of the old version for which no quick search of the new version finds a failure. */
import type { ModelWitness } from "./catalogue.ts";
import { hasSteps, type MutantComparison, type PairedMistake } from "./comparison.ts";
import { type FailureName, isSameFailure } from "./witness.ts";

/** At most this many mistakes get a search that may not end, if their witnesses fail no longer. */
const OPEN_SEARCHES_MAX = 30;

/** If this many short searches find nothing, that is hardly chance. */
const HANDFUL = 5;

/** Sorts the mistakes of one comparison. Those in neither public list are undecided. */
export class EscapedMistakes {
  readonly caught: PairedMistake[] = [];
  /** The mutants that have no effect any more. */
  readonly inert: PairedMistake[] = [];
  readonly #comparison: MutantComparison;
  /** The mistakes whose witnesses fail no longer. The shortest come first, because a search finds their failures soonest. */
  readonly #open: PairedMistake[] = [];

  static async afterReplays(
    comparison: MutantComparison,
    mistakes: readonly PairedMistake[],
  ): Promise<EscapedMistakes> {
    const escapes = new EscapedMistakes(comparison);
    for (const mistake of mistakes.toSorted((a, b) => lengthOf(shortestOf(a)) - lengthOf(shortestOf(b))))
      ((await failsAsBefore(comparison, mistake)) ? escapes.caught : escapes.#open).push(mistake);
    return escapes;
  }

  private constructor(comparison: MutantComparison) {
    this.#comparison = comparison;
  }

  /** Searches on, and yields each mistake that has no failure. Those whose searches were complete come first. */
  async *suspects(): AsyncGenerator<PairedMistake> {
    const comparison = this.#comparison;
    const likely: PairedMistake[] = [];
    let openCount = 0;
    for (const mistake of this.#open) {
      if (openCount === OPEN_SEARCHES_MAX) break;
      const { found, isComplete } = await comparison.search(mistake.partner, shortestOf(mistake), "first");
      if (!isComplete && (await isLarge(comparison, found))) openCount++;
      if (found !== null) this.caught.push(mistake);
      else if (await comparison.hasNoEffect(mistake)) this.inert.push(mistake);
      // A second way to a goal hides no failure.
      else if (mistake.witnesses.every(({ isGoal }) => isGoal)) continue;
      else if (isComplete) yield mistake;
      else likely.push(mistake);
      if (likely.length === HANDFUL) yield* likely.splice(0);
    }
    yield* likely;
  }
}

async function isLarge({ now }: MutantComparison, found: ModelWitness | null): Promise<boolean> {
  return found === null || (await now.sizeOf(found.model)) === null;
}

async function failsAsBefore(
  comparison: MutantComparison,
  { partner, witnesses }: PairedMistake,
): Promise<boolean> {
  for (const witness of witnesses.filter(hasSteps))
    if (await comparison.failsAlong(partner, witness, "first")) return true;
  return false;
}

function shortestOf({ witnesses }: PairedMistake): ModelWitness {
  return witnesses.toSorted((a, b) => lengthOf(a) - lengthOf(b))[0];
}

function lengthOf({ steps }: ModelWitness): number {
  return steps?.length ?? Number.MAX_SAFE_INTEGER;
}

/**
 * Returns a mistake that a property caught, if the property now catches none. Other properties may still catch them all,
 * as when an action no longer records the history that only this property reads.
 */
export async function mistakeOfEmptied(
  comparison: MutantComparison,
  mistakes: readonly PairedMistake[],
  name: string,
): Promise<PairedMistake | null> {
  const failure: FailureName = { kind: "property", name };
  const wanted = comparison.failureNow(failure);
  const caught = mistakes
    .flatMap((mistake) => mistake.witnesses.map((witness) => ({ mistake, witness })))
    .filter(({ witness }) => isSameFailure(witness, failure) && !witness.isGoal)
    .sort((a, b) => lengthOf(a.witness) - lengthOf(b.witness));
  for (const { mistake, witness } of caught)
    if (hasSteps(witness) && (await comparison.failsAlong(mistake.partner, witness, wanted))) return null;
  const tried = caught.slice(0, HANDFUL);
  let isComplete = true;
  for (const { mistake, witness } of tried) {
    const sought = await comparison.search(mistake.partner, witness, wanted);
    if (sought.found !== null) return null;
    isComplete &&= sought.isComplete;
  }
  // A search that has not ended may only have missed the failure of one or two mistakes.
  return isComplete || tried.length === HANDFUL ? (tried[0]?.mistake ?? null) : null;
}
