/**
 * Zab: what is left out or merged, so that there are fewer states, and why no violation is missed for it.
 *
 * Each reduction has a name, and the rules and properties on which its argument rests (GROUNDS). It is off where one of these
 * rules is not the paper's, as with a seeded bug, and where one of these properties is not declared. The properties are
 * checked with any selection of others (m.restsOn), because faults from outside may break them too.
 *
 * `--set unreduced=NAME` runs the model without that reduction; the manifest has such a run for each of them, with the same
 * verdict. specs/classic/zab-protocol.ts has none of these, nor the shorter records of server.ts: an acknowledged position for
 * each follower in place of a set of servers in each transaction, one set for the quorum that is awaited, and of what followers
 * promised no more than what the leader will use.
 *
 * forgetting  A server that does not lead any more forgets what it noted about its followers; nothing reads it again. A restart
 *             of a server that is looking and has nothing to lose is left out.
 * joining     A server that is looking follows a leader in the step in which it connects to it. In a step of its own it would
 *             wait for a leader that may not come, and then look again.
 * payload     A transaction is its zxid. Two leaders of one epoch could propose different ones with the same zxid, so the
 *             argument needs that no epoch has two leaders, and the rules for epochs, of which that follows.
 * notifications  With `election: "fast"`. Of what a server says to another in the election, the last alone is under way: ZooKeeper's
 *             QuorumCnxManager keeps no more to send. It is not if the other learns nothing from it, now or later. And a server
 *             that has found a leader answers in the step in which it is asked; later, it would answer the same, unless it looked
 *             again, and that it tells all.
 */
import type { Model } from "dscheck";
import { isBetter, type Notification, type Voter } from "./fast-election.ts";
import type { Rules } from "./protocol.ts";
import { looking, type ServerRecord } from "./server.ts";

interface Ground {
  /** Rules that the argument needs as the paper has them. */
  readonly rules: readonly (keyof Rules)[];
  /** Properties that it needs. */
  readonly properties: readonly string[];
  /** Whether these are declared with histories alone (`ghosts`). */
  readonly needsHistories?: boolean;
}

const GROUNDS = {
  forgetting: { rules: ["restarted"], properties: ["FieldsOfRole"] },
  joining: { rules: [], properties: [] },
  payload: {
    rules: ["isQuorum", "newEpoch", "promised", "countsEqualEpoch", "restarted"],
    properties: ["LeadershipEver"],
    needsHistories: true,
  },
  notifications: { rules: [], properties: [] },
} as const satisfies { readonly [name: string]: Ground };

export type Reduction = keyof typeof GROUNDS;
export const REDUCTIONS = Object.keys(GROUNDS) as Reduction[];
/** The reduction that a run does without. */
export type Unreduced = "nothing" | Reduction;
/** The reductions of a run. */
export type Reductions = ReadonlySet<Reduction>;

/** All reductions but `unreduced` and those whose ground is gone. */
export function reductionsFor(
  rules: Rules,
  paper: Rules,
  { unreduced, ghosts }: { readonly unreduced: Unreduced; readonly ghosts: boolean },
): Reductions {
  const isGrounded = ({ rules: needed, needsHistories = false }: Ground): boolean =>
    (ghosts || !needsHistories) && needed.every((name) => rules[name] === paper[name]);
  return new Set(REDUCTIONS.filter((name) => name !== unreduced && isGrounded(GROUNDS[name])));
}

/** Has the properties checked on which the reductions of a run rest. */
export function declareGrounds(m: Model, reductions: Reductions): void {
  for (const name of reductions) {
    const { properties } = GROUNDS[name];
    if (properties.length > 0) m.restsOn(name, properties);
  }
}

/** What a server is when it looks for a leader again. */
export function lookingAgain(me: ServerRecord, reductions: Reductions): ServerRecord {
  return reductions.has("forgetting")
    ? looking(me)
    : me.merge({ role: "looking", phase: "election", leader: null, written: 0 });
}

/**
 * Whether a server that is looking learns anything from a notification. A server that restarts in the first round votes twice in
 * it, perhaps for the same leader with another last transaction.
 */
export function isNews({ round, vote, agreeing, found }: Voter, message: Notification): boolean {
  const known = found.get(message.from);
  if (message.type === "FOUND") return known?.leader !== message.leader || known.round !== message.round;
  if (known !== undefined || message.round > round) return true;
  if (message.round < round) return false;
  const isSame = message.vote.leader === vote?.leader;
  return isSame !== agreeing.has(message.from) || isBetter(message.vote, vote!);
}
