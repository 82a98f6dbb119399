/**
 * A snapshot that travels in chunks (Ongaro, Ousterhout 2014, figure 13). Needs snapshots.ts.
 *
 * A leader sends a follower one chunk at a time. It begins again with the first chunk after a refusal, a retry or a
 * newer snapshot. A follower installs the snapshot when it accepts the last chunk. It loses the chunks that it has
 * collected when it restarts, or when its term changes.
 */
import { assert, type Model, type Value, value } from "dscheck";
import { List, Map } from "immutable";
import { type AnyFeature, type ClusterWith, feature, restingOn, type ServerWith } from "../feature.ts";
import { type Header, type Log, type Node, withTerm } from "../server.ts";
import type { Snapshots } from "./snapshots.ts";

/** Names a chunk by the last index of its snapshot, and by its number from 1. */
type Position = Value<{
  /** The last index of the snapshot. */
  readonly index: number;
  /** The number of the chunk, from 1. */
  readonly number: number;
}>;

/** A leader sends one chunk of its snapshot. */
export interface SnapshotChunk extends Header {
  readonly type: "SnapshotChunk";
  /** The snapshot that the chunk is a part of. */
  readonly snapshot: Log;
  /** The number of the chunk, from 1. */
  readonly number: number;
  /** Whether the chunk completes the snapshot. */
  readonly isLast: boolean;
  /** Figure 13 has no such field, and the default rules do not read it. Some systems send it with each message. */
  readonly leaderCommit: number;
}

/** The response to a SnapshotChunk. */
interface ChunkResponse extends Header {
  readonly type: "ChunkResponse";
  /** The chunk that the response is about. */
  readonly position: Position;
  /** Whether the follower has accepted the chunk. */
  readonly accepted: boolean;
}

/** Switch this module on with `chunks=N` and `snapshots=true`. The type includes `Snapshots`. */
export type Chunks = Snapshots & Added;

interface Added {
  readonly fields: {
    /** The chunks that a follower has collected. */
    readonly chunks: List<Position>;
    /** Used by leaders only: the chunk that each follower must acknowledge next. */
    readonly nextChunk: Map<Node, Position>;
  };
  readonly messages: { readonly SnapshotChunk: SnapshotChunk; readonly ChunkResponse: ChunkResponse };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a follower accepts a chunk: by default, if it is the first or the follower has its predecessor. */
  readonly acceptsChunk: (me: Me, chunk: SnapshotChunk) => boolean;
  /** Returns a follower that has stored an accepted chunk. */
  readonly afterChunk: (me: Me, chunk: SnapshotChunk) => Me;
  /** Returns a follower that has refused a chunk. */
  readonly afterRefusal: (me: Me, chunk: SnapshotChunk) => Me;
}

const positionIn = (snapshot: Log, number: number): Position => value({ index: snapshot.size, number });

export const chunks = (count: number): AnyFeature =>
  feature<Chunks>({
    name: "chunks",
    simplifies: {
      "whole snapshots": false,
      "one chunk": "A leader sends a follower one chunk at a time.",
    },
    fields: { chunks: List(), nextChunk: Map() },
    ownRules: () => ({
      acceptsChunk: (me, { snapshot, number }) =>
        number === 1 || me.chunks.includes(positionIn(snapshot, number - 1)),
      afterChunk: (me, { snapshot, number }) => {
        const position = positionIn(snapshot, number);
        if (me.chunks.includes(position)) return me;
        return me.set("chunks", number === 1 ? List([position]) : me.chunks.push(position));
      },
      afterRefusal: (me) => me,
    }),
    rules: ({ retrying }) => ({ retrying: (me, j) => retrying(me, j).deleteIn(["nextChunk", j]) }),
    settles: (me, { before }) =>
      me.merge({
        chunks: me.currentTerm === before.currentTerm ? me.chunks : List(),
        nextChunk: me.nextChunk.filter(
          ({ index }, j) => me.role === "leader" && me.matchIndex.get(j)! < index,
        ),
      }),
    ignores: (me, { type, term }, isSilent) =>
      term < me.currentTerm && (type === "ChunkResponse" || (type === "SnapshotChunk" && isSilent)),
    // The last chunk acts like InstallSnapshot. The other chunks change no log, commit index or vote.
    keeps: restingOn("acceptsChunk", "afterChunk", "afterRefusal"),
    declare(m, cluster) {
      m.limit("chunks", count);
      declareSender(m, cluster, count);
      declareReceiver(m, cluster, count);
    },
  });

