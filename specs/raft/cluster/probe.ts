/**
 * Raft: finds out, before the search, whether a replaced rule reads a field of a leader.
 *
 * The probe looks for the field's name in the rule's text, and calls the rule with sample leaders that record their
 * reads. It misses a read in a helper function that no sample reaches. So its answer only ever switches a reduction
 * off, and the verdict names the reductions that stay on (plan.ts).
 */
import { type IdSet, value } from "dscheck";
import { List, Set } from "immutable";
import { type Combined, type Replacement, SERVERLESS } from "../feature.ts";
import { appendEntries, leader, paperRules, type Rules } from "../protocol.ts";
import { heartbeat } from "../sending.ts";
import type { Node, ServerFields, ServerRecord } from "../server.ts";

/** Leader i, and one of its followers. */
interface Sample {
  readonly me: ServerRecord;
  readonly i: Node;
  readonly j: Node;
}

/** Returns leader i of term 2 at several points of replication. */
export function leaders(blank: ServerRecord, i: Node, paper: Rules): ServerRecord[] {
  const elected = (terms: readonly number[]): ServerRecord =>
    leader(blank.merge({ currentTerm: 2, votedFor: i, log: List(terms) }), i, paper);
  const replicated = elected([1, 2]).update("matchIndex", (all) => all.map(() => 2));
  const committed = replicated.set("commitIndex", 2);
  const appending = [elected([]), committed].map((me) => me.update("log", (log) => log.push(2)));
  return [elected([]), elected([1]), committed, ...appending];
}

/** Returns lists of arguments for a rule. A rule that is not listed gets only the server. */
function argumentsFor(name: string, { me, i, j }: Sample, paper: Rules): readonly (readonly unknown[])[] {
  const append = appendEntries(me, i, j, 1, paper);
  const response = { type: "AppendEntriesResponse", from: j, to: i, term: 2, success: true, matchIndex: 1 };
  const numbers = [1, 2].map((number) => [me, number]);
  const known: { readonly [Name in keyof Rules | "mayChange"]?: readonly (readonly unknown[])[] } = {
    mayStand: [[me, i]],
    others: [[me, i]],
    isQuorum: [() => true, () => false, (k: Node) => k === i].map((test) => [me, test]),
    mayVoteFor: [[me, j]],
    countsVoteOf: numbers,
    isOutdated: numbers,
    hasPrevious: [[me.log, 0, 0, me]],
    mayCommit: numbers,
    commitFor: numbers,
    countsAnswerOf: numbers,
    takes: [append, response, heartbeat(me, i, j, paper)].map((message) => [me, message]),
    maySend: [[me, j]],
    sent: [[me, append]],
    retrying: [[me, j]],
    compared: [[me, append]],
    mayChange: [[me, value({ voters: Set([i, j]), outgoing: Set(), learners: Set() })]],
  };
  return known[name as keyof Rules] ?? [[me]];
}

/** Returns a copy of `me` that reports each read. A record's getters call `get`, and changed copies keep its prototype. */
export function recording(me: ServerRecord, onRead: (field: unknown) => void): ServerRecord {
  function get(this: ServerRecord, ...given: readonly unknown[]): unknown {
    onRead(given[0]);
    return Reflect.apply(me.get, this, given);
  }
  const prototype = Object.create(Object.getPrototypeOf(me), { get: { value: get } });
  return Object.create(prototype, Object.getOwnPropertyDescriptors(me));
}

function readsIn(name: string, rule: CallableFunction, field: string, sample: Sample, paper: Rules): boolean {
  const read: unknown[] = [];
  const me = recording(sample.me, (one) => read.push(one));
  for (const given of argumentsFor(name, { ...sample, me }, paper)) {
    try {
      Reflect.apply(rule, undefined, given);
    } catch {
      // The sample may be a state that the rule never gets. The reads before the error still count.
    }
  }
  return read.includes(field);
}

/** Returns whether the rule was seen to read this field. */
export function reads(
  { name, rule }: Pick<Replacement, "name" | "rule">,
  field: keyof ServerFields,
  nodes: IdSet<Node>,
  blank: Combined["blank"],
): boolean {
  // A server in place of another argument could break a rule of the checker.
  if (typeof rule !== "function" || SERVERLESS.some((one) => one === name)) return false;
  if (new RegExp(`\\b${field}\\b`).test(String(rule))) return true;
  const paper = paperRules(nodes);
  return nodes.some((i) =>
    leaders(typeof blank === "function" ? blank(i) : blank, i, paper).some((me) =>
      nodes.others(i).some((j) => readsIn(name, rule, field, { me, i, j }, paper)),
    ),
  );
}
