/**
 * Raft: safety properties and reachability goals.
 *
 * The guarantees are those of figure 3 (Ongaro, Ousterhout 2014). The lemmas are facts that their proof uses; a lemma
 * fails sooner after a mistake than a guarantee does. Properties read fields one by one, so that the checker evaluates
 * a property again only when a field that it reads has changed.
 *
 * Properties of messages cover only the messages that the receiver does not ignore (`unignored`). Ignored messages have
 * no effect, and reading them would switch the reduction `ignored` off. With `unreduced=ignored`, these properties
 * cover all messages.
 *
 * These properties are deliberately absent, because correct Raft violates them:
 * - Every leader has every entry that any server knows to be committed. (A deposed leader does not.)
 * - A leader has every committed entry whose term is earlier than the leader's. (A leader of term 3 may lack an entry
 *   of term 2 that was committed in term 4.)
 * - A log at least as up to date as server i's contains every entry that i knows to be committed.
 * - The candidate that server i voted for has every entry that i knows to be committed.
 */
import type { Budget, History, IdSet, Model, Network, PerNode, StateView } from "dscheck";
import { is, type Map, Set } from "immutable";
import { type CommittedEntry, entryOf, type Histories } from "./histories.ts";
import type { Rules } from "./protocol.ts";
import {
  isPrefix,
  isUpToDate,
  type Log,
  lastTerm,
  type Message,
  type Node,
  type Role,
  type ServerRecord,
  termAt,
  termOf,
} from "./server.ts";

export { type Commit, type CommittedEntry, entryOf } from "./histories.ts";

export interface Variables {
  readonly nodes: IdSet<Node>;
  readonly server: PerNode<Node, ServerRecord>;
  readonly net: Network<Message>;
  readonly requests: Budget;
  /** The quorum test that properties use; no seeded bug changes it. By default a majority of the nodes. */
  readonly isQuorum?: Rules["isQuorum"];
  readonly histories?: Histories | null;
  /** A spec that records elections and commits itself passes `wins` and `committed` instead of `histories`. */
  readonly wins?: Histories["wins"];
  readonly committed?: History<Map<number, CommittedEntry>, CommittedEntry>;
  /** The default for `Parameters.isPapers`. */
  readonly isPapers?: boolean;
  /** Lemmas that do not hold with the cluster's features. */
  readonly waived?: readonly Lemma[];
}

/** Lemmas that hold for figure 2, but not for every correct extension of it. A feature may waive them. */
export const LEMMAS = [
  "CommitMonotonic",
  "NoCommittedTruncation",
  "PermittedLogChange",
  "QuorumHoldsCommitted",
  "CommittedOnMajority",
  "CandidateTermUnused",
  "LeaderHasVotes",
  "VotesSound",
  "ElectableIsComplete",
  "QuorumHoldsCommittedEver",
  "ElectableIsCompleteEver",
] as const;
export type Lemma = (typeof LEMMAS)[number];

export interface Parameters {
  readonly nodes: number;
  readonly maxElections: number;
  readonly maxTerm: number;
  readonly requests: number;
  readonly restart: number;
  readonly powerLoss?: number;
  /** False if the spec records nothing in `wins` and `committed`. */
  readonly ghosts?: boolean;
  /** True if the network duplicates no message and no server resends one. */
  readonly once?: boolean;
  /** Whether every rule is the paper's. If not, SaidOnce is omitted: reductions could hide a duplicate message. */
  readonly isPapers?: boolean;
  readonly lemmas: boolean;
  /** Lemmas that do not hold with the spec's features. */
  readonly waived?: readonly Lemma[];
  /** "alone" declares only the guarantees of figure 3. Use it if features make servers do more than in the paper. */
  readonly guarantees?: "alone";
  /** Whether to declare the reachability goals, which assume that each entry is a client request; true by default. */
  readonly goals?: boolean;
}

const isRefusal = (message: Message): boolean =>
  message.type === "RequestVoteResponse"
    ? !message.granted
    : message.type === "AppendEntriesResponse" && message.matchIndex === null;

