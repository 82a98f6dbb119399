/**
 * Raft: the reductions, which omit or merge steps to save states, and why they hide no violation.
 *
 * `--set unreduced=NAME` runs the model without the named reduction. The manifest has such a run for each one, with the
 * same verdict. Two tests also compare the model with and without the reductions. One compares the reachable
 * combinations of logs, commit indexes and leaders. The other runs nightly, and compares the properties that fail for
 * each seeded bug.
 *
 * `--set unreduced=all` switches all six off. A voter then also sends the refusals that carry no later term, and
 * modules/pre-vote.ts omits and merges nothing.
 *
 * ignored     The network drops a message if its receiver would ignore it now and forever. Terms only grow, and a vote
 *             is fixed within its term. So these messages can never have an effect: a message with a stale term, a
 *             RequestVote to a server that voted for another candidate, and a response to a server that no longer waits
 *             for it. The checker tests this claim for every server state that it finds. With `learnIgnored=true`,
 *             the search learns which messages have no effect, so no rule or feature switches the reduction off.
 * refusals    A server does not reply to a RequestVote that it refuses, or to any message with a stale term. Suppose
 *             that server A, in term T, omits such a reply to server B. In figure 2 the reply would tell B of term T.
 *             But B can learn T without it. The candidate of term T sent a RequestVote to every server, and that
 *             request has reached B or can reach it now.
 *             When B handles that request it may also grant its vote, which A's reply would not have caused. This
 *             extra vote changes nothing if it never arrives, or if B would have cast the same vote later in term T.
 *             The property SaidOnce sees only the messages that are sent. With a seeded bug, a reply that this
 *             reduction omits could be in flight twice. The spec therefore declares SaidOnce only without a bug.
 * sending     A leader sends a message in the same step in which it gets something to send. Without the reduction,
 *             sending is a later step. The message may then carry a newer commit index, or an entry where it would have
 *             been empty.
 * heartbeats  A leader sends a heartbeat only to announce a commit index, and only to a follower that is known to have
 *             the entries. It announces each index once, although a follower may forget the index in a restart. No
 *             repeat is needed for that case, because the one heartbeat can also be delayed until after the restart.
 *             A heartbeat that carries only a term is omitted, because its receiver can learn the term from a
 *             RequestVote (see `refusals`). Such a heartbeat would also turn a candidate into a follower. But that
 *             candidate has lost its election, and can do all that a follower can.
 *             The leader caps leaderCommit at the last entry that the message covers. In figure 2 the follower applies
 *             this cap.
 * steps       A server handles an event and its consequences in one step. It adopts a message's term when it handles
 *             the message. The vote that completes a quorum makes the candidate a leader, and the response that
 *             completes a quorum commits the entry. Any step that another server could take between the event and its
 *             consequence, it can also take before or after both. A crash between the two has the same effect as a
 *             crash after both, if the messages sent in that step never arrive. No state shows a candidate with a
 *             quorum, so properties of such candidates check the new leader instead.
 * entries     An entry is represented by its term. Index and term identify an entry (5.3), because a term has one
 *             leader and that leader only appends. Without the reduction, each entry also carries its request number.
 *
 * Each argument depends on rules of the protocol and on properties. A reduction is off if a seeded bug or a feature
 * replaces one of its rules, or if a fault violates one. A reduction is also off if the spec does not declare its
 * properties. While a reduction is on, every run checks its properties, even if the user selects other properties.
 *
 * A reduction is also off if a replaced rule reads a field that the reduction changes (cluster/probe.ts). The arguments
 * are about the paper's rules, so the verdict names every reduction that stays on with a replaced rule as an assumption.
 * test/nightly/raft-variants.test.ts tests that assumption on generated variants.
 *
 * None of these conditions notices an edit of the paper's rules themselves. dscheck does: unless all files are as in
 * ../tested-sources.json, it tests each reduction on a small model before a check passes.
 *
 * cluster/added-invariants.ts decides which reductions an added invariant can observe.
 *
 * A feature that does more than replace rules and add invariants must list in `keeps` the reductions that stay sound;
 * see feature.ts. All other reductions are off. The verdict reports that list as an assumption.
 * `dscheck diff --reductions` tests it on a small model, with the values of cluster/preserved.ts.
 */
