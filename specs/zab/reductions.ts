/**
 * Zab: the reductions, which omit or merge steps to save states, and why they hide no violation.
 *
 * GROUNDS lists the rules and properties that each argument depends on. A reduction is off if one of its rules differs
 * from the paper, as with a seeded bug, or if the spec does not declare one of its properties. Every run checks these
 * properties, even if the user selects others (m.restsOn), because injected faults may violate them too.
 *
 * For a variant, AFFECTED lists the reductions whose argument each part of its change can break. The verdict names them
 * as an assumption. test/nightly/zab-variants.test.ts compares generated variants with and without the reductions.
 *
 * `--set unreduced=NAME` runs the model without the named reduction, and `unreduced=all` without any. The manifest has
 * such a run for each value, with the same verdict.
 *
 * specs/classic/zab-protocol.ts has none of these reductions. It also lacks the compact leader state of server.ts:
 * - one acknowledged position per follower, instead of a set of servers per transaction;
 * - one set of servers for the quorum of the current phase, instead of a set per phase;
 * - only the highest epoch and the most recent history that followers reported, instead of all their replies.
 *
 * forgetting     A server that stops leading clears its data about followers, which nothing reads again. The model also
 *                omits the restart of a looking server that has no state to lose. Only `unreduced=all` and variants
 *                keep that step.
 * joining        A looking server becomes a follower and connects to its leader in one step. Between two separate steps
 *                the server could do only two things: wait, or give up on that leader and look again.
 * payload        A transaction is represented by its zxid. Two leaders of one epoch could propose different
 *                transactions with the same zxid. The argument therefore depends on one leader per epoch, and on the
 *                rules for epochs that ensure it. Without the reduction, a transaction also names its leader. One leader
 *                never uses a zxid twice, because it only appends, and each of its epochs is later than its last one.
 *                If a variant can break that, transactions.ts adds the number of the request.
 * notifications  Applies to `election: "fast"`. Only the latest notification from one server to another is in flight,
 *                as in the send queue of ZooKeeper's QuorumCnxManager. Even that one is dropped if the receiver can
 *                never learn anything from it. A server that has found a leader replies to a vote in the step in which
 *                the vote is sent. A later reply would be the same, unless the server has started to look again. In
 *                that case it notifies all servers anyway. This argument has a gap: ZooKeeper's receive queue keeps
 *                older notifications, so a server can handle one after its sender has sent a newer one. Only the
 *                comparisons with `unreduced=notifications` show that this changes no verdict, within their bounds.
 */

import type { Model } from "dscheck";
import { ruleNameOf } from "../variant/with-server.ts";
import { named } from "../variant/wording.ts";
import { isBetter, type Notification, type Voter } from "./fast-election.ts";
import type { Rules } from "./protocol.ts";
import { looking, type ServerRecord } from "./server.ts";
import type { Numbered } from "./transactions.ts";

export const REDUCTIONS = ["forgetting", "joining", "payload", "notifications"] as const;
export type Reduction = (typeof REDUCTIONS)[number];

interface Ground {
  /** The rules that must be the paper's for the argument to hold. */
  readonly rules: readonly (keyof Rules)[];
  /** The properties that the argument depends on. */
  readonly properties: readonly string[];
  /** Whether those properties exist only with history variables (`ghosts`). */
  readonly needsHistories?: boolean;
}

const GROUNDS = {
  forgetting: { rules: ["restarted"], properties: ["FieldsOfRole"] },
  joining: { rules: [], properties: [] },
  payload: {
    rules: ["isQuorum", "newEpoch", "promised", "equalEpoch", "restarted"],
    properties: ["LeadershipEver"],
    needsHistories: true,
  },
  notifications: { rules: [], properties: [] },
} as const satisfies { readonly [Name in Reduction]: Ground };

/** A part of a variant's change: a rule that it replaces, or code that it adds. */
export type Part = keyof Rules | "afterMessage" | "declare";

/**
 * Only a looking server has the old values that `forgetting` clears, and only a follower without a leader is in the
 * state that `joining` omits. Code that returns a server or a state can create such a server, and `restarted` and
 * `declare` can read one. Such code can also lower an epoch or shorten a history, so that a leader uses a zxid twice.
 */
const ANY_SERVER: readonly Reduction[] = ["forgetting", "joining", "payload"];

/** The reductions whose argument a part can break. A rule that never gets a server cannot see what they change. */
const AFFECTED: { readonly [Name in Part]: readonly Reduction[] } = {
  isQuorum: [],
  mayCommit: [],
  newEpoch: ["payload"],
  promised: ANY_SERVER,
  equalEpoch: [],
  isMoreRecent: [],
  writes: [],
  getsProposals: [],
  // It gets only a leader, whose fields were cleared when it began to lead, and it returns only a zxid.
  committedFor: [],
  commitsAll: [],
  knowsRepetitions: [],
  restarted: ANY_SERVER,
  afterMessage: ANY_SERVER,
  declare: ANY_SERVER,
};

// The second form of a rule gets a server, which is a looking one in an election.
const affects = (parts: readonly Part[], reduction: Reduction): boolean =>
  parts.some((part) => (ruleNameOf(part) === part ? AFFECTED[part] : ANY_SERVER).includes(reduction));

/** The reduction that the user has switched off. */
export type Unreduced = "nothing" | Reduction | "all";
/** The reductions that are on. */
export type Reductions = ReadonlySet<Reduction>;

