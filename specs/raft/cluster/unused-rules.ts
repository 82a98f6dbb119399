/** Raft: notes for replaced rules that a search never uses. A pass says nothing about such a rule. */
import type { Model } from "dscheck";
import { ruleNameOf } from "../../variant/with-server.ts";
import type { Rules } from "../protocol.ts";

const ELECTION = "an election, such as --set maxElections=1";
const REPLICATION = "a leader with an entry, such as --set maxElections=1 --set requests=1";

/** The bounds or faults that each rule needs. The other rules of the core need a leader with an entry. */
const NEEDS: { readonly [rule: string]: string } = {
  mayStand: ELECTION,
  peers: ELECTION,
  mayVoteFor: ELECTION,
  isUpToDate: ELECTION,
  countsVoteOf: ELECTION,
  elected: ELECTION,
  restarted: "a restart, such as --faults restart=1",
  syncsEntries: "a power loss, such as --faults powerLoss=1",
  retrying: "a retry, such as --faults retry=1",
  offset: "a module that reads it, such as --set leaderWrites=true",
  wouldStand: "--set preVote=true",
  afterFailedWrite: "a failed write, such as --faults writeError=1",
  writtenAfterTruncation: "a conflicting entry, such as with --set maxElections=2 --set requests=2",
  recovered: "a restart, such as --faults restart=1",
  restored: "a snapshot and a restart, such as --faults restart=1",
  installs: "a follower that lags behind a snapshot, which takes at least --nodes 3",
  installed: "a follower that lags behind a snapshot, which takes at least --nodes 3",
  hintFor: "a rejected AppendEntries, such as with --set maxElections=2 --set requests=2",
  nextAfterHint: "a rejected AppendEntries, such as with --set maxElections=2 --set requests=2",
};

function messageFor(name: string, core: Rules): string {
  const rule = ruleNameOf(name);
  const needs =
    NEEDS[rule] ?? (rule in core ? REPLICATION : "larger bounds, or a fault that its module handles");
  return `the replaced rule ${name} is never used, so the verdict says nothing about it; it needs ${needs}`;
}

/** Wraps the named rules in place, because the rules of features call each other through this object. */
export function noteUnusedRules(m: Model, rules: Rules, names: readonly string[], core: Rules): void {
  for (const name of new Set(names)) {
    const rule = Reflect.get(rules, name);
    if (typeof rule === "function")
      Reflect.set(rules, name, m.noteIfUnused(name, messageFor(name, core), rule));
  }
  // This rule is a flag. Only a fault that loses unsynced data shows its effect.
  const losesUnsynced = m.hasFault("powerLoss") || m.hasFault("corruption");
  if (names.includes("syncsEntries") && !rules.syncsEntries && !losesUnsynced)
    m.note("syncsEntries", messageFor("syncsEntries", core));
}
