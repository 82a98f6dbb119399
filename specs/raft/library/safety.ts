/** The five safety properties of Raft (Ongaro, Ousterhout 2014, figure 3). */
import type { Model, StateView } from "dscheck";
import { is, type Map } from "immutable";
import type { Committed } from "./observer.ts";
import type { System } from "./system.ts";
import { committedIn, leads, type Node } from "./view.ts";

export function declareSafety(m: Model, system: System): void {
  declareLogProperties(m, system);
  declareCommitProperties(m, system);
}

function declareLogProperties(
  m: Model,
  { nodes, cluster, observer: { leaders }, plan: { checks } }: System,
): void {
  if (checks("ElectionSafety"))
    m.invariant("ElectionSafety", (s) => s.get(leaders).every((elected) => elected.size === 1), {
      meaning: "at most one leader is elected in a term",
    });
  if (checks("LeaderAppendOnly"))
    m.stepProperty(
      "LeaderAppendOnly",
      { i: nodes },
      (s, next, { i }) => {
        const [old, now] = [cluster.view(s, i), cluster.view(next, i)];
        return !leads(old) || !leads(now) || old.term !== now.term || is(old.log, now.log.take(old.log.size));
      },
      { meaning: "a leader never overwrites or deletes entries of its log" },
    );
  if (checks("LogMatching"))
    m.invariant(
      "LogMatching",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const [a, b] = [cluster.view(s, i).log, cluster.view(s, j).log];
        const length = a.findLastIndex((entry, at) => entry.term === b.get(at)?.term) + 1;
        return is(a.take(length), b.take(length));
      },
      { meaning: "two logs with the same term at an index are equal up to that index" },
    );
}

function declareCommitProperties(
  m: Model,
  { nodes, cluster, observer: { committed }, plan: { checks } }: System,
): void {
  /** Returns the committed entries, including those that node j has committed at a restart since its last step. */
  const committedFor = (s: StateView, j: Node): Map<Committed, number> => {
    const view = cluster.view(s, j);
    return committed.append(s.get(committed), { term: view.term, log: committedIn(view) });
  };
  if (checks("LeaderCompleteness"))
    m.invariant(
      "LeaderCompleteness",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        if (!leads(cluster.view(s, i))) return true;
        const { term, log } = cluster.view(s, i);
        return committedFor(s, j).every(
          (inTerm, key) => inTerm >= term || is(log.get(key.index - 1), key.entry),
        );
      },
      { meaning: "a leader has every entry that was committed in an earlier term" },
    );
  if (checks("StateMachineSafety"))
    m.invariant(
      "StateMachineSafety",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const log = committedIn(cluster.view(s, i));
        return committedFor(s, j).every(
          (_, { index, entry }) => index > log.size || is(log.get(index - 1), entry),
        );
      },
      { meaning: "no node commits an entry that differs from one committed earlier at the same index" },
    );
}
