/**
 * Raft: what is left out or merged, so that there are fewer states, and why no violation is missed for it.
 *
 * Each reduction has a name. `--set unreduced=NAME` runs the model without it. The manifest has such a run for each of them,
 * with the same verdict; a test compares which logs, commit indexes and leaders are reachable together; and every night the
 * properties that fail are compared for every seeded bug.
 *
 * ignored     Messages that their receiver would ignore, now and for ever, leave the network. Terms only grow, and a vote
 *             stays in its term, so a message of an older term, a request to a server that has voted for another, and an
 *             answer to a server that does not ask any more can never do anything again. The checker holds this claim
 *             against every value of a server.
 * refusals    A refused RequestVote, and any message of an older term, gets no reply. In figure 2 the reply would carry the
 *             term T of its sender. Its receiver can learn T all the same, from the RequestVote that the candidate of term T
 *             sent to every server: it has come, or is in flight and can come now. (A server that takes the RequestVote may
 *             also give its vote, which changes nothing as long as the vote does not arrive, or is the vote that the server
 *             gives next in that term.) The property SaidOnce is about all messages that are sent. With a seeded bug a
 *             message that is left out may be under way twice, so the spec has this property only without one.
 * sending     A leader sends a message in the step in which it has something to send. In steps of its own a message may
 *             carry a newer commit index, or an entry in place of a question.
 * heartbeats  A heartbeat is sent to tell a commit index, to a server known to have the entries, and once: a server that
 *             forgets it in a restart could have received it after that. A heartbeat that tells nothing but its term is left
 *             out for the same reason as refusals. (A candidate that it would make a follower has lost, and may do what a
 *             follower may.) The sender of a message cuts leaderCommit to what it covers; in figure 2 the receiver does.
 * steps       A step does all that follows from it at its server: the new term of a message is adopted when the message
 *             is handled; the vote that completes a quorum makes the leader; the answer that completes a quorum commits.
 *             What another server can do between the halves of such a step, it can do before or after it, and a crash
 *             between them is a crash after it with messages that never arrive. A candidate with a quorum is not seen: what
 *             properties say of it, they say of the leader that it has become.
 * entries     An entry is its term: index and term identify it (5.3), as a term is won once, and its leader only appends.
 *             Unreduced, each entry tells the request that it is from.
 *
 * Each argument rests on rules of the protocol and on properties. A reduction is off as soon as one of its rules is not the
 * paper's: a seeded bug or a feature has replaced it, or a fault breaks it. It is also off in a spec that does not declare its
 * properties. Otherwise these are checked in every run, also when others were selected.
 * A feature that does more than replace rules has only the reductions that it `keeps`: see feature.ts.
 * No search can check that claim, so the verdict names it as an assumption.
 */
import type { Model, Network, PerNode } from "dscheck";
import { appendEntries, isOfPaper, type Rules } from "./protocol.ts";
import {
  type AppendEntries,
  type AppendEntriesResponse,
  type Heartbeat,
  isOfCore,
  type Message,
  type Node,
  type RequestVote,
  type RequestVoteResponse,
  type ServerRecord,
  termAt,
} from "./server.ts";

export const REDUCTIONS = ["ignored", "refusals", "sending", "heartbeats", "steps", "entries"] as const;
export type Reduction = (typeof REDUCTIONS)[number];

interface Ground {
  readonly rules: readonly (keyof Rules)[];
  readonly properties: readonly string[];
}

/** The rules that let a term be won only once: how votes are given and kept, which ones count, and how many are enough. */
const ONE_LEADER = ["mayVoteFor", "countsVoteOf", "isQuorum", "following", "restarted"] as const;

/** Rules that return a server, and so can change its term, its vote and its log. */
const REWRITING = ["elected", "recognizing", "sent", "retrying"] as const;

const GROUNDS = {
  // The checker holds the claim itself against every value of a server, and needs no property for it.
  ignored: { rules: ["mayVoteFor", "following", "restarted", ...REWRITING], properties: [] },
  refusals: { rules: ["peers", "isOutdated", "restarted", "takes", ...REWRITING], properties: [] },
  // This one and `steps` are about when a server sends or counts, whatever figure 2 says; the seeded bugs are held against them.
  sending: { rules: ["maySend", "sent", "offset", "compared"], properties: [] },
  heartbeats: {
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
  // A follower that stores an entry at another index makes two entries with the same index and term, too.
  entries: {
    rules: [...ONE_LEADER, "hasPrevious", "appended", "compared", ...REWRITING],
    properties: ["ElectionSafety", "LeaderAppendOnly"],
  },
} as const satisfies { readonly [Name in Reduction]: Ground };

/** The reduction that a run is told to do without. */
export type Unreduced = "nothing" | Reduction;

/** Which rules a cluster has as the paper has them, and which reductions it can therefore have. */
export interface Grounds {
  readonly isPapers: (...names: readonly (keyof Rules)[]) => boolean;
  readonly reduces: (reduction: Reduction) => boolean;
}

/** `broken`: rules that are the paper's, and that something else does not let stand: a fault, or a feature beside them. */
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
      reduction !== unreduced && !undone.includes(reduction) && isPapers(...GROUNDS[reduction].rules),
  };
}

/** The reductions that rest on a property which the spec does not declare. */
export function unsupportedIn(m: Model): Reduction[] {
  return REDUCTIONS.filter(
    (reduction) => !GROUNDS[reduction].properties.every((name) => m.hasProperty(name)),
  );
}

