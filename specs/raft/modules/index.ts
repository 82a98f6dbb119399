/** Raft's modules: their switches, their bounds, and the feature that each switch enables. */
import { faultBudget, flag, integer, type Model, type ParameterValues } from "dscheck";
import { hasFault } from "../cluster/options.ts";
import type { AnyFeature } from "../feature.ts";
import { batches } from "./batches.ts";
import { checkQuorum } from "./check-quorum.ts";
import { configurations, declareChanges } from "./configurations.ts";
import { conflictHints } from "./conflict-hints.ts";
import { followerReads } from "./follower-reads.ts";
import { joint } from "./joint.ts";
import { leaderWrites } from "./leader-writes.ts";
import { learners } from "./learners.ts";
import { leases } from "./leases.ts";
import { noOp } from "./no-op.ts";
import { pipelining } from "./pipelining.ts";
import { preVote } from "./pre-vote.ts";
import { readIndex } from "./read-index.ts";
import { declareReaders, withLinearizableReads } from "./reads.ts";
import { declareSessions } from "./sessions.ts";
import { singleChanges } from "./single-changes.ts";
import { snapshots } from "./snapshots.ts";
import { transfer } from "./transfer.ts";

const off = (meaning: string) => flag({ default: false, meaning });
const count = (usual: number, meaning: string, min = 0) => integer({ default: usual, min, max: 9, meaning });

export const SWITCHES = {
  noOp: off("a new leader appends an empty entry"),
  leaderWrites: off("a leader writes its log in the background, and writes may fail"),
  snapshots: off("servers take snapshots and discard entries; leaders send snapshots"),
  readIndex: off("a leader serves a read after confirming its leadership with a round of heartbeats"),
  followerReads: off("followers serve reads, using a read index from the leader; implies readIndex"),
  leases: off("a leader serves reads locally while it holds a lease, measured on its own clock"),
  transfer: off("a leader can transfer leadership to another server"),
  singleChanges: off("voters are added and removed one at a time"),
  joint: off("the set of voters changes by joint consensus"),
  learners: off("non-voting members (learners) can be added and promoted, and voters demoted"),
  preVote: off("a server asks whether it could win before it raises its term"),
  checkQuorum: off("a leader without a quorum steps down; a server with a live leader ignores vote requests"),
  sessions: off("client sessions: each command has a serial number, and is executed only once"),
  pipelining: off("a leader sends entries without waiting for responses"),
  conflictHints: off("a follower that rejects an AppendEntries tells the leader how far to lower nextIndex"),
};
export type Switch = keyof typeof SWITCHES;

export const BOUNDS = {
  entriesMax: count(1, "maximum number of entries in one AppendEntries", 1),
  writeError: faultBudget({ default: 0, meaning: "number of failed disk writes on leaders" }),
  maxSnapshots: count(1, "total number of snapshots that may be taken"),
  reads: count(1, "number of client reads"),
  renewals: count(1, "number of lease renewals (rounds of heartbeats)"),
  ticks: count(1, "number of clock ticks; a lease lasts one tick", 1),
  margin: count(0, "extra clock ticks that a follower waits after a lease ends, before it may vote"),
  transfers: count(1, "number of leadership transfers that may start"),
  changes: count(1, "number of membership changes that may start"),
  outsiders: count(0, "number of initial non-voters; they start outside the cluster unless learners=true"),
  extraPolls: count(0, "number of extra pre-vote rounds; each election already includes one round"),
  clients: count(1, "number of clients, each with a session", 1),
  resends: count(1, "total number of times that clients resend a command"),
  expiries: count(0, "number of sessions that may expire"),
};

export const READING: readonly Switch[] = ["readIndex", "followerReads", "leases"];
export const CHANGING: readonly Switch[] = ["singleChanges", "joint", "learners"];

/** For each bound, the modules that use it. The bound has no effect unless one of them is on. */
export const USERS: { readonly [Bound in Exclude<keyof typeof BOUNDS, "entriesMax">]: readonly Switch[] } = {
  writeError: ["leaderWrites"],
  maxSnapshots: ["snapshots"],
  reads: READING,
  renewals: ["leases"],
  ticks: ["leases"],
  margin: ["leases"],
  transfers: ["transfer"],
  changes: CHANGING,
  outsiders: CHANGING,
  extraPolls: ["preVote"],
  clients: ["sessions"],
  resends: ["sessions"],
  expiries: ["sessions"],
};

export const hasAny = (p: ParameterValues<typeof SWITCHES>, some: readonly Switch[]): boolean =>
  some.some((name) => p[name]);

/** Declares the state that the enabled modules share, and returns their features in the order in which they apply. */
export function declareModules(
  m: Model,
  p: ParameterValues<typeof SWITCHES & typeof BOUNDS> & {
    readonly maxElections: number;
    readonly linearizable?: boolean;
    readonly unreduced?: string;
  },
  isChunked = false,
): AnyFeature[] {
  const plain = hasAny(p, READING) && declareReaders(m, p.reads);
  const readers = plain && p.linearizable ? withLinearizableReads(m, plain) : plain;
  const propose = hasAny(p, CHANGING) && declareChanges(m, p.changes);
  return [
    p.entriesMax > 1 && batches,
    p.noOp && noOp,
    // Pipelining must precede conflictHints, which relies on it to detect stale rejections. It must also precede
    // snapshots, which has to be able to stop a leader from streaming entries.
    p.pipelining && pipelining,
    p.conflictHints && conflictHints,
    p.snapshots &&
      snapshots(
        p.maxSnapshots,
        hasFault(p, "restart", "powerLoss") || m.hasFaultAction("restart"),
        isChunked,
      ),
    p.leaderWrites && leaderWrites(p.writeError),
    propose && configurations(p.outsiders, p.learners),
    propose && p.singleChanges && singleChanges(propose),
    propose && p.joint && joint(propose),
    propose && p.learners && learners(propose),
    p.preVote &&
      preVote(
        p.maxElections + p.extraPolls,
        m.reduces("pre-votes", p.unreduced !== "all", undefined, "set unreduced=all"),
        "set unreduced=all",
      ),
    p.checkQuorum && checkQuorum,
    p.transfer && transfer(p.transfers),
    readers !== false && readers.feature,
    readers && (p.readIndex || p.followerReads) && readIndex(readers),
    readers && p.followerReads && followerReads(readers),
    readers && p.leases && leases(readers, p),
    p.sessions && declareSessions(m, p),
  ].filter((one) => one !== false);
}
