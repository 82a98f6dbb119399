/** etcd-raft: the steps of the library. They change only its memory; application.ts saves and sends. */
import { type Model, type StateView, value } from "dscheck";
import { Range, Set } from "immutable";
import { lastTerm, type Node, termAt } from "../../raft/server.ts";
import type { Cluster, Parameters } from "./cluster.ts";
import { appending, campaigning, configured, sending, stepped } from "./library.ts";
import { type ChangeEntry, changedVoters, type Message, nextChange } from "./node.ts";

export function declareLibrary(m: Model, p: Parameters, cluster: Cluster): void {
  const { nodes, rules, memoryOf, withMemory, isBusy, hasOutput } = cluster;
  const { server, library, disk, net } = cluster.variables;
  const one = { i: nodes };
  const two = { i: nodes, j: nodes };

  /** Returns whether node i is a new leader that must still append its empty entry, before any other step. */
  const isNewLeader = (s: StateView, i: Node): boolean => {
    const me = s.get(server, i);
    return me.role === "leader" && lastTerm(me.log) < me.currentTerm;
  };
  const takesInput = (s: StateView, i: Node): boolean =>
    !isNewLeader(s, i) && (p.batching || !(isBusy(s, i) || hasOutput(s, i)));
  const leads = (s: StateView, i: Node, j: Node): boolean =>
    s.get(server, i).role === "leader" && s.get(library, i).voters.has(j);
  const sendsTo = (s: StateView, i: Node, j: Node): boolean =>
    i !== j && leads(s, i, j) && !isNewLeader(s, i) && (p.batching || !isBusy(s, i));
  const handle = (type: Message["type"]): void =>
    m.receive(
      `Handle${type}`,
      net,
      type,
      (s, message) =>
        takesInput(s, message.to) && withMemory(s, stepped(memoryOf(s, message.to), message, rules)),
    );

  // A voter starts an election, unless a committed change or a snapshot waits to be applied.
  const elections = m.budget("elections", p.elections);
  m.action("Campaign", one, (s, { i }) => {
    const node = memoryOf(s, i);
    const { voters, votersIndex, newSnapshot } = node.library;
    if (node.me.role === "leader" || !voters.has(i) || newSnapshot > 0 || !takesInput(s, i)) return;
    if (nextChange(node.me.log, votersIndex, node.me.commitIndex) !== null) return;
    return withMemory(s.spend(elections), campaigning(node));
  });
  handle("MsgVote");
  handle("MsgVoteResp");

  // The leader appends its empty entry, or a client's entry.
  const proposals = m.budget("proposals", p.proposals);
  m.action("Propose", one, (s, { i }) => {
    if (!leads(s, i, i) || !(isNewLeader(s, i) || takesInput(s, i))) return;
    const node = memoryOf(s, i);
    return withMemory(isNewLeader(s, i) ? s : s.spend(proposals), appending(node, node.me.currentTerm));
  });

  // The leader sends node j any range of unacknowledged entries: those after `index`, up to `last`.
  const appends = m.budget("appends", p.appends);
  const unacknowledged = (s: StateView, { i, j }: { readonly i: Node; readonly j: Node }) => {
    const { matchIndex, log } = s.get(server, i);
    return Range(Math.max(matchIndex.get(j, 0), s.get(disk, i).snapshot), log.size + 1, 1);
  };
  m.action("SendAppend", two, { index: unacknowledged, last: unacknowledged }, (s, { i, j, index, last }) => {
    if (!sendsTo(s, i, j) || last < index) return;
    const { log, commitIndex: commit } = s.get(server, i);
    if (!p.batching && last < log.size) return;
    const fields = { index, logTerm: termAt(log, index)!, entries: log.slice(index, last), commit };
    return withMemory(s.spend(appends), sending(memoryOf(s, i), "MsgApp", j, fields));
  });
  handle("MsgApp");
  handle("MsgAppResp");

  if (p.heartbeats > 0) {
    // A follower does not check a heartbeat against its log, so the commit index is capped at j's matchIndex.
    const heartbeats = m.budget("heartbeats", p.heartbeats);
    m.action("SendHeartbeat", two, (s, { i, j }) => {
      if (!sendsTo(s, i, j)) return;
      const node = memoryOf(s, i);
      const commit = rules.commitFor(node.me, node.me.matchIndex.get(j, 0));
      return withMemory(s.spend(heartbeats), sending(node, "MsgHeartbeat", j, { commit }));
    });
    handle("MsgHeartbeat");
    handle("MsgHeartbeatResp");
  }

  if (p.snapshots > 0) {
    // The leader sends the snapshot on its disk to a node that may lack compacted entries.
    m.action("SendSnapshot", two, (s, { i, j }) => {
      if (!sendsTo(s, i, j)) return;
      const node = memoryOf(s, i);
      const { snapshot } = s.get(disk, i);
      if (snapshot <= node.me.matchIndex.get(j, 0)) return;
      return withMemory(
        s.spend(appends),
        sending(node, "MsgSnap", j, { entries: node.me.log.take(snapshot) }),
      );
    });
    handle("MsgSnap");
  }

  if (p.changes === 0 && p.founders > 0) return;

  // The leader proposes to add or remove one voter. All earlier changes must be applied, and all entries from earlier
  // terms committed.
  const changes = m.budget("changes", p.changes);
  m.action("ProposeChange", { ...two, change: ["add", "remove"] as const }, (s, { i, j, change }) => {
    if (!leads(s, i, i) || !takesInput(s, i)) return;
    const node = memoryOf(s, i);
    const { log, commitIndex, currentTerm: term } = node.me;
    if (nextChange(log, node.library.votersIndex, log.size) !== null) return;
    if ((termAt(log, commitIndex + 1) ?? term) < term) return;
    const entry: ChangeEntry = value({ term, change, nodes: Set([j]) });
    if (changedVoters(node.library.voters, entry).isEmpty()) return;
    return withMemory(s.spend(changes), appending(node, entry));
  });

  // The application passes the next configuration change to the library, once the commit index on disk covers it.
  m.action("ApplyChange", one, (s, { i }) => {
    const node = memoryOf(s, i);
    const { voters, votersIndex } = node.library;
    const next = nextChange(node.me.log, votersIndex, s.get(disk, i).commitIndex);
    if (next === null || !takesInput(s, i)) return;
    const become = (all: Set<Node>) => withMemory(s, configured(node, all, next.index, rules));
    // Each founding entry adds one founder. Node ids are unordered, so the entry cannot say which one. The model has a
    // successor for each founder that is not a voter yet.
    const missing = nodes.filter(
      (j) => next.entry.change === "found" && next.entry.nodes.has(j) && !voters.has(j),
    );
    return missing.size > 0
      ? missing.map((j) => become(voters.add(j)))
      : become(changedVoters(voters, next.entry));
  });
}
