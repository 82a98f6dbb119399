/**
 * The disk of dqlite's Raft library: snapshots, and a log in segments.
 *
 * Source: canonical/raft, src/uv_*.c as of 2021 to 2023. Entries are written to an open segment, a file whose name does not
 * say where it begins; the name of a closed one does. A barrier closes the open segments, in the background. A truncation
 * works on closed segments alone, so it needs a barrier first; so does a snapshot, since there was one.
 *
 * Three defects, each repaired upstream by itself:
 *   no-barrier         A snapshot closes nothing. After a crash, an open segment is read as if it began after the snapshot
 *                      (repaired by pull request #264, 2022).
 *   truncation-lost    The barrier of a snapshot owns all open segments. A truncation that comes meanwhile finds none to
 *                      wait for, and is never done on disk (issue #372, pull request #435, 2023).
 *   failed-write-kept  A follower whose write fails keeps the entry in memory (issue #450, pull request #466, 2023).
 *
 * Abstractions: a write is done before its handler ends, or has failed then. A snapshot has the entries that it stands for,
 * and the log in memory keeps them: dqlite leaves 8192 entries behind a snapshot, so that nobody in a short run is sent the
 * snapshot itself. A server that cannot read its disk does not start; it is as one that takes no step.
 */
import {
  assert,
  type IdSet,
  type Model,
  type Outcome,
  type PerNode,
  type State,
  type StateView,
} from "dscheck";
import { List, Record, type RecordOf } from "immutable";
import type { Cluster, Stored } from "../cluster.ts";
import { type Entry, type Log, type Node, Server, type ServerRecord } from "../server.ts";

export const DEFECTS = ["no-barrier", "truncation-lost", "failed-write-kept"] as const;
export type Defect = "none" | (typeof DEFECTS)[number];

interface SegmentFields {
  /** The index of its first entry: in the name of a closed one; of others, only the running server knows it. */
  readonly first: number;
  readonly log: Log;
  /** closing: owned by the barrier of a snapshot, and an open one to whoever reads the disk. */
  readonly state: "open" | "closing" | "closed";
}
type SegmentRecord = RecordOf<SegmentFields>;
const Segment = Record<SegmentFields>({ first: 1, log: List(), state: "open" }, "Segment");
type Segments = List<SegmentRecord>;

interface DiskFields {
  readonly snapshot: Log;
  readonly segments: Segments;
  /** The index up to which a snapshot is being taken, or 0; forgotten in a crash. */
  readonly taking: number;
}
type DiskRecord = RecordOf<DiskFields>;
const Disk = Record<DiskFields>({ snapshot: List(), segments: List(), taking: 0 }, "Disk");

const lastIndex = ({ first, log }: SegmentRecord): number => first + log.size - 1;

// --- what is done to a disk ------------------------------------------------------------------------------

/** An entry is written to the open segment, or to a new one. */
function written(disk: DiskRecord, index: number, entry: Entry): DiskRecord {
  const { segments } = disk;
  const last = segments.last();
  return disk.set(
    "segments",
    last?.state === "open"
      ? segments.set(-1, last.set("log", last.log.push(entry)))
      : segments.push(Segment({ first: index, log: List([entry]) })),
  );
}

/** Closed segments as the directory lists them: a file that gets the name of another replaces it. */
function closedIn(segments: Segments): Segments {
  const closed = segments.filter(({ state }) => state === "closed");
  const isReplaced = (old: SegmentRecord, at: number): boolean =>
    closed.skip(at + 1).some((other) => other.first === old.first && lastIndex(other) === lastIndex(old));
  return closed.filterNot(isReplaced).sortBy(({ first }) => first);
}

/** Without the entries from `index` on; null if no segment has that entry, which uv_truncate.c asserts. */
function truncated(disk: DiskRecord, index: number): DiskRecord | null {
  const closed = closedIn(disk.segments.map((segment) => segment.set("state", "closed")));
  const at = closed.findIndex((segment) => segment.first <= index && index <= lastIndex(segment));
  if (at < 0) return null;
  const cut = closed.get(at)!;
  const rest = cut.set("log", cut.log.take(index - cut.first));
  return disk.set("segments", rest.log.isEmpty() ? closed.take(at) : closed.take(at).push(rest));
}

/** The snapshot is written, and the segments of its barrier are closed. */
function withSnapshot(disk: DiskRecord, log: Log): DiskRecord {
  return Disk({
    snapshot: log.take(disk.taking),
    segments: disk.segments.map((segment) =>
      segment.state === "closing" ? segment.set("state", "closed") : segment,
    ),
  });
}

/** What a start makes of a disk (uv.c, uvLoadSnapshotAndEntries and uvFilterSegments); null if it gives up. */
function loaded({ snapshot, segments }: DiskRecord): { readonly disk: DiskRecord; readonly log: Log } | null {
  const closed = closedIn(segments);
  const open = segments.filter(({ state }) => state !== "closed");
  // The longest list of closed segments without a gap, from the last one back.
  let from = Math.max(0, closed.size - 1);
  while (from > 0 && lastIndex(closed.get(from - 1)!) === closed.get(from)!.first - 1) from--;
  let kept = closed.skip(from);
  if (!kept.isEmpty() && lastIndex(kept.last()!) < snapshot.size && open.isEmpty()) kept = List();
  const start = kept.first()?.first ?? snapshot.size + 1;
  // "Closed segment is past last snapshot".
  if (start > snapshot.size + 1) return null;
  for (const { log } of open) {
    const last = kept.last();
    kept = kept.push(Segment({ first: last ? lastIndex(last) + 1 : start, log, state: "closed" }));
  }
  const log = kept.reduce((all, segment) => all.concat(segment.log), snapshot.take(start - 1));
  if (log.size >= snapshot.size) return { disk: Disk({ snapshot, segments: kept }), log };
  return kept.isEmpty() ? { disk: Disk({ snapshot }), log: snapshot } : null;
}

