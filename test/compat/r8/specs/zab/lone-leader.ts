/**
 * Zab: the steps of a leader that needs no follower.
 *
 * The handlers of protocol.ts test for a quorum when a reply arrives. If changed rules accept a single server, that leader
 * may also act before any reply. These actions exist only with such rules.
 */
import type { Bound, Budget, IdSet, Model, PerNode, State, Unordered } from "dscheck";
import { Set } from "immutable";
import { accepts, commitAlone, proceedAlone, type QuorumTest, type Rules, type Turn } from "./protocol.ts";
import type { Node, ServerRecord } from "./server.ts";

interface Leaders {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly rules: Rules;
  readonly requests: Budget;
  readonly maxEpoch: Bound;
  /** Applies the result of a handler to server i, whose previous state was `before`. */
  readonly take: (s: State, i: Node, before: ServerRecord, turn: Turn) => State;
}

/** Declares the actions that the rules allow, and returns their names. */
export function declareLoneLeader(m: Model, leaders: Leaders): readonly string[] {
  const { nodes, server, rules, requests, maxEpoch, take } = leaders;
  const aloneBy = (test: QuorumTest): Unordered<Node> => nodes.filter((i) => accepts(test, Set([i])));
  const actions = [
    { name: "ProceedAlone", step: proceedAlone, able: aloneBy(rules.isQuorum) },
    ...(requests.limit > 0
      ? [{ name: "CommitAlone", step: commitAlone, able: aloneBy(rules.mayCommit) }]
      : []),
  ].filter(({ able }) => able.size > 0);
  for (const { name, step, able } of actions)
    m.action(name, { i: nodes }, (s, { i }) => {
      if (!able.has(i)) return;
      const me = s.get(server, i);
      const turn = me.role === "leading" ? step(me, i, rules) : null;
      if (turn === null) return;
      const { acceptedEpoch } = turn.me;
      if (acceptedEpoch > me.acceptedEpoch && !s.within(maxEpoch, acceptedEpoch)) return;
      return take(s, i, me, turn);
    });
  return actions.map(({ name }) => name);
}
