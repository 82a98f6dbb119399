/**
 * A server that crashes between two writes of one step, and restarts. It sends nothing in that step. The message
 * that it was handling stays in flight, as if its sender had sent it again.
 *
 * By default a server writes a new term before its vote, and a snapshot before it truncates its log. Two rules list
 * what the disk can hold in between; an empty list makes the writes atomic. Snapshots need compaction.ts.
 *
 * A torn step spends only the budget `tears`, and no election or snapshot. A torn election needs no pre-vote. A server
 * that is down may also take a torn step of its own, which then includes its start.
 */
import type { Model, State } from "dscheck";
import { type AnyFeature, type ClusterWith, feature, restingOn, type ServerWith } from "../feature.ts";
import { candidate, onRequestVote, type Rules } from "../protocol.ts";
import { isOfCore, withTerm } from "../server.ts";
import type { Chunks } from "./chunks.ts";
import type { Compaction } from "./compaction.ts";

/** Switch this module on with `tornWrites=true`. */
export interface TornWrites {
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /**
   * Lists the states of the disk between the writes of a step that changes the term or the vote. `before` and `after`
   * are the server before and after that step.
   */
  readonly tornVote: (before: Me, after: Me) => readonly Me[];
  /**
   * Lists the states of the disk between the writes of a step that takes or installs a snapshot. `before` and `after`
   * are the server before and after that step. This rule exists only with snapshots.
   */
  readonly tornSnapshot: (before: Me, after: Me) => readonly Me[];
}

type All = TornWrites & Compaction & Chunks;
type Me = ServerWith<All>;
/** Returns one successor for each disk, in which the server has restarted from that disk. */
type Crash = (s: State, disks: readonly Me[]) => State[];

export const tornWrites = (count: number, hasSnapshots: boolean): AnyFeature =>
  feature<All>({
    name: "torn writes",
    simplifies: {
      "silent tears": "A server that crashes between two writes sends nothing in that step.",
    },
    ownRules: () => ({
      tornVote: (before, after) =>
        after.currentTerm > before.currentTerm && after.votedFor !== null
          ? [after.set("votedFor", null)]
          : [],
      ...(hasSnapshots && {
        tornSnapshot: ({ log, discarded }: Me, after: Me) => [after.merge({ log, discarded })],
      }),
    }),
    // `refusals` and `heartbeats` assume that each term's RequestVote goes to every server. A torn election sends none.
    keeps: {
      ...(hasSnapshots ? restingOn("tornVote", "tornSnapshot") : restingOn("tornVote")),
      refusals: false,
      heartbeats: false,
    },
    declare(m, cluster) {
      const { server, rules } = cluster;
      const tears = m.faultBudget("tears", count);
      const crash: Crash = (s, disks) =>
        disks.map((disk) => s.spend(tears).set(server, disk.id, rules.restarted(disk)).sync(server, disk.id));
      declareTornVotes(m, cluster, crash);
      if (hasSnapshots) declareTornSnapshots(m, cluster, crash);
    },
  });

function declareTornVotes(
  m: Model,
  { nodes, server, net, rules, settled }: ClusterWith<All>,
  crash: Crash,
): void {
  // The core's functions pass the fields of features through unchanged.
  const core = rules as unknown as Rules;

  // Server i starts an election, and crashes while it stores the term and its own vote.
  m.action(
    "TearElection",
    { i: nodes },
    (s, { i }) => {
      const me = s.get(server, i);
      if (me.role === "leader" || !rules.mayStand(rules.timedOut(me), i)) return;
      return crash(s, rules.tornVote(me, settled(me, me.merge(candidate(me, i)))));
    },
    { fault: "restart" },
  );

  // A server crashes while it stores the term of a message, or its vote for the sender.
  m.receive(
    "TearVote",
    net,
    (s, message) => {
      const me = s.get(server, message.to);
      if (!isOfCore(message) || !rules.takes(me, message)) return;
      const after =
        message.type === "RequestVote"
          ? me.merge(onRequestVote(me, message, core).me)
          : withTerm(me, message.term);
      if (after.currentTerm === me.currentTerm && after.votedFor === me.votedFor) return;
      return crash(s, rules.tornVote(me, settled(me, after, message)));
    },
    { fault: "restart", keep: true },
  );
}

function declareTornSnapshots(
  m: Model,
  { nodes, server, net, rules, settled }: ClusterWith<All>,
  crash: Crash,
): void {
  // Server i crashes while it takes a snapshot, at any committed index.
  m.action(
    "TearSnapshot",
    { i: nodes },
    (s, { i }) => {
      const me = s.get(server, i);
      const indexes = Array.from(
        { length: me.commitIndex - me.snapshotIndex },
        (_, at) => me.commitIndex - at,
      );
      return indexes.flatMap((index) =>
        crash(s, rules.tornSnapshot(me, settled(me, me.set("snapshotIndex", index)))),
      );
    },
    { fault: "restart" },
  );

  // A follower crashes while it installs the leader's snapshot. It has already stored the leader's term.
  m.receive(
    "TearInstall",
    net,
    (s, message) => {
      if (message.type !== "InstallSnapshot" && message.type !== "SnapshotChunk") return;
      const before = s.get(server, message.to);
      if (!rules.takes(before, message)) return;
      const inTerm = withTerm(before, message.term);
      if (rules.isOutdated(inTerm, message.term)) return;
      const follower = settled(before, rules.recognizing(inTerm));
      const isChunk = message.type === "SnapshotChunk";
      if (isChunk && !(message.isLast && rules.acceptsChunk(follower, message))) return;
      const me = isChunk ? rules.afterChunk(follower, message) : follower;
      if (!rules.installs(me, message.snapshot)) return;
      return crash(s, rules.tornSnapshot(me, settled(me, rules.installed(me, message.snapshot), message)));
    },
    { fault: "restart", keep: true },
  );
}
