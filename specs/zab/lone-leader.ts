/**
 * Zab: the steps of a leader that needs no follower.
 *
 * The handlers of protocol.ts test for a quorum when a reply arrives. If changed rules accept a single server, that leader
 * may also act before any reply. These actions exist only with such rules.
 */
import type { Bound, Budget, IdSet, Model, PerNode, State, Unordered } from "dscheck";
import { Set } from "immutable";
import { decide, seesServer } from "../variant/with-server.ts";
import { accepts, commitAlone, proceedAlone, type Rules, type Turn } from "./protocol.ts";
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
  // A rule that sees the server may accept a single server in some states, or in none.
  const aloneBy = (rule: "isQuorum" | "mayCommit"): Unordered<Node> =>
    nodes.filter((i) => seesServer(rules, rule) || accepts(rules[rule], Set([i])));
  const actions = [
    { name: "ProceedAlone", step: proceedAlone, rule: "isQuorum" as const },
    ...(requests.limit > 0 ? [{ name: "CommitAlone", step: commitAlone, rule: "mayCommit" as const }] : []),
  ].filter(({ rule }) => aloneBy(rule).size > 0);
  for (const { name, step, rule } of actions) {
    const able = aloneBy(rule);
    const dependsOnServer = seesServer(rules, rule);
    const run = (s: State, { i }: { readonly i: Node }): State | undefined => {
      if (!able.has(i)) return;
      const me = s.get(server, i);
      if (me.role !== "leading" || (dependsOnServer && !decide(rules, rule, me, 1, Set([i])))) return;
      const turn = step(me, i, rules);
      if (turn === null) return;
      const { acceptedEpoch } = turn.me;
      if (acceptedEpoch > me.acceptedEpoch && !s.within(maxEpoch, acceptedEpoch)) return;
      return take(s, i, me, turn);
    };
    m.action(name, { i: nodes }, run, { expected: !dependsOnServer });
  }
  return actions.map(({ name }) => name);
}
