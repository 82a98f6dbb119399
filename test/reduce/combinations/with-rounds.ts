/** Watched protocols that declare rounds. Half of them have one flaw, which breaks a condition only for rare values. */

import { Set } from "immutable";
import { assert } from "../../../src/index.ts";
import type { FaultBudgets } from "../../../src/spec/faults/add-faults.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State, StateView } from "../../../src/spec/state/state.ts";
import { modelOf } from "../../support/engine.ts";
import { Dice } from "../../support/written/dice.ts";
import {
  type Choose,
  chooser,
  edited,
  GLANCES,
  type Message,
  type Node,
  Server,
  type Watch,
} from "./watch.ts";

const FLAWS = [
  "keeps forgotten fields",
  "reads forgotten fields",
  "starts by forgotten fields",
  "sends ahead",
  "lowers its term",
  "stale write",
  "stale event",
  "stale change",
  "stale error",
  "early write",
  "early error",
  "early drop",
] as const;

/** The last one depends on the order of the events. */
const HISTORIES: readonly ((old: number, event: number) => number)[] = [
  (old) => old,
  (old, event) => old | (1 << event),
  (old, event) => Math.max(old, event),
  (old, event) => (old + event) % 5,
  (old, event) => old || event,
];

const FORGOTTEN = { scratch: 0, peer: null, heard: Set<Node>() };

function declareState(m: Model, seed: number) {
  const dice = new Dice(chooser(seed)("dice", 2 ** 24));
  const isPair = dice.chance(3, 4);
  const nodes = m.scalarset("node", isPair ? 2 : 3);
  const server = m.perNode("server", nodes, Server(), { persistent: ["term", "data"] });
  const net = m.network<Message>("net", nodes, { kind: "bag" });
  m.faults(nodes, isPair ? dice.one([{}, {}, { loss: 1 }, { duplication: 1 }, { restart: 1 }]) : {});
  const flaw = dice.chance(1, 2) ? dice.one(FLAWS) : null;
  const rarity = dice.one([2, 5, 12]);
  return {
    seed,
    dice,
    nodes,
    server,
    net,
    flaw,
    typeCount: isPair ? 3 : 2,
    starts: m.budget("starts", 2),
    extra: m.budget("extra", Number(isPair)),
    past: m.history("past", 0, dice.one(HISTORIES)),
    bump: m.change(server, (me, by: number) => me.set("data", (me.data + by) % 3)),
    /** `situation` is lazy, so that a protocol without the flaw does not read those fields. */
    slips: (wanted: (typeof FLAWS)[number], situation: () => string): boolean =>
      flaw === wanted && chooser(seed, situation())("slip", rarity) === 0,
  };
}

type Protocol = ReturnType<typeof declareState>;

function entered({ slips }: Protocol, me: Server, term: number): Server {
  if (term <= me.term) return me;
  if (slips("keeps forgotten fields", () => `${me.data} ${term}`)) return me.set("term", term);
  const next = me.merge({ term, ...FORGOTTEN });
  return slips("reads forgotten fields", () => `${me.scratch} ${me.heard.size}`) ? next.set("data", 2) : next;
}

/** Node `i` acts with the record `me`. It may send a message of `type` to `peer`; to all others if it is that peer. */
interface Act {
  readonly i: Node;
  readonly me: Server;
  readonly peer: Node;
  readonly type: number;
}

function acted(protocol: Protocol, before: State, { i, me, peer, type }: Act, choose: Choose): State {
  const { nodes, server, net, past, bump, extra, typeCount, slips } = protocol;
  let s = before.set(server, i, edited(me, peer, choose));
  if (choose("bump", 12) === 0) s = s.apply(bump, i, 1);
  if (choose("record", 4) === 0) s = s.record(past, 2 * me.term + choose("event", 2));
  if (choose("spend", 12) === 0) s = s.spend(extra);
  if (type >= typeCount || (type > 0 && choose("silence", 4) === 0)) return s;
  const term = me.term + Number(slips("sends ahead", () => `${choose("ahead", 99)}`));
  const messageTo = (to: Node): Message => ({ type: `T${type}`, from: i, to, term, n: choose("n", 2) });
  return peer === i ? s.send(net, nodes.others(i).map(messageTo)) : s.send(net, messageTo(peer));
}

