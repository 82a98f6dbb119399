/**
 * Rules that a correct Raft library normally keeps, and that fail at the faulty step. A library may break one by design,
 * so they only warn. Each rule reads the step of one node, and the memory of warning-memory.ts.
 */
import { changed, value } from "dscheck";
import { is, type List } from "immutable";
import { type Plan, WARNINGS, type WarningName } from "./plan.ts";
import type { System } from "./system.ts";
import { leads, type RaftView, staysLeader, votersIn } from "./view.ts";
import {
  afterReceiving,
  afterSending,
  emptyMemory,
  type Memory,
  type SeenStep,
  seenStep,
  sendsToPeers,
} from "./warning-memory.ts";

const MEANINGS: Readonly<Record<WarningName, string>> = {
  ReadHasQuorum: "a leader answers a read only after it has heard of half of the voters since the read began",
  KeepsEntries: "a follower drops entries only for a conflict with a leader's log",
  VotersFollowLog: "equal logs and commit indexes give equal voters",
  CommitsSendersEntry: "a follower commits only an entry that the sender of the message has",
  MatchFromOwnTerm: "an answer from an older term raises no match index",
  ElectedByMajority: "a new leader has heard from a majority of its voters, whose logs were not newer",
  OneChange: "a leader has at most one uncommitted change of the voters",
  VotesOnRequest: "a node gives its vote only to itself, or to the candidate whose message it handles",
  KeepsCandidacy:
    "a restart does not undo both the term and the entries with which a node has asked for votes",
  VotersAreRecent: "a candidate is at most one change of the voters behind its own log",
};

/** Returns the text of a warning, or null. The words before a colon become part of the name of a finding. */
type Rule = (step: SeenStep, memory: Memory, plan: Plan) => string | null;

const RULES: Readonly<Record<WarningName, Rule>> = {
  ReadHasQuorum: readWithoutQuorum,
  KeepsEntries: droppedEntries,
  VotersFollowLog: otherVoters,
  CommitsSendersEntry: foreignCommit,
  MatchFromOwnTerm: oldMatch,
  ElectedByMajority: minorityElection,
  OneChange: secondChange,
  VotesOnRequest: unrequestedVote,
  KeepsCandidacy: lostCandidacy,
  VotersAreRecent: outdatedVoters,
};

export function declareWarnings({ plan, cluster }: System): void {
  const names = WARNINGS.filter(plan.checks);
  if (names.length === 0) return;
  cluster.watch({
    rules: Object.fromEntries(names.map((name) => [name, MEANINGS[name]])),
    memory: emptyMemory(plan),
    step(old: Memory, watched: SeenStep["watched"], warn) {
      const step = seenStep(watched, old);
      const memory = afterReceiving(old, step, plan);
      for (const name of names) {
        const text = RULES[name](step, memory, plan);
        if (text !== null) warn(name, text);
      }
      return withChange(withConfiguration(afterSending(memory, step), step, plan), step, plan);
    },
  });
}

/** Converts a position in a view's log, counted from 1, to the library's index. */
const indexOf = (position: number, { hello }: Plan): number => position + (hello.firstIndex ?? 1) - 1;

/** Half of the voters are enough, because they overlap every majority. */
function readWithoutQuorum(step: SeenStep, memory: Memory, plan: Plan): string | null {
  const { node, before, after, outputs, received } = step.watched;
  for (const output of step.hasRestarted ? [] : outputs) {
    const read = "read" in output ? memory.reads.get(output.read) : undefined;
    if (!("read" in output) || read?.node !== node.number) continue;
    const hasHeardOf = (j: number): boolean => step.own(memory).heard.get(j - 1, 0) >= read.count;
    const voters = votersIn(before, plan);
    const configurations = [read.voters, voters, votersIn(after, plan)];
    if (configurations.some((all) => 2 * all.count(hasHeardOf) >= all.size)) continue;
    const reason = (): string => {
      if (!voters.includes(node.number)) return "leader is no voter";
      if (received === null) return "no message";
      if (!voters.includes(received.from.number)) return "answer of a non-voter";
      return hasHeardOf(received.from.number) ? "too few answers" : "answer from before the read";
    };
    return `${reason()}: ${node.name} answers read ${output.read}; since the read began, it has heard of ${voters.count(hasHeardOf)} of ${voters.size} voters`;
  }
  return null;
}

