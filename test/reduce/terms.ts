/** A tiny spec that meets the conditions of `m.rounds`. Each test adds an action or a property. */
import { Record } from "immutable";
import type { Model } from "../../src/spec/model/model.ts";
import type { State } from "../../src/spec/state/state.ts";
import type { ModelValue } from "../../src/spec/values/ids.ts";
import { modelOf } from "../support/engine.ts";

export type Node = ModelValue<"node">;
export type Message = { type: string; from: Node; to: Node; term: number };

/** `votes` is forgotten. So a leader has one vote in every behaviour, and none in its forgotten record. */
export const Server = Record({ term: 0, leads: false, votes: 0, data: 0 });
export type Server = ReturnType<typeof Server>;

/** Replaces the number of starts, or functions of `m.rounds`. */
export interface Variant {
  readonly startCount?: number;
  readonly of?: (me: Server) => number;
  readonly ofMessage?: (message: Message) => number;
  readonly forget?: (me: Server, i: Node) => Server;
}

/** A node starts a term, and the other one follows. */
function declareTerms(m: Model, { startCount = 2, ...clock }: Variant) {
  const nodes = m.scalarset("node", 2);
  const server = m.perNode("server", nodes, Server());
  const net = m.network<Message>("net", nodes, { kind: "bag" });
  const starts = m.budget("starts", startCount);
  const once = m.budget("once", 1);
  m.action("Start", { i: nodes }, (s, { i }) => {
    const term = s.get(server, i).term + 1;
    const messages = nodes.others(i).map((to) => ({ type: "Lead", from: i, to, term }));
    return s
      .spend(starts)
      .set(server, i, Server({ term, leads: true, votes: 1 }))
      .send(net, messages);
  });
  m.receive("Follow", net, (s, { to, term }) =>
    term > s.get(server, to).term ? s.set(server, to, Server({ term })) : s,
  );
  m.rounds(server, net, {
    of: (me) => me.term,
    ofMessage: ({ term }) => term,
    forget: (me) => me.set("votes", 0),
    ...clock,
  });
  return { nodes, server, net, starts, once };
}

export type Terms = ReturnType<typeof declareTerms>;
export type More = (m: Model, declared: Terms) => unknown;

export function terms(more: More, variant: Variant = {}): Model {
  return modelOf((m) => void more(m, declareTerms(m, variant)));
}

/** The receiver of a message, its record, and the message's term. */
type Delivery = Terms & { readonly to: Node; readonly me: Server; readonly term: number };

/** Adds a second handler for the messages. */
export function handler(name: string, react: (s: State, delivery: Delivery) => State | false): More {
  return (m, declared) =>
    m.receive(name, declared.net, (s, { to, term }) =>
      react(s, { ...declared, to, term, me: s.get(declared.server, to) }),
    );
}

/** Lets a leader set `data`. */
export const declareWin: More = (m, { nodes, server }) =>
  m.action(
    "Win",
    { i: nodes },
    (s, { i }) => s.get(server, i).votes === 1 && s.update(server, i, (me) => me.set("data", 1)),
  );

export const dropStale = handler("Drop", (s, { me, term }) => term < me.term && s);

export function both(one: More, other: More): More {
  return (m, declared) => [one(m, declared), other(m, declared)];
}

/** Adds an action that applies an `m.change` to a record, without reading it. */
export function changing(name: string, change: (me: Server) => Server): More {
  return (m, { nodes, server, once }) => {
    const operation = m.change(server, (me, _: number) => change(me));
    m.action(name, { i: nodes }, (s, { i }) => s.spend(once).apply(operation, i, 0));
  };
}
