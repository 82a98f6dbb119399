/** The view and outputs of a Raft driver (docs/real-code/DRIVERS.md). They are validated, because a misspelt field could hide a violation. */
import { assert, type OrderedId } from "dscheck";
import { List } from "immutable";
import type { Plan } from "./plan.ts";

export type Node = OrderedId<"node">;

/** `value` is the argument of `propose`, or null for an entry that the library made itself. */
export interface Entry {
  readonly term: number;
  readonly value: number | null;
}

export interface RaftView {
  readonly term: number;
  readonly role: string;
  readonly log: List<Entry>;
  /** The number of committed entries. */
  readonly commit: number;
  /** The number of applied entries, if that may be less than `commit`. */
  readonly appliedCount?: number;
  /** The node that has this node's vote in `term`; 0 or null for none. */
  readonly storedVote?: number | null;
  /** The number of entries of `log` that are compacted. */
  readonly snapshot?: number;
  /** The configuration that the node uses, as node numbers. */
  readonly voters?: List<number> | null;
  readonly learners?: List<number> | null;
  /** A leader's indexes for each node; null for itself and for non-members. */
  readonly match?: List<number | null> | null;
  readonly next?: List<number | null> | null;
}

/** The library allows the read with this number to return the state after `index` entries. */
export interface ReadOutput {
  readonly read: number;
  readonly index: number;
}

export type Output =
  ReadOutput | { readonly write: number } | { readonly installed: number } | { readonly restarted: true };

export const leads = ({ role }: RaftView): boolean => role === "leader";
export const staysLeader = (old: RaftView, now: RaftView): boolean =>
  leads(old) && leads(now) && old.term === now.term;
export const committedIn = ({ log, commit }: RaftView): List<Entry> => log.take(commit);
export const writesIn = (log: List<Entry>): List<number> =>
  log.map((entry) => entry.value).filter((write) => write !== null);
export const hasRestarted = (outputs: readonly Output[]): boolean =>
  outputs.some((one) => "restarted" in one);

export function votersIn(view: RaftView, plan: Plan): List<number> {
  // Go encodes an empty list as null.
  return "voters" in view ? (view.voters ?? List()) : List(plan.voters);
}

export function membersIn(view: RaftView, plan: Plan): List<number> {
  return votersIn(view, plan).concat(view.learners ?? []);
}

export function expectRaftView({ term, role, log, commit }: RaftView): void {
  const isEntry = (entry: Entry) =>
    Number.isInteger(entry?.term) && (entry.value === null || Number.isInteger(entry.value));
  if (
    !(
      Number.isInteger(term) &&
      typeof role === "string" &&
      Number.isInteger(commit) &&
      List.isList(log) &&
      log.every(isEntry)
    )
  )
    throw new Error(
      "the driver's view must be { term, role, commit, log: [{ term, value }] }; see docs/real-code/DRIVERS.md",
    );
  assert(commit <= log.size, `the commit index ${commit} is beyond the end of the log`);
}

export function expectOptionalFields(view: RaftView, plan: Plan): void {
  const isNode = (one: number) => Number.isInteger(one) && one >= 1 && one <= plan.size;
  const isIndex = (one: number | null) => one === null || Number.isInteger(one);
  if (plan.needsVoters && !("voters" in view))
    refuse("voters", "present in a check with learners or membership changes");
  if (!(view.commit >= 0)) refuse("commit", `the number of committed entries, not ${view.commit}`);
  for (const field of ["snapshot", "appliedCount"] as const)
    if (!Number.isInteger(view[field] ?? 0)) refuse(field, "a number of entries");
  if (view.storedVote && !isNode(view.storedVote))
    refuse("storedVote", `null or a number from 0 to ${plan.size}`);
  for (const field of ["voters", "learners"] as const) {
    const list = view[field] ?? null;
    if (list !== null && !(List.isList(list) && list.every(isNode)))
      refuse(field, `an array of numbers from 1 to ${plan.size}`);
  }
  for (const field of ["match", "next"] as const) {
    const list = view[field] ?? null;
    if (list !== null && !(List.isList(list) && [0, plan.size].includes(list.size) && list.every(isIndex)))
      refuse(field, `an array with an index or null for each of the ${plan.size} nodes`);
  }
}

function refuse(field: string, rule: string): never {
  throw new Error(`"${field}" in the driver's view must be ${rule}; see docs/real-code/DRIVERS.md`);
}