function declareSender(
  m: Model,
  { nodes, server, net, rules, become, marked }: ClusterWith<Chunks>,
  count: number,
): void {
  // Leader i sends a chunk of its snapshot, because it has discarded the entry that server j needs next.
  m.action("SendChunk", { i: nodes, j: nodes }, (s, { i, j }) => {
    const me = s.get(server, i);
    if (me.role !== "leader" || !rules.others(me, i).has(j) || me.awaiting.has(j)) return;
    if (!rules.needsSnapshot(me, me.nextIndex.get(j)!)) return;
    const snapshot = me.log.take(me.snapshotIndex);
    const next = me.nextChunk.get(j);
    const number = next?.index === snapshot.size ? next.number : 1;
    const header = { from: i, to: j, term: me.currentTerm, leaderCommit: me.commitIndex };
    const waiting = me
      .set("awaiting", me.awaiting.add(j))
      .setIn(["nextChunk", j], positionIn(snapshot, number));
    return s
      .set(server, i, waiting)
      .send(
        net,
        marked(me, { type: "SnapshotChunk", ...header, snapshot, number, isLast: number === count }),
      );
  });

  // A leader continues with the next chunk, or with the first one after a refusal.
  m.receive("HandleChunkResponse", net, "ChunkResponse", (s, response) => {
    const { from: j, to: i, term, position, accepted } = response;
    const me = s.get(server, i);
    if (term < me.currentTerm || !rules.takes(me, response)) return s;
    if (term > me.currentTerm) return become(s, i, withTerm(me, term), response);
    if (!position.equals(me.nextChunk.get(j))) return s;
    const next = value({ index: position.index, number: accepted ? position.number + 1 : 1 });
    return become(s, i, me.set("awaiting", me.awaiting.delete(j)).setIn(["nextChunk", j], next), response);
  });
}

function declareReceiver(
  m: Model,
  { net, rules, say, settled, server, fromLeader }: ClusterWith<Chunks>,
  count: number,
): void {
  // A follower stores or refuses a chunk. It responds to the last chunk as it would to the snapshot's entries.
  m.receive("HandleChunk", net, "SnapshotChunk", (s, chunk) =>
    fromLeader(s, chunk, (follower) => {
      const { from, to: i, snapshot, number } = chunk;
      // Settle a new term first: it clears the chunks, and must not clear this one.
      const isNewTerm = follower.currentTerm !== s.get(server, i).currentTerm;
      const before = isNewTerm ? settled(s.get(server, i), follower) : follower;
      const inTerm = isNewTerm ? s.set(server, i, before) : s;
      const header = { from: i, to: from, term: before.currentTerm };
      const accepted = rules.acceptsChunk(before, chunk);
      const me = accepted ? rules.afterChunk(before, chunk) : rules.afterRefusal(before, chunk);
      if (!accepted || !chunk.isLast) {
        const position = positionIn(snapshot, number);
        return say(inTerm, i, me, { type: "ChunkResponse", ...header, position, accepted }, chunk);
      }
      const isWhole =
        me.chunks.size === count && me.chunks.every((one, at) => one.equals(positionIn(snapshot, at + 1)));
      const installs = rules.installs(me, snapshot);
      assert(isWhole || !installs, "a follower installs a snapshot from missing, repeated or mixed chunks");
      const after = (installs ? rules.installed(me, snapshot) : me).set("chunks", List());
      const answer = { ...header, success: true, matchIndex: snapshot.size };
      return say(inTerm, i, after, { type: "AppendEntriesResponse", ...answer }, chunk);
    }),
  );
}