/**
 * A restart may lose the entries that the node has not acknowledged, such as those that it made as a leader. An answer to the
 * message that brought new entries acknowledges the whole log.
 */
function droppedEntries(step: SeenStep, memory: Memory, plan: Plan): string | null {
  const { node, before, after, outputs } = step.watched;
  const { kept, sender } = step;
  const owed = step.hasRestarted ? step.own(memory).acknowledged : leads(before) ? 0 : before.log.size;
  if (kept >= Math.min(owed, before.log.size) || kept < after.log.size) return null;
  const first = before.log.get(kept)!;
  // The sender may have made the entry after it sent the message.
  if (sender !== null && first.term < sender.term && !is(sender.log?.get(kept), first)) return null;
  const isCrash = step.hasRestarted && step.watched.input !== "restart";
  const hasInstalled = outputs.some((one) => "installed" in one);
  const how = isCrash ? `crash in ${step.name}: ` : hasInstalled ? "snapshot: " : "";
  return `${how}${node.name} drops entries ${indexOf(kept + 1, plan)} to ${indexOf(before.log.size, plan)} without a conflict, at ${step.name}`;
}

/** By LogMatching, the last term and the length identify a log. */
const keyOf = (log: RaftView["log"], applied: number): string => `${log.last()?.term} ${log.size} ${applied}`;

const appliedIn = ({ appliedCount, commit }: RaftView): number => appliedCount ?? commit;

/** Returns null if the step cannot break VotersFollowLog. */
function configurationKey({ watched: { before, after }, kept }: SeenStep, plan: Plan): string | null {
  const { log } = after;
  const hasSameLog = kept === log.size && kept === before.log.size;
  if (
    hasSameLog &&
    appliedIn(after) === appliedIn(before) &&
    is(votersIn(before, plan), votersIn(after, plan))
  )
    return null;
  return log.isEmpty() || votersIn(after, plan).isEmpty() ? null : keyOf(log, appliedIn(after));
}

/** Libraries differ in when a node counts itself, so the two nodes themselves are not compared. */
function otherVoters(step: SeenStep, memory: Memory, plan: Plan): string | null {
  const { node, after } = step.watched;
  const key = configurationKey(step, plan);
  const first = key === null ? undefined : memory.configurations.get(key);
  if (first === undefined) return null;
  const voters = votersIn(after, plan);
  const isDisputed = (j: number): boolean =>
    j !== node.number && j !== first.node && voters.includes(j) !== first.voters.includes(j);
  if (!voters.concat(first.voters).some(isDisputed)) return null;
  const when = step.hasRestarted ? "after a restart" : "while running";
  return `${when}: ${node.name} has the voters ${voters.join(", ")}, but n${first.node} had ${first.voters.join(", ")} with the same log and commit index`;
}

function withConfiguration(memory: Memory, step: SeenStep, plan: Plan): Memory {
  const key = configurationKey(step, plan);
  if (key === null || memory.configurations.has(key)) return memory;
  const { node, after } = step.watched;
  const first = value({ node: node.number, voters: votersIn(after, plan) });
  return changed(memory, { configurations: memory.configurations.set(key, first) });
}

function foreignCommit({ watched, sender, hasRestarted }: SeenStep, _: Memory, plan: Plan): string | null {
  const { node, before, after, received } = watched;
  if (received === null || sender?.log == null || hasRestarted || leads(before) || leads(after)) return null;
  const at = after.commit - 1;
  if (after.commit <= before.commit || is(after.log.get(at), sender.log.get(at))) return null;
  return `${node.name} commits its entry ${indexOf(after.commit, plan)}, which the sender ${received.from.name} did not have`;
}

function oldMatch(
  { watched: { node, before, after, received }, sender }: SeenStep,
  _: Memory,
  plan: Plan,
): string | null {
  if (received === null || sender === null || sender.term >= after.term || !staysLeader(before, after))
    return null;
  const matchIn = (view: RaftView): number => view.match?.get(received.from.number - 1) ?? 0;
  if (matchIn(after) <= matchIn(before)) return null;
  return `${node.name} raises its match index for ${received.from.name} to ${indexOf(matchIn(after), plan)} in term ${after.term}, for a message from term ${sender.term}`;
}

