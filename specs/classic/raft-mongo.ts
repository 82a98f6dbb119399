/**
 * RaftMongo: log replication in MongoDB's variant of Raft, where nodes pull entries and the commit point
 * spreads on its own.
 *
 * Source: the specification RaftMongo by MongoDB (S. Zhou), extended by W. Schultz; the counts are those
 * published with his configurations 1_LearnCommitPoint and 1_LearnCommitPointFromSyncSource. Davis,
 * Hirschhorn and Schvimer, "eXtreme modelling in practice", VLDB 2020, describe how MongoDB used it.
 * Abstracted away: messages, time, votes and restarts. An election is one atomic step: a majority that is not ahead of
 * the candidate agrees, all nodes see the new term at once, and the old leader steps down. A node copies an entry or a
 * commit point directly from another node's state. An entry is only its term. The extended specification also has a
 * sync source variable, which these configurations never set.
 * Network: none. Copying may happen late, in any order or never, which covers loss and delay.
 * Bounds: maxTerm terms and maxLog entries for each node, as constraints.
 *
 * NeverRollBackBeforeCommitPoint: no node is ever able to roll back an entry at or before its own commit point. It
 * fails in two known ways:
 * - With `learning=heartbeat` and 3 nodes, a node whose log has diverged learns a commit point that lies beyond its
 *   stale entries.
 * - The other setting lets a node learn only from a sync source, which is a node whose log extends the learner's log.
 *   That prevents the first failure. But with 5 nodes, a node may learn the commit point before it has the committed
 *   entries, and then copy stale entries from another node.
 *
 * CommitPointPropagates (`fair`): eventually all nodes know the same commit point. It fails if nodes learn the commit
 * point only from sync sources, because a node that has all entries has no source. This result is also published for
 * the extended specification (3_CommitPointPropagationLiveness), which lets nodes choose their sources.
 */
import { choice, defineSpec, flag, integer, type ModelValue, value } from "dscheck";
import { List } from "immutable";

type Log = List<number>;

/** A position in a log: the entry's term and its index, counted from 1; (0, 0) is before all entries. */
interface OpTime {
  readonly term: number;
  readonly index: number;
}

const termAt = (log: Log, index: number): number => (index === 0 ? 0 : log.get(index - 1, 0));
const lastOpTime = (log: Log): OpTime => ({ term: termAt(log, log.size), index: log.size });

const isBefore = (a: OpTime, b: OpTime): boolean =>
  a.term < b.term || (a.term === b.term && a.index < b.index);

/** Returns whether `log` is a proper prefix of `source`, judging only by the last entry of `log`. */
const canAppend = (log: Log, source: Log): boolean =>
  log.size < source.size && termAt(log, log.size) === termAt(source, log.size);

/** Returns whether `log` has diverged from `source`, whose last entry has a later term. */
const canRollBack = (log: Log, source: Log): boolean =>
  log.size > 0 &&
  termAt(log, log.size) < termAt(source, source.size) &&
  (log.size > source.size || termAt(log, log.size) !== termAt(source, log.size));

