/**
 * Watched protocols whose nodes mostly act alone. The actions read cells and budgets, spend, open rounds, or write
 * without reading. Even seeds declare rounds; of the others, half have no network.
 */
import type { Model } from "../../../src/spec/model/model.ts";
import type { State, StateView } from "../../../src/spec/state/state.ts";
import { modelOf } from "../../support/engine.ts";
import { chooser, type Message, type Node, Server, type Watch } from "./watch.ts";

const TERM_MAX = 2;

function declareState(m: Model, seed: number) {
  const choose = chooser(seed);
  const nodes = m.scalarset("node", choose("size", 4) === 0 ? 3 : 2);
  return {
    seed,
    choose,
    nodes,
    hasRounds: seed % 2 === 0,
    server: m.perNode("server", nodes, Server()),
    mode: m.cell<number>("mode", 0),
    coins: m.budget("coins", 1 + choose("coins", 3)),
    sends: m.budget("sends", 1),
  };
}

type Declared = ReturnType<typeof declareState>;
type Act = (s: State, i: Node) => State | false;

const inTerm = (me: Server, term: number): Server => (term > me.term ? me.merge({ term, scratch: 0 }) : me);

function actOf(m: Model, { seed, nodes, server, mode, coins, hasRounds }: Declared, name: string): Act {
  const choose = chooser(seed, name);
  const edit = (me: Server, given: number): Server => {
    const react = chooser(seed, name, given, me.data, me.scratch, choose("timed", 2) === 0 && me.term);
    return me.merge([{}, { data: react("data", 3) }, { scratch: 1 - me.scratch }][react("edit", 3)]);
  };
  const change = m.change(server, edit);
  const editing = (s: State, i: Node, given = 0): State => s.update(server, i, (me) => edit(me, given));
  const alone: Act[] = [
    editing,
    (s, i) => s.apply(change, i, 0),
    (s, i) => editing(s.spend(coins, 1 + choose("price", 2)), i),
    (s, i) => editing(s.spend(coins), i),
    (s, i) => {
      const me = s.get(server, i);
      return me.term < TERM_MAX && me.data !== 1 && s.set(server, i, inTerm(me, me.term + 1));
    },
  ];
  const shared: Act[] = [
    (s, i) => s.get(mode) === 1 && editing(s, i),
    (s, i) => s.apply(change, i, s.get(mode)),
    (s, i) => s.get(server, i).data === 0 && editing(s, i, s.get(mode)),
    (s, i) => s.get(server, i).scratch === 1 && s.set(mode, 1),
    (s, i) => s.left(coins) === 0 && editing(s, i),
    (s, i) => s.applyEach(change, nodes.others(i), s.get(server, i).data),
    (s, i) =>
      editing(
        s,
        i,
        nodes.count((j) => s.get(server, j).data === 0),
      ),
  ];
  const all = hasRounds ? alone : [...alone, ...shared];
  return all[choose("act", all.length)];
}

function declareMessages(m: Model, { seed, nodes, server, sends, hasRounds }: Declared): void {
  const net = m.network<Message>("net", nodes, { kind: "bag" });
  m.action("Start", { i: nodes }, (s, { i }) => {
    const me = inTerm(s.get(server, i), s.get(server, i).term + 1);
    const messages = nodes.others(i).map((to) => ({ type: "Ask", from: i, to, term: me.term, n: me.data }));
    return me.term <= TERM_MAX && s.spend(sends).set(server, i, me).send(net, messages);
  });
  m.receive("Hear", net, (s, { to, term, n }) => {
    const me = inTerm(s.get(server, to), term);
    return term < me.term ? s : s.set(server, to, me.set("data", chooser(seed, n, me.scratch)("heard", 3)));
  });
  if (!hasRounds) return;
  m.rounds(server, net, {
    of: (me) => me.term,
    ofMessage: ({ term }) => term,
    // No behaviour has this value, so a step of a forgotten record would show.
    forget: (me) => me.set("scratch", 7),
  });
}

function declareProperties(
  m: Model,
  { choose, nodes, server, mode, coins, hasRounds }: Declared,
  watch: Watch,
): void {
  const textOf = (s: StateView, i: Node): string => {
    const me = s.get(server, i);
    return `${me.term}${me.data}${hasRounds ? "" : me.scratch}`;
  };
  const seesCoins = choose("sees coins", 5) === 0;
  m.invariant("State", (s) => {
    const records = [...nodes].map((i) => textOf(s, i)).sort();
    return watch("State", `${records} ${s.get(mode)} ${seesCoins && s.left(coins)}`);
  });
  m.stepProperty("Step", { i: nodes }, (s, t, { i }) => {
    const [before, after] = [textOf(s, i), textOf(t, i)];
    return before === after || watch("Step", `${before} ${after}`);
  });
  if (!hasRounds && choose("constraint", 4) === 0)
    m.constraint("Few", (s) => nodes.count((i) => s.get(server, i).scratch === 1) < 2);
}

export function withActions(seed: number, watch: Watch): Model {
  return modelOf((m) => {
    const declared = declareState(m, seed);
    for (const name of ["A", "B", "C"]) {
      const count = 1 + declared.choose(`outcomes of ${name}`, 2);
      const acts = Array.from({ length: count }, (_, at) => actOf(m, declared, `${name}${at}`));
      m.action(name, { i: declared.nodes }, (s, { i }) => acts.map((act) => act(s, i)));
    }
    if (seed % 4 !== 1) declareMessages(m, declared);
    declareProperties(m, declared, watch);
  });
}
