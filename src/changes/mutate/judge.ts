/** Judges each mutant by its search: whether the spec's properties catch it, and which survivors are redundant. */

import { type ChangedLines, changedLines, leavesOut } from "./edit.ts";
import type { PlacedMutant } from "./read-mutants.ts";
import type { MutantSearchResult, SearchedCounts } from "./search.ts";

/**
 * `noticed`: the check fails or warns. `survived`: states or steps differ, but nothing fails. `same-counts`: states and
 * steps are unchanged. `undecided`: the search hit a limit.
 */
export type ChangeOutcome = "noticed" | "survived" | "same-counts" | "undecided";

export interface TriedChange extends ChangedLines {
  readonly file: string;
  readonly operator: string;
  readonly outcome: ChangeOutcome;
  /** The failure of the mutant: a property's name, `deadlock`, or the text of an error or warning. Null if it has none. */
  readonly noticedBy: string | null;
  readonly states: SearchedCounts | null;
  /**
   * For a survivor, the index of an earlier survivor that makes it redundant; otherwise null. The earlier mutant either
   * removes the code that this mutant changes, or yields the same states and steps.
   */
  readonly like: number | null;
}

/** A mutant with the result of its search. `at` is its index among all mutants. */
export interface TriedMutant extends MutantOutcome {
  readonly at: number;
  readonly placed: PlacedMutant;
  /** Null if the search ran out of time or memory. */
  readonly searched: MutantSearchResult | null;
}

type MutantOutcome = Pick<TriedChange, "outcome" | "noticedBy">;

export function judge(searched: MutantSearchResult | null, original: MutantSearchResult): MutantOutcome {
  if (searched === null) return { outcome: "undecided", noticedBy: null };
  const noticedBy = noticedIn(searched, original);
  if (noticedBy !== null) return { outcome: "noticed", noticedBy };
  if (!searched.isComplete) return { outcome: "undecided", noticedBy };
  return { outcome: seenIn(searched) === seenIn(original) ? "same-counts" : "survived", noticedBy };
}

/** Returns the failure, or the new warning, that reveals a mutant; null if there is neither. */
function noticedIn(
  { error, violated, properties, actions, isComplete }: MutantSearchResult,
  original: MutantSearchResult,
): string | null {
  if (error !== null || violated !== null) return error ?? violated;
  if (!isComplete) return null;
  const unreached = properties.find(({ verdict }) => verdict === "unreached");
  if (unreached !== undefined) return unreached.name;
  const neverEnabled = Object.keys(actions).find(
    (name) => actions[name].enabled === 0 && original.actions[name].enabled > 0,
  );
  if (neverEnabled !== undefined) return `${neverEnabled} is never enabled`;
  const vacuous = properties.find(
    ({ verdict }, at) => verdict === "vacuous" && original.properties[at].verdict !== "vacuous",
  );
  return vacuous === undefined ? null : `${vacuous.name} is vacuous`;
}

/**
 * Returns a fingerprint of the explored graph. It includes a hash of the content of states and steps, because a mutant
 * can change them and leave their counts equal.
 */
function seenIn({ states, levels, actions, reached, steps }: MutantSearchResult): string {
  return JSON.stringify([states, levels, actions, reached, steps]);
}

/** Converts the results into the entries of the report. `tried` must be sorted by `at`. */
export function changesOf(tried: readonly TriedMutant[]): TriedChange[] {
  const changes: TriedChange[] = [];
  for (const one of tried) {
    const { placed, searched, outcome, noticedBy } = one;
    const { file, source, mutant } = placed;
    const other = outcome === "survived" ? tried.findIndex((other) => subsumes(other, one)) : -1;
    changes.push({
      file,
      operator: mutant.operator,
      ...changedLines(source, mutant.shown ?? mutant),
      outcome,
      noticedBy,
      states: outcome === "noticed" ? null : (searched?.states ?? null),
      // `other` is the earlier survivor that makes this mutant redundant. If `other` has a `like` itself, use that.
      like: other === -1 ? null : (changes[other].like ?? other),
    });
  }
  return changes;
}

/**
 * Whether `one` makes `other` redundant. `one` must be an earlier mutant that survived. It must also either remove the
 * code that `other` changes, or yield the same state graph as `other`.
 */
function subsumes(one: TriedMutant, other: TriedMutant): boolean {
  if (one.outcome !== "survived" || one.at >= other.at) return false;
  const { source, mutant } = one.placed;
  const isPart =
    source === other.placed.source && leavesOut(source, mutant.shown ?? mutant, other.placed.mutant);
  return isPart || seenIn(one.searched!) === seenIn(other.searched!);
}

export function countOf(changes: readonly Pick<TriedChange, "outcome">[], outcome: ChangeOutcome): number {
  return changes.filter((change) => change.outcome === outcome).length;
}
