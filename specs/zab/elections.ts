/**
 * Zab: elections. "Leader election" is outside of the paper's protocol: it begins with a server that takes itself for the leader
 * and others that follow it. What decides that is one of these:
 *
 * oracle  Whom an oracle names. It may name any server at any time; only who follows the one named last finds a leader.
 * free    Nothing: any server that is looking leads, or follows any leader.
 * coarse  In one step, a quorum that is looking follows the one that has the most recent history; others may join it. Of several
 *         such, any may win: server ids decide nothing, and servers are interchangeable.
 * fast    ZooKeeper's fast leader election, by votes: votes.ts.
 */
import type { IdSet, Model, PerNode } from "dscheck";
import type { Election } from "./election-interface.ts";
import type { Reductions, Unreduced } from "./reductions.ts";
import type { Node, ServerRecord } from "./server.ts";
import { votes } from "./votes.ts";

export type { Election } from "./election-interface.ts";

export const ELECTIONS = ["oracle", "free", "coarse", "fast"] as const;
export type ElectionName = (typeof ELECTIONS)[number];

/** Any server may lead, and any follow it. */
const free: Election = {
  begin: (s) => s,
  forget: null,
  end: (s) => s,
  mayLead: () => true,
  mayFollow: () => true,
  isAwaited: () => false,
};

function oracle(m: Model): Election {
  const named = m.cell<Node | null>("oracle", null);
  return {
    ...free,
    end: (s, i, j) => (i === j ? s.set(named, i) : s),
    mayFollow: (s, i) => s.get(named) === i,
    isAwaited: (s, i) => s.get(named) === i,
  };
}

export function declareElection(
  m: Model,
  name: ElectionName,
  nodes: IdSet<Node>,
  server: PerNode<Node, ServerRecord>,
  isQuorum: (count: number) => boolean,
  reductions: Reductions | Unreduced,
): Election {
  if (name === "fast") return votes(m, nodes, server, isQuorum, reductions);
  return name === "oracle" ? oracle(m) : free;
}
