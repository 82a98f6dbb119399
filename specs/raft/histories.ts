/** Raft: the history variables (ghost state) that record elections and commits. Only properties read them. */
import { type History, type Model, value } from "dscheck";
import { is, Map } from "immutable";
import { type Entry, termOf } from "./server.ts";

/** `entry`, at `index` and of `term`, was marked committed by the leader of term `by`. */
export interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly entry: Entry;
  readonly by: number;
}

/** The same with only the entry, or only the term where entries are terms. */
export type Commit = Omit<CommittedEntry, "term"> | Omit<CommittedEntry, "entry">;

export const entryOf = (commit: Commit): Entry => ("entry" in commit ? commit.entry : commit.term);

export interface Histories {
  /** Term -> how often it was won. */
  readonly wins: History<Map<number, number>, number>;
  /** Index -> the entry that was committed there first, and the least term whose leader marked it committed. */
  readonly committed: History<Map<number, CommittedEntry>, Commit>;
}

export function declareHistories(m: Model): Histories {
  return {
    wins: m.history("wins", Map<number, number>(), (all, term: number) =>
      all.update(term, 0, (count) => count + 1),
    ),
    committed: m.history("committed", Map<number, CommittedEntry>(), (all, commit: Commit) => {
      const entry = entryOf(commit);
      const made = value({ index: commit.index, term: termOf(entry), entry, by: commit.by });
      const first = all.get(made.index);
      // Another entry at the same index is a violation, which would not be seen if it took the place of the first.
      const isKnown = first !== undefined && (first.by <= made.by || !is(first.entry, made.entry));
      return isKnown ? all : all.set(made.index, made);
    }),
  };
}
