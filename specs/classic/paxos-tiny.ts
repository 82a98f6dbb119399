/**
 * PaxosTiny: single-decree Paxos, the smallest published model of it.
 *
 * Source: Lamport, "The Paxos algorithm, or how to win a Turing award", lectures 2019, and "Paxos made
 * simple", SIGACT News 32(4), 2001; the counts are those of MCPaxosTiny in tlaplus/Examples
 * (PaxosHowToWinATuringAward).
 * Abstracted away: leaders (any process may act for any ballot), learners, clients, crashes.
 * Network: a set of all messages ever sent, which any process may read, so messages may be late, repeated, reordered or
 * never read. The spec groups messages by type, and groups the acceptors' messages by sender too. A ballot has at most
 * one 2a message, and an acceptor sends at most one 1b and one 2b message in a ballot.
 * Bounds: ballots 0 to ballots - 1.
 *
 * Agreement: at most one value is chosen. A value is chosen once a majority has voted for it in one ballot.
 * VotesAreProposed: an acceptor votes only for the value that was proposed in that ballot, so no acceptor votes for two
 * values in one ballot.
 */
import { defineSpec, integer, type ModelValue, type Value, value } from "dscheck";
import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";

type Acceptor = ModelValue<"acceptor">;
type Proposal = ModelValue<"value">;

/** The last vote of an acceptor (maxVBal, maxVal). */
type Vote = Value<{ readonly ballot: number; readonly value: Proposal }>;

export default defineSpec({
  name: "paxos-tiny",
  summary: "single-decree Paxos; the network is the set of all messages ever sent",
  source: "Lamport: The Paxos algorithm, or how to win a Turing award, 2019 (MCPaxosTiny)",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 7, meaning: "acceptors" }),
    values: integer({ default: 2, min: 1, max: 5, meaning: "number of values that can be proposed" }),
    ballots: integer({ default: 2, min: 1, max: 6, meaning: "ballots" }),
  },
  model(m, p) {
    const acceptors = m.scalarset("acceptor", p.nodes);
    const values = m.scalarset("value", p.values);
    const ballots = Array.from({ length: p.ballots }, (_, ballot) => ballot);
    const quorums = acceptors.subsets(acceptors.majority);

    // The highest ballot an acceptor takes part in (-1: none), and its last vote.
    const maxBal = m.perNode<Acceptor, number>("maxBal", acceptors, -1);
    const lastVote = m.perNode<Acceptor, Vote | null>("lastVote", acceptors, null);
    // The messages sent so far, one variable per type. For each acceptor, `sent1b` maps a ballot to the last vote that
    // the acceptor reported in that ballot.
    const sent1a = m.cell("sent1a", ImmutableSet<number>());
    const sent1b = m.perNode("sent1b", acceptors, ImmutableMap<number, Vote | null>());
    const sent2a = m.cell("sent2a", ImmutableMap<number, Proposal>());
    const sent2b = m.perNode("sent2b", acceptors, ImmutableMap<number, Proposal>());

    // A leader starts ballot b. It may do so repeatedly.
    m.action("Phase1a", { b: ballots }, (s, { b }) => s.update(sent1a, (sent) => sent.add(b)));

    // Acceptor a joins ballot b, promises to ignore lower ones and reports its last vote.
    m.action("Phase1b", { a: acceptors, b: ballots }, (s, { a, b }) => {
      if (b <= s.get(maxBal, a) || !s.get(sent1a).has(b)) return;
      const vote = s.get(lastVote, a);
      return s.set(maxBal, a, b).update(sent1b, a, (sent) => sent.set(b, vote));
    });

    // The leader of ballot b proposes v, if quorum q reported no vote or its latest reported vote is for v. To match
    // TLC's count of generated states, each acceptor that reported this latest vote yields one successor.
    m.action("Phase2a", { b: ballots, q: quorums, v: values }, (s, { b, q, v }) => {
      if (s.get(sent2a).has(b) || !q.every((a) => s.get(sent1b, a).has(b))) return;
      const votes = q.map((a) => s.get(sent1b, a).get(b) ?? null).filter((vote) => vote !== null);
      const latest = votes.reduce((most, vote) => Math.max(most, vote.ballot), -1);
      const witnesses = votes.filter((vote) => vote.ballot === latest && vote.value === v);
      const proposed = s.update(sent2a, (sent) => sent.set(b, v));
      return votes.size === 0 ? proposed : witnesses.map(() => proposed);
    });

    // Acceptor a votes for the proposal of ballot b, unless it promised a higher ballot; it may vote again.
    m.action("Phase2b", { a: acceptors, b: ballots }, (s, { a, b }) => {
      if (b < s.get(maxBal, a)) return;
      const proposal = s.get(sent2a).get(b);
      if (proposal === undefined) return;
      return s
        .set(maxBal, a, b)
        .set(lastVote, a, value({ ballot: b, value: proposal }))
        .update(sent2b, a, (sent) => sent.set(b, proposal));
    });

    m.invariant(
      "Agreement",
      (s) => {
        const isChosen = (v: Proposal): boolean =>
          ballots.some((b) => acceptors.count((a) => s.get(sent2b, a).get(b) === v) >= acceptors.majority);
        return values.count(isChosen) <= 1;
      },
      { meaning: "at most one value is ever chosen, that is, gets a majority of the votes in one ballot" },
    );

    m.invariant(
      "VotesAreProposed",
      { a: acceptors },
      (s, { a }) => s.get(sent2b, a).every((v, b) => s.get(sent2a).get(b) === v),
      {
        premise: (s, { a }) => s.get(sent2b, a).size > 0,
        meaning: "in each ballot, an acceptor votes only for the value proposed in that ballot",
      },
    );

    m.reachable("Chosen", (s) => quorums.some((q) => q.every((a) => s.get(sent2b, a).has(0))), {
      meaning: "a value can be chosen in the first ballot",
    });

    m.final("AllVotedInLastBallot", (s) => acceptors.every((a) => s.get(sent2b, a).has(p.ballots - 1)));

    m.limit("values", p.values);
    m.limit("ballots", p.ballots);
    m.simplifies({
      "acceptors only": "There are no learners or clients, and any process may act for any ballot.",
      "no crashes": "No acceptor loses its state, unless --faults allows it.",
    });
  },
});
