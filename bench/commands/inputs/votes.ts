/**
 * Tendermint with one Set of votes. With `bug`, a validator keeps its lock only in memory, so a restart unlocks it
 * (tendermint/tendermint, issue 44).
 *
 * One height, and no Byzantine validator. A validator remembers what it has signed, so it never signs twice in a step.
 * Gossip delivers any vote at any time, so a validator reads the votes from one shared set.
 */
import {
  defineSpec,
  faultBudget,
  flag,
  integer,
  type OrderedId,
  type StateView,
  type Value,
  value,
} from "dscheck";
import { Map, Record, Set } from "immutable";

type Node = OrderedId<"validator">;
type Block = string | null;
type Vote = Value<{ type: "prevote" | "precommit"; from: Node; round: number; block: Block }>;

const Validator = Record(
  {
    round: 1,
    step: "propose" as "propose" | "prevoted" | "precommitted",
    locked: null as Block,
    committed: null as Block,
  },
  "Validator",
);

export default defineSpec({
  name: "votes",
  parameters: {
    nodes: integer({ default: 4, min: 4, max: 7, meaning: "validators" }),
    maxRound: integer({ default: 2, min: 1, max: 5, meaning: "the highest round" }),
    restart: faultBudget({ default: 1, meaning: "restarts" }),
    bug: flag({ default: true, meaning: "the lock is not stored on disk" }),
  },
  model(m, p) {
    const nodes = m.orderedIds("validator", p.nodes);
    const validator = m.perNode("validator", nodes, Validator(), {
      persistent: p.bug ? ["round", "step", "committed"] : ["round", "step", "committed", "locked"],
    });
    const proposals = m.cell("proposals", Map<number, string>());
    const votes = m.cell("votes", Set<Vote>());
    const maxRound = m.bound("maxRound", p.maxRound);
    m.faults(nodes, { restart: p.restart });

    const quorum = Math.floor((2 * p.nodes) / 3) + 1;
    const count = (s: StateView, type: Vote["type"], round: number, block: Block) =>
      nodes.count((from) => s.get(votes).has(value({ type, from, round, block })));
    const countAny = (s: StateView, type: Vote["type"], round: number) =>
      s.get(votes).count((vote) => vote.type === type && vote.round === round);

    m.action("Propose", { i: nodes }, (s, { i }) => {
      const { round, step, locked, committed } = s.get(validator, i);
      if (committed !== null || step !== "propose" || nodes.members[(round - 1) % nodes.size] !== i) return;
      return (
        !s.get(proposals).has(round) &&
        s.update(proposals, (all) => all.set(round, locked ?? `block${round}`))
      );
    });

    // A locked validator prevotes its block. Another one prevotes the proposal, or nil after a timeout.
    m.action("Prevote", { i: nodes, timesOut: [false, true] }, (s, { i, timesOut }) => {
      const me = s.get(validator, i);
      const proposal = s.get(proposals).get(me.round);
      if (me.committed !== null || me.step !== "propose" || (!timesOut && proposal === undefined)) return;
      const block = me.locked ?? (timesOut ? null : proposal!);
      const vote: Vote = value({ type: "prevote", from: i, round: me.round, block });
      return s.set(validator, i, me.set("step", "prevoted")).update(votes, (all) => all.add(vote));
    });

    // A quorum for a block locks it, and a quorum for nil unlocks. After a timeout, the lock stays.
    m.action("Precommit", { i: nodes }, (s, { i }) => {
      const me = s.get(validator, i);
      if (me.committed !== null || me.step !== "prevoted" || countAny(s, "prevote", me.round) < quorum)
        return;
      const precommit = (block: Block, locked: Block) =>
        s
          .set(validator, i, me.merge({ step: "precommitted", locked }))
          .update(votes, (all) => all.add(value({ type: "precommit", from: i, round: me.round, block })));
      const blocks: Block[] = [null, ...s.get(proposals).toSet()];
      const seen = blocks.filter((block) => count(s, "prevote", me.round, block) >= quorum);
      return [precommit(null, me.locked), ...seen.map((block) => precommit(block, block))];
    });

    m.action("Commit", { i: nodes, round: proposals }, (s, { i, round }) => {
      const me = s.get(validator, i);
      const block = s.get(proposals).get(round)!;
      return (
        me.committed === null &&
        count(s, "precommit", round, block) >= quorum &&
        s.set(validator, i, me.set("committed", block))
      );
    });

    m.action("NextRound", { i: nodes }, (s, { i }) => {
      const me = s.get(validator, i);
      if (me.committed !== null || me.step !== "precommitted" || countAny(s, "precommit", me.round) < quorum)
        return;
      return (
        s.within(maxRound, me.round + 1) &&
        s.set(validator, i, me.merge({ round: me.round + 1, step: "propose" }))
      );
    });

    m.invariant("Agreement", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(validator, i).committed, s.get(validator, j).committed];
      return a === null || b === null || a === b;
    });
    m.reachable("AllCommit", (s) => nodes.every((i) => s.get(validator, i).committed !== null));
    m.final("AllCommitted", (s) => nodes.every((i) => s.get(validator, i).committed !== null));
  },
});