import type { Model, Network, PerNode } from "dscheck";
import { named } from "../variant/wording.ts";
import { isOfPaper, type Rules } from "./protocol.ts";
import {
  type AppendEntries,
  type AppendEntriesResponse,
  isOfCore,
  type Message,
  type Node,
  type RequestVote,
  type RequestVoteResponse,
  type ServerFields,
  type ServerRecord,
} from "./server.ts";

export const REDUCTIONS = ["ignored", "refusals", "sending", "heartbeats", "steps", "entries"] as const;
/** The name of a shortcut. */
export type Reduction = (typeof REDUCTIONS)[number];

interface Ground {
  readonly rules: readonly (keyof Rules)[];
  readonly properties: readonly string[];
  /** The fields of a leader that have other values with the reduction. A replaced rule must not read them. */
  readonly fields?: readonly (keyof ServerFields)[];
  /**
   * Rules that can observe the reduction, so a feature must not replace them. The seeded bugs of these rules keep the
   * reduction, because a nightly test compares each of them with and without it.
   */
  readonly observers?: readonly (keyof Rules)[];
}

/**
 * The rules that ensure at most one leader per term. They cover granting, persisting and counting votes.
 */
const ONE_LEADER = ["mayVoteFor", "countsVoteOf", "isQuorum", "following", "restarted"] as const;

/** Rules that return a new server state. A replacement for one of them could change the term, the vote or the log. */
const REWRITING = ["elected", "recognizing", "sent", "retrying"] as const;

const GROUNDS = {
  // `ignored` needs no supporting property, because the checker verifies it for every server state that it finds.
  ignored: { rules: ["mayVoteFor", "following", "restarted", ...REWRITING], properties: [] },
  refusals: { rules: ["peers", "isOutdated", "restarted", "takes", ...REWRITING], properties: [] },
  // `sending` and `steps` change only the moment at which a server sends a message, or counts votes and responses.
  // So their lists have only rules that figure 2 leaves implicit, such as `maySend`. Any rule can observe that moment
  // through the fields that record a send.
  sending: {
    rules: ["maySend", "sent", "offset", "compared"],
    properties: [],
    fields: ["awaiting", "commitSent"],
    // Only a late message carries an entry together with its commit. A follower that drops the entry then commits
    // beyond its log. It would reject the heartbeat that brings the commit after an early message.
    observers: ["appended", "following"],
  },
  heartbeats: {
    // The cap on leaderCommit changes the recorded index.
    fields: ["commitSent"],
    rules: [
      "mayVoteFor",
      "isOutdated",
      "hasPrevious",
      "appended",
      "newCommit",
      "laterCommit",
      "commitFor",
      "following",
      "takes",
      "compared",
      ...REWRITING,
    ],
    properties: [],
  },
  steps: { rules: ["takes", "mayAppend", "ownMatch"], properties: [] },
  // `entries` assumes that index and term identify an entry. That fails if a rule stores an entry at the wrong index.
  entries: {
    rules: [...ONE_LEADER, "hasPrevious", "appended", "compared", ...REWRITING],
    properties: ["ElectionSafety", "LeaderAppendOnly"],
  },
} as const satisfies { readonly [Name in Reduction]: Ground };

/** The rules from which `declareIgnored` concludes that a message has no effect. */
export const RULES_OF_IGNORED: readonly string[] = [
  ...GROUNDS.ignored.rules,
  "countsVoteOf",
  "countsAnswerOf",
  "isOutdated",
];

/** The reduction that the user has switched off, or all of them. */
export type Unreduced = "nothing" | "all" | Reduction;