function declareTimers(m: Model, protocol: Protocol): void {
  const { seed, dice, nodes, server, starts, extra, slips } = protocol;
  const top = m.bound("top", dice.one([2, 9]));
  m.action("Start", { i: nodes, by: dice.chance(1, 3) ? [1, 2] : [1] }, (s, { i, by }) => {
    const old = s.get(server, i);
    if (slips("starts by forgotten fields", () => `${old.scratch} ${old.peer === null} ${old.term}`)) return;
    if (!s.within(top, old.term + by)) return;
    const me = entered(protocol, old, old.term + by);
    return acted(protocol, s.spend(starts), { i, me, peer: i, type: 0 }, chooser(seed, old.data, by));
  });
  if (dice.chance(1, 2)) return;
  m.action("Tick", { i: nodes }, (s, { i }) => {
    const old = s.get(server, i);
    const choose = chooser(seed, "Tick", old.scratch, old.heard.size);
    if (choose("wait", 3) === 0) return;
    const me = slips("lowers its term", () => `${old.scratch} ${old.term}`) ? old.set("term", 0) : old;
    return acted(
      protocol,
      s.spend(extra),
      { i, me, peer: me.peer ?? i, type: 1 + choose("type", 2) },
      choose,
    );
  });
}

function declareHandler(m: Model, protocol: Protocol, type: number): void {
  const { seed, dice, server, net, past, bump, slips } = protocol;
  const ifEarly = dice.one(["enter", "enter", "enter", "wait", "drop"]);
  const glance = dice.one(GLANCES);
  const forks = dice.chance(1, 6) ? [0, 1] : [0];
  m.receive(`On${type}`, net, `T${type}`, (s, { from, to, term, n }) => {
    const old = s.get(server, to);
    const situation = (): string => `${type} ${n} ${term} ${old.term} ${glance(old, from)}`;
    if (term < old.term) {
      assert(!slips("stale error", situation), "the message is not stale");
      if (slips("stale write", situation)) return s.set(server, to, old.set(n === 0 ? "data" : "scratch", 0));
      if (slips("stale change", situation)) return s.apply(bump, to, old.scratch);
      return slips("stale event", situation) ? s.record(past, 7) : s;
    }
    if (term > old.term) {
      assert(!slips("early error", situation), "the message is not early");
      if (slips("early write", situation)) return s.set(server, to, old.set("scratch", 0));
      if (ifEarly === "wait") return;
      if (ifEarly === "drop" || slips("early drop", situation)) return s;
    }
    const me = entered(protocol, old, term);
    const act = { i: to, me, peer: from, type: type + 1 };
    return forks.map((fork) => acted(protocol, s, act, chooser(seed, type, n, glance(me, from), fork)));
  });
}

function declareProperties(m: Model, protocol: Protocol, watch: Watch, readsAll: boolean): void {
  const { seed, nodes, server, past, starts, extra } = protocol;
  const text = (s: StateView, i: Node): string => {
    const me = s.get(server, i);
    return `${me.term}${me.data}${readsAll ? `${me.scratch}${me.heard.size}${me.peer === i}` : ""}`;
  };
  m.invariant("State", (s) => {
    const records = [...nodes.map((i) => text(s, i))].sort();
    return watch("State", `${records} ${s.get(past)} ${s.left(starts)} ${s.left(extra)}`);
  });
  m.stepProperty(
    "Step",
    { i: nodes },
    (s, t, { i }) => text(s, i) === text(t, i) || watch("Step", `${text(s, i)} ${text(t, i)}`),
  );
  m.reachable(
    "Goal",
    { i: nodes, j: nodes },
    (s, { i, j }) => chooser(seed, text(s, i), text(s, j))("goal", 20) === 0,
  );
}

export function withRounds(seed: number, watch: Watch, faults: FaultBudgets = {}): Model {
  return modelOf((m) => {
    const protocol = declareState(m, seed);
    const { dice, server, net, flaw, typeCount } = protocol;
    declareTimers(m, protocol);
    for (let type = 0; type < typeCount; type++) declareHandler(m, protocol, type);
    if (flaw === null && dice.chance(1, 2)) m.ignore(net, server, (me, { term }) => term < me.term);
    const forgets = dice.chance(3, 4);
    m.faults(protocol.nodes, faults);
    m.rounds(server, net, {
      of: (me) => me.term,
      ofMessage: ({ term }) => term,
      ...(forgets && { forget: (me: Server) => me.merge(FORGOTTEN) }),
    });
    declareProperties(m, protocol, watch, !forgets || dice.chance(1, 12));
  });
}
