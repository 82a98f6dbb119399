/** Raft: terms as rounds. `--reduce` finishes each term before the next one begins, and tests that this hides nothing. */
import type { Model } from "dscheck";
import type { Cluster } from "../cluster-interface.ts";
import type { AnyFeature } from "../feature.ts";

/** The fields of the core that hold terms. A feature declares its own. */
const TERM_FIELDS = ["currentTerm", "log", "term", "lastLogTerm", "prevTerm", "entries", "entry", "by"];

/**
 * Declares the rounds, unless a variant has its own. They need the reduction `refusals`, because a refusal answers a
 * message of an earlier term, and `heartbeats`, because a periodic heartbeat depends on the messages in flight.
 * Some lemmas read the network or a vote, so use `--only guarantees`.
 */
export function declareRounds(
  m: Model,
  { nodes, server, net, histories }: Cluster,
  features: readonly AnyFeature[] = [],
): void {
  m.rounds(server, net, {
    fallback: true,
    of: (me) => me.currentTerm,
    ofMessage: (message) => message.term,
    // A server resets its votes, and its records of its followers, before it acts in a later term.
    forget(me, i) {
      const blank = me.delete("votedFor").delete("votesGranted");
      if (me.role !== "leader") return blank;
      const toAll = (index: number) => nodes.others(i).toMap(() => index);
      const awaiting = nodes.others(i).toSet();
      return blank.merge({ nextIndex: toAll(1), matchIndex: toAll(0), commitSent: toAll(0), awaiting });
    },
    // For `maxElections=any`: the places that hold terms. The guarantees compare the terms of deposed leaders.
    renumber: {
      fields: [...TERM_FIELDS, ...features.flatMap(({ termFields = [] }) => termFields)],
      byRound: histories === null ? [] : [histories.wins],
      keepsRound: (me) => me.role === "leader",
    },
  });
}
