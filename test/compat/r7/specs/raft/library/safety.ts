/** The five safety properties of Raft (Ongaro, Ousterhout 2014, figure 3). */
import type { Model, StateView } from "dscheck";
import { is, type Map } from "immutable";
import type { Committed } from "./observer.ts";
import type { PropertyName } from "./plan.ts";
import type { System } from "./system.ts";
import { committedIn, leads, type Node, type RaftView } from "./view.ts";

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
        if (i.number >= j.number) return true;
        const [a, b] = [cluster.view(s, i).log, cluster.view(s, j).log];
        const length = a.findLastIndex((entry, at) => entry.term === b.get(at)?.term) + 1;
        return is(a.take(length), b.take(length));
      },
      { meaning: "two logs with the same term at an index are equal up to that index" },
    );
}

function declareCommitProperties(m: Model, system: System): void {
  declareOnCommitted(m, system, "LeaderCompleteness", {
    meaning: "a leader has every entry that was committed in an earlier term",
    appliesTo: leads,
    holds: ({ term, log }, { index, entry }, inTerm) => inTerm >= term || is(log.get(index - 1), entry),
  });
  declareOnCommitted(m, system, "StateMachineSafety", {
    meaning: "no node commits an entry that differs from one committed earlier at the same index",
    appliesTo: () => true,
    holds: ({ commit, log }, { index, entry }) => index > commit || is(log.get(index - 1), entry),
  });
}

/** A rule about a node and each entry that any node has committed. */
interface CommitRule {
  readonly meaning: string;
  readonly appliesTo: (view: RaftView) => boolean;
  readonly holds: (view: RaftView, committed: Committed, inTerm: number) => boolean;
}

function declareOnCommitted(m: Model, system: System, name: PropertyName, rule: CommitRule): void {
  const { plan, nodes, cluster } = system;
  const { committed, seesRestarts } = system.observer;
  const { meaning } = rule;
  if (!plan.checks(name)) return;
  const holds = (view: RaftView, entries: () => Map<Committed, number>): boolean =>
    !rule.appliesTo(view) || entries().every((inTerm, key) => rule.holds(view, key, inTerm));
  /** Returns the committed entries, including those that node j has committed at a restart since its last step. */
  const committedFor = (s: StateView, j: Node): Map<Committed, number> => {
    const view = cluster.view(s, j);
    return committed.append(s.get(committed), { term: view.term, log: committedIn(view) });
  };
  if (seesRestarts)
    m.invariant(name, { i: nodes }, (s, { i }) => holds(cluster.view(s, i), () => s.get(committed)), {
      meaning,
    });
  else
    m.invariant(
      name,
      { i: nodes, j: nodes },
      (s, { i, j }) => holds(cluster.view(s, i), () => committedFor(s, j)),
      { meaning },
    );
}