/** The properties on which the reductions of a cluster rest are checked with any selection of properties. */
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
  /** Names of the options of the cluster that change what a step does. */
  readonly options: readonly string[];
}

/** Has the verdict name the claim that the reductions which are `on` hide no violation. The checker itself tests `ignored`. */
export function declareAssumed(m: Model, on: readonly Reduction[], { features, options }: Claimants): void {
  const unchecked = on.filter((reduction) => reduction !== "ignored");
  const claimants = [...named("feature", features), ...named("option", options)];
  if (unchecked.length === 0 || claimants.length === 0) return;
  const keep = features.length + options.length === 1 ? "keeps" : "keep";
  m.assume(`${claimants.join(" and ")} ${keep} ${named("reduction", unchecked)[0]} sound`);
}

/** `the features a, b`; nothing without names. */
function named(noun: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`the ${noun}${names.length === 1 ? "" : "s"} ${names.join(", ")}`];
}

// --- refusals ------------------------------------------------------------------------------------------

/** Whether the sender of a request can use the answer. */
export function isWorthSending(
  answer: RequestVoteResponse | AppendEntriesResponse,
  request: RequestVote | AppendEntries,
  grounds: Grounds | Unreduced,
): boolean {
  if (answer.type === "AppendEntriesResponse" ? answer.success : answer.granted) return true;
  if (answer.term <= request.term) return answer.type === "AppendEntriesResponse";
  return typeof grounds === "string" ? grounds === "refusals" : !grounds.reduces("refusals");
}

// --- heartbeats ----------------------------------------------------------------------------------------

/** What leader i tells server j next, and the leader after it; null if j lacks nothing that i knows of. */
export function nextMessage(
  me: ServerRecord,
  i: Node,
  j: Node,
  entriesMax: number,
  rules: Rules,
): { readonly me: ServerRecord; readonly message: AppendEntries | Heartbeat } | null {
  const next = me.nextIndex.get(j)!;
  const isUnsure = me.matchIndex.get(j)! < next - 1;
  if (rules.maySend(me, j) && (next <= me.log.size || isUnsure)) {
    const message = appendEntries(me, i, j, entriesMax, rules);
    return { me: rules.sent(me, message).setIn(["commitSent", j], message.leaderCommit), message };
  }
  const message = heartbeat(me, i, j, rules);
  return message.leaderCommit > me.commitSent.get(j)!
    ? { me: me.setIn(["commitSent", j], message.leaderCommit), message }
    : null;
}

/** An AppendEntries about entries that j is known to have. */
export function heartbeat<Me extends ServerRecord>(
  me: Me,
  i: Node,
  j: Node,
  rules: Pick<Rules<Me>, "commitFor">,
): Heartbeat {
  const match = me.matchIndex.get(j)!;
  const leaderCommit = rules.commitFor(me, match);
  const prevIndex = Math.min(match, leaderCommit);
  const prevTerm = termAt(me.log, prevIndex)!;
  return { type: "Heartbeat", from: i, to: j, term: me.currentTerm, prevIndex, prevTerm, leaderCommit };
}

// --- ignored -------------------------------------------------------------------------------------------

interface Ignoring {
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Message>;
  readonly rules: Rules;
  /** By default those of `rules` and `unreduced`. */
  readonly grounds?: Grounds;
  readonly unreduced?: Unreduced;
  /** Whether servers may forget in a crash what is not persistent. */
  readonly restarts: boolean;
  /** The same claim for the messages of features; absent without features. */
  readonly ofFeatures?: ((me: ServerRecord, message: Message, isSilent: boolean) => boolean) | undefined;
}

export function declareIgnored(
  m: Model,
  { server, net, rules, grounds, unreduced = "nothing", restarts, ofFeatures }: Ignoring,
): void {
  const { isPapers, reduces } = grounds ?? groundsOf(rules, [], unreduced);
  if (!reduces("ignored")) return;
  const answersRefusals = !reduces("refusals");
  const ignoresOldVotes = isPapers("countsVoteOf");
  const ignoresOldAnswers = isPapers("countsAnswerOf");
  const ignoresOldAppends = isPapers("isOutdated");
  // A commit index that a server knows already tells it nothing, unless it forgets it, or more than that is done with it.
  const isOldNewsIdle = !restarts && ofFeatures === undefined && isPapers("appended", "laterCommit");

  m.ignore(net, server, (me, message) => {
    if (ofFeatures !== undefined && !isOfCore(message))
      return ofFeatures(me, message, !answersRefusals && ignoresOldAppends);
    if (message.term > me.currentTerm) return false;
    const isCurrent = message.term === me.currentTerm;
    switch (message.type) {
      case "RequestVote":
        // A refusal is an answer, and every request is of an older term one day.
        return !answersRefusals && (!isCurrent || !rules.mayVoteFor(me, message.from));
      case "RequestVoteResponse":
        return ignoresOldVotes && (me.role !== "candidate" || !isCurrent);
      case "AppendEntries":
        return !isCurrent && !answersRefusals && ignoresOldAppends;
      case "AppendEntriesResponse":
        return ignoresOldAnswers && (me.role === "follower" || !isCurrent);
      case "Heartbeat":
        if (answersRefusals || !ignoresOldAppends) return false;
        return (
          !isCurrent || (isOldNewsIdle && me.role === "follower" && message.leaderCommit <= me.commitIndex)
        );
    }
  });
}
