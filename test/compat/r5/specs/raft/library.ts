/**
 * Raft's safety properties (Ongaro, Ousterhout 2014, figure 3) for a real library, over its driver's view of a node.
 * docs/DRIVERS.md says which inputs, view and outputs a Raft driver needs. There is no model of the protocol here.
 *
 * The network reorders messages, and may delay them forever. Clients write to one register and read it, always at a
 * node that considers itself the leader. Logs are never compacted, and the membership is fixed.
 */
import {
  assert,
  type InProcessDriver,
  integer,
  type LibraryMessage,
  type Model,
  type OrderedId,
  type ParameterValues,
  register,
  type State,
  type StateView,
  value,
} from "dscheck";
import { is, List, Map, Set } from "immutable";

/** `value` is the argument of `propose`, or null for an entry that the library made itself. */
export interface Entry {
  readonly term: number;
  readonly value: number | null;
}

export interface RaftView {
  readonly term: number;
  readonly role: string;
  readonly log: List<Entry>;
  /** The number of committed entries. */
  readonly commit: number;
}

/** The library allows the read with this number to return the state after `index` entries. */
export interface ReadOutput {
  readonly read: number;
  readonly index: number;
}

export const raftParameters = {
  nodes: integer({ default: 3, min: 1, meaning: "servers" }),
  elections: integer({ default: 1, min: 1, meaning: "election timeouts" }),
  writes: integer({ default: 1, meaning: "writes of clients" }),
  reads: integer({ default: 0, meaning: "reads of clients" }),
  heartbeats: integer({ default: 0, meaning: "heartbeat timeouts" }),
};

export interface RaftDriver {
  readonly driver: string | InProcessDriver;
  readonly answerSeconds?: number;
}

type Node = OrderedId<"node">;
type Committed = { readonly index: number; readonly entry: Entry };

const committedIn = ({ log, commit }: RaftView): List<Entry> => log.take(commit);

/** A misspelt field would make a property hold for no reason, so every view is validated. */
function expectRaftView({ term, role, log, commit }: RaftView): void {
  const isEntry = (entry: Entry) =>
    Number.isInteger(entry?.term) && (entry.value === null || Number.isInteger(entry.value));
  if (
    !(
      Number.isInteger(term) &&
      typeof role === "string" &&
      Number.isInteger(commit) &&
      List.isList(log) &&
      log.every(isEntry)
    )
  )
    throw new Error(
      "the driver's view must be { term, role, commit, log: [{ term, value }] }; see DRIVERS.md",
    );
  assert(commit <= log.size, `the commit index ${commit} is beyond the end of the log`);
}

