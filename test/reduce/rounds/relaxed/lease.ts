/** A lease with epochs, without `m.rounds`. A node asks for an epoch, and holds the lease once a majority has granted it. */
import { Record, Set } from "immutable";
import { defineSpec } from "../../../../src/spec/define-spec.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../../src/spec/networks.ts";
import { integer } from "../../../../src/spec/parameters.ts";
import type { Outcome, State } from "../../../../src/spec/state/state.ts";
import type { ModelValue } from "../../../../src/spec/values/ids.ts";
import { type Reduced, type ReducedOptions, reduced } from "../../reduced.ts";

type Node = ModelValue<"node">;
export type Message = { type: string; from: Node; to: Node; epoch: number; other?: number };

const Server = Record({
  epoch: 0,
  role: "idle",
  grants: Set<Node>(),
  peers: Set<Node>(),
  data: 0,
  scratch: 0,
});
type Server = ReturnType<typeof Server>;

export interface Variant {
  readonly kind?: NetworkKind;
  readonly nodeCount?: number;
  readonly epochs?: number;
}

function declare(m: Model, epochs: number, { kind = "bag", nodeCount = 2 }: Variant) {
  const nodes = m.scalarset("node", nodeCount);
  const server = m.perNode("server", nodes, Server(), { persistent: ["epoch"] });
  const net = m.network<Message>("net", nodes, { kind });
  const maxEpoch = m.bound("epochs", epochs);
  const tokens = m.budget("tokens", 2);
  const toOthers = (type: string, from: Node, epoch: number) =>
    nodes.others(from).map((to) => ({ type, from, to, epoch }));
  m.action("Start", { i: nodes }, (s, { i }) => {
    const epoch = s.get(server, i).epoch + 1;
    if (!s.within(maxEpoch, epoch)) return;
    return s
      .update(server, i, (me) => me.merge({ epoch, role: "asking", grants: Set([i]) }))
      .send(net, toOthers("Ask", i, epoch));
  });
  m.receive("OnAsk", net, "Ask", (s, { from, to, epoch }) => {
    if (epoch <= s.get(server, to).epoch) return s;
    return s
      .update(server, to, (me) => me.merge({ epoch, role: "idle" }))
      .send(net, { type: "Grant", from: to, to: from, epoch });
  });
  m.receive("OnGrant", net, "Grant", (s, { from, to, epoch }) => {
    const me = s.get(server, to);
    if (epoch !== me.epoch || me.role !== "asking") return s;
    const grants = me.grants.add(from);
    return s.set(server, to, me.merge({ grants, role: grants.size >= nodes.majority ? "holder" : "asking" }));
  });
  m.invariant("OneHolder", { i: nodes, j: nodes }, (s, { i, j }) => {
    const [a, b] = [s.get(server, i), s.get(server, j)];
    return i === j || a.role !== "holder" || b.role !== "holder" || a.epoch !== b.epoch;
  });
  return { nodes, server, net, maxEpoch, tokens, toOthers };
}

type Declared = ReturnType<typeof declare>;
export type More = (m: Model, declared: Declared) => unknown;

interface Turn extends Declared {
  readonly s: State;
  readonly i: Node;
  readonly me: Server;
  readonly become: (fields: Parameters<Server["merge"]>[0]) => State;
}

function turnOf(s: State, i: Node, declared: Declared): Turn {
  const me = s.get(declared.server, i);
  return { ...declared, s, i, me, become: (fields) => s.set(declared.server, i, me.merge(fields)) };
}

export function lease(all: readonly More[], variant: Variant = {}): Model {
  const spec = defineSpec({
    name: "lease",
    parameters: { epochs: integer({ default: 2, meaning: "" }) },
    model(m, p) {
      const declared = declare(m, p.epochs, variant);
      for (const more of all) more(m, declared);
    },
  });
  return spec.instantiate(spec.resolve({ epochs: variant.epochs ?? "any" }));
}

export function acting(name: string, act: (turn: Turn) => Outcome): More {
  return (m, declared) => m.action(name, { i: declared.nodes }, (s, { i }) => act(turnOf(s, i, declared)));
}

export function hearing(type: string, act: (turn: Turn, message: Message) => Outcome): More {
  return (m, declared) =>
    m.receive(`Hear${type}`, declared.net, type, (s, message) =>
      act(turnOf(s, message.to, declared), message),
    );
}

export function holding(test: (me: Server) => boolean): More {
  return (m, { nodes, server }) => m.invariant("Safe", { i: nodes }, (s, { i }) => test(s.get(server, i)));
}

/** Returns the search, or the reason why it has no verdict. Like a check, it searches again if it is asked to. */
export function outcomeOf(model: Model, options: ReducedOptions = {}): Reduced | string {
  return reduced(model, { audit: false, mayRelax: true, ...options });
}
