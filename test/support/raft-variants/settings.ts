/** The bounds and modules with which generated variants of Raft are searched. */
import type { Switch } from "../../../specs/raft/modules/index.ts";
import type { STORAGE } from "../../../specs/raft/modules/storage.ts";

export type Values = Readonly<Record<string, number | boolean | string>>;

export interface Setting {
  readonly name: string;
  readonly values: Values;
  /** Whether the variants replace the core's rules. If not, they replace the rules that the modules add or change. */
  readonly isCore: boolean;
  /** A night takes every `step`th variant. It is odd, so that opposite conditions both occur. */
  readonly step: number;
}

const CORE: readonly Setting[] = [
  { name: "two-servers", values: { nodes: 2, restart: 1 }, isCore: true, step: 3 },
  {
    name: "two-entries",
    values: { nodes: 2, maxElections: 1, requests: 2, retry: 1 },
    isCore: true,
    step: 3,
  },
  { name: "three-servers", values: { maxElections: 1 }, isCore: true, step: 3 },
  { name: "two-leaders", values: { maxElections: 2 }, isCore: true, step: 7 },
];

const SMALL = { nodes: 2, maxElections: 1 };
const SNAPSHOTS = { maxElections: 1, snapshots: true };

/** A module without a row is a type error. `tears` is a bound, and `catchUp` adds only a property. */
const MODULES: Readonly<Record<Switch | Exclude<keyof typeof STORAGE, "tears" | "catchUp">, Values>> = {
  noOp: { nodes: 2, requests: 0, noOp: true },
  leaderWrites: { ...SMALL, leaderWrites: true, writeError: 1, snapshots: true },
  snapshots: SNAPSHOTS,
  readIndex: { ...SMALL, readIndex: true },
  followerReads: { ...SMALL, followerReads: true },
  leases: { ...SMALL, leases: true },
  transfer: { nodes: 2, requests: 0, transfer: true },
  singleChanges: { ...SMALL, singleChanges: true },
  joint: { ...SMALL, joint: true },
  learners: { ...SMALL, learners: true, outsiders: 1 },
  preVote: { nodes: 2, requests: 0, preVote: true },
  checkQuorum: { nodes: 2, requests: 0, checkQuorum: true },
  sessions: { ...SMALL, sessions: true, snapshots: true, restart: 1 },
  pipelining: { ...SMALL, requests: 2, pipelining: true },
  conflictHints: { nodes: 2, requests: 0, noOp: true, restart: 1, conflictHints: true },
  compaction: { ...SMALL, snapshots: true, compaction: true, restart: 1 },
  chunks: { ...SNAPSHOTS, chunks: 2, restart: 1 },
  tornWrites: { ...SMALL, snapshots: true, compaction: true, tornWrites: true },
};

export const SETTINGS: readonly Setting[] = [
  ...CORE,
  ...Object.entries(MODULES).map(([name, values]) => ({ name, values, isCore: false, step: 9 })),
];
