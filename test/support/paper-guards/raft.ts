/** The guards of Raft's figure 2 (Ongaro, Ousterhout 2014), including those that the figure leaves to its RPCs. */
import { type Check, editorOf, type Guard } from "./guard.ts";

const inProtocol = editorOf("raft/protocol.ts");
const inServer = editorOf("raft/server.ts");
const inHandlers = editorOf("raft/handlers.ts");

const spec = "raft.ts";
const DEFAULT: Check = { spec };
const ONE_REQUEST: Check = { spec, parameters: { requests: 1 } };
const THREE_REQUESTS: Check = { spec, parameters: { requests: 3 } };
const THREE_ELECTIONS: Check = { spec, parameters: { maxElections: 3 } };
const RESTART: Check = { spec, parameters: { requests: 2 }, faults: { restart: 1 } };
const DUPLICATE: Check = { spec, parameters: { requests: 2 }, faults: { duplication: 1 } };
const POWER_LOSS: Check = { ...ONE_REQUEST, faults: { powerLoss: 1 } };

export const RAFT_GUARDS: readonly Guard[] = [
  {
    place: "State",
    guard: "`currentTerm` is persistent",
    removals: [
      {
        edits: [inProtocol("Server({ currentTerm, votedFor, log })", "Server({ votedFor, log })")],
        check: RESTART,
        fails: "MessageTermBound",
      },
    ],
  },
  {
    place: "State",
    guard: "`votedFor` is persistent",
    removals: [
      {
        edits: [inProtocol("Server({ currentTerm, votedFor, log })", "Server({ currentTerm, log })")],
        check: RESTART,
        fails: "VotePersistence",
      },
    ],
  },
  {
    place: "State",
    guard: "the log is persistent",
    removals: [
      {
        edits: [inProtocol("Server({ currentTerm, votedFor, log })", "Server({ currentTerm, votedFor })")],
        check: RESTART,
        fails: "PermittedLogChange",
      },
    ],
  },
  {
    place: "State",
    guard: "a vote is on disk before the response",
    removals: [
      {
        edits: [inHandlers("settled(before, me, request)).sync(server, i)", "settled(before, me, request))")],
        check: POWER_LOSS,
        fails: "MessageTermBound",
      },
    ],
  },
  {
    place: "State",
    guard: "entries are on disk before the response",
    removals: [
      {
        edits: [inProtocol("syncsEntries: true", "syncsEntries: false")],
        check: POWER_LOSS,
        fails: "PermittedLogChange",
      },
    ],
  },
  {
    place: "State",
    guard: "a new term clears `votedFor`",
    removals: [
      {
        edits: [inServer("currentTerm: term, votedFor: null", "currentTerm: term")],
        check: DEFAULT,
        fails: "VotedAgain",
      },
    ],
  },
  {
    place: "State",
    guard: "a new leader's `matchIndex` starts at 0",
    removals: [
      {
        edits: [inProtocol("matchIndex: peers.toMap(() => 0)", "matchIndex: peers.toMap(() => me.log.size)")],
        check: DEFAULT,
        fails: "MatchSound",
      },
    ],
  },
  {
    place: "State",
    guard: "`matchIndex` never falls",
    removals: [
      {
        edits: [inProtocol("laterMatch: Math.max", "laterMatch: (_, received) => received")],
        check: DUPLICATE,
        fails: "MatchMonotonic",
      },
    ],
  },
  {
    place: "AppendEntries 1",
    guard: "a follower refuses an earlier term",
    removals: [
      {
        edits: [inProtocol("=> term < me.currentTerm", "=> false")],
        check: DEFAULT,
        unreduced: "ignored",
        fails: "CommittedOnMajority",
      },
    ],
  },
  {
    place: "AppendEntries 2",
    guard: "the log has an entry at `prevLogIndex`",
    removals: [
      {
        edits: [
          inProtocol(
            "termAt(log, prevIndex) === prevTerm",
            "(termAt(log, prevIndex) ?? prevTerm) === prevTerm",
          ),
        ],
        check: DEFAULT,
        fails: "MatchSound",
      },
    ],
  },
  {
    place: "AppendEntries 2",
    guard: "the entry at `prevLogIndex` has `prevLogTerm`",
    removals: [
      {
        edits: [inProtocol("termAt(log, prevIndex) === prevTerm", "prevIndex <= log.size")],
        check: THREE_ELECTIONS,
        fails: "MatchSound",
      },
    ],
  },
  {
    place: "AppendEntries 3",
    guard: "a conflicting entry is deleted",
    removals: [
      {
        edits: [inProtocol("termAt(made, index) === termAt(entries, at + 1)", "index <= made.size")],
        check: DEFAULT,
        fails: "CommittedOnMajority",
      },
    ],
  },
  {
    place: "AppendEntries 3",
    guard: "all entries after a conflict are deleted",
    removals: [
      {
        edits: [inProtocol("made.take(index - 1).push(entry)", "made.set(index - 1, entry)")],
        check: THREE_REQUESTS,
        fails: "TermsOrdered",
      },
    ],
  },
  {
    place: "AppendEntries 3",
    guard: "only a conflict deletes entries",
    removals: [
      {
        edits: [inProtocol("? made :", "? made.take(index) :")],
        check: DUPLICATE,
        fails: "PermittedLogChange",
      },
    ],
  },
  {
    place: "AppendEntries 4",
    guard: "only new entries are appended",
    removals: [
      {
        edits: [inProtocol("? made :", "? made.push(entry) :")],
        check: DUPLICATE,
        fails: "CandidateTermUnused",
      },
    ],
  },
  {
    place: "AppendEntries 5",
    guard: "only a higher `leaderCommit` changes `commitIndex`",
    removals: [
      {
        edits: [inProtocol("laterCommit: Math.max", "laterCommit: (_, received) => received")],
        check: DEFAULT,
        fails: "CommitMonotonic",
      },
    ],
  },
  {
    place: "AppendEntries 5",
    guard: "a follower commits at most `leaderCommit`",
    removals: [
      {
        edits: [inProtocol("Math.min(leaderCommit, lastNew)", "lastNew")],
        check: DEFAULT,
        fails: "CommittedStable",
      },
    ],
  },
  {
    place: "AppendEntries 5",
    guard: "a follower commits at most the last new entry",
    removals: [
      {
        edits: [inProtocol("Math.min(leaderCommit, lastNew)", "leaderCommit")],
        check: DEFAULT,
        unreduced: "heartbeats",
        fails: "CommitBounds",
      },
    ],
  },
  {
    place: "RequestVote 1",
    guard: "a voter refuses an earlier term",
    removals: [
      {
        edits: [inProtocol("term === me.currentTerm &&\n")],
        check: DEFAULT,
        unreduced: "ignored",
        fails: "SaidOnce",
      },
    ],
  },
  {
    place: "RequestVote 2",
    guard: "a server votes for one candidate in a term",
    removals: [
      {
        edits: [inProtocol("me.votedFor === null || me.votedFor === candidate", "true")],
        check: DEFAULT,
        fails: "VotesSound",
      },
    ],
  },
  {
    place: "RequestVote 2",
    guard: "a voter stores its vote",
    removals: [
      {
        edits: [inProtocol('granted ? me.set("votedFor", from) : me', "me")],
        check: DEFAULT,
        fails: "LeaderHasVotes",
      },
    ],
  },
  {
    place: "RequestVote 2",
    guard: "the candidate's last term is not earlier",
    removals: [
      {
        edits: [inServer("term === lastTerm(other) && ")],
        check: THREE_ELECTIONS,
        fails: "ElectableIsComplete",
      },
    ],
  },
  {
    place: "RequestVote 2",
    guard: "with equal last terms, the candidate's log is not shorter",
    removals: [
      { edits: [inServer(" && index >= other.size")], check: DEFAULT, fails: "ElectableIsComplete" },
    ],
  },
  {
    place: "All servers",
    guard: "only a later term replaces `currentTerm`",
    removals: [
      {
        edits: [inServer("term > me.currentTerm ?", "term !== me.currentTerm ?")],
        check: DEFAULT,
        unreduced: "ignored",
        fails: "MessageTermBound",
      },
    ],
  },
  {
    place: "All servers",
    guard: "a later term makes a server a follower",
    removals: [
      { edits: [inServer("asFollower(me).merge(", "me.merge(")], check: DEFAULT, fails: "VotesSound" },
    ],
  },
  {
    place: "All servers",
    guard: "a voter adopts a later term",
    removals: [
      {
        edits: [
          inProtocol(
            'granted ? me.set("votedFor", from) : me',
            'granted ? before.set("votedFor", from) : before',
          ),
        ],
        check: DEFAULT,
        fails: "MessageTermBound",
      },
    ],
  },
  {
    place: "All servers",
    guard: "a follower adopts its leader's later term",
    removals: [
      {
        edits: [inProtocol("withTerm(before, message.term)", "before")],
        check: DEFAULT,
        fails: "TermsOrdered",
      },
    ],
  },
  {
    place: "All servers",
    guard: "a candidate that adopts a response's term steps down",
    removals: [
      {
        edits: [inProtocol("return withTerm(me, term)", 'return me.set("currentTerm", term)')],
        check: THREE_ELECTIONS,
        unreduced: "refusals",
        fails: "LeaderHasVotes",
      },
    ],
  },
  {
    place: "All servers",
    guard: "a leader that adopts a response's term steps down",
    removals: [
      {
        edits: [inProtocol("return withTerm(before, term)", 'return before.set("currentTerm", term)')],
        check: DEFAULT,
        unreduced: "refusals",
        fails: "LeaderHasVotes",
      },
    ],
  },
  {
    place: "All servers",
    guard: "a server adopts a response's later term",
    removals: [
      {
        edits: [inProtocol("if (answer.term > me.currentTerm) return true;")],
        check: ONE_REQUEST,
        unreduced: "refusals",
        redundant: "For safety, ignoring a response equals losing it. The guard only helps progress.",
      },
    ],
  },
  {
    place: "Candidates",
    guard: "an election has a new term",
    removals: [
      {
        edits: [inProtocol("currentTerm: me.currentTerm + 1", "currentTerm: Math.max(me.currentTerm, 1)")],
        check: DEFAULT,
        fails: "SaidOnce",
      },
    ],
  },
  {
    place: "Candidates",
    guard: "a candidate stores its vote for itself",
    removals: [
      { edits: [inProtocol("votedFor: i,", "votedFor: null,")], check: DEFAULT, fails: "VotesSound" },
    ],
  },
  {
    place: "Candidates",
    guard: "only granted votes count",
    removals: [
      {
        edits: [inProtocol("!answer.granted || ")],
        check: ONE_REQUEST,
        unreduced: "all",
        fails: "VotesSound",
      },
    ],
  },
  {
    place: "Candidates",
    guard: "only votes of the current term count",
    removals: [
      {
        edits: [
          inProtocol("countsVoteOf: (me, term) => term === me.currentTerm", "countsVoteOf: () => true"),
        ],
        check: DEFAULT,
        unreduced: "ignored",
        fails: "LeaderHasVotes",
      },
    ],
  },
  {
    place: "Candidates",
    guard: "a leader needs the votes of a majority",
    removals: [
      {
        edits: [inProtocol("packaged(rules).isQuorum(me, (j) => me.votesGranted.has(j))", "true")],
        check: DEFAULT,
        fails: "LeaderHasVotes",
      },
    ],
  },
  {
    place: "Candidates",
    guard: "a candidate follows the leader of its term",
    removals: [
      {
        edits: [inProtocol("recognizing: asFollower", "recognizing: (me) => me")],
        check: DEFAULT,
        fails: "PermittedLogChange",
      },
    ],
  },
  {
    place: "Leaders",
    guard: "only a leader appends a client's command",
    removals: [
      {
        edits: [inHandlers('me.role !== "leader" || !rules.mayAppend(me)', "!rules.mayAppend(me)")],
        check: DEFAULT,
        fails: "PermittedLogChange",
      },
    ],
  },
  {
    place: "Leaders",
    guard: "only a success advances `matchIndex`",
    removals: [
      {
        edits: [
          inProtocol(
            "if (!success) return me.",
            'if (!success) return me.setIn(["matchIndex", j], me.nextIndex.get(j)! - 1).',
          ),
        ],
        check: DEFAULT,
        fails: "IndexSanity",
      },
    ],
  },
  {
    place: "Leaders",
    guard: "only responses of the current term count",
    removals: [
      {
        edits: [
          inProtocol("countsAnswerOf: (me, term) => term === me.currentTerm", "countsAnswerOf: () => true"),
        ],
        check: THREE_ELECTIONS,
        unreduced: "ignored",
        fails: "OneQuestion",
      },
    ],
  },
  {
    place: "Leaders",
    guard: "a leader commits only beyond `commitIndex`",
    removals: [
      {
        edits: [inProtocol("index > me.commitIndex;", "index > 0;")],
        check: DEFAULT,
        redundant:
          "A leader's entries of its own term follow all earlier commits, and `matchIndex` never falls. So the highest N never falls.",
      },
    ],
  },
  {
    place: "Leaders",
    guard: "a commit needs a majority",
    removals: [{ edits: [inProtocol("isStored && ")], check: DEFAULT, fails: "CommittedOnMajority" }],
  },
  {
    place: "Leaders",
    guard: "a commit needs an entry of the current term",
    removals: [
      {
        edits: [inProtocol("termAt(me.log, index) === me.currentTerm", "true")],
        check: DEFAULT,
        fails: "LeaderCommitsOwnTerm",
      },
    ],
  },
];
