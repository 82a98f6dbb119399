/** Raft: the entry that a leader appends for a client request, with and without the reduction `entries`. */
import { type Model, type State, value } from "dscheck";
import { Set } from "immutable";
import type { Entry, ServerRecord } from "./server.ts";

/** Returns the state that has recorded the new entry, and the entry that leader `me` appends for the nth request. */
export type NewEntry = (s: State, me: ServerRecord, request: number) => readonly [State, Entry];

export const termsAsEntries: NewEntry = (s, { currentTerm }) => [s, currentTerm];

export const requestsAsEntries: NewEntry = (s, { currentTerm: term }, request) => [
  s,
  value({ term, request }),
];

/**
 * Represents an entry by its term as long as index and term identify it. A second entry with the same index and term
 * also carries its request number, so the two differ. This needs no supporting property, and a spec can still compare
 * the entries of a correct protocol with numbers.
 */
export function declareTermsUntilReused(m: Model): NewEntry {
  const used = m.cell("usedPositions", Set<string>());
  return (s, me, request) => {
    const position = `index ${me.log.size + 1}, term ${me.currentTerm}`;
    if (s.get(used).has(position)) return requestsAsEntries(s, me, request);
    return [s.update(used, (all) => all.add(position)), me.currentTerm];
  };
}
