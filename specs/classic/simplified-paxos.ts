/**
 * Simplified Paxos: the classic half of a simplified Fast Paxos, with one decision that learners share.
 *
 * Source: Paxos by Lim Ngian Xin Terry and Gaurav Gandhi in tlaplus/Examples (SimplifiedFastPaxos), after
 * Lamport, "Fast Paxos", Distributed Computing 19(2), 2006, and Zhao, "Fast Paxos made easy", 2015; the
 * counts are those of its configuration Paxos.
 * Abstracted away: coordinators (any process may act for any ballot), learners (one shared decision), clients.
 * Network: a set of all messages ever sent, which any process may read, so messages may be late, repeated, reordered or
 * never read. The spec groups messages by type, and groups the replicas' messages by sender too. A ballot has at most
 * one P2a message, and a replica sends at most one P1b and one P2b message in a ballot.
 * Bounds: ballots 1 to maxBallot. Ballot 0 is never prepared, and means "no ballot yet".
 *
 * ConsistentDecision: once made, the decision never changes.
 * VotesAreProposed: a replica accepts only the value that was proposed in that ballot. This implies nontriviality: only
 * proposed values are decided.
 */
import { defineSpec, integer, type ModelValue, type Value, value } from "dscheck";
import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";

type Replica = ModelValue<"replica">;
type Proposal = ModelValue<"value">;

/** The last proposal that a replica accepted (maxVBallot, maxValue). */
type Vote = Value<{ readonly ballot: number; readonly value: Proposal }>;

export default defineSpec({
  name: "simplified-paxos",
  summary: "single-decree Paxos with one shared decision",
  source: "Lamport: Fast Paxos, Distributed Computing 19(2), 2006 (SimplifiedFastPaxos/Paxos)",
  parameters: {
    nodes: integer({ default: 4, min: 1, max: 7, meaning: "replicas" }),
    values: integer({ default: 3, min: 1, max: 5, meaning: "number of values that can be proposed" }),
    maxBallot: integer({ default: 2, min: 1, max: 6, meaning: "the highest ballot" }),
  },
  model(m, p) {
    const replicas = m.scalarset("replica", p.nodes);
    const values = m.scalarset("value", p.values);
    const ballots = Array.from({ length: p.maxBallot }, (_, at) => at + 1);
    const quorums = replicas.subsets(replicas.majority);

    const decision = m.cell<Proposal | null>("decision", null);
    // The highest ballot that each replica takes part in, and the last proposal that it accepted.
    const maxBallot = m.perNode<Replica, number>("maxBallot", replicas, 0);
    const lastVote = m.perNode<Replica, Vote | null>("lastVote", replicas, null);
    // The messages sent so far, one variable per type. For each replica, `sentP1b` maps a ballot to the last vote that
    // the replica reported in that ballot.
    const sentP1a = m.cell("sentP1a", ImmutableSet<number>());
    const sentP1b = m.perNode("sentP1b", replicas, ImmutableMap<number, Vote | null>());
    const sentP2a = m.cell("sentP2a", ImmutableMap<number, Proposal>());
    const sentP2b = m.perNode("sentP2b", replicas, ImmutableMap<number, Proposal>());

    // A coordinator asks for promises in ballot b. It may do so repeatedly.
    m.action("Prepare", { b: ballots }, (s, { b }) => s.update(sentP1a, (sent) => sent.add(b)));

    // Replica a promises to ignore ballots below b, and reports the last proposal that it accepted.
    m.action("Promise", { a: replicas, b: ballots }, (s, { a, b }) => {
      if (b <= s.get(maxBallot, a) || !s.get(sentP1a).has(b)) return;
      const vote = s.get(lastVote, a);
      return s.set(maxBallot, a, b).update(sentP1b, a, (sent) => sent.set(b, vote));
    });

    // The coordinator of ballot b proposes v, if quorum q reported no vote or its highest-ballot vote is for v.
    m.action("Accept", { b: ballots, q: quorums, v: values }, (s, { b, q, v }) => {
      if (s.get(sentP2a).has(b) || !q.every((a) => s.get(sentP1b, a).has(b))) return;
      const votes = q.map((a) => s.get(sentP1b, a).get(b) ?? null).filter((vote) => vote !== null);
      const isOlder = (vote: Vote): boolean => votes.some((other) => other.ballot > vote.ballot);
      if (!votes.every((vote) => vote.value === v || isOlder(vote))) return;
      return s.update(sentP2a, (sent) => sent.set(b, v));
    });

    // Replica a accepts the proposal of ballot b, unless it promised a higher ballot; it may accept again.
    m.action("Accepted", { a: replicas, b: ballots }, (s, { a, b }) => {
      if (b < s.get(maxBallot, a)) return;
      const proposal = s.get(sentP2a).get(b);
      if (proposal === undefined) return;
      return s
        .set(maxBallot, a, b)
        .set(lastVote, a, value({ ballot: b, value: proposal }))
        .update(sentP2b, a, (sent) => sent.set(b, proposal));
    });

    // A learner has P2b messages for ballot b from every member of quorum q, and decides the value in one of them.
    m.action("Decide", { b: ballots, q: quorums }, (s, { b, q }) => {
      const accepted = q.map((a) => s.get(sentP2b, a).get(b) ?? null);
      return accepted.has(null) ? null : accepted.map((proposal) => s.set(decision, proposal));
    });

    m.stepProperty(
      "ConsistentDecision",
      (before, after) => before.get(decision) === null || before.get(decision) === after.get(decision),
      { meaning: "once made, the decision never changes" },
    );

    m.invariant(
      "VotesAreProposed",
      { a: replicas },
      (s, { a }) => s.get(sentP2b, a).every((v, b) => s.get(sentP2a).get(b) === v),
      {
        premise: (s, { a }) => s.get(sentP2b, a).size > 0,
        meaning: "in each ballot, a replica accepts only the value proposed in that ballot",
      },
    );

    m.reachable("Decided", (s) => s.get(decision) !== null, { meaning: "a value can be decided" });

    m.final("HasDecision", (s) => s.get(decision) !== null);

    m.limit("values", p.values);
    m.limit("maxBallot", p.maxBallot);
    m.simplifies({
      "acceptors only": "There are no clients, and any process may act for any ballot.",
      "shared decision": "All learners share one decision.",
    });
  },
});
