/** Raft: the entry that a leader appends for a client request, with and without the reduction `entries`. */
import { type Model, type State, value } from "dscheck";
import { Set } from "immutable";
import type { Entry, ServerRecord } from "./server.ts";

/** Creates leader `me`'s entry for the nth request. Returns the next model state and the entry. */
export type NewEntry = (s: State, me: ServerRecord, request: number) => readonly [State, Entry];

export const termsAsEntries: NewEntry = (s, { currentTerm }) => [s, currentTerm];

export const requestsAsEntries: NewEntry = (s, { currentTerm: term }, request) => [
  s,
  value({ term, request }),
];

/**
 * Represents an entry by its term alone, unless an earlier entry had the same index and term. In that case the new
 * entry also carries its request number, so that the two differ. This is sound without any supporting property. In a
 * correct protocol all entries remain plain terms, so a spec can compare them with numbers.
 */
export function declareTermsUntilReused(m: Model): NewEntry {
  const used = m.cell("usedPositions", Set<string>());
  return (s, me, request) => {
    const position = `index ${me.log.size + 1}, term ${me.currentTerm}`;
    if (s.get(used).has(position)) return requestsAsEntries(s, me, request);
    return [s.update(used, (all) => all.add(position)), me.currentTerm];
  };
}
