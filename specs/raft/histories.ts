/** Raft: the history variables (ghost state) that record elections and commits. Only properties read them. */
import { type History, type Model, value } from "dscheck";
import { is, Map } from "immutable";
import { type Entry, termOf } from "./server.ts";

/** The leader of term `by` committed `entry`, which is at `index` and has the term `term`. */
export interface CommittedEntry {
  /** The entry's index in the log. */
  readonly index: number;
  /** The entry's own term. */
  readonly term: number;
  /** The committed entry. */
  readonly entry: Entry;
  /** The term of the leader that committed the entry. */
  readonly by: number;
}

/** A commit to record in the history. If entries are plain terms, it may give `term` instead of `entry`. */
export type Commit = Omit<CommittedEntry, "term"> | Omit<CommittedEntry, "entry">;

export const entryOf = (commit: Commit): Entry => ("entry" in commit ? commit.entry : commit.term);

/** The history variables. Properties may read them, but rules and actions may not. */
export interface Histories {
  /** Term -> the number of times that a candidate won it. */
  readonly wins: History<Map<number, number>, number>;
  /** Index -> the first entry that was committed there, and the lowest term whose leader committed it. */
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
      // If two different entries are committed at one index, keep the first. The properties find the violation by
      // comparing the servers' logs with that first entry.
      const isKnown = first !== undefined && (first.by <= made.by || !is(first.entry, made.entry));
      return isKnown ? all : all.set(made.index, made);
    }),
  };
}