type Recorded = Required<Pick<Variables, "wins" | "committed">>;

function historiesOf({ ghosts }: Parameters, { histories, wins, committed }: Variables): Recorded | null {
  if (histories !== undefined) return histories;
  return ghosts === false || wins === undefined || committed === undefined ? null : { wins, committed };
}

export function declareProperties(m: Model, p: Parameters, variables: Variables): void {
  const { nodes, server, net, requests } = variables;
  /** Returns whether the servers that pass the test form a quorum in server i's configuration. */
  const isQuorum = (s: StateView, i: Node, test: (j: Node) => boolean): boolean =>
    variables.isQuorum?.(s.get(server, i), test) ?? nodes.count(test) >= nodes.majority;
  const waived = [...(p.waived ?? []), ...(variables.waived ?? [])];
  const applies = (lemma: Lemma): boolean => !waived.includes(lemma);
  const one = { i: nodes };
  const two = { i: nodes, j: nodes };

  const roleOf = (s: StateView, i: Node): Role => s.get(server, i).role;
  const currentTerm = (s: StateView, i: Node): number => s.get(server, i).currentTerm;
  const voteOf = (s: StateView, i: Node): Node | null => s.get(server, i).votedFor;
  const logOf = (s: StateView, i: Node): Log => s.get(server, i).log;
  const commitOf = (s: StateView, i: Node): number => s.get(server, i).commitIndex;
  const isLeader = (s: StateView, i: Node): boolean => roleOf(s, i) === "leader";
  /** Returns the prefix of server i's log that it knows to be committed. */
  const known = (s: StateView, i: Node): Log => {
    const commitIndex = commitOf(s, i);
    return logOf(s, i).take(commitIndex);
  };
  /** Returns whether server i leads before and after the step, in the same term. */
  const keepsLeading = (before: StateView, after: StateView, i: Node): boolean =>
    isLeader(before, i) && isLeader(after, i) && currentTerm(before, i) === currentTerm(after, i);
  /** Returns the 0-based position of the last entry with this term, or -1 if there is none. */
  const lastOf = (term: number, log: Log): number => log.findLastIndex((entry) => termOf(entry) === term);
  /** Returns whether server j can no longer vote against i in `term`: it voted for i, or has a later term. */
  const hasVoted = (s: StateView, j: Node, i: Node, term: number): boolean => {
    const theirs = currentTerm(s, j);
    return theirs > term || (theirs === term && voteOf(s, j) === i);
  };
  /** Returns whether server i's log contains this committed entry. */
  const hasCommitted = (s: StateView, i: Node, commit: CommittedEntry): boolean =>
    is(logOf(s, i).get(commit.index - 1), entryOf(commit));
  /** Returns whether server i's log contains every entry that was committed before its current term. */
  const hasCommittedBefore = (s: StateView, i: Node, entries: Map<number, CommittedEntry>): boolean => {
    const term = currentTerm(s, i);
    return entries.every((entry) => entry.by >= term || hasCommitted(s, i, entry));
  };
  /** Returns whether server i's log is up to date enough to get the votes of a quorum. */
  const isElectable = (s: StateView, i: Node): boolean => {
    const log = logOf(s, i);
    return isQuorum(s, i, (j) => isUpToDate(lastTerm(log), log.size, logOf(s, j)));
  };

  // --- guarantees (figure 3) -----------------------------------------------------------------------

  // The guarantees span a whole behaviour. Each guarantee compares the servers with each other in the current state.
  // If there are history variables, it also compares each server with the recorded history.
  const histories = historiesOf(p, variables);
  const meaning = (text: string): { readonly meaning: string } => ({
    meaning:
      histories === null ? `${text}; compares servers at one time alone, as there are no histories` : text,
  });

  m.invariant(
    "ElectionSafety",
    two,
    (s, { i, j }) => {
      if (!isLeader(s, i)) return true;
      if (i === j) return histories === null || s.get(histories.wins).get(currentTerm(s, i), 1) === 1;
      return !isLeader(s, j) || currentTerm(s, i) !== currentTerm(s, j);
    },
    meaning("at most one leader is elected in a term (5.2)"),
  );

  m.stepProperty(
    "LeaderAppendOnly",
    one,
    (before, after, { i }) => !keepsLeading(before, after, i) || isPrefix(logOf(before, i), logOf(after, i)),
    { meaning: "a leader appends to its log, and never overwrites or deletes (5.3)" },
  );

  m.invariant(
    "LogMatching",
    two,
    (s, { i, j }) => {
      if (i === j) return true;
      const [ours, theirs] = [logOf(s, i), logOf(s, j)];
      const lastCommon = ours.findLastIndex((entry, at) => termAt(theirs, at + 1) === termOf(entry));
      return isPrefix(ours.take(lastCommon + 1), theirs);
    },
    { meaning: "logs with an entry of the same index and term are the same up to it (5.3)" },
  );

  m.invariant(
    "LeaderCompleteness",
    two,
    (s, { i, j }) => {
      if (!isLeader(s, i)) return true;
      if (i === j) return histories === null || hasCommittedBefore(s, i, s.get(histories.committed));
      return currentTerm(s, j) > currentTerm(s, i) || isPrefix(known(s, j), logOf(s, i));
    },
    meaning(
      "a leader has what was committed in earlier terms, and what a server of no later term knows of (5.4)",
    ),
  );

  m.invariant(
    "StateMachineSafety",
    two,
    (s, { i, j }) => {
      if (i !== j) return commitOf(s, i) > commitOf(s, j) || isPrefix(known(s, i), known(s, j));
      if (histories === null || commitOf(s, i) === 0) return true;
      const entries = s.get(histories.committed);
      return known(s, i).every(
        (entry, at) => !entries.has(at + 1) || is(entryOf(entries.get(at + 1)!), entry),
      );
    },
    meaning("no two different entries are ever applied at an index (5.4.3)"),
  );

  if (p.guarantees === "alone") return;

  // --- step properties -------------------------------------------------------------------------------

  m.stepProperty(
    "TermMonotonic",
    one,
    (before, after, { i }) => currentTerm(before, i) <= currentTerm(after, i),
    {
      meaning: "a current term never decreases, restarts included",
    },
  );

  m.stepProperty(
    "VotePersistence",
    one,
    (before, after, { i }) => {
      const vote = voteOf(before, i);
      return vote === null || currentTerm(before, i) !== currentTerm(after, i) || vote === voteOf(after, i);
    },
    { meaning: "a vote stays as long as its term, restarts included" },
  );

  if (applies("CommitMonotonic"))
    m.stepProperty(
      "CommitMonotonic",
      one,
      (before, after, { i }) => commitOf(before, i) <= commitOf(after, i),
      {
        meaning: "a commit index decreases by a restart alone",
        except: [...(p.restart > 0 ? ["Restart"] : []), ...((p.powerLoss ?? 0) > 0 ? ["LosePower"] : [])],
      },
    );

  m.stepProperty(
    "CommittedAppendOnly",
    one,
    (before, after, { i }) => {
      const [old, now] = [known(before, i), known(after, i)];
      return isPrefix(old, now) || isPrefix(now, old);
    },
    { meaning: "what a server applied stays as it is, but that a restart forgets how much it was" },
  );

  if (applies("NoCommittedTruncation"))
    m.stepProperty(
      "NoCommittedTruncation",
      one,
      (before, after, { i }) => isPrefix(known(before, i), logOf(after, i)),
      { meaning: "no server removes an entry that it knows to be committed" },
    );

  m.stepProperty(
    "LeaderCommitsOwnTerm",
    one,
    (before, after, { i }) => {
      const commitIndex = commitOf(after, i);
      if (commitIndex <= commitOf(before, i) || !isLeader(after, i)) return true;
      return termAt(logOf(after, i), commitIndex) === currentTerm(after, i);
    },
    { meaning: "a leader counts replicas for entries of its own term alone (5.4.2)" },
  );

  m.stepProperty(
    "MatchMonotonic",
    one,
    (before, after, { i }) => {
      if (!keepsLeading(before, after, i)) return true;
      const now = after.get(server, i).matchIndex;
      return before.get(server, i).matchIndex.every((match, j) => match <= now.get(j)!);
    },
    { meaning: 'matchIndex "increases monotonically" (figure 2)' },
  );

  m.stepProperty(
    "RoleTransitions",
    one,
    (before, after, { i }) => {
      const [old, now] = [roleOf(before, i), roleOf(after, i)];
      // A follower whose own vote is a quorum starts a term and becomes its leader in one step.
      if (old === "follower") return now !== "leader" || currentTerm(before, i) < currentTerm(after, i);
      return old !== "leader" || now !== "candidate";
    },
    { meaning: "roles change as in figure 4" },
  );

  if (applies("PermittedLogChange"))
    m.stepProperty(
      "PermittedLogChange",
      one,
      (before, after, { i }) => {
        const [old, now] = [logOf(before, i), logOf(after, i)];
        if (old.equals(now)) return true;
        if (roleOf(after, i) === "leader")
          return isPrefix(old, now) && now.size === old.size + 1 && lastTerm(now) === currentTerm(after, i);
        const replaced = now.isEmpty() ? undefined : old.get(now.size - 1);
        return roleOf(after, i) === "follower" && isPrefix(now.butLast(), old) && !is(replaced, now.last());
      },
      {
        meaning:
          "a leader appends an entry of its term; a follower adds one, after cutting off what conflicts with it",
      },
    );

  if (p.lemmas) declareLemmas();
  if (histories !== null) declareEver(histories);
  if (p.goals !== false) declareGoals();

  function declareLemmas(): void {
    m.invariant("CommitBounds", one, (s, { i }) => commitOf(s, i) <= logOf(s, i).size, {
      meaning: "a server has the entries that it knows to be committed",
    });

    m.invariant(
      "TermsOrdered",
      one,
      (s, { i }) => {
        const log = logOf(s, i);
        return (
          lastTerm(log) <= currentTerm(s, i) && log.every((_, at) => termAt(log, at)! <= termAt(log, at + 1)!)
        );
      },
      { meaning: "terms never decrease along a log and do not exceed the current term" },
    );

    if (applies("QuorumHoldsCommitted"))
      m.invariant(
        "QuorumHoldsCommitted",
        one,
        (s, { i }) => {
          const entries = known(s, i);
          return entries.isEmpty() || !isQuorum(s, i, (j) => !isPrefix(entries, logOf(s, j)));
        },
        { meaning: "in every quorum a server has all that server i knows to be committed" },
      );

    if (applies("CommittedOnMajority"))
      m.invariant(
        "CommittedOnMajority",
        one,
        (s, { i }) => {
          if (!isLeader(s, i)) return true;
          const entries = known(s, i);
          return entries.isEmpty() || isQuorum(s, i, (j) => isPrefix(entries, logOf(s, j)));
        },
        { meaning: "a majority has all that a leader knows to be committed" },
      );

    if (applies("CandidateTermUnused"))
      m.invariant(
        "CandidateTermUnused",
        one,
        (s, { i }) => {
          const term = currentTerm(s, i);
          // The deciding vote makes a candidate the leader in the same step, so the lemma also checks leaders.
          if (isLeader(s, i)) {
            const last = lastOf(term, logOf(s, i));
            return nodes.every((j) => lastOf(term, logOf(s, j)) <= last);
          }
          if (roleOf(s, i) !== "candidate") return true;
          const mayElect = (j: Node): boolean =>
            currentTerm(s, j) === term && [null, i].includes(voteOf(s, j));
          return !isQuorum(s, i, mayElect) || nodes.every((j) => lastOf(term, logOf(s, j)) === -1);
        },
        {
          meaning:
            "no entry has the term of a candidate that may still win it, or of a leader that lacks the entry",
        },
      );

    m.invariant(
      "LeaderOwnsItsTerm",
      two,
      (s, { i, j }) => {
        if (i === j || !isLeader(s, i)) return true;
        const term = currentTerm(s, i);
        return lastOf(term, logOf(s, j)) <= lastOf(term, logOf(s, i));
      },
      { meaning: "no server has an entry of a leader's term that the leader has not" },
    );

    if (applies("LeaderHasVotes"))
      m.invariant(
        "LeaderHasVotes",
        one,
        (s, { i }) => {
          if (!isLeader(s, i)) return true;
          const term = currentTerm(s, i);
          return isQuorum(s, i, (j) => hasVoted(s, j, i, term));
        },
        { meaning: "a majority voted for a leader, or has left its term" },
      );

    if (applies("VotesSound"))
      m.invariant(
        "VotesSound",
        two,
        (s, { i, j }) => {
          const term = currentTerm(s, i);
          // A leader has cleared votesGranted in the step that elected it, so check its voters directly.
          if (i === j && isLeader(s, i)) return isQuorum(s, i, (k) => hasVoted(s, k, i, term));
          return !s.get(server, i).votesGranted.has(j) || hasVoted(s, j, i, term);
        },
        {
          meaning:
            "the votes that a candidate counted, up to the quorum that made it leader, were given in its term",
        },
      );

    if (applies("ElectableIsComplete"))
      m.invariant(
        "ElectableIsComplete",
        two,
        (s, { i, j }) => {
          const entries = known(s, j);
          return entries.isEmpty() || isPrefix(entries, logOf(s, i)) || !isElectable(s, i);
        },
        {
          meaning:
            "a server that could get the votes of a quorum has all that any server knows to be committed (5.4.1)",
        },
      );

    m.invariant(
      "MatchSound",
      two,
      (s, { i, j }) => {
        if (i === j || !isLeader(s, i) || currentTerm(s, i) !== currentTerm(s, j)) return true;
        const match = s.get(server, i).matchIndex.get(j)!;
        const log = logOf(s, i);
        return match <= log.size && isPrefix(log.take(match), logOf(s, j));
      },
      { meaning: "a server in the term of a leader has the leader's entries up to its matchIndex" },
    );

    m.invariant(
      "IndexSanity",
      one,
      (s, { i }) => {
        const { matchIndex, nextIndex } = s.get(server, i);
        return nextIndex.every((next, j) => matchIndex.get(j)! < next && next <= logOf(s, i).size + 1);
      },
      { meaning: "matchIndex < nextIndex <= last index + 1" },
    );

    m.invariant(
      "MessageTermBound",
      two,
      (s, { i, j }) =>
        s.unignored(net, i, j).every((_, message) => message.term <= currentTerm(s, message.from)),
      { meaning: "no message that is not ignored has a later term than its sender" },
    );

    m.invariant(
      "AppendIsSlice",
      two,
      (s, { i, j }) =>
        s.unignored(net, i, j).every((_, message) => {
          if (message.type !== "AppendEntries") return true;
          const { from, term, prevIndex, prevTerm, entries } = message;
          if (!isLeader(s, from) || currentTerm(s, from) !== term) return true;
          const log = logOf(s, from);
          return termAt(log, prevIndex) === prevTerm && isPrefix(entries, log.skip(prevIndex));
        }),
      {
        meaning: "an AppendEntries that is not ignored, of a server that still leads, is a slice of its log",
      },
    );

    m.invariant(
      "FieldsOfRole",
      one,
      (s, { i }) => {
        const { role, votesGranted, nextIndex, matchIndex, awaiting, commitSent } = s.get(server, i);
        if (role !== "candidate" && !votesGranted.isEmpty()) return false;
        return (
          role === "leader" || [nextIndex, matchIndex, awaiting, commitSent].every((all) => all.isEmpty())
        );
      },
      { meaning: "what only a candidate or only a leader uses is empty on every other server (figure 2)" },
    );

    if (p.once !== true) return;

    if ((p.isPapers ?? variables.isPapers) === true)
      m.invariant(
        "SaidOnce",
        two,
        (s, { i, j }) => s.unignored(net, i, j).every((count, message) => count === 1 || isRefusal(message)),
        {
          meaning:
            "no message that is not ignored is under way twice, except a refusal, which is the same for all old requests",
        },
      );

    m.invariant(
      "OneQuestion",
      two,
      (s, { i, j }) => {
        if (i === j || !isLeader(s, i)) return true;
        const term = currentTerm(s, i);
        const asked = s
          .unignored(net, j, i)
          .count((_, message) => message.type === "AppendEntries" && message.term === term);
        // Skip responses with matchIndex null. They carry the current term, but reject a request from an older term.
        const answered = s
          .unignored(net, i, j)
          .count(
            (_, message) =>
              message.type === "AppendEntriesResponse" &&
              message.term === term &&
              message.matchIndex !== null,
          );
        return asked + answered <= (s.get(server, i).awaiting.has(j) ? 1 : 0);
      },
      {
        meaning:
          "at most one AppendEntries to a server, or its answer, is under way and not ignored, and the leader waits for it",
      },
    );
  }

  // These invariants read the history variables, so they apply even after servers forget a commit in a restart.
  function declareEver({ wins, committed }: Recorded): void {
    const lacksCommitted = (s: StateView, i: Node): boolean => {
      const entries = s.get(committed);
      return entries.some((entry) => !hasCommitted(s, i, entry));
    };

    m.invariant("ElectionSafetyEver", (s) => s.get(wins).every((count) => count === 1), {
      meaning: "no term is won twice",
    });

    m.invariant(
      "RoleOfSender",
      two,
      (s, { i, j }) =>
        s.unignored(net, i, j).every((_, message) => {
          if (message.type !== "AppendEntries" && message.type !== "Heartbeat") return true;
          return s.get(wins).has(message.term) && hasVoted(s, message.from, message.from, message.term);
        }),
      {
        meaning:
          "an AppendEntries that is not ignored is of a term that was won, and of a server that voted for itself in it",
      },
    );

    m.invariant(
      "LeaderCompletenessEver",
      one,
      (s, { i }) => !isLeader(s, i) || hasCommittedBefore(s, i, s.get(committed)),
      { meaning: "a leader has every entry that was committed in an earlier term" },
    );

    m.invariant(
      "CommittedStable",
      one,
      (s, { i }) => {
        const entries = s.get(committed);
        return known(s, i).every(
          (entry, at) => entries.has(at + 1) && is(entryOf(entries.get(at + 1)!), entry),
        );
      },
      {
        meaning:
          "what a server knows to be committed was committed by a leader, and at an index nothing else",
      },
    );

    if (applies("QuorumHoldsCommittedEver"))
      m.invariant(
        "QuorumHoldsCommittedEver",
        one,
        (s, { i }) => s.get(committed).isEmpty() || !isQuorum(s, i, (j) => lacksCommitted(s, j)),
        { meaning: "in every quorum a server has all that was ever committed" },
      );

    if (applies("ElectableIsCompleteEver"))
      m.invariant("ElectableIsCompleteEver", one, (s, { i }) => !lacksCommitted(s, i) || !isElectable(s, i), {
        meaning: "a server that could get the votes of a quorum has all that was ever committed (5.4.1)",
      });
  }

  // Reachability goals guard against a vacuous pass. `expected` says whether the bounds suffice, as found by trial.
  function declareGoals(): void {
    const election = p.maxElections >= 1;
    const secondElection = p.maxElections >= 2 && p.maxTerm >= 2;

    m.reachable("LeaderElected", (s) => nodes.some((i) => isLeader(s, i)), { expected: election });

    m.reachable(
      "CompetingCandidates",
      (s) => {
        const candidates = nodes.filter((i) => roleOf(s, i) === "candidate");
        return candidates.some((i) =>
          candidates.some((j) => i !== j && currentTerm(s, i) === currentTerm(s, j)),
        );
      },
      { expected: nodes.size >= 2 && p.maxElections >= 2 },
    );

    m.reachable("TwoLeaders", (s) => nodes.count((i) => isLeader(s, i)) >= 2, {
      expected: nodes.size >= 3 && secondElection,
    });

    m.reachable("EntryCommitted", (s) => nodes.some((i) => commitOf(s, i) > 0), {
      expected: election && p.requests >= 1,
    });

    m.reachable("QuorumKnowsCommit", (s) => nodes.some((i) => isQuorum(s, i, (j) => commitOf(s, j) > 0)), {
      expected: election && p.requests >= 1,
    });

    m.reachable("AllCommitted", (s) => nodes.every((i) => commitOf(s, i) === requests.limit), {
      meaning: "every server knows that all entries which clients asked for are committed",
      expected: election && p.requests >= 1,
    });

    m.reachable(
      "CommitWhileTwoLeaders",
      (s) => {
        const leaders = nodes.filter((i) => isLeader(s, i));
        const committedInItsTerm = (i: Node): boolean => lastTerm(known(s, i)) === currentTerm(s, i);
        return leaders.some(
          (i) => committedInItsTerm(i) && leaders.some((j) => currentTerm(s, j) < currentTerm(s, i)),
        );
      },
      {
        meaning: "a leader committed an entry while the leader of an earlier term still led",
        expected: nodes.size >= 3 && secondElection && p.requests >= 1,
      },
    );

    m.reachable(
      "EntryTruncated",
      (s) => {
        const entries = nodes.reduce(
          (all, i) => all.union(logOf(s, i).map((entry, at) => `${at} ${termOf(entry)}`)),
          Set<string>(),
        );
        return entries.size < requests.limit - s.left(requests);
      },
      {
        meaning: "an entry that a client asked for is in no log any more",
        expected: nodes.size >= 3 && secondElection && p.requests >= 2,
      },
    );

    m.reachable(
      "OldEntryCommitted",
      (s) =>
        nodes.some((i) => {
          const first = known(s, i).first();
          if (first === undefined || !isLeader(s, i) || termOf(first) >= currentTerm(s, i)) return false;
          return nodes.others(i).every((j) => commitOf(s, j) === 0);
        }),
      {
        meaning: "a leader committed an entry of an earlier term, by one of its own term (5.4.2)",
        expected: nodes.size >= 2 && secondElection && p.requests >= 2,
      },
    );

    m.reachable(
      "BetterLogElected",
      (s) =>
        nodes.some((i) => {
          const [term, last] = [currentTerm(s, i), lastTerm(logOf(s, i))];
          if (!isLeader(s, i) || last === term) return false;
          return nodes.some(
            (j) => currentTerm(s, j) === term && voteOf(s, j) === i && lastTerm(logOf(s, j)) < last,
          );
        }),
      {
        meaning: "a server voted for a leader that has an entry of a later term than its own last (5.4.1)",
        expected: nodes.size >= 3 && secondElection && p.requests >= 1,
      },
    );

    m.reachable(
      "OldEntrySent",
      (s) =>
        nodes.some((i) =>
          nodes.some((j) =>
            s.unignored(net, i, j).some((_, message) => {
              if (message.type !== "AppendEntries" || message.entries.isEmpty()) return false;
              return termOf(message.entries.first()!) < message.term;
            }),
          ),
        ),
      {
        meaning: "a leader sends an entry of an earlier term, to a server that refused what follows it (5.3)",
        expected: nodes.size >= 3 && secondElection && p.requests >= 1,
      },
    );

    if (histories === null) return;
    const { wins } = histories;
    m.reachable(
      "VotedAgain",
      (s) =>
        s.get(wins).size >= 2 &&
        nodes.some((i) => {
          const term = currentTerm(s, i);
          return isLeader(s, i) && nodes.every((j) => currentTerm(s, j) === term && voteOf(s, j) === i);
        }),
      {
        meaning: "all servers voted for a leader, after some of them had elected another",
        expected: nodes.size >= 3 && secondElection,
      },
    );
  }
}