/** Returns all reductions except `unreduced` and those whose argument does not hold with these rules and options. */
export function reductionsFor(
  rules: Rules,
  paper: Rules,
  { unreduced, ghosts }: { readonly unreduced: Unreduced; readonly ghosts: boolean },
): Reductions {
  // Of the three values of `equalEpoch`, only "counted" lets an epoch have two leaders.
  const ruleOf = (all: Rules, name: keyof Rules): unknown =>
    name === "equalEpoch" ? all.equalEpoch === "counted" : all[name];
  const isGrounded = ({ rules: needed, needsHistories = false }: Ground): boolean =>
    (ghosts || !needsHistories) && needed.every((name) => ruleOf(rules, name) === ruleOf(paper, name));
  return new Set(REDUCTIONS.filter((name) => isOn(unreduced, name) && isGrounded(GROUNDS[name])));
}

/** The parameters that decide which reductions a variant has. */
interface Settings {
  readonly unreduced: Unreduced;
  readonly election: string;
  readonly requests?: number;
  readonly calm?: boolean;
}

/**
 * Returns the reductions for a variant with these parts. `payload` is off. The others stay on, and become an assumption
 * if a part can affect them. The argument for `notifications` is not known to cover any change.
 */
export function reductionsOfVariant(m: Model, p: Settings, parts: readonly Part[] = ["declare"]): Reductions {
  const on = REDUCTIONS.filter((name) => isOn(p.unreduced, name));
  const isAssumed = (name: Reduction): boolean => {
    if (name === "notifications") return p.election === "fast";
    // The earlier transaction with the same zxid may survive only in a message, or in a variable of the variant.
    if (name === "payload") return numberedInVariant(p, parts) === "clashing";
    return affects(parts, name);
  };
  const assumed = on.filter(isAssumed);
  const isSeen = (part: Part): boolean =>
    assumed.some((name) => name === "notifications" || affects([part], name));
  const allowsAll = p.calm !== true && p.election !== "coarse" && p.election !== "fast";
  declareUncovered(m, assumed, parts.filter(isSeen), allowsAll);
  return new Set(on.filter((name) => name !== "payload"));
}

/** Returns which transactions of a variant with these parts carry the number of their request. */
export function numberedInVariant({ unreduced, requests = 0 }: Settings, parts: readonly Part[]): Numbered {
  if (requests < 2 || !affects(parts, "payload")) return "none";
  return isOn(unreduced, "payload") ? "clashing" : "all";
}

/** Adds an assumption to the verdict: the reductions in `on` hide no violation in spite of these parts. */
export function declareUncovered(
  m: Model,
  on: readonly Reduction[],
  parts: readonly Part[],
  hasSwitch: boolean,
): void {
  if (on.length === 0 || parts.length === 0) return;
  const rules = parts.filter((part) => part !== "afterMessage" && part !== "declare");
  const causes = [
    ...named("replaced rule", rules),
    ...(parts.includes("afterMessage") ? ['the hook "afterMessage"'] : []),
    ...(parts.includes("declare") ? ["the spec's own actions and properties"] : []),
  ];
  const stay = on.length === 1 ? "stays" : "stay";
  const remedy = hasSwitch ? " (set unreduced=all to drop this assumption)" : "";
  m.assume(`${named("shortcut", on)[0]} ${stay} sound with ${causes.join(" and ")}${remedy}`);
}

/** Returns whether a reduction is on. If `reductions` is a name, it says which reductions are off. */
export function isOn(reductions: Reductions | Unreduced, name: Reduction): boolean {
  return typeof reductions === "string" ? reductions !== name && reductions !== "all" : reductions.has(name);
}

/** Filters `reductions`: keeps a reduction only if the spec declares all the properties that it depends on. */
export function supportedIn(m: Model, reductions: Reductions): Reductions {
  const isSupported = (name: Reduction): boolean =>
    GROUNDS[name].properties.every((one) => m.hasProperty(one));
  return new Set([...reductions].filter(isSupported));
}

/** Makes every run check the properties that the active reductions depend on. */
export function declareGrounds(m: Model, reductions: Reductions): void {
  for (const name of supportedIn(m, reductions)) {
    const { properties } = GROUNDS[name];
    if (properties.length > 0) m.restsOn(name, properties);
  }
}

/** Returns the state of a server that starts to look for a leader again. */
export function lookingAgain(me: ServerRecord, reductions: Reductions | Unreduced): ServerRecord {
  if (isOn(reductions, "forgetting")) return looking(me);
  // This calls `looking` too, so that switching the reduction off cannot hide a mistake in that function.
  const { followers, counted, heard, best, acked, proposed } = me;
  return looking(me).merge({ followers, counted, heard, best, acked, proposed });
}

/**
 * Returns whether a notification tells a looking server anything new. A second vote for the same leader in one round
 * can be new: if its sender restarted in round 1, the vote may carry a different last zxid.
 */
export function isNews({ round, vote, agreeing, found }: Voter, message: Notification): boolean {
  const known = found.get(message.from);
  if (message.type === "FOUND") return known?.leader !== message.leader || known.round !== message.round;
  if (known !== undefined || message.round > round) return true;
  if (message.round < round) return false;
  const isSame = message.vote.leader === vote?.leader;
  return isSame !== agreeing.has(message.from) || isBetter(message.vote, vote!);
}