/** Says which rules of a cluster are the paper's, and therefore which reductions are on. */
export interface Grounds {
  readonly isPapers: (...names: readonly (keyof Rules)[]) => boolean;
  readonly reduces: (reduction: Reduction) => boolean;
}

/** Decides which reductions are on. `broken` names rules that are unchanged, but that a fault or a feature violates. */
export function groundsOf(
  rules: Rules,
  broken: readonly string[],
  unreduced: Unreduced,
  undone: readonly Reduction[] = [],
): Grounds {
  const isPapers = (...names: readonly (keyof Rules)[]): boolean =>
    names.every((name) => isOfPaper(rules, name) && !broken.includes(name));
  return {
    isPapers,
    reduces: (reduction) =>
      unreduced !== "all" &&
      reduction !== unreduced &&
      !undone.includes(reduction) &&
      isPapers(...GROUNDS[reduction].rules),
  };
}

/** Returns the reductions that one of the `replaced` rules can observe, or that change a field that a rule reads. */
export function observedThrough(
  replaced: readonly string[],
  isRead: (field: keyof ServerFields) => boolean,
): Reduction[] {
  return REDUCTIONS.filter((reduction) => {
    const { fields = [], observers = [] }: Ground = GROUNDS[reduction];
    return observers.some((rule) => replaced.includes(rule)) || fields.some(isRead);
  });
}

/** Returns the reductions that depend on a property which the spec does not declare. */
export function unsupportedIn(m: Model): Reduction[] {
  return REDUCTIONS.filter(
    (reduction) => !GROUNDS[reduction].properties.every((name) => m.hasProperty(name)),
  );
}

/** Makes every run check the properties that the active reductions depend on, whichever properties the user selects. */
export function declareGrounds(m: Model, { reduces }: Grounds): void {
  for (const reduction of REDUCTIONS) {
    const { properties } = GROUNDS[reduction];
    if (properties.length > 0 && reduces(reduction)) m.restsOn(reduction, properties);
  }
}

/** The features and options for which the soundness of reductions is assumed, not checked. */
export interface Claimants {
  /** Names of the features that have `keeps`. */
  readonly features: readonly string[];
  /** Names of the cluster options that change the effect of a step. */
  readonly options: readonly string[];
}

/**
 * Adds an assumption to the verdict: the reductions in `on` stay sound with these features and options. The reduction
 * `ignored` is left out, because the checker verifies it.
 */
export function declareAssumed(m: Model, on: readonly Reduction[], { features, options }: Claimants): void {
  const unchecked = on.filter((reduction) => reduction !== "ignored");
  const claimants = [...named("feature", features), ...named("option", options)];
  if (unchecked.length === 0 || claimants.length === 0) return;
  const keep = features.length + options.length === 1 ? "keeps" : "keep";
  m.assume(`${claimants.join(" and ")} ${keep} ${named("shortcut", unchecked)[0]} sound`);
}

/** The parts of a spec that the arguments above do not cover, and that no `keeps` speaks for. */
export interface Uncovered {
  readonly rules: readonly string[];
  /** Whether the spec may have actions or properties of its own. */
  readonly hasOwnParts: boolean;
  /** Whether the spec has the parameter `unreduced`. */
  readonly hasSwitch: boolean;
}

/** Adds an assumption to the verdict: the reductions in `on` hide no violation in spite of these parts. */
export function declareUncovered(m: Model, on: readonly Reduction[], uncovered: Uncovered): void {
  const { rules, hasOwnParts, hasSwitch } = uncovered;
  const unchecked = on.filter((reduction) => reduction !== "ignored");
  const parts = [
    ...named("replaced rule", rules),
    ...(hasOwnParts ? ["the spec's own actions and properties"] : []),
  ];
  if (unchecked.length === 0 || parts.length === 0) return;
  const stay = unchecked.length === 1 ? "stays" : "stay";
  const remedy = hasSwitch ? " (set unreduced=all to drop this assumption)" : "";
  m.assume(`${named("shortcut", unchecked)[0]} ${stay} sound with ${parts.join(" and ")}${remedy}`);
}

