/**
 * Tendermint: Byzantine fault-tolerant consensus on one block (one height).
 *
 * Source: Buchman, Kwon, Milosevic, "The latest gossip on BFT consensus" (2018), algorithm 1. The comments give its
 * line numbers. A *polka* is a quorum of prevotes for one value in one round.
 *
 * Faulty nodes have no state and take no step. They may have signed any vote, so they count towards every quorum, and
 * a trace does not show their votes. They cannot sign for an honest node. All nodes have the same voting power.
 *
 * Every proposer may be faulty, so a node may receive any proposal in any round. An honest proposer sends one of these
 * proposals. The spec therefore omits lines 14-19 and 42-43, with `validValue` and `validRound`, which only choose the
 * proposal. All values are valid.
 *
 * A vote that was sent may arrive at any later time, or never, and a timer may expire as soon as it has started. An
 * honest node votes once in each step of a round, so the state has only the number of votes, and not their senders.
 *
 * The number of rounds is bounded. Agreement says that no two honest nodes decide different values. It holds if fewer
 * than a third of the nodes are faulty. Termination depends on timing, and is not checked.
 *
 * With faulty=2, Agreement fails. Shortest trace: Prevote, Precommit, Decide, Prevote, Precommit, Decide.
 */
import {
  byzantineQuorum,
  choice,
  defineSpec,
  integer,
  type ModelValue,
  type State,
  type StateView,
} from "dscheck";
import { Map, Record } from "immutable";

type Node = ModelValue<"node">;
type Block = ModelValue<"value">;
type VoteType = "prevote" | "precommit";

// Lines 1-9. `null` is the paper's nil.
const Process = Record(
  {
    round: 0,
    step: "propose" as "propose" | VoteType,
    lockedValue: null as Block | null,
    lockedRound: -1,
    decision: null as Block | null,
  },
  "Process",
);
type Process = ReturnType<typeof Process>;

