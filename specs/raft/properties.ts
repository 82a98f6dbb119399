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
  "LeaderCommitsOwnTerm",
] as const;
/** The name of a supporting property that a feature may waive. */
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
  /** Returns whether server j voted for i in `term`, or may have done so: once j has a later term, that is unknown. */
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

  // A guarantee is about a whole behaviour, but an invariant sees one state. So the invariants compare the servers with
  // each other and, if there are history variables, also with the recorded past.
  const histories = historiesOf(p, variables);
  const meaning = (text: string): { readonly meaning: string } => ({
    meaning:
      histories === null ? `${text}; past states are not compared, as this model records no history` : text,
  });

  m.invariant(
    "ElectionSafety",
    two,
    (s, { i, j }) => {
      if (!isLeader(s, i)) return true;
      if (i === j) return histories === null || s.get(histories.wins).get(currentTerm(s, i), 1) === 1;
      return !isLeader(s, j) || currentTerm(s, i) !== currentTerm(s, j);
    },
    meaning("at most one leader is elected in a term (Raft paper, 5.2)"),
  );

  m.stepProperty(
    "LeaderAppendOnly",
    one,
    (before, after, { i }) => !keepsLeading(before, after, i) || isPrefix(logOf(before, i), logOf(after, i)),
    { meaning: "a leader only appends to its log; it never overwrites or deletes entries (Raft paper, 5.3)" },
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
    { meaning: "two logs with the same term at an index are equal up to that index (Raft paper, 5.3)" },
  );

  // With any number of elections, the search does not store how far a follower lags. The history alone then decides,
  // which is the guarantee as the paper states it.
  const comparesServers = histories === null || p.maxElections !== Infinity;
  const ofServers = ", and every entry that a server with currentTerm <= T knows to be committed";
  m.invariant(
    "LeaderCompleteness",
    two,
    (s, { i, j }) => {
      if (!isLeader(s, i)) return true;
      if (i === j) return histories === null || hasCommittedBefore(s, i, s.get(histories.committed));
      if (!comparesServers) return true;
      return currentTerm(s, j) > currentTerm(s, i) || isPrefix(known(s, j), logOf(s, i));
    },
    meaning(
      `a leader of term T has every entry that was committed before term T${comparesServers ? ofServers : ""} (Raft paper, 5.4)`,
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
    meaning("no two different entries are ever applied at the same index (Raft paper, 5.4.3)"),
  );

  m.guarantees([
    "ElectionSafety",
    "LeaderAppendOnly",
    "LogMatching",
    "LeaderCompleteness",
    "StateMachineSafety",
  ]);
  if (p.guarantees === "alone") return;

  // --- step properties -------------------------------------------------------------------------------

  m.stepProperty(
    "TermMonotonic",
    one,
    (before, after, { i }) => currentTerm(before, i) <= currentTerm(after, i),
    {
      meaning: "a server's currentTerm never decreases, even across restarts",
    },
  );

  m.stepProperty(
    "VotePersistence",
    one,
    (before, after, { i }) => {
      const vote = voteOf(before, i);
      return vote === null || currentTerm(before, i) !== currentTerm(after, i) || vote === voteOf(after, i);
    },
    { meaning: "a server never changes or forgets its vote within a term, even across restarts" },
  );

  if (applies("CommitMonotonic"))
    m.stepProperty(
      "CommitMonotonic",
      one,
      (before, after, { i }) => commitOf(before, i) <= commitOf(after, i),
      {
        meaning: "a server's commitIndex never decreases, except in a restart",
        except: [
          ...(p.restart > 0 ? ["Restart"] : []),
          ...((p.powerLoss ?? 0) > 0 ? ["LosePower"] : []),
          "Corrupt",
        ],
        exceptFaults: ["restart", "amnesia"],
      },
    );

  m.stepProperty(
    "CommittedAppendOnly",
    one,
    (before, after, { i }) => {
      const [old, now] = [known(before, i), known(after, i)];
      return isPrefix(old, now) || isPrefix(now, old);
    },
    { meaning: "a server's committed entries never change, although a restart may lower its commitIndex" },
  );

  if (applies("NoCommittedTruncation"))
    m.stepProperty(
      "NoCommittedTruncation",
      one,
      (before, after, { i }) => isPrefix(known(before, i), logOf(after, i)),
      { meaning: "no server removes an entry that it knows to be committed" },
    );

  // No reduction or other property rests on this lemma. It stays on with `lemmas=false`: the loss of an entry that it
  // prevents (figure 8) takes four elections, so smaller models show that mistake only here.
  if (applies("LeaderCommitsOwnTerm"))
    m.stepProperty(
      "LeaderCommitsOwnTerm",
      one,
      (before, after, { i }) => {
        const commitIndex = commitOf(after, i);
        if (commitIndex <= commitOf(before, i) || !isLeader(after, i)) return true;
        return termAt(logOf(after, i), commitIndex) === currentTerm(after, i);
      },
      { meaning: "a leader advances commitIndex only to an entry of its own term (Raft paper, 5.4.2)" },
    );

  m.stepProperty(
    "MatchMonotonic",
    one,
    (before, after, { i }) => {
      if (!keepsLeading(before, after, i)) return true;
      const now = after.get(server, i).matchIndex;
      return before.get(server, i).matchIndex.every((match, j) => match <= now.get(j)!);
    },
    { meaning: "a leader's matchIndex for a follower never decreases within a term (Raft paper, figure 2)" },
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
    { meaning: "no follower becomes leader without a new term, and no leader becomes a candidate directly" },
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
          "a log changes by one entry per step: a leader appends an entry of its term, or a follower stores an entry after deleting any conflicting entries",
      },
    );

  if (p.lemmas) declareLemmas();
  if (histories !== null) declareEver(histories);
  if (p.goals !== false) declareGoals();

  function declareLemmas(): void {
    m.invariant("CommitBounds", one, (s, { i }) => commitOf(s, i) <= logOf(s, i).size, {
      meaning: "a server's commitIndex never exceeds the length of its log",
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
      { meaning: "the terms in a server's log never decrease, and never exceed its currentTerm" },
    );

    if (applies("QuorumHoldsCommitted"))
      m.invariant(
        "QuorumHoldsCommitted",
        one,
        (s, { i }) => {
          const entries = known(s, i);
          return entries.isEmpty() || !isQuorum(s, i, (j) => !isPrefix(entries, logOf(s, j)));
        },
        { meaning: "in every quorum, some member stores all entries that a given server has committed" },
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
        { meaning: "a majority stores every entry that a leader knows to be committed" },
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
          return nodes.every((j) => lastOf(term, logOf(s, j)) === -1) || !isQuorum(s, i, mayElect);
        },
        {
          meaning:
            "if a candidate can still win term T, then no log has an entry of term T. If a server is the leader of term T, then it has all entries of term T",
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
      { meaning: "a leader has every entry of its own term that any other server has" },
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
        { meaning: "each leader has a majority in which every server voted for it or is in a later term" },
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
            "every vote that a candidate has counted is real: the voter voted for this candidate in the candidate's term, or the voter is now in a later term",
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
            "if a server's log is up to date enough to win an election, that log contains every entry that is known to be committed (Raft paper, 5.4.1)",
        },
      );

    m.invariant(
      "MatchSound",
      two,
      (s, { i, j }) => {
        if (i === j || !isLeader(s, i) || currentTerm(s, i) !== currentTerm(s, j)) return true;
        const match = s.get(server, i).matchIndex.get(j)!;
        if (match === 0) return true;
        const log = logOf(s, i);
        return match <= log.size && isPrefix(log.take(match), logOf(s, j));
      },
      { meaning: "a follower in the same term as a leader has that leader's entries up to its matchIndex" },
    );

    m.invariant(
      "IndexSanity",
      one,
      (s, { i }) => {
        const { matchIndex, nextIndex } = s.get(server, i);
        return nextIndex.every((next, j) => matchIndex.get(j)! < next && next <= logOf(s, i).size + 1);
      },
      { meaning: "on a leader, matchIndex < nextIndex <= last log index + 1 for every follower" },
    );

    m.invariant(
      "MessageTermBound",
      two,
      (s, { i, j }) =>
        s.unignored(net, i, j).every((_, message) => message.term <= currentTerm(s, message.from)),
      { meaning: "every message that can still have an effect has a term <= its sender's currentTerm" },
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
        meaning: "if a current leader's AppendEntries can still have an effect, it matches the leader's log",
      },
    );

    m.invariant(
      "FieldsOfRole",
      one,
      (s, { i }) => {
        const { role, votesGranted } = s.get(server, i);
        if (role !== "candidate" && !votesGranted.isEmpty()) return false;
        if (role === "leader") return true;
        const { nextIndex, matchIndex, awaiting, commitSent } = s.get(server, i);
        return [nextIndex, matchIndex, awaiting, commitSent].every((all) => all.isEmpty());
      },
      { meaning: "only candidates store votesGranted; only leaders store nextIndex and similar fields" },
    );

    if (p.once !== true) return;

    if ((p.isPapers ?? variables.isPapers) === true)
      m.invariant(
        "SaidOnce",
        two,
        (s, { i, j }) => s.unignored(net, i, j).every((count, message) => count === 1 || isRefusal(message)),
        {
          meaning:
            "no message is in flight twice. This check skips replies that reject a request, and messages that can no longer affect their receiver",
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
        const exchanges = asked + answered;
        return exchanges === 0 || (s.get(server, i).awaiting.has(j) && exchanges === 1);
      },
      {
        meaning:
          "a leader has at most one AppendEntries exchange with each follower: the request or the response may be in flight, but only while the leader waits for that follower. This check skips messages that can no longer affect their receiver",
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
      meaning: "no term ever has two election winners",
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
          "if an AppendEntries of term T is in flight, then some server won term T, and the sender voted for itself in term T. This check skips messages that can no longer affect their receiver",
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
          "if a server considers an entry committed, that entry equals the first entry ever committed at its index",
      },
    );

    if (applies("QuorumHoldsCommittedEver"))
      m.invariant(
        "QuorumHoldsCommittedEver",
        one,
        (s, { i }) => s.get(committed).isEmpty() || !isQuorum(s, i, (j) => lacksCommitted(s, j)),
        { meaning: "every quorum contains a server that has all entries that were ever committed" },
      );

    if (applies("ElectableIsCompleteEver"))
      m.invariant("ElectableIsCompleteEver", one, (s, { i }) => !lacksCommitted(s, i) || !isElectable(s, i), {
        meaning: "a log that is up to date enough to win an election has every entry ever committed",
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
      meaning: "every server knows that all client requests are committed",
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
        meaning: "a leader commits an entry while another server is still the leader of an earlier term",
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
        meaning: "the entry for a client request has been removed from every log",
        expected: nodes.size >= 3 && secondElection && p.requests >= 2,
      },
    );

    m.reachable(
      "OldEntryCommitted",
      one,
      (s, { i }) => {
        const first = known(s, i).first();
        if (first === undefined || !isLeader(s, i) || termOf(first) >= currentTerm(s, i)) return false;
        return nodes.others(i).every((j) => commitOf(s, j) === 0);
      },
      {
        meaning: "a leader commits an entry of an earlier term by committing one of its own term",
        expected: nodes.size >= 2 && secondElection && p.requests >= 2,
      },
    );

    m.reachable(
      "BetterLogElected",
      two,
      (s, { i, j }) => {
        if (!isLeader(s, i)) return false;
        const [term, last] = [currentTerm(s, i), lastTerm(logOf(s, i))];
        if (last === term) return false;
        return currentTerm(s, j) === term && voteOf(s, j) === i && lastTerm(logOf(s, j)) < last;
      },
      {
        meaning: "a candidate wins with the vote of a server whose log ends in an older term than its own",
        expected: nodes.size >= 3 && secondElection && p.requests >= 1,
      },
    );

    m.reachable(
      "OldEntrySent",
      two,
      (s, { i, j }) =>
        s.unignored(net, i, j).some((_, message) => {
          if (message.type !== "AppendEntries" || message.entries.isEmpty()) return false;
          return termOf(message.entries.first()!) < message.term;
        }),
      {
        meaning: "a leader sends a follower an entry from an earlier term (Raft paper, 5.3)",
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
        meaning: "a second or later election is won with the votes of all servers",
        expected: nodes.size >= 3 && secondElection,
      },
    );
  }
}
