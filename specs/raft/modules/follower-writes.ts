/**
 * Followers that write entries in the background. A variant selects this module with `modules: [followerWrites]`.
 *
 * A follower changes its log in memory, and writes the new entries one by one in later steps. It acknowledges an
 * AppendEntries once `lastWritten` covers the entries. A restart loses the queued entries, and brings back those that
 * they were to overwrite.
 *
 * Abstractions:
 * - Terms and votes are written at once, and may overtake queued entries.
 * - A server finishes its writes when it campaigns, or takes or receives a snapshot.
 * - One write both truncates the disk's log and appends an entry. A truncation cancels the writes of the removed entries.
 * - A server that adopts a later term drops the acknowledgements that it owes, as if they were lost.
 */
import { type Model, type Value, value } from "dscheck";
import { is, List } from "immutable";
import { allReductions, type ClusterWith, feature, type ServerWith } from "../feature.ts";
import type { AppendEntriesResponse, Log } from "../server.ts";

/** This module has no switch. Import `followerWrites` from the same file, and list it in `modules`. */
export interface FollowerWrites {
  readonly fields: {
    /** The number of entries at the end of the log that are in memory only. */
    readonly queued: number;
    /** The entries that are gone from the log in memory, but stay on disk until the next write. */
    readonly truncated: Log;
    /** The index up to which the server believes its log to be on disk. */
    readonly lastWritten: number;
    /** The acknowledgements that wait for a write. */
    readonly owed: List<Value<AppendEntriesResponse>>;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a follower may acknowledge the entries up to this index. */
  readonly mayAcknowledge: (me: Me, index: number) => boolean;
  /** Returns `lastWritten` for a follower that has removed all entries after the index `kept`. */
  readonly writtenAfterTruncation: (me: Me, kept: number) => number;
}

type Me = ServerWith<FollowerWrites>;

const SNAPSHOT_MESSAGES: readonly (string | undefined)[] = ["InstallSnapshot", "SnapshotChunk"];

/** Returns the index up to which a server's log really is on disk. */
const durableIndex = (me: Me): number => me.log.size - me.queued;

const logOnDisk = (me: Me): Log => me.log.take(durableIndex(me)).concat(me.truncated);

/** Returns the server after it has written all but the last `queued` entries. */
const writtenExcept = (me: Me, queued: number): Me =>
  me.merge({ queued, truncated: List(), lastWritten: me.log.size - queued });

/** Returns the length of the common prefix of two logs. It reads none of the first `offset` entries, which are compacted. */
function commonLength(one: Log, other: Log, offset: number): number {
  const conflict = one.findIndex((entry, at) => at >= offset && !is(entry, other.get(at)));
  return conflict < 0 ? one.size : conflict;
}

/** Queues the writes that turn the log of `before` into the log of `me`. */
function withQueuedWrites(me: Me, before: Me, rules: ClusterWith<FollowerWrites>["rules"]): Me {
  const kept = commonLength(before.log, me.log, rules.offset(me));
  const durable = Math.min(kept, durableIndex(before));
  return me.merge({
    queued: me.log.size - durable,
    truncated: logOnDisk(before).skip(durable),
    lastWritten: kept < before.log.size ? rules.writtenAfterTruncation(me, kept) : me.lastWritten,
  });
}

export const followerWrites = feature<FollowerWrites>({
  name: "follower writes",
  simplifies: {
    "prompt votes": "A follower writes terms and votes at once, even before its queued entries.",
    "finished writes": "A server finishes its writes when it campaigns, or takes or receives a snapshot.",
    "truncating writes": "One write both truncates the log on disk and appends an entry.",
    "dropped acknowledgements": "A server that adopts a later term drops the acknowledgements that it owes.",
  },
  fields: { queued: 0, truncated: List(), lastWritten: 0, owed: List() },
  termFields: ["truncated"],
  ownRules: (rules) => ({
    mayAcknowledge: (me, index) => index <= me.lastWritten,
    writtenAfterTruncation: (me, kept) => Math.min(me.lastWritten, kept),
    withResponseOwed: (me: Me, response: AppendEntriesResponse) => {
      if (!response.success || rules.mayAcknowledge(me, response.matchIndex!)) return null;
      const owed = value(response);
      return me.owed.includes(owed) ? me : me.set("owed", me.owed.push(owed));
    },
  }),
  rules: ({ restarted }) => ({
    restarted: (me) => writtenExcept(restarted(me.set("log", logOnDisk(me))), 0),
  }),
  settles: (changed, { before, cause, rules }) => {
    const me = changed.currentTerm === before.currentTerm ? changed : changed.set("owed", List());
    if (cause?.type === "AppendEntries") return withQueuedWrites(me, before, rules);
    const hasSnapshot = rules.offset(me) !== rules.offset(before) || SNAPSHOT_MESSAGES.includes(cause?.type);
    const finishesWrites = me.role !== "follower" || me.log.size !== before.log.size || hasSnapshot;
    return finishesWrites ? writtenExcept(me, 0) : me;
  },
  // The reductions stay sound, because terms and votes still persist. A leader cannot distinguish a slow write from a
  // slow response, or a lost write from a lost request.
  keeps: allReductions(),
  // A follower can learn that a queued entry is committed, and then lose that entry in a restart.
  waives: ["PermittedLogChange", "NoCommittedTruncation"],
  declare(m, cluster) {
    declareWrite(m, cluster);
    declareDurability(m, cluster);
  },
});

function declareWrite(m: Model, { nodes, server, net, rules, become }: ClusterWith<FollowerWrites>): void {
  // Follower i writes its oldest queued entry, and sends the acknowledgements that are now due. After a snapshot has
  // finished the writes, only the acknowledgements are left.
  m.action("FollowerWriteDone", { i: nodes }, (s, { i }) => {
    const before = s.get(server, i);
    const hasWrite = before.queued > 0 || !before.truncated.isEmpty();
    if (!hasWrite && before.owed.isEmpty()) return;
    const me = writtenExcept(before, Math.max(0, before.queued - 1));
    const isDue = ({ matchIndex }: AppendEntriesResponse): boolean => rules.mayAcknowledge(me, matchIndex!);
    const due = me.owed.filter(isDue).toArray();
    if (!hasWrite && due.length === 0) return;
    return become(s, i, me.set("owed", me.owed.filterNot(isDue))).send(net, ...due);
  });
}

function declareDurability(m: Model, { nodes, server }: ClusterWith<FollowerWrites>): void {
  m.invariant(
    "AcknowledgedIsDurable",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      const [me, follower] = [s.get(server, i), s.get(server, j)];
      if (i === j || me.role !== "leader" || me.currentTerm !== follower.currentTerm) return true;
      return me.matchIndex.get(j)! <= durableIndex(follower);
    },
    { meaning: "a follower in the same term as a leader has written its entries up to its matchIndex" },
  );
}