export default defineSpec({
  name: "tendermint",
  summary: "Tendermint: consensus on one block with Byzantine nodes, and seeded bugs",
  source: "Buchman, Kwon, Milosevic: The latest gossip on BFT consensus (2018), algorithm 1",
  parameters: {
    nodes: integer({ default: 4, min: 2, max: 10, meaning: "validators, honest and faulty" }),
    faulty: integer({ default: 1, max: 9, meaning: "Byzantine validators" }),
    rounds: integer({ default: 2, min: 1, max: 5, meaning: "rounds" }),
    bug: choice(
      [
        "none",
        "quorum-off-by-one",
        "lock-ignored",
        "polka-not-checked",
        "decide-on-prevotes",
        "old-polka-unlocks",
        "nil-precommit-unlocks",
      ],
      { default: "none", meaning: "a seeded bug; the last two need three rounds" },
    ),
  },
  assumptions: [{ holds: (p) => p.nodes - p.faulty >= 2, meaning: "agreement needs two honest nodes" }],
  model(m, p) {
    const honest = m.scalarset("node", p.nodes - p.faulty);
    const values = m.scalarset("value", 2);
    const rounds = Array.from({ length: p.rounds }, (_, round) => round);
    const maxRounds = m.bound("rounds", p.rounds);
    const node = m.perNode("node", honest, Process());
    // For each round, the number of honest votes for each value and for nil.
    const votes = {
      prevote: rounds.map((round) => m.cell(`prevotes${round}`, Map<Block | null, number>())),
      precommit: rounds.map((round) => m.cell(`precommits${round}`, Map<Block | null, number>())),
    };

    // The paper's 2f + 1 and f + 1 mean more than two thirds and more than one third of the nodes.
    const twoThirds = Math.floor((2 * p.nodes) / 3) + (p.bug === "quorum-off-by-one" ? 0 : 1);
    const isTwoThirds = byzantineQuorum(honest, p.faulty, twoThirds);
    const isOneThird = byzantineQuorum(honest, p.faulty, Math.floor(p.nodes / 3) + 1);

    const votesFor = (s: StateView, type: VoteType, round: number, v: Block): number =>
      s.get(votes[type][round]!).get(v, 0);
    const allVotes = (s: StateView, type: VoteType, round: number): number =>
      s.get(votes[type][round]!).reduce((sum, count) => sum + count, 0);
    const isAt = (me: Process, step: Process["step"]): boolean => me.decision === null && me.step === step;

    /** Node i broadcasts a vote, and enters the step of the same name. */
    const vote = (s: State, i: Node, type: VoteType, v: Block | null): State =>
      s
        .update(votes[type][s.get(node, i).round]!, (counts) => counts.set(v, counts.get(v, 0) + 1))
        .update(node, i, (me) => me.set("step", type));

    /** Lines 11-13. */
    const startRound = (s: State, i: Node, round: number): State =>
      s.update(node, i, (me) => me.merge({ round, step: "propose" }));

    // Lines 22-24: node i prevotes for a new proposal, unless it is locked on another value.
    m.action("Prevote", { i: honest, v: values }, (s, { i, v }) => {
      const me = s.get(node, i);
      const isFree = me.lockedRound === -1 || me.lockedValue === v || p.bug === "lock-ignored";
      return isAt(me, "propose") && isFree && vote(s, i, "prevote", v);
    });

    // Lines 28-30: node i prevotes for a value that had a polka in the earlier round vr, unless its lock is newer.
    m.action("PrevoteOnPolka", { i: honest, v: values, vr: rounds }, (s, { i, v, vr }) => {
      const me = s.get(node, i);
      if (!isAt(me, "propose") || vr >= me.round) return;
      const hadPolka = isTwoThirds(votesFor(s, "prevote", vr, v)) || p.bug === "polka-not-checked";
      const isFree = me.lockedRound <= vr || me.lockedValue === v || p.bug === "old-polka-unlocks";
      return hadPolka && isFree && vote(s, i, "prevote", v);
    });

    // Lines 26, 32 and 57-60: node i refuses the proposal, or gets none in time.
    m.action(
      "PrevoteNil",
      { i: honest },
      (s, { i }) => isAt(s.get(node, i), "propose") && vote(s, i, "prevote", null),
    );

    // Lines 36-41: node i sees a polka in its round. It locks the value, and precommits it.
    m.action("Precommit", { i: honest, v: values }, (s, { i, v }) => {
      const me = s.get(node, i);
      if (!isAt(me, "prevote") || !isTwoThirds(votesFor(s, "prevote", me.round, v))) return;
      return vote(s.set(node, i, me.merge({ lockedValue: v, lockedRound: me.round })), i, "precommit", v);
    });

    // Lines 34-35, 44-46 and 61-64: node i has a quorum of prevotes. They are all nil, or no polka comes in time.
    m.action("PrecommitNil", { i: honest }, (s, { i }) => {
      const me = s.get(node, i);
      if (!isAt(me, "prevote") || !isTwoThirds(allVotes(s, "prevote", me.round))) return;
      const next = p.bug === "nil-precommit-unlocks" ? me.merge({ lockedValue: null, lockedRound: -1 }) : me;
      return vote(s.set(node, i, next), i, "precommit", null);
    });

    // Lines 47-48 and 65-67: node i has a quorum of precommits, but does not decide in time.
    m.action("NextRound", { i: honest }, (s, { i }) => {
      const { round, decision } = s.get(node, i);
      if (decision !== null || !isTwoThirds(allVotes(s, "precommit", round))) return;
      return s.within(maxRounds, round + 2) && startRound(s, i, round + 1);
    });

    // Lines 49-53: node i decides a value with a quorum of precommits in any round, and leaves this height.
    m.action("Decide", { i: honest, v: values, round: rounds }, (s, { i, v, round }) => {
      const type = p.bug === "decide-on-prevotes" ? "prevote" : "precommit";
      if (s.get(node, i).decision !== null || !isTwoThirds(votesFor(s, type, round, v))) return;
      return s.set(node, i, Process({ decision: v }));
    });

    // Lines 55-56: node i joins a later round in which a third of the nodes have voted. Every voter has prevoted.
    m.action("SkipToRound", { i: honest, round: rounds }, (s, { i, round }) => {
      const me = s.get(node, i);
      if (me.decision !== null || round <= me.round) return;
      return isOneThird(allVotes(s, "prevote", round)) && startRound(s, i, round);
    });

    const hasDecided = (s: StateView, i: Node): boolean => s.get(node, i).decision !== null;
    const differ = (a: Block | null, b: Block | null): boolean => a !== null && b !== null && a !== b;

    m.invariant(
      "Agreement",
      { i: honest, j: honest },
      (s, { i, j }) => !differ(s.get(node, i).decision, s.get(node, j).decision),
      {
        premise: (s, { i, j }) => i !== j && hasDecided(s, i) && hasDecided(s, j),
        meaning: "no two honest nodes decide different values",
      },
    );

    m.reachable("AllDecide", (s) => honest.every((i) => hasDecided(s, i)), {
      meaning: "all honest nodes decide",
    });
    m.reachable(
      "DecidedAfterFailedRound",
      (s) =>
        honest.some((i) => hasDecided(s, i)) && values.every((v) => votesFor(s, "precommit", 0, v) === 0),
      { expected: p.rounds >= 2, meaning: "a node decides although round 0 has no precommit for a value" },
    );
    m.reachable(
      "LocksConflict",
      (s) =>
        honest.some((i) =>
          honest.some((j) => differ(s.get(node, i).lockedValue, s.get(node, j).lockedValue)),
        ),
      // The second polka needs a quorum that excludes the locked node.
      {
        expected: p.rounds >= 2 && p.nodes > twoThirds,
        meaning: "two honest nodes are locked on different values",
      },
    );
    m.reachable(
      "PolkaOverridesLock",
      (s) =>
        honest.some((i) => {
          const { round, lockedValue } = s.get(node, i);
          return values.some(
            (v) => differ(v, lockedValue) && votesFor(s, "prevote", round, v) === honest.size,
          );
        }),
      {
        expected: p.rounds >= 3 && p.nodes > twoThirds,
        meaning: "a locked node prevotes for another value",
      },
    );
    m.final("Decided", (s) => honest.every((i) => hasDecided(s, i)));

    m.simplifies({
      "one height": "The nodes decide one block.",
      "equal power": "All nodes have the same voting power.",
      "valid values": "All values are valid.",
      "vote counts": "The state has the number of votes, and not their senders.",
    });
  },
});
