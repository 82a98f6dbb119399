/**
 * dqlite: a leader is demoted to a spare and keeps leading, so a client searches for the leader forever.
 *
 * Source: canonical/dqlite issue #323; canonical/raft issue #234 and pull request #235. The model is dqlite.ts, with
 * its disk and restarts, and with dqlite's roles from raft/features/members.ts. It adds a client, and election timers.
 *
 * The timers need care. If every timeout were fair, a voter would replace the demoted leader, and hide the bug. So there
 * are two actions. The packaged Timeout may happen at any time, but has a budget and is not fair. MissHeartbeats is fair,
 * but is disabled while a leader sends heartbeats.
 *
 * With two servers, the repair is not enough in this model. A leader that restarts before it has sent its demotion has
 * the longest log but may not stand, so no server can win an election.
 *
 * LeaderFound shows the symptom. The invariant LeaderIsVoter fails earlier, so pass `--skip-property LeaderIsVoter`.
 */
import { defineSpec, faultBudget, flag, integer, type Model, type StateView } from "dscheck";
import { hasFault } from "./raft/cluster/options.ts";
import { declareCluster } from "./raft/cluster.ts";
import type { Cluster } from "./raft/cluster-interface.ts";
import { declareDisks } from "./raft/features/dqlite-disk.ts";
import { type Membership, membership } from "./raft/features/members.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";
import { isUpToDate, lastTerm, type Node } from "./raft/server.ts";

/** Declares the fair steps: messages arrive, and a voter starts an election if it hears from no leader. */
function declareTimers(m: Model, cluster: Cluster): void {
  const { nodes, server, net, rules, campaign, laterActions = [], hasWork } = cluster;
  m.simplifies({
    "fair timeouts":
      "Apart from maxElections timeouts, a voter times out only if it can win and no message is in flight.",
  });

  // The two conditions of the shortcut prevent endless lost elections, so this action needs no budget.
  m.action("MissHeartbeats", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    if (!rules.mayStand(me, i) || nodes.some((j) => s.get(server, j).role === "leader")) return;
    const isQuiet = nodes.every((j) => s.mailbox(net, j).isEmpty() && hasWork?.(s, j) !== true);
    const wouldVote = (j: Node): boolean => isUpToDate(lastTerm(me.log), me.log.size, s.get(server, j).log);
    return isQuiet && rules.isQuorum(me, wouldVote) && campaign(s, i);
  });

  m.fair("weak", [net, ...laterActions, "MissHeartbeats"]);
}

/** Declares a client that searches for the leader again and again. A search succeeds if a server names itself. */
function declareClient(m: Model, { nodes, server }: Cluster, { membersOf }: Membership): void {
  const referredTo = m.cell<Node | null>("referredTo", null);
  m.simplifies({ "known leader": "A server knows the leader of its own term as soon as there is one." });

  /** Returns whether server i says that server j is the leader. A server that is not a voter names no leader. */
  const names = (s: StateView, i: Node, j: Node): boolean => {
    const [me, other] = [s.get(server, i), s.get(server, j)];
    const isLeader = other.role === "leader" && other.currentTerm === me.currentTerm;
    return isLeader && membersOf(me).get(i) === "voter";
  };

  const hasFound = (s: StateView, i: Node): boolean => s.get(referredTo) === i && names(s, i, i);

  // The client asks server i, which refers it to server j.
  m.action(
    "AskForLeader",
    { i: nodes, j: nodes },
    (s, { i, j }) => s.get(referredTo) === null && names(s, i, j) && s.set(referredTo, j),
  );

  // The client asks server i, to which it was referred. That server says that it is the leader, or does not.
  m.action("Connect", { i: nodes }, (s, { i }) => hasFound(s, i) && s.set(referredTo, null));
  m.action(
    "NoKnownLeader",
    { i: nodes },
    (s, { i }) => s.get(referredTo) === i && !hasFound(s, i) && s.set(referredTo, null),
  );

  // The client tries all servers in turn, which is strong fairness.
  m.fair("strong", "AskForLeader");
  m.fair("weak", ["Connect", "NoKnownLeader"]);
  m.infinitelyOften("LeaderFound", (s) => nodes.some((i) => hasFound(s, i)), {
    meaning: "a client that searches for the leader eventually finds a server that says that it leads",
  });
}

/** The timers assume that every message arrives, and the disk has its own restart. */
const UNSUPPORTED_FAULTS = [
  ...["crash", "pause", "loss", "partition", "isolation", "oneWayPartition"],
  ...["amnesia", "powerLoss", "corruption", "detectedCorruption"],
];

export default defineSpec({
  name: "dqlite-roles",
  summary: "dqlite's Raft with voters and spares, and a demoted leader that clients cannot find",
  source: "canonical/dqlite issue #323; canonical/raft pull request #235",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 5, meaning: "number of servers; all start as voters" }),
    maxElections: integer({ default: 0, max: 9, meaning: "extra elections, from timeouts at any time" }),
    requests: integer({ default: 0, max: 9, meaning: "client requests; each appends one log entry" }),
    restart: faultBudget({ default: 1, meaning: "crashes, each followed by a restart from disk" }),
    fixed: flag({ default: false, meaning: "a leader steps down once it has committed its own demotion" }),
  },
  assumptions: UNSUPPORTED_FAULTS.map((fault) => ({
    holds: (p: object) => !hasFault(p, fault),
    meaning: `this spec does not support the fault ${fault}; remove it, or use restart`,
  })),
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const members = membership(nodes, {
      founders: p.nodes,
      changes: 1,
      does: ["demote-itself"],
      pending: "one",
      effective: "append",
      stands: "voters",
      // The bug and its repair.
      leaves: p.fixed ? "no-voter" : "no-member",
    });
    const rules = { ...paperRules(nodes), ...members.rules };
    const disks = declareDisks(m, nodes, { defect: "none", snapshots: 0, restart: p.restart, writeError: 0 });
    const cluster = declareCluster(m, nodes, {
      ...disks,
      maxElections: p.maxElections,
      requests: p.requests,
      rules,
      faults: p,
      heartbeats: false,
      led: members.led,
    });
    disks.declare(cluster);

    // A configuration is a log entry, so a server writes it to disk: both a new one, and the first one.
    members.declare(m, { ...cluster, become: (s, i, me) => cluster.become(disks.appended(s, i, me), i, me) });
    m.initial((s) => nodes.reduce((next, i) => disks.appended(next, i, s.get(cluster.server, i)), s));

    declareTimers(m, cluster);
    declareClient(m, cluster, members);
    m.reachable(
      "DemotedLeaderReplaced",
      (s) =>
        nodes.some((i) => {
          const me = s.get(cluster.server, i);
          const roles = members.membersOf(me);
          return me.role === "leader" && roles.get(i) === "voter" && roles.includes("spare");
        }),
      { meaning: "a voter leads a cluster in which the former leader is a spare" },
    );
    declareProperties(
      m,
      { ...p, maxTerm: p.maxElections, powerLoss: 0, lemmas: false, guarantees: "alone" },
      { ...cluster, isQuorum: rules.isQuorum },
    );
  },
});
