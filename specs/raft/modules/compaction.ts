/**
 * A snapshot that is stored apart from the log, and compacted entries that are gone. Needs snapshots.ts.
 *
 * A server stores a snapshot, and then discards the entries that it covers. These are two writes, so with
 * torn-writes.ts a server can start with a log that conflicts with its snapshot, or ends before it.
 *
 * A rule that reads a discarded entry fails an assertion (hiding.ts). Entries keep their positions in `log`.
 */
import { assert } from "dscheck";
import { List } from "immutable";
import { feature, restingOn, type ServerWith } from "../feature.ts";
import { isPrefix, type Log } from "../server.ts";
import type { Snapshots } from "./snapshots.ts";

/** Switch this module on with `compaction=true` and `snapshots=true`. The type includes `Snapshots`. */
export type Compaction = Snapshots & Added;

interface Added {
  readonly fields: {
    /** The stored state machine, as the list of the entries that it has applied. */
    readonly snapshot: Log;
    /** The number of entries that are gone from the start of the log. */
    readonly discarded: number;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Repairs the log of a server that starts. By default the server completes an interrupted compaction. */
  readonly recovered: (me: Me) => Me;
}

export const compaction = feature<
  Compaction & { marks: { snapshot: Log; prevIndex: number; prevTerm: number } }
>({
  name: "compaction",
  fields: { snapshot: List(), discarded: 0 },
  persistent: ["snapshot", "discarded"],
  ownRules: (rules) => ({
    recovered: (me) => (me.discarded < me.snapshotIndex ? rules.installed(me, me.snapshot) : me),
  }),
  rules: ({ installed, restarted }, rules) => ({
    installed: (me, snapshot) => installed(me, snapshot).merge({ snapshot, discarded: snapshot.size }),
    restarted: (me) => rules.recovered(restarted(me)),
  }),
  // TakeSnapshot raises snapshotIndex. The server then moves the entries from its log to its snapshot.
  settles: (me) => {
    const { snapshot, snapshotIndex, log } = me;
    if (snapshotIndex <= snapshot.size) return me;
    assert(me.discarded <= snapshot.size, "a server takes a snapshot of an entry that it has discarded");
    return me.merge({
      snapshot: snapshot.concat(log.slice(snapshot.size, snapshotIndex)),
      discarded: snapshotIndex,
    });
  },
  marks: (me, message) => {
    if (["InstallSnapshot", "SnapshotChunk"].includes(message.type)) return { snapshot: me.snapshot };
    // The leader no longer knows the term of a discarded entry, so its heartbeat names no entry.
    return message.type === "Heartbeat" && message.prevIndex < me.discarded
      ? { prevIndex: 0, prevTerm: 0 }
      : {};
  },
  // `entries` is off: a rule could compare an entry with a number by `===`, and no placeholder would notice that read.
  keeps: { ...restingOn("recovered"), entries: false },
  declare(m, { nodes, server }) {
    m.invariant(
      "LogMatchesSnapshot",
      { i: nodes },
      (s, { i }) => isPrefix(s.get(server, i).snapshot, s.get(server, i).log),
      {
        premise: (s, { i }) => s.get(server, i).snapshotIndex > 0,
        meaning: "a server's log neither conflicts with its snapshot nor ends before it",
      },
    );
  },
});
