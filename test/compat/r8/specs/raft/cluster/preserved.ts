/**
 * Raft: the values that the reductions must keep reachable. Only `dscheck diff --reductions` evaluates them.
 *
 * They omit the details that the reductions change even in standard Raft: a vote that is never counted, the fields that
 * record a send, the numbers of requests, and how far a commit index lags behind.
 */
import { type Model, type StateView, value } from "dscheck";
import { isCollection, Range } from "immutable";
import { isElected } from "../protocol.ts";
import type { Context } from "./context.ts";

const CORE_FIELDS = ["role", "currentTerm", "log", "matchIndex"];

/** Replaces each numbered entry by its term, as the reduction `entries` does. */
function withoutRequests(data: unknown): unknown {
  if (isCollection(data)) return data.map(withoutRequests);
  const isNumbered = typeof data === "object" && data !== null && "request" in data && "term" in data;
  return isNumbered ? data.term : data;
}

export function declarePreserved(m: Model, { nodes, server, rules, ownFeatures = [] }: Context): void {
  const fields = [...CORE_FIELDS, ...ownFeatures.flatMap((one) => Object.keys(one.fields ?? {}))];
  m.preserves("the state of a server", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    // With the reduction `steps`, this candidate is already the leader.
    if (me.role === "candidate" && isElected(me, rules)) return [];
    const own = Object.fromEntries(fields.map((name) => [name, withoutRequests(Reflect.get(me, name))]));
    return [value({ id: i, ...own })];
  });

  const logsAndLeaders = (s: StateView) =>
    nodes.toMap((i) => {
      const me = s.get(server, i);
      return value({ log: withoutRequests(me.log), leadsTerm: me.role === "leader" ? me.currentTerm : null });
    });
  m.preserves("the logs and leaders", {}, (s) => [logsAndLeaders(s)]);

  m.preserves("a commit", { i: nodes }, (s, { i }) =>
    Range(1, s.get(server, i).commitIndex + 1)
      .toArray()
      .map((index) => value({ index, knownTo: i, servers: logsAndLeaders(s) })),
  );
}
