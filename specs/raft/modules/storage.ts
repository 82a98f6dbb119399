/** The switches for snapshots and disks as real systems have them. `defineRaft` applies them after those of index.ts. */
import { flag, integer, type ParameterValues } from "dscheck";
import type { AnyFeature } from "../feature.ts";
import { chunks } from "./chunks.ts";
import { compaction } from "./compaction.ts";
import { tornWrites } from "./torn-writes.ts";

export const STORAGE = {
  compaction: flag({
    default: false,
    meaning: "a snapshot is stored apart from the log, and a rule that reads a compacted entry fails",
  }),
  chunks: integer({
    default: 0,
    max: 9,
    meaning: "chunks per snapshot, each of which a follower may refuse; 0 sends one InstallSnapshot",
  }),
  tornWrites: flag({
    default: false,
    meaning: "a server can crash between two writes: term and vote, or snapshot and truncation",
  }),
  tears: integer({ default: 1, max: 9, meaning: "number of crashes between two writes" }),
  catchUp: flag({
    default: false,
    meaning: "check that a connected follower eventually gets the leader's log, and that reads finish",
  }),
};

type Values = ParameterValues<typeof STORAGE> & { readonly snapshots: boolean };

export const STORAGE_ASSUMPTIONS = [
  {
    holds: (p: Values) => p.snapshots || (!p.compaction && p.chunks === 0),
    meaning: "the parameters compaction and chunks have no effect without snapshots; set snapshots=true",
  },
  {
    holds: (p: Values) => p.tornWrites || p.tears === STORAGE.tears.default,
    meaning: "the parameter tears has no effect, because its Raft module is off; set tornWrites=true",
  },
  {
    holds: (p: Values) => !p.tornWrites || !p.snapshots || p.compaction,
    meaning:
      "tornWrites=true with snapshots needs a snapshot that is stored apart from the log; set compaction=true",
  },
];

export function storageModules(p: Values): AnyFeature[] {
  return [
    p.compaction && compaction,
    p.chunks > 0 && chunks(p.chunks),
    p.tornWrites && tornWrites(p.tears, p.snapshots),
  ].filter((one) => one !== false);
}

/** Returns the names of the actions that transfer a snapshot. */
export function snapshotActions(p: Values): string[] {
  if (p.chunks > 0) return ["SendChunk", "HandleChunk", "HandleChunkResponse"];
  return p.snapshots ? ["SendSnapshot", "HandleInstallSnapshot"] : [];
}
