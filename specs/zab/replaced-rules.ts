/** Zab: notes for replaced rules that a search never uses. A pass says nothing about such a rule. */
import type { Model } from "dscheck";
import { ruleNameOf } from "../variant/with-server.ts";
import type { Rules } from "./protocol.ts";

type Name = keyof Rules;

const DISCOVERY = "a follower that joins a leader";
const REQUEST = "a request, such as --set requests=1";

/** The bounds or faults that each rule needs. */
const NEEDS: { readonly [Rule in Name]: string } = {
  isQuorum: "a leader",
  mayCommit: REQUEST,
  newEpoch: DISCOVERY,
  promised: DISCOVERY,
  equalEpoch:
    "a follower that is offered an epoch which it has already promised, such as with --nodes 3 --faults disconnect=1",
  isMoreRecent: DISCOVERY,
  writes: DISCOVERY,
  getsProposals: REQUEST,
  committedFor: "a follower that joins a broadcasting leader, which takes at least --nodes 3",
  commitsAll: REQUEST,
  knowsRepetitions:
    "a follower that gets a proposal which it already has, such as with --nodes 3 --set split=true",
  restarted: "a restart, such as --faults restart=1",
};

/** Returns the names of the rules in `rules` that differ from those in `old`. */
export function replacedIn(rules: Partial<Rules>, old: Rules): Name[] {
  return (Object.keys(rules) as Name[]).filter((name) => rules[name] !== old[name]);
}

/**
 * Returns equal rules that give a note for each replaced rule that the search never uses. A rule that is not a function
 * counts as used once it is read, so the caller must not copy the result.
 */
export function notingUnused(m: Model, rules: Rules, replaced: readonly Name[]): Rules {
  const watched = { ...rules };
  for (const name of replaced) {
    const message = `the replaced rule ${name} is never used, so the verdict says nothing about it; it needs ${NEEDS[ruleNameOf(name) as Name]}`;
    const rule = rules[name];
    const descriptor =
      typeof rule === "function"
        ? { value: m.noteIfUnused<never[], unknown>(name, message, rule) }
        : { get: m.noteIfUnused(name, message, () => rule) };
    Object.defineProperty(watched, name, descriptor);
  }
  return watched;
}
