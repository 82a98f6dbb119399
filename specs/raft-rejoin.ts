/**
 * raft-rs: a server is removed and added again within one term. The leader takes a late acknowledgement from the server's
 * earlier membership for one of the new membership, and never sends the entries up to that index again.
 *
 * A change takes effect when it is appended. A removed server may lose its log once. It keeps its term, and takes no
 * part in elections until it has caught up.
 *
 * The spec assembles the modules itself, because `defineRaft` has lemmas that forbid a leader to reset a matchIndex.
 */
import { choice, defineSpec, integer } from "dscheck";
import { declareCluster } from "./raft/cluster.ts";
import { allReductions, feature, type ServerWith } from "./raft/feature.ts";
import { declareCatchUp } from "./raft/modules/catch-up.ts";
import {
  type Configurations,
  configurationAt,
  configurationIndex,
  configurations,
  declareChanges,
  hasVote,
  isSettled,
} from "./raft/modules/configurations.ts";
import { singleChanges } from "./raft/modules/single-changes.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";
import { REDUCTIONS } from "./raft/reductions.ts";
import type { Node } from "./raft/server.ts";

/** A leader has a record of progress only for members, and starts a new one when it adds a server. */
const progressRecords = feature<Configurations>({
  name: "progress records",
  rules: () => ({
    takes: (me, { type, from }) => type !== "AppendEntriesResponse" || hasVote(configurationAt(me), from),
  }),
  settles: (me, { before }) => {
    if (me.role !== "leader" || before.role !== "leader") return me;
    const added = configurationAt(me).voters.subtract(configurationAt(before).voters).delete(me.id);
    return me.merge({
      matchIndex: me.matchIndex.map((index, j) => (added.has(j) ? 0 : index)),
      nextIndex: me.nextIndex.map((index, j) => (added.has(j) ? me.log.size : index)),
      commitSent: me.commitSent.map((index, j) => (added.has(j) ? 0 : index)),
      awaiting: me.awaiting.subtract(added),
    });
  },
  keeps: allReductions(),
  declare: (m, { nodes, server }) =>
    m.invariant(
      "MemberHasMatched",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const [me, other] = [s.get(server, i), s.get(server, j)];
        if (me.role !== "leader" || other.currentTerm > me.currentTerm) return true;
        return !hasVote(configurationAt(me), j) || me.matchIndex.get(j, 0) <= other.log.size;
      },
      {
        meaning: "a member's log reaches the leader's matchIndex for it, unless the member has a later term",
      },
    ),
});

interface Wiping {
  readonly fields: {
    /** The leader's commit index when this server lost its log, or 0 if it has not lost it. */
    readonly wipedAt: number;
  };
}

const wiping = feature<Configurations & Wiping>({
  name: "wiping",
  fields: { wipedAt: 0 },
  // A vote with an empty log could elect a server that lacks committed entries, whichever responses a leader drops.
  rules: ({ mayStand, mayVoteFor }) => ({
    mayStand: (me, i) => me.commitIndex >= me.wipedAt && mayStand(me, i),
    mayVoteFor: (me, candidate) => me.commitIndex >= me.wipedAt && mayVoteFor(me, candidate),
  }),
  // A server may grant a vote that it would have refused earlier in the term.
  keeps: { ...allReductions(), ignored: false },
  declare(m, { nodes, server, become }) {
    // An operator deletes the log of server j, after the latest leader i has committed the removal of j.
    m.action(
      "WipeLog",
      { j: nodes, i: nodes },
      (s, { j, i }) => {
        const [me, leader] = [s.get(server, j), s.get(server, i)];
        if (me.role !== "follower" || me.wipedAt > 0 || me.log.isEmpty()) return;
        if (leader.role !== "leader" || !isSettled(leader) || hasVote(configurationAt(leader), j)) return;
        if (nodes.some((k) => s.get(server, k).currentTerm > leader.currentTerm)) return;
        return become(s, j, me.delete("log").merge({ commitIndex: 0, wipedAt: leader.commitIndex }));
      },
      { by: "j" },
    );

    m.reachable("RejoinedCatchesUp", { j: nodes }, (s, { j }) => {
      const { wipedAt, commitIndex } = s.get(server, j);
      return wipedAt > 0 && commitIndex > wipedAt;
    });
  },
});

type SessionOf = (leader: ServerWith<Configurations>, j: Node) => number;

/** Returns how often the leader's log has added server j. */
const generationOf: SessionOf = (me, j) =>
  me.log.count((_, at) => !hasVote(configurationAt(me, at), j) && hasVote(configurationAt(me, at + 1), j));

/** Both repairs: a response repeats the session of its request, and the leader drops it if that session has ended. */
const sessions = (sessionOf: SessionOf, keepsSending: boolean) =>
  feature<Configurations & { marks: { session: number } }>({
    name: "replication sessions",
    marks: (me, { type, to }, cause) => {
      if (type === "AppendEntries") return { session: sessionOf(me, to) };
      return cause?.type === "AppendEntries" ? { session: cause.session! } : {};
    },
    rules: ({ takes }) => ({
      takes: (me, message) => {
        const isCurrentResponse = message.type === "AppendEntriesResponse" && message.term === me.currentTerm;
        return takes(me, message) && (!isCurrentResponse || message.session === sessionOf(me, message.from));
      },
    }),
    keeps: { ...allReductions(), sending: keepsSending && [] },
  });

// A request that is sent later may get a later configuration. It gets a later generation only with a new record of
// progress, and then the leader sends anew in any case.
const REPAIRS = {
  none: [],
  generation: [sessions(generationOf, true)],
  membership: [sessions(configurationIndex, false)],
};

export default defineSpec({
  name: "raft-rejoin",
  summary: "raft-rs: a late acknowledgement keeps a server that was added again from catching up",
  source: "tikv/raft-rs issue #571",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 7, meaning: "number of servers" }),
    maxElections: integer({ default: 1, max: 9, meaning: "total number of elections that may start" }),
    requests: integer({ default: 1, max: 9, meaning: "client requests; each appends one log entry" }),
    changes: integer({ default: 2, max: 9, meaning: "number of membership changes that may start" }),
    unreduced: choice(["nothing", ...REDUCTIONS, "all"], {
      default: "nothing",
      meaning: "which shortcut to switch off, to compare results; see raft/reductions.ts",
    }),
    repair: choice(["none", "generation", "membership"], {
      default: "none",
      meaning:
        "which responses a leader drops. With generation, those to a request from before the follower was added again. With membership, those to a request from before any membership change",
    }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const membership = [configurations(0, false), singleChanges(declareChanges(m, p.changes))];
    const cluster = declareCluster(m, nodes, {
      ...p,
      rules: paperRules(nodes),
      features: [...membership, progressRecords, wiping, ...REPAIRS[p.repair]],
      hasOnlyFeatures: true,
    });
    const bounds = { ...p, maxTerm: p.maxElections, restart: 0 };
    declareProperties(m, { ...bounds, lemmas: false, guarantees: "alone" }, cluster);
    declareCatchUp(m, cluster, m.faults(nodes, {}), {
      snapshotActions: [],
      others: cluster.rules.others,
      losesMessages: true,
    });
  },
});
