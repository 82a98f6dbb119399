/**
 * Celo's Istanbul BFT: a quorum of 2f + 1 validators is too small unless there are exactly 3f + 1 validators.
 *
 * Source: celo-org/celo-blockchain issue #253, and consensus/istanbul/core before pull request #367. That pull request
 * raises the quorum to two thirds of the validators, rounded up. Two quorums then share an honest validator.
 *
 * The spec has one round for one block height, without locks or round changes. Its proposer is Byzantine, and may send
 * each validator a different block. The f Byzantine validators have no state. They count towards every quorum, so a
 * trace does not show their votes. A message that was sent may arrive at any later time, or never.
 *
 * Agreement says that no two honest validators add different blocks to their chains.
 */
import { byzantineQuorum, defineSpec, flag, integer, type ModelValue } from "dscheck";
import { Record } from "immutable";

const Validator = Record(
  { proposal: null as ModelValue<"block"> | null, sentCommit: false, isFinal: false },
  "Validator",
);

export default defineSpec({
  name: "celo-quorum",
  summary: "Celo: with five validators, two quorums of 2f + 1 share only a Byzantine validator",
  source: "celo-org/celo-blockchain issue #253, pull request #367",
  parameters: {
    nodes: integer({ default: 5, min: 2, max: 10, meaning: "validators, honest and Byzantine" }),
    twoThirds: flag({ default: false, meaning: "the repair: a quorum is two thirds of the validators" }),
  },
  model(m, p) {
    const f = Math.ceil(p.nodes / 3) - 1;
    const honest = m.scalarset("validator", p.nodes - f);
    const blocks = m.scalarset("block", 2);
    const validator = m.perNode("validator", honest, Validator());
    const isQuorum = byzantineQuorum(honest, f, p.twoThirds ? Math.ceil((2 * p.nodes) / 3) : 2 * f + 1);

    // Validator i accepts the first proposal that it receives, and broadcasts PREPARE for it.
    m.action("Prepare", { i: honest, block: blocks }, (s, { i, block }) => {
      const me = s.get(validator, i);
      return me.proposal === null && s.set(validator, i, me.set("proposal", block));
    });

    // Validator i has a quorum of PREPARE messages for its proposal, and broadcasts COMMIT.
    m.action("Commit", { i: honest }, (s, { i }) => {
      const me = s.get(validator, i);
      if (me.proposal === null || me.sentCommit || me.isFinal) return;
      const isPrepared = isQuorum((j) => s.get(validator, j).proposal === me.proposal);
      return isPrepared && s.set(validator, i, me.set("sentCommit", true));
    });

    // Validator i has a quorum of COMMIT messages for its proposal, and adds the block to its chain.
    m.action("Finalize", { i: honest }, (s, { i }) => {
      const me = s.get(validator, i);
      if (me.proposal === null || me.isFinal) return;
      const isCommitted = isQuorum((j) => {
        const other = s.get(validator, j);
        return other.sentCommit && other.proposal === me.proposal;
      });
      return isCommitted && s.set(validator, i, me.set("isFinal", true));
    });

    m.invariant(
      "Agreement",
      { i: honest, j: honest },
      (s, { i, j }) => {
        const [one, other] = [s.get(validator, i), s.get(validator, j)];
        return !one.isFinal || !other.isFinal || one.proposal === other.proposal;
      },
      { meaning: "no two honest validators add different blocks at the same height" },
    );
    m.reachable("AllFinalize", (s) => honest.every((i) => s.get(validator, i).isFinal), {
      meaning: "all honest validators add the block",
    });
    // A round that ends without a block is followed by a round change, which the spec omits.
    m.final("RoundOver", (s) => honest.every((i) => s.get(validator, i).proposal !== null));

    m.simplifies({
      "one round": "There is one round for one block, without locks or round changes.",
    });
  },
});
