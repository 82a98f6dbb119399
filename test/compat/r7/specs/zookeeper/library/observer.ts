/** Records what clients could read from the servers, and the errors that the servers logged. */
import type { History, Model, NodeStep, State } from "dscheck";
import { List, Map, Set } from "immutable";
import type { Node, Output, View, Znode } from "./view.ts";

export interface Observer {
  /** Znode -> the first epoch in which a server served it. */
  readonly served: History<Map<Znode, number>, View>;
  /** Epoch -> for each leader that began to serve in it, the znodes that it began with. */
  readonly established: History<Map<number, List<List<Znode>>>, View>;
  readonly errors: History<Set<string>, string>;
}

export function declareObserver(m: Model): Observer {
  return {
    served: m.history("served", Map<Znode, number>(), (all, { data, currentEpoch }: View) =>
      data.reduce(
        (next, znode) => next.set(znode, Math.min(currentEpoch, next.get(znode, currentEpoch))),
        all,
      ),
    ),
    established: m.history(
      "established",
      Map<number, List<List<Znode>>>(),
      (all, { data, currentEpoch }: View) => all.update(currentEpoch, List(), (starts) => starts.push(data)),
    ),
    errors: m.history("errors", Set<string>(), (all, error: string) => all.add(error)),
  };
}

export function observed(
  s: State,
  { served, established, errors }: Observer,
  { before, after, outputs }: NodeStep<Node, View, Output>,
): State {
  const next = outputs.reduce((state, { error }) => state.record(errors, error), s);
  if (!after.serves || (before.serves && before.data.equals(after.data))) return next;
  const isNewLeader = after.role === "leading" && !before.serves;
  return (isNewLeader ? next.record(established, after) : next).record(served, after);
}
