/** Declares one protocol in either form: with `m.perNode` and `m.network`, or with one Map of nodes and one Set of messages. */
import { choice, type IdSet, type Model, type ModelValue, type State, type StateView, value } from "dscheck";
import { Record, Set } from "immutable";

export const form = choice(["network", "collections", "nested"], {
  default: "collections",
  meaning: "m.perNode and m.network; a Map and a Set; or both in one record",
});

export type Node = ModelValue<"nodes">;

interface Addressed {
  readonly from: Node;
  readonly to: Node;
}

/** Messages are never removed, so they may be received late, repeatedly or never. */
export interface System<Own, Message> {
  readonly get: (s: StateView, i: Node) => Own;
  readonly set: (s: State, i: Node, own: Own) => State;
  readonly send: (s: State, messages: Iterable<Message>) => State;
  readonly receive: (name: string, run: (s: State, message: Message) => State | undefined) => void;
}

export function system<Own, Message extends Addressed>(
  m: Model,
  kind: "network" | "collections" | "nested",
  nodes: IdSet<Node>,
  initial: Own,
): System<Own, Message> {
  if (kind === "network") {
    const node = m.perNode<Node, Own>("node", nodes, initial);
    const net = m.network<Addressed>("messages", nodes, { kind: "sent-set" });
    return {
      get: (s, i) => s.get(node, i),
      set: (s, i, own) => s.set(node, i, own),
      send: (s, sent) => s.send(net, sent),
      receive: (name, run) => m.receive(name, net, (s, message) => run(s, message as Message)),
    };
  }
  const start = { node: nodes.toMap(() => initial), messages: Set<Message>() };
  const withSent = (all: Set<Message>, sent: Iterable<Message>) =>
    all.union([...sent].map((one) => value(one)));
  if (kind === "collections") {
    const node = m.cell("node", start.node);
    const messages = m.cell("messages", start.messages);
    return {
      get: (s, i) => s.get(node).get(i)!,
      set: (s, i, own) => s.update(node, (all) => all.set(i, own)),
      send: (s, sent) => s.update(messages, (all) => withSent(all, sent)),
      receive: (name, run) => m.action(name, { message: messages }, (s, { message }) => run(s, message)),
    };
  }
  const world = m.cell("world", Record(start, "World")());
  return {
    get: (s, i) => s.get(world).node.get(i)!,
    set: (s, i, own) => s.update(world, (all) => all.setIn(["node", i], own)),
    send: (s, sent) => s.update(world, (all) => all.set("messages", withSent(all.messages, sent))),
    receive: (name, run) =>
      m.action(name, {}, { message: (s) => s.get(world).messages }, (s, { message }) => run(s, message)),
  };
}