/** A restart can undo an unsynced change of the voters and elect a single voter, so the voters after the step count too. */
function minorityElection(step: SeenStep, memory: Memory, plan: Plan): string | null {
  const { node, before, after } = step.watched;
  if (!leads(after) || staysLeader(before, after)) return null;
  const supports = (j: number): boolean =>
    j === node.number || step.own(memory).supportedIn.get(j - 1) === after.term;
  const isMajority = (voters: List<number>): boolean => 2 * voters.count(supports) > voters.size;
  const voters = votersIn(before, plan);
  if (isMajority(voters) || isMajority(votersIn(after, plan))) return null;
  const who = voters.includes(node.number) ? node.name : `the non-voter ${node.name}`;
  return `${who} leads term ${after.term} with the support of ${voters.count(supports)} of ${voters.size} voters`;
}

/** A library that changes its voters only at a commit never meets this test. */
function beginsChange({ watched: { before, after, received } }: SeenStep, plan: Plan): boolean {
  return (
    received === null &&
    staysLeader(before, after) &&
    after.log.size > before.log.size &&
    votersIn(after, plan).size !== votersIn(before, plan).size
  );
}

function secondChange(step: SeenStep, { changes }: Memory, plan: Plan): string | null {
  const { node, before, after } = step.watched;
  if (!beginsChange(step, plan) || changes.get(after.term, 0) <= before.commit) return null;
  return `second change: ${node.name} changes its voters in entry ${indexOf(after.log.size, plan)}, but the change in entry ${indexOf(changes.get(after.term, 0), plan)} is not committed`;
}

function withChange(memory: Memory, step: SeenStep, plan: Plan): Memory {
  if (!beginsChange(step, plan)) return memory;
  const { term, log } = step.watched.after;
  return changed(memory, { changes: memory.changes.set(term, log.size) });
}

/** A restart may return to the vote of an earlier term, if the later term was not yet synced. */
function unrequestedVote({ watched: { node, before, after, received }, sender }: SeenStep): string | null {
  const { term, storedVote: vote } = after;
  if (!vote || term < before.term || (term === before.term && vote === before.storedVote)) return null;
  const mayBeRequest = sender === null || sender.log === null || sender.term >= term;
  if (vote === node.number || (vote === received?.from.number && mayBeRequest)) return null;
  return `vote without a request: ${node.name} has given its vote of term ${term} to n${vote}`;
}

/** The node can then ask again in the same term, and count the votes that were given for its longer log. */
function lostCandidacy(step: SeenStep, memory: Memory, plan: Plan): string | null {
  const { node, after } = step.watched;
  const { candidacy } = step.own(memory);
  if (!step.hasRestarted || candidacy === null) return null;
  if (after.term >= candidacy.term || after.log.size >= candidacy.length) return null;
  return `term and entries lost: ${node.name} has asked for votes in term ${candidacy.term} with entry ${indexOf(candidacy.length, plan)}, but restarts in term ${after.term} without that entry`;
}

/**
 * If a change of the voters takes effect at its commit, a candidate may be one change behind. Two changes can separate the
 * majorities. Libraries differ in when a node counts itself, so the difference must include a third node.
 */
function outdatedVoters(step: SeenStep, { configurations }: Memory, plan: Plan): string | null {
  const { node, before, input } = step.watched;
  const campaigns = input === "timeout" && sendsToPeers(step);
  const other = campaigns ? configurations.get(keyOf(before.log, before.log.size)) : undefined;
  if (other === undefined) return null;
  const voters = votersIn(before, plan);
  const disputed = voters.concat(other.voters).filter((j) => voters.includes(j) !== other.voters.includes(j));
  if (disputed.size < 2 || disputed.every((j) => j === node.number || j === other.node)) return null;
  return `${node.name} campaigns among the voters ${voters.join(", ")}, but n${other.node} has committed the same log with the voters ${other.voters.join(", ")}`;
}
