/** etcd-raft: the guarantees of Raft (Ongaro, Ousterhout 2014, figure 3), and goals that rule out a vacuous pass. */
import type { Model } from "dscheck";
import { is } from "immutable";
import { isPrefix, termAt } from "../../raft/server.ts";
import type { Cluster, Parameters } from "./cluster.ts";

export function declareProperties(m: Model, p: Parameters, { nodes, variables, histories }: Cluster): void {
  const { server, library, disk, applied } = variables;
  const { leaders, chosen } = histories;

  m.invariant("ElectionSafety", (s) => s.get(leaders).every((elected) => elected.size === 1), {
    meaning: "at most one leader is ever elected in a term",
  });

  m.invariant(
    "LogMatching",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (i === j) return true;
      const [ours, theirs] = [s.get(server, i).log, s.get(server, j).log];
      if (ours.size > theirs.size) return true;
      let common = ours.size;
      while (termAt(ours, common) !== termAt(theirs, common)) common--;
      return isPrefix(ours.take(common), theirs);
    },
    { meaning: "if two logs have the same term at an index, they are equal up to that index" },
  );

  m.invariant(
    "LeaderCompleteness",
    { i: nodes },
    (s, { i }) => {
      if (s.get(server, i).role !== "leader") return true;
      const { currentTerm, log } = s.get(server, i);
      return s.get(chosen).every(({ entry, by }, at) => by > currentTerm || is(log.get(at), entry));
    },
    { meaning: "a leader has every entry that was committed in its term or before" },
  );

  m.invariant(
    "StateMachineSafety",
    { i: nodes },
    (s, { i }) => {
      const { log, commitIndex } = s.get(server, i);
      const all = s.get(chosen);
      // The founding entries, of term 1, are committed without a leader.
      if (commitIndex > all.size) return termAt(log, commitIndex) === 1;
      return all.every(({ entry }, at) => at >= commitIndex || is(log.get(at), entry));
    },
    {
      meaning: "if a node considers an entry committed, it equals the first entry committed at its index",
    },
  );

  const mayCommit = p.founders > 0 && p.appends >= Math.floor(p.founders / 2);
  m.reachable("Committed", (s) => !s.get(chosen).isEmpty(), { expected: mayCommit });
  if (p.changes > 0)
    m.reachable(
      "VotersChanged",
      (s) => nodes.some((i) => ![0, p.founders].includes(s.get(library, i).voters.size)),
      { expected: mayCommit },
    );
  if (p.snapshots > 0)
    m.reachable("SnapshotReceived", (s) => nodes.some((i) => s.get(applied, i) < s.get(disk, i).snapshot), {
      expected:
        p.founders > 0 &&
        p.appends > Math.floor(p.founders / 2) &&
        (p.founders > 2 || (p.changes > 0 && p.nodes > p.founders)),
    });
}