/** The last index that the running server takes for written. */
function storedIn({ segments }: DiskRecord): number {
  const last = segments.last();
  return last ? lastIndex(last) : 0;
}

// --- the feature -----------------------------------------------------------------------------------------

export interface DiskOptions {
  readonly defect: Defect;
  /** Snapshots that may be taken, by any servers. */
  readonly snapshots: number;
  /** Crashes, each followed by a restart from disk. */
  readonly restart: number;
  /** Writes of a follower that fail. */
  readonly writeError: number;
}

export interface Disks {
  readonly disk: PerNode<Node, DiskRecord>;
  /** For the options of the same name of a cluster. */
  readonly appended: (s: State, i: Node, me: ServerRecord) => State;
  readonly store: (s: State, i: Node, me: ServerRecord, answer: Stored) => Outcome;
  /** Snapshots, crashes and properties, once there are servers. */
  readonly declare: (cluster: Cluster) => void;
}

export function declareDisks(m: Model, nodes: IdSet<Node>, options: DiskOptions): Disks {
  const { defect } = options;
  const disk = m.perNode("disk", nodes, Disk());
  const snapshots = m.budget("snapshots", options.snapshots);
  const restart = m.faultBudget("restart", options.restart);
  const writeError = m.faultBudget("writeError", options.writeError);
  let servers: Cluster;

  const appended = (s: State, i: Node, me: ServerRecord): State =>
    s.update(disk, i, (before) => written(before, me.log.size, me.log.last()!));

  const store = (s: State, i: Node, me: ServerRecord, answer: Stored): Outcome => {
    const { server, net } = servers;
    const { log, commitIndex: known } = s.get(server, i);
    const became = (next: State, entries: Log, matchIndex: number): State => {
      const commitIndex = Math.max(known, Math.min(me.commitIndex, matchIndex));
      return next
        .set(server, i, me.merge({ log: entries, commitIndex }))
        .send(net, { ...answer, matchIndex });
    };
    // The first entry that is not as it was.
    const index = me.log.findIndex((entry, at) => entry !== log.get(at)) + 1;
    if (index === 0) return became(s, me.log, answer.matchIndex);

    let mine = s.get(disk, i);
    if (index <= log.size) {
      const isLost = defect === "truncation-lost" && mine.segments.every(({ state }) => state !== "open");
      // The message waits for the barrier of the snapshot.
      if (mine.taking > 0 && !isLost) return;
      if (mine.taking === 0) {
        const rest = truncated(mine, index);
        assert(rest !== null, "a segment that contains the truncation index exists");
        mine = rest;
      }
    }
    const all = me.log.reduce(
      (made, entry, at) => (at + 1 < index ? made : written(made, at + 1, entry)),
      mine,
    );
    // A server says what it has stored, which is less than it has if it forgot that a write failed.
    const stored = options.writeError > 0 ? Math.min(answer.matchIndex, storedIn(all)) : answer.matchIndex;
    const done = became(s.set(disk, i, all), me.log, stored);
    if (options.writeError === 0) return done;
    const left = defect === "failed-write-kept" ? me.log : me.log.take(index - 1);
    const failed = became(s.spend(writeError).set(disk, i, mine), left, index - 1);
    return [done, failed.asFault("write-error")];
  };

  const declare = (cluster: Cluster): void => {
    servers = cluster;
    const { server } = cluster;

    // Server i begins to write a snapshot of all that it has applied, and closes its open segments.
    if (options.snapshots > 0) {
      m.action("TakeSnapshot", { i: nodes }, (s, { i }) => {
        const { commitIndex, log } = s.get(server, i);
        const mine = s.get(disk, i);
        if (mine.taking > 0 || commitIndex <= mine.snapshot.size) return;
        const taking = mine.set("taking", commitIndex);
        const closing = taking.set(
          "segments",
          mine.segments.map((segment) =>
            segment.state === "open" ? segment.set("state", "closing") : segment,
          ),
        );
        const isDone = defect === "no-barrier" || closing.equals(taking);
        return s.spend(snapshots).set(disk, i, isDone ? withSnapshot(taking, log) : closing);
      });
      m.action("SnapshotDone", { i: nodes }, (s, { i }) => {
        const mine = s.get(disk, i);
        return mine.taking > 0 && s.set(disk, i, withSnapshot(mine, s.get(server, i).log));
      });
    }

    if (options.restart > 0)
      m.action(
        "Restart",
        { i: nodes },
        (s, { i }) => {
          const { currentTerm, votedFor } = s.get(server, i);
          const found = loaded(s.get(disk, i));
          if (found === null) return;
          const { log } = found;
          const me = Server({ currentTerm, votedFor, log, commitIndex: found.disk.snapshot.size });
          return s.spend(restart).set(disk, i, found.disk).set(server, i, me);
        },
        { fault: "restart" },
      );

    m.invariant(
      "DiskIsMemory",
      { i: nodes },
      (s: StateView, { i }) => {
        const mine = s.get(disk, i);
        const found = mine.taking > 0 ? null : loaded(mine);
        return mine.taking > 0 || (found?.log.equals(s.get(server, i).log) ?? false);
      },
      { meaning: "while no snapshot is being taken, a restart would find the log that the server has" },
    );
  };

  return { disk, appended, store, declare };
}