/** Declares a cluster of the driver's nodes, its clients, and Raft's properties. Returns them, for further properties. */
export function raftLibrary(m: Model, p: ParameterValues<typeof raftParameters>, driver: RaftDriver) {
  const nodes = m.orderedIds("node", p.nodes);
  const network = m.network<LibraryMessage<Node>>("net", nodes, { kind: "bag" });
  // The clients that wait at each node. Writes are numbered first, then reads. A restart leaves them without an answer.
  const waiting = m.perNode("waiting", nodes, Set<number>());
  const leaders = m.history(
    "leaders",
    Map<number, Set<Node>>(),
    (all, { term, node }: { term: number; node: Node }) =>
      all.set(term, all.get(term, Set<Node>()).add(node)),
  );
  // Each entry that a node has committed, with the lowest term in which one did.
  const committed = m.history(
    "committed",
    Map<Committed, number>(),
    (all, { term, log }: { term: number; log: List<Entry> }) =>
      log.reduce((next, entry, at) => {
        const key = value({ index: at + 1, entry });
        return next.set(key, Math.min(term, next.get(key, term)));
      }, all),
  );
  const clients = m.linearizable("Linearizable", register<number | null>(null));
  const hasRead = m.history("hasRead", false, () => true);

  const answer = (s: State, node: Node, client: number | null, result: number | null | "ok"): State =>
    client !== null && s.get(waiting, node).has(client)
      ? clients.returns(
          s.update(waiting, node, (all) => all.delete(client)),
          client,
          result,
        )
      : s;
  const cluster = m.implementation<Node, RaftView, ReadOutput>("server", nodes, {
    ...driver,
    network,
    observe(s, { node, before, after, outputs }) {
      expectRaftView(after);
      const { log } = after;
      let next = s;
      // A restart is not observed, so record the view before this step too.
      for (const view of [before, after]) {
        if (view.role === "leader") next = next.record(leaders, { term: view.term, node });
        if (view.commit > 0) next = next.record(committed, { term: view.term, log: committedIn(view) });
      }
      for (const entry of committedIn(after)) next = answer(next, node, entry.value, "ok");
      for (const { read, index } of outputs) {
        if (!Number.isInteger(read) || !(index <= after.commit))
          throw new Error(
            "an output must be { read, index }, with an index that is committed; see DRIVERS.md",
          );
        if (next.get(waiting, node).has(read)) next = next.record(hasRead, null);
        next = answer(
          next,
          node,
          read,
          log.take(index).findLast((entry) => entry.value !== null)?.value ?? null,
        );
      }
      return next;
    },
  });
  const leads = (s: StateView, i: Node): boolean => cluster.view(s, i).role === "leader";

  const elections = m.budget("elections", p.elections);
  m.action(
    "Timeout",
    { i: nodes },
    (s, { i }) => !leads(s, i) && cluster.input(s.spend(elections), i, "timeout"),
  );
  if (p.heartbeats > 0) {
    const heartbeats = m.budget("heartbeats", p.heartbeats);
    m.action(
      "Heartbeat",
      { i: nodes },
      (s, { i }) => leads(s, i) && cluster.input(s.spend(heartbeats), i, "heartbeat"),
    );
  }
  for (const [action, name, input, before] of [
    ["Write", "writes", "propose", 0],
    ["Read", "reads", "read", p.writes],
  ] as const) {
    if (p[name] === 0) continue;
    const budget = m.budget(name, p[name]);
    m.action(action, { i: nodes }, (s, { i }) => {
      if (!leads(s, i)) return;
      // Spending from an empty budget disables the step, and reports the bound.
      if (s.left(budget) === 0) return s.spend(budget);
      const client = before + p[name] - s.left(budget) + 1;
      const called = clients.call(
        s.spend(budget),
        client,
        input === "read" ? { type: "read" } : { type: "write", value: client },
      );
      return cluster.input(
        called.update(waiting, i, (all) => all.add(client)),
        i,
        input,
        client,
      );
    });
  }
  m.final("Quiet", () => true);

  m.invariant("ElectionSafety", (s) => s.get(leaders).every((elected) => elected.size === 1), {
    meaning: "at most one leader is elected in a term",
  });
  m.stepProperty(
    "LeaderAppendOnly",
    { i: nodes },
    (s, next, { i }) => {
      const [old, now] = [cluster.view(s, i), cluster.view(next, i)];
      return (
        !leads(s, i) || !leads(next, i) || old.term !== now.term || is(old.log, now.log.take(old.log.size))
      );
    },
    { meaning: "a leader never overwrites or deletes entries of its log" },
  );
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
  /** Returns the committed entries, including those that node j has committed at a restart since its last step. */
  const committedFor = (s: StateView, j: Node): Map<Committed, number> => {
    const view = cluster.view(s, j);
    return committed.append(s.get(committed), { term: view.term, log: committedIn(view) });
  };
  m.invariant(
    "LeaderCompleteness",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (!leads(s, i)) return true;
      const { term, log } = cluster.view(s, i);
      return committedFor(s, j).every(
        (inTerm, key) => inTerm >= term || is(log.get(key.index - 1), key.entry),
      );
    },
    { meaning: "a leader has every entry that was committed in an earlier term" },
  );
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
  m.reachable("Elected", (s) => !s.get(leaders).isEmpty());
  m.reachable("WriteCommitted", (s) => s.get(committed).some((_, { entry }) => entry.value !== null), {
    expected: p.writes > 0,
  });
  m.reachable("ReadAnswered", (s) => s.get(hasRead), { expected: p.reads > 0 });
  return { nodes, network, cluster };
}
