/** The state that outlasts the step of a fault: nodes that are down, and connections that are closed. */
import type { Cell, IdSet, ImplementationOptions, Model, OrderedId, PerNode, StateView } from "dscheck";
import { Set } from "immutable";

/** A node is `failing` from the input crashAfter until its crash, and then `down` until it starts again. */
export type Power = "up" | "failing" | "down";

/** A variable is null if no step could change it. */
export interface Outages<Node extends OrderedId> {
  readonly power: PerNode<Node, Power> | null;
  /** The pairs of nodes that wait for the input connect. */
  readonly closed: Cell<Set<Set<Node>>> | null;
}

export function declareOutages<Node extends OrderedId>(
  m: Model,
  nodes: IdSet<Node>,
  { mayBeDown, mayStayClosed }: { readonly mayBeDown: boolean; readonly mayStayClosed: boolean },
): Outages<Node> {
  return {
    power: mayBeDown ? m.perNode<Node, Power>("power", nodes, "up") : null,
    closed: mayStayClosed ? m.cell("closed", Set<Set<Node>>()) : null,
  };
}

/** Extends the options of `m.implementation`: no message arrives during an outage, and a node that crashes is down. */
export function withOutages<Node extends OrderedId, View, Output, Fields>(
  outages: Outages<Node>,
  options: ImplementationOptions<Node, View, Output, Fields>,
): ImplementationOptions<Node, View, Output, Fields> {
  const { power } = outages;
  const { accepts = () => true, observe = (s) => s } = options;
  return {
    ...options,
    accepts: (s, message) =>
      !isDown(s, outages, message.to) &&
      !isClosed(s, outages, message.from, message.to) &&
      accepts(s, message),
    observe(s, step) {
      const next = observe(s, step);
      const hasCrashed =
        power !== null && step.outputs.some(isRestartOutput) && s.get(power, step.node) === "failing";
      return hasCrashed ? next.set(power, step.node, "down") : next;
    },
  };
}

function isRestartOutput(output: unknown): boolean {
  return typeof output === "object" && output !== null && "restarted" in output;
}

export function powerOf<Node extends OrderedId>(
  s: StateView,
  { power }: Pick<Outages<Node>, "power">,
  i: Node,
): Power {
  return power === null ? "up" : s.get(power, i);
}

/** Whether a node has crashed inside a step, and has not started again. Give such a node no input. */
export function isDown<Node extends OrderedId>(
  s: StateView,
  outages: Pick<Outages<Node>, "power">,
  i: Node,
): boolean {
  return powerOf(s, outages, i) === "down";
}

export function isClosed<Node extends OrderedId>(
  s: StateView,
  { closed }: Pick<Outages<Node>, "closed">,
  i: Node,
  j: Node,
): boolean {
  return closed !== null && s.get(closed).some((pair) => i !== j && pair.has(i) && pair.has(j));
}
