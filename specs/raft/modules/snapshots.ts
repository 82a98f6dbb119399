/**
 * Snapshots and log compaction (Ongaro, Ousterhout 2014, section 7 and figure 13).
 *
 * The model does not remove compacted entries: the first `snapshotIndex` entries of `log` stand for the snapshot. Every
 * property of logs therefore also covers snapshots. A server neither sends compacted entries in an AppendEntries nor
 * compares them. It uses only the index and term of the last compacted entry. Heartbeats are the one exception: their
 * prevIndex may name an earlier compacted entry, if the follower has acknowledged that entry.
 *
 * A snapshot travels in one message, and a follower installs it in one step. compaction.ts, chunks.ts and
 * torn-writes.ts remove these shortcuts.
 */
import type { Model } from "dscheck";
import { type AnyFeature, type ClusterWith, feature, restingOn, type ServerWith } from "../feature.ts";
import { type Header, type Log, lastTerm, termAt } from "../server.ts";

/** A leader sends its snapshot to a follower that needs a compacted entry. */
interface InstallSnapshot extends Header {
  readonly type: "InstallSnapshot";
  /** The entries in the snapshot. Their count is lastIncludedIndex, and their last term is lastIncludedTerm. */
  readonly snapshot: Log;
}

/** Switch this module on with `snapshots=true`. */
export interface Snapshots {
  readonly fields: {
    /** The last index that the server's snapshot covers, or 0. It survives a restart. */
    readonly snapshotIndex: number;
  };
  readonly messages: { readonly InstallSnapshot: InstallSnapshot };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a leader has discarded the entry at this nextIndex. */
  readonly needsSnapshot: (me: Me, nextIndex: number) => boolean;
  /** Returns whether a follower installs this snapshot: by default, if it goes beyond the follower's commit index. */
  readonly installs: (me: Me, snapshot: Log) => boolean;
  /**
   * Returns a follower that has installed a snapshot. It keeps its later entries only if its log has the snapshot's last
   * entry (figure 13, steps 6 to 8).
   */
  readonly installed: (me: Me, snapshot: Log) => Me;
}

export const snapshots = (count: number, restarts: boolean, isChunked = false): AnyFeature =>
  feature<Snapshots>({
    name: "snapshots",
    simplifies: {
      "kept entries": "A log keeps its compacted entries, so a rule can still read them.",
      "whole snapshots": "A snapshot travels in one message.",
    },
    fields: { snapshotIndex: 0 },
    persistent: ["snapshotIndex"],
    termFields: ["snapshot"],
    ownRules: () => ({
      needsSnapshot: (me, nextIndex) => nextIndex <= me.snapshotIndex,
      installs: (me, snapshot) => snapshot.size > me.commitIndex,
      installed: (me, snapshot) => {
        const { size } = snapshot;
        const log =
          termAt(me.log, size) === lastTerm(snapshot) ? snapshot.concat(me.log.skip(size)) : snapshot;
        return me.merge({ log, snapshotIndex: size, commitIndex: size });
      },
    }),
    rules: ({ maySend, restarted }, rules) => ({
      offset: (me) => me.snapshotIndex,
      maySend: (me, j) => maySend(me, j) && !rules.needsSnapshot(me, me.nextIndex.get(j)!),
      // The entries in a snapshot are committed, so they match every leader's log and need no comparison.
      compared: ({ snapshotIndex, log }, slice) => {
        if (slice.prevIndex >= snapshotIndex) return slice;
        const entries = slice.entries.skip(snapshotIndex - slice.prevIndex);
        return { prevIndex: snapshotIndex, prevTerm: termAt(log, snapshotIndex) ?? 0, entries };
      },
      restarted: (me) => restarted(me).set("commitIndex", me.snapshotIndex),
    }),
    ignores: (me, { type, term }, isSilent) =>
      type === "InstallSnapshot" && isSilent && term < me.currentTerm,
    // The reduction `sending` is off, because a leader that delays sending may send a snapshot in place of an entry.
    // With restarts, `heartbeats` is off too: a restart resets the commit index to the snapshot's index, so it matters
    // whether the server hears of the later commits again.
    keeps: {
      ...restingOn("installs", "installed"),
      sending: false,
      ...(restarts ? { heartbeats: false } : {}),
    },
    // This lemma allows one new entry per step, but installing a snapshot adds several.
    waives: ["PermittedLogChange"],
    declare(m, cluster) {
      const { nodes, server, net, become } = cluster;
      const budget = m.budget("snapshots", count);

      // Server i replaces its entries up to a committed index by a snapshot.
      m.action(
        "TakeSnapshot",
        { i: nodes },
        {
          index: (s, { i }) => {
            const { snapshotIndex, commitIndex } = s.get(server, i);
            return Array.from({ length: commitIndex - snapshotIndex }, (_, at) => snapshotIndex + at + 1);
          },
        },
        (s, { i, index }) => become(s.spend(budget), i, s.get(server, i).set("snapshotIndex", index)),
      );

      if (!isChunked) declareTransfer(m, cluster);

      m.invariant(
        "SnapshotIsCommitted",
        { i: nodes },
        (s, { i }) => {
          const { snapshotIndex, commitIndex, log } = s.get(server, i);
          return snapshotIndex <= Math.min(commitIndex, log.size);
        },
        {
          premise: (s, { i }) => s.get(server, i).snapshotIndex > 0,
          meaning: "a snapshot covers only entries that its server knows to be committed",
        },
      );

      m.stepProperty(
        "DiscardedIsNotSent",
        { i: nodes, j: nodes },
        (before, after, { i, j }) => {
          const old = before.unignored(net, j, i);
          return after
            .unignored(net, j, i)
            .every(
              (copies, sent) =>
                sent.type !== "AppendEntries" ||
                sent.prevIndex >= before.get(server, i).snapshotIndex ||
                copies <= old.get(sent, 0),
            );
        },
        { only: ["SendAppendEntries"], meaning: "a leader never sends an entry that it has compacted" },
      );
    },
  });

function declareTransfer(
  m: Model,
  { nodes, server, net, rules, say, marked, fromLeader }: ClusterWith<Snapshots>,
): void {
  // Leader i sends its snapshot, because it has discarded the entry that server j needs next.
  m.action("SendSnapshot", { i: nodes, j: nodes }, (s, { i, j }) => {
    const me = s.get(server, i);
    if (me.role !== "leader" || !rules.others(me, i).has(j) || me.awaiting.has(j)) return;
    if (!rules.needsSnapshot(me, me.nextIndex.get(j)!)) return;
    const snapshot = me.log.take(me.snapshotIndex);
    return s
      .set(server, i, me.set("awaiting", me.awaiting.add(j)))
      .send(net, marked(me, { type: "InstallSnapshot", from: i, to: j, term: me.currentTerm, snapshot }));
  });

  // A follower installs a snapshot, and responds as if it had received the entries in an AppendEntries.
  m.receive("HandleInstallSnapshot", net, "InstallSnapshot", (s, request) =>
    fromLeader(s, request, (before) => {
      const { from, to: i, snapshot } = request;
      const me = rules.installs(before, snapshot) ? rules.installed(before, snapshot) : before;
      const answer = {
        from: i,
        to: from,
        term: me.currentTerm,
        success: true,
        matchIndex: snapshot.size,
      };
      return say(s, i, me, { type: "AppendEntriesResponse", ...answer }, request);
    }),
  );
}