export default defineSpec({
  name: "raft-mongo",
  summary: "MongoDB's pull-based Raft: can a node roll back an entry that it knows to be committed?",
  source: "RaftMongo (MongoDB), with the configurations of mongo-repl-tla-models",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "number of nodes in the replica set" }),
    maxTerm: integer({ default: 3, min: 1, max: 10, meaning: "the highest term (one election per term)" }),
    maxLog: integer({ default: 3, min: 1, max: 10, meaning: "maximum length of a log" }),
    learning: choice(["heartbeat", "sync-source"], {
      default: "sync-source",
      meaning:
        "how a node learns the commit point (MongoDB's commit index). With heartbeat, the node learns it from any other node. With sync-source, the node learns it only from a node whose log extends its own log",
    }),
    fair: flag({
      default: false,
      meaning: "assume fairness, and check that all nodes eventually learn the commit point",
    }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);

    const globalTerm = m.cell("globalTerm", 0);
    const role = m.perNode<ModelValue<"node">, "follower" | "leader">("role", nodes, "follower");
    const log = m.perNode("log", nodes, List<number>());
    const commitPoint = m.perNode("commitPoint", nodes, value<OpTime>({ term: 0, index: 0 }));

    // Node i copies the next entry from node j, whose log extends its own.
    m.action("AppendOplog", { i: nodes, j: nodes }, (s, { i, j }) => {
      const mine = s.get(log, i);
      const theirs = s.get(log, j);
      if (!canAppend(mine, theirs)) return;
      return s.set(log, i, theirs.take(mine.size + 1));
    });

    // Node i drops its last entry, because node j lacks that entry and has an entry of a later term.
    m.action("RollbackOplog", { i: nodes, j: nodes }, (s, { i, j }) => {
      const mine = s.get(log, i);
      if (!canRollBack(mine, s.get(log, j))) return;
      return s.set(log, i, mine.pop());
    });

    // A majority that is not ahead of node i elects it for a new term, and any other leader steps down.
    m.action("BecomePrimaryByMagic", { i: nodes }, (s, { i }) => {
      const mine = lastOpTime(s.get(log, i));
      if (nodes.count((n) => !isBefore(mine, lastOpTime(s.get(log, n)))) < nodes.majority) return;
      const deposed = nodes.reduce((next, n) => next.set(role, n, "follower"), s);
      return deposed.set(role, i, "leader").update(globalTerm, (term) => term + 1);
    });

    // Leader i appends a client's write.
    m.action("ClientWrite", { i: nodes }, (s, { i }) => {
      if (s.get(role, i) !== "leader") return;
      // With `fair`, the first write of a term is the separate action FirstWrite, so that it can be made fair.
      if (p.fair && termAt(s.get(log, i), s.get(log, i).size) !== s.get(globalTerm)) return;
      return s.set(log, i, s.get(log, i).push(s.get(globalTerm)));
    });
    if (p.fair)
      m.action("FirstWrite", { i: nodes }, (s, { i }) => {
        const mine = s.get(log, i);
        const term = s.get(globalTerm);
        return (
          s.get(role, i) === "leader" && termAt(mine, mine.size) !== term && s.set(log, i, mine.push(term))
        );
      });

    // Leader i commits its last entry, if the entry is from the current term and a majority has it.
    m.action("AdvanceCommitPoint", { i: nodes }, (s, { i }) => {
      if (s.get(role, i) !== "leader") return;
      const last = lastOpTime(s.get(log, i));
      if (last.term !== s.get(globalTerm)) return;
      const holders = nodes.count((n) => termAt(s.get(log, n), last.index) === last.term);
      if (holders < nodes.majority) return;
      return s.set(commitPoint, i, value(last));
    });

    if (p.learning === "heartbeat") {
      // Node i learns a later commit point from node j, regardless of their logs.
      m.action("LearnCommitPoint", { i: nodes, j: nodes }, (s, { i, j }) => {
        const theirs = s.get(commitPoint, j);
        if (!isBefore(s.get(commitPoint, i), theirs)) return;
        return s.set(commitPoint, i, theirs);
      });
    } else {
      // Node i learns a later commit point from node j, but only if j's log extends i's log (j is a sync source).
      m.action("LearnCommitPointFromSyncSource", { i: nodes, j: nodes }, (s, { i, j }) => {
        const theirs = s.get(commitPoint, j);
        if (!isBefore(s.get(commitPoint, i), theirs)) return;
        if (!canAppend(s.get(log, i), s.get(log, j))) return;
        return s.set(commitPoint, i, theirs);
      });
    }

    m.constraint("maxTerm", (s) => s.get(globalTerm) <= p.maxTerm);
    m.constraint("maxLog", (s) => nodes.every((i) => s.get(log, i).size <= p.maxLog));

    m.invariant(
      "NeverRollBackBeforeCommitPoint",
      { i: nodes, j: nodes },
      (s, { i, j }) =>
        !canRollBack(s.get(log, i), s.get(log, j)) ||
        isBefore(s.get(commitPoint, i), lastOpTime(s.get(log, i))),
      {
        premise: (s, { i, j }) => canRollBack(s.get(log, i), s.get(log, j)),
        meaning: "a node never rolls back an entry at or before its own commit point",
      },
    );

    if (p.fair) {
      const learn = p.learning === "heartbeat" ? "LearnCommitPoint" : "LearnCommitPointFromSyncSource";
      m.fair("weak", "FirstWrite", { per: "action" });
      m.fair("weak", "AdvanceCommitPoint", { per: "action" });
      for (const name of ["AppendOplog", "RollbackOplog", learn]) m.fair("strong", name, { per: "action" });
      m.leadsTo(
        "CommitPointPropagates",
        { i: nodes, j: nodes },
        (s, { i, j }) => !s.get(commitPoint, i).equals(s.get(commitPoint, j)),
        (s, { i, j }) =>
          s.get(commitPoint, i).equals(s.get(commitPoint, j)) ||
          nodes.some((a) => nodes.some((b) => canRollBack(s.get(log, a), s.get(log, b)))),
        { meaning: "eventually all nodes have the same commit point, or some node can roll back its log" },
      );
    }

    m.reachable("CommitPointLearned", (s) => nodes.every((i) => s.get(commitPoint, i).index > 0), {
      // Learning from a sync source needs maxLog > 1, because the source's log must be longer than the learner's.
      expected: p.learning === "heartbeat" || p.nodes === 1 || p.maxLog > 1,
      meaning: "every node can learn that an entry is committed",
    });

    // The constraints apply these limits.
    m.limit("maxTerm", p.maxTerm, { mayCutOff: false });
    m.limit("maxLog", p.maxLog, { mayCutOff: false });
    m.simplifies({
      "no messages": "A node copies an entry or a commit point from another node's state.",
      "atomic elections": "An election is one step, in which all nodes see the new term.",
      entries: "An entry is only its term.",
      "no restarts": "No node restarts, unless --faults allows it.",
    });
  },
});
