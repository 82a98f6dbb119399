/**
 * Zab: the steps of a leader that needs no follower.
 *
 * The handlers of protocol.ts test for a quorum when a reply arrives. If changed rules accept a count of 1, the leader
 * may also act before any reply. These actions exist only with such rules.
 */
import type { Bound, Budget, IdSet, Model, PerNode, State } from "dscheck";
import { commitAlone, proceedAlone, type Rules, type Turn } from "./protocol.ts";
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
  const steps = {
    ...(rules.isQuorum(1) && { ProceedAlone: proceedAlone }),
    ...(requests.limit > 0 && rules.mayCommit(1) && { CommitAlone: commitAlone }),
  };
  for (const [name, step] of Object.entries(steps))
    m.action(name, { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      const turn = me.role === "leading" ? step(me, i, rules) : null;
      if (turn === null) return;
      const { acceptedEpoch } = turn.me;
      if (acceptedEpoch > me.acceptedEpoch && !s.within(maxEpoch, acceptedEpoch)) return;
      return take(s, i, me, turn);
    });
  return Object.keys(steps);
}
