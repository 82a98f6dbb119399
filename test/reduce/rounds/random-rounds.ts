/** Random protocols that declare rounds. About half of them break a condition of `m.rounds`, often in a subtle way. */
import { Record } from "immutable";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import { modelOf } from "../../support/engine.ts";
import { Dice } from "../../support/written/dice.ts";

type Node = ModelValue<"node">;
type Message = { type: string; from: Node; to: Node; term: number; n: number };

const Server = Record({ term: 0, data: 0, votes: 0 });
type Server = ReturnType<typeof Server>;

function declare(m: Model, dice: Dice): void {
  const breaks = (): boolean => dice.chance(1, 10);
  const size = dice.one([2, 2, 3]);
  const nodes = m.scalarset("node", size);
  const server = m.perNode("server", nodes, Server(), { persistent: breaks() ? ["data"] : ["term", "data"] });
  const net = m.network<Message>("net", nodes, { kind: "bag" });
  const starts = m.budget("starts", 5 - size);
  const ticks = m.budget("ticks", dice.below(2));
  const faults = dice.one([{}, {}, {}, { loss: 1 }, { duplication: 1 }, { restart: 1 }]);
  m.faults(nodes, faults);
  const keepsLast = breaks();
  const best = m.history("best", 0, (old, n: number) => (keepsLast ? n : Math.max(old, n)));
  const [keepsVotes, takesStale, answersEarly, countsStale, forgetsData] = Array.from({ length: 5 }, breaks);
  const [a, b] = [dice.below(3), dice.below(3)];
  const adopted = (me: Server, term: number): Server =>
    term > me.term ? me.merge({ term, ...(keepsVotes ? {} : { votes: 0 }) }) : me;
  const ask = (s: State, from: Node, { term, data }: Server): State =>
    s.send(
      net,
      nodes.others(from).map((to) => ({ type: "Ask", from, to, term, n: data })),
    );

  m.action("Start", { i: nodes }, (s, { i }) => {
    const me = adopted(s.get(server, i), s.get(server, i).term + 1);
    return ask(s.spend(starts).set(server, i, me), i, me);
  });
  const resends = size === 2 && dice.chance(1, 2);
  m.action("Tick", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i).update("data", (data) => (data + 1) % 3);
    const next = s.spend(ticks).set(server, i, me);
    return resends ? ask(next, i, me) : next;
  });
  m.receive("Answer", net, "Ask", (s, { from, to, term, n }) => {
    const before = s.get(server, to);
    if (term < before.term) return takesStale && n === a ? s.set(server, to, before.set("data", b)) : s;
    const me = adopted(before, term).set("data", (before.data + n + a) % 3);
    const reply = {
      type: "Vote",
      from: to,
      to: from,
      term: answersEarly ? before.term : term,
      n: before.data,
    };
    return s.set(server, to, me).send(net, reply);
  });
  m.receive("Count", net, "Vote", (s, { to, term, n }) => {
    const me = s.get(server, to);
    if (countsStale ? term > me.term : term !== me.term) return s;
    const next = s.set(server, to, me.set("votes", Math.min(2, me.votes + 1)));
    return me.votes === b % 2 ? next.record(best, n + term) : next;
  });
  if (!takesStale && !countsStale && !("restart" in faults) && dice.chance(1, 2))
    m.ignore(net, server, (me, { term }) => term < me.term);

  m.rounds(server, net, {
    of: (me) => me.term,
    ofMessage: ({ term }) => term,
    ...(dice.chance(3, 4) && { forget: (me: Server) => me.merge(forgetsData ? { data: 0 } : { votes: 0 }) }),
  });
  const read = breaks() ? "votes" : forgetsData ? "term" : "data";
  m.invariant("Low", (s) => s.get(best) < 3 || nodes.count((i) => s.get(server, i)[read] === a) < 2);
  m.stepProperty("Slow", { i: nodes }, (s, t, { i }) => t.get(server, i)[read] <= s.get(server, i)[read] + 1);
}

export function randomRounds(seed: number): Model {
  return modelOf((m) => declare(m, new Dice(seed)));
}
