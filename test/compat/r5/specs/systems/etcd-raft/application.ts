/** etcd-raft: the application around the library. It starts a node, and saves, sends and applies each Ready. */
import type { Model, State } from "dscheck";
import { Map, Range, Set } from "immutable";
import { type Node, Server } from "../../raft/server.ts";
import type { Cluster, Parameters } from "./cluster.ts";
import { Disk, type DiskRecord, foundingLog, Library, nextChange, type Outbox, votersOf } from "./node.ts";

export function declareApplication(m: Model, p: Parameters, cluster: Cluster): void {
  const { nodes, isBusy, hasOutput } = cluster;
  const { server, library, outbox, unsaved, unsent, disk, applied, net } = cluster.variables;
  const one = { i: nodes };

  const started = (s: State, i: Node): State => {
    const { currentTerm, votedFor, commitIndex, log, snapshot } = s.get(disk, i);
    return s
      .set(server, i, Server({ currentTerm, votedFor, commitIndex, log }))
      .set(library, i, Library({ voters: votersOf(log.take(snapshot)), votersIndex: snapshot }))
      .set(outbox, i, Map())
      .set(unsaved, i, null)
      .set(unsent, i, null)
      .set(applied, i, snapshot);
  };
  const founded = (peers: Set<Node>) => ({
    currentTerm: 1,
    log: foundingLog(peers),
    commitIndex: peers.size,
  });
  const saved = (s: State, i: Node, written: DiskRecord): State => {
    const votedFor = p.bug === "vote-not-saved" ? null : written.votedFor;
    return s.update(disk, i, (old) =>
      written.merge({ votedFor, snapshot: Math.max(old.snapshot, written.snapshot) }),
    );
  };
  const sent = (s: State, messages: Outbox): State =>
    nodes.reduce((next, j) => next.send(net, messages.get(j, [])), s);

  if (p.founders > 0)
    m.initial((s, arrange) => {
      const peers = Set(arrange(nodes).slice(0, p.founders));
      const first = Disk({ ...founded(peers), snapshot: peers.size });
      return nodes.reduce((next, i) => (peers.has(i) ? started(next.set(disk, i, first), i) : next), s);
    });
  else {
    // Bootstrapping gives a new node the set of founders, which it writes to its log. All nodes must get the same set.
    const founders = m.cell<Set<Node> | null>("founders", null);
    m.action("Bootstrap", one, { peers: () => nodes.subsets() }, (s, { i, peers }) => {
      const voters = peers.toSet();
      if (s.get(server, i).currentTerm > 0 || !voters.has(i) || !voters.equals(s.get(founders) ?? voters))
        return;
      return s
        .set(founders, voters)
        .set(server, i, Server(founded(voters)))
        .set(library, i, Library({ voters }));
    });
  }

  // The application takes a Ready: everything that the library needs saved and sent.
  m.action("Ready", one, (s, { i }) => {
    if (isBusy(s, i) || !(p.batching || hasOutput(s, i))) return;
    const { currentTerm, votedFor, commitIndex, log } = s.get(server, i);
    const written = Disk({
      currentTerm,
      votedFor,
      commitIndex,
      log,
      snapshot: s.get(library, i).newSnapshot,
    });
    const messages = s.get(outbox, i);
    const taken = s.set(outbox, i, Map()).update(library, i, (mine) => mine.set("newSnapshot", 0));
    return p.atomicReady
      ? sent(saved(taken, i, written), messages)
      : taken.set(unsaved, i, written).set(unsent, i, messages);
  });

  if (!p.atomicReady) {
    // The application writes the hard state, the entries and the snapshot to disk, atomically.
    m.action("Save", one, (s, { i }) => {
      const written = s.get(unsaved, i);
      return written !== null && saved(s, i, written).set(unsaved, i, null);
    });

    // The application sends a Ready's messages only after saving it, because votes and acks must be on disk first.
    m.action("Transmit", one, (s, { i }) => {
      if (p.bug !== "send-before-save" && s.get(unsaved, i) !== null) return;
      const messages = s.get(unsent, i);
      return messages !== null && sent(s, messages).set(unsent, i, null);
    });
  }

  if (p.restart > 0) {
    // A node restarts from its disk. Its messages to itself existed only in memory, and are lost.
    const restarts = m.faultBudget("restart", p.restart);
    m.action("Restart", one, (s, { i }) => started(s.spend(restarts), i).clear(net, i, i), {
      fault: "restart",
    });
  }

  // Without snapshots the state machine cannot affect the protocol, so the actions below are left out.
  if (p.snapshots === 0) return;

  // The state machine applies the committed entries up to `index`. The library must already have applied the
  // configuration changes among them.
  m.action(
    "Apply",
    one,
    { index: (s, { i }) => Range(s.get(applied, i), s.get(disk, i).commitIndex, 1).map((n) => n + 1) },
    (s, { i, index }) => {
      const { log, snapshot } = s.get(disk, i);
      if (s.get(applied, i) < snapshot) return;
      if (nextChange(log, Math.max(s.get(applied, i), s.get(library, i).votersIndex), index) !== null) return;
      return s.set(applied, i, index);
    },
  );

  // The application replaces its state machine by a leader's snapshot, but never by an older state.
  m.action("ApplySnapshot", one, (s, { i }) => {
    const { snapshot } = s.get(disk, i);
    if (snapshot <= s.get(applied, i)) return;
    return s.set(applied, i, snapshot);
  });

  // The application takes a snapshot of its state machine, and discards the entries that the snapshot covers.
  const snapshots = m.budget("snapshots", p.snapshots);
  m.action("Compact", one, (s, { i }) => {
    if (s.get(applied, i) <= s.get(disk, i).snapshot) return;
    return s.spend(snapshots).update(disk, i, (mine) => mine.set("snapshot", s.get(applied, i)));
  });
}