// --- refusals ------------------------------------------------------------------------------------------

/** Returns whether the response must be sent, because the sender of the request can use it. */
export function isWorthSending(
  answer: RequestVoteResponse | AppendEntriesResponse,
  request: RequestVote | AppendEntries,
  grounds: Grounds | Unreduced,
): boolean {
  if (grounds === "all") return true;
  if (answer.type === "AppendEntriesResponse" ? answer.success : answer.granted) return true;
  if (answer.term <= request.term) return answer.type === "AppendEntriesResponse";
  return typeof grounds === "string" ? grounds === "refusals" : !grounds.reduces("refusals");
}

// --- ignored -------------------------------------------------------------------------------------------

interface Ignoring {
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Message>;
  readonly rules: Rules;
  /** Computed from `rules` and `unreduced` by default. */
  readonly grounds?: Grounds;
  readonly unreduced?: Unreduced;
  /** Whether servers may crash and lose their volatile state. */
  readonly restarts: boolean;
  /** The `m.ignore` test for the messages that features add; undefined if there are no features. */
  readonly ofFeatures?: ((me: ServerRecord, message: Message, isSilent: boolean) => boolean) | undefined;
  /** Whether the search learns the test, whatever `grounds` says. */
  readonly learnsIgnored?: boolean;
  /** Whether a voter sends every refusal. */
  readonly seesRefusals?: boolean;
  /** The cause and the remedy to report if the test is false. */
  readonly ifFalse?: string | undefined;
}

export function declareIgnored(m: Model, ignoring: Ignoring): void {
  const { server, net, rules, grounds, unreduced = "nothing", restarts, ofFeatures, ifFalse } = ignoring;
  if (ignoring.learnsIgnored === true) return m.ignore(net);
  const { isPapers, reduces } = grounds ?? groundsOf(rules, [], unreduced);
  if (!reduces("ignored")) return;
  const answersRefusals = !reduces("refusals");
  const refusesVotes = answersRefusals || ignoring.seesRefusals === true;
  const ignoresOldVotes = isPapers("countsVoteOf");
  const ignoresOldAnswers = isPapers("countsAnswerOf");
  const ignoresOldAppends = isPapers("isOutdated");
  // A follower normally ignores a heartbeat whose commit index it already knows. There are two exceptions:
  // - With restarts, the follower may forget the index before the heartbeat arrives.
  // - A feature or a changed rule may give the heartbeat another effect.
  const ignoresKnownCommits = !restarts && ofFeatures === undefined && isPapers("appended", "laterCommit");

  const isIgnored = (me: ServerRecord, message: Message): boolean => {
    if (ofFeatures !== undefined && !isOfCore(message))
      return ofFeatures(me, message, !answersRefusals && ignoresOldAppends);
    if (message.term > me.currentTerm) return false;
    const isCurrent = message.term === me.currentTerm;
    switch (message.type) {
      case "RequestVote":
        // If servers send refusals, keep every request: even one with a stale term has an effect, namely the refusal.
        return !refusesVotes && (!isCurrent || !rules.mayVoteFor(me, message.from));
      case "RequestVoteResponse":
        return ignoresOldVotes && (me.role !== "candidate" || !isCurrent);
      case "AppendEntries":
        return !isCurrent && !answersRefusals && ignoresOldAppends;
      case "AppendEntriesResponse":
        return ignoresOldAnswers && (me.role === "follower" || !isCurrent);
      case "Heartbeat":
        if (answersRefusals || !ignoresOldAppends) return false;
        return (
          !isCurrent ||
          (ignoresKnownCommits && me.role === "follower" && message.leaderCommit <= me.commitIndex)
        );
    }
  };
  m.ignore(net, server, isIgnored, ifFalse === undefined ? undefined : { reduction: "ignored", ifFalse });
}
