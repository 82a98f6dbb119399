/** Judges the searches with mutants: whether a mutant is noticed, and which mutants show the same. */

import { changedLines, leavesOut } from "./edit.ts";
import type { TriedChange } from "./mutation-report.ts";
import type { Placed } from "./read-mutants.ts";
import type { Searched } from "./search.ts";

/** A mutant, by its position among all, with the result of its search. */
export interface Tried extends Judged {
  readonly at: number;
  readonly placed: Placed;
  /** Null if the search did not end in time. */
  readonly searched: Searched | null;
}

type Judged = Pick<TriedChange, "outcome" | "noticedBy">;

export function judge(searched: Searched | null, original: Searched): Judged {
  if (searched === null) return { outcome: "undecided", noticedBy: null };
  const noticedBy = noticedIn(searched, original);
  if (noticedBy !== null) return { outcome: "noticed", noticedBy };
  if (!searched.isComplete) return { outcome: "undecided", noticedBy };
  return { outcome: seenIn(searched) === seenIn(original) ? "same-counts" : "survived", noticedBy };
}

/**
 * Returns what shows that something is wrong; null if nothing does. That is a failure, or a warning that the spec as it
 * is written does not have.
 */
function noticedIn(
  { error, violated, properties, actions, isComplete }: Searched,
  original: Searched,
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
 * Returns all that a property could see. States and steps are compared by content, because a mutant may have as many of
 * both, and others.
 */
function seenIn({ states, levels, actions, reached, steps }: Searched): string {
  return JSON.stringify([states, levels, actions, reached, steps]);
}

/** `tried`: in the order of their positions. */
export function changesOf(tried: readonly Tried[]): TriedChange[] {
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
      // If this one is like a change that is itself like another, the other is named.
      like: other === -1 ? null : (changes[other].like ?? other),
    });
  }
  return changes;
}

/** Whether an earlier survivor makes it needless to look at another one. */
function subsumes(one: Tried, other: Tried): boolean {
  if (one.outcome !== "survived" || one.at >= other.at) return false;
  const { source, mutant } = one.placed;
  const isPart =
    source === other.placed.source && leavesOut(source, mutant.shown ?? mutant, other.placed.mutant);
  return isPart || seenIn(one.searched!) === seenIn(other.searched!);
}
