/** The state of a check: the library's nodes, their links, and the records that the properties read. */
import type {
  Budget,
  Cell,
  DriverOptions,
  Implementation,
  LibraryMessage,
  Model,
  Network,
  OrderedIdSet,
  PerNode,
  State,
  StateView,
} from "dscheck";
import { Set } from "immutable";
import { declareObserver, type Observer, observed } from "./observer.ts";
import type { Plan } from "./plan.ts";
import { declareShapes, type Shapes } from "./shapes.ts";
import {
  expectOptionalFields,
  expectRaftView,
  hasRestarted,
  type Node,
  type Output,
  type RaftView,
} from "./view.ts";

/** A node is `failing` from the input crashAfter until its crash, and then `down` until it starts again. */
type Power = "up" | "failing" | "down";

/** A variable is null if the check has no step that would change it. */
export interface System {
  readonly plan: Plan;
  readonly nodes: OrderedIdSet<Node>;
  readonly network: Network<LibraryMessage<Node>>;
  readonly cluster: Implementation<Node, RaftView>;
  readonly observer: Observer;
  readonly power: PerNode<Node, Power> | null;
  /** The pairs of nodes that wait for the input connect. */
  readonly closed: Cell<Set<Set<Node>>> | null;
  /** The nodes that a leader was asked to add, and to remove. The library may have refused. */
  readonly joining: Cell<Set<Node>> | null;
  readonly leaving: Cell<Set<Node>> | null;
  /** Null or absent if every behaviour starts with the members of `plan`. */
  readonly shapes?: Shapes | null;
}

/** Most failures need some of these actions and of the library's timers, so they do not tell two bugs apart. */
const ROUTINE = ["Timeout", "Heartbeat", "Write", "Read", "Connect", "Start", "StopFaults"];

export const actionName = (input: string): string => input.charAt(0).toUpperCase() + input.slice(1);

export function declareSystem(m: Model, plan: Plan, driver: DriverOptions, variesShape = false): System {
  const { limit, voters, learners } = plan;
  const nodes = m.orderedIds("node", plan.size);
  const network = m.network<LibraryMessage<Node>>("net", nodes, {
    kind: plan.hello.links === "ordered" ? "fifo" : "bag",
  });
  const observer = declareObserver(m, nodes, plan);
  const hasNonVoters = voters.length < plan.size;
  const power = limit("crashAfter") > 0 ? m.perNode<Node, Power>("power", nodes, "up") : null;
  const closed = limit("disconnect") > 0 && plan.hears("connect") ? m.cell("closed", Set<Set<Node>>()) : null;
  const joining =
    hasNonVoters && limit("add") + limit("addLearner") > 0 ? m.cell("joining", Set<Node>()) : null;
  const leaving = limit("remove") > 0 ? m.cell("leaving", Set<Node>()) : null;
  const cluster = m.implementation<Node, RaftView, Output>("server", nodes, {
    ...driver,
    ...(hasNonVoters ? { members: { voters, learners } } : {}),
    network,
    indexes: { first: plan.hello.firstIndex ?? 1, fields: ["commit", "snapshot", "match", "next"] },
    routine: [...ROUTINE, ...plan.timers.map(actionName)],
    accepts: (s, { from, to }) => !isDown(s, { power }, to) && !isClosed(s, { closed }, from, to),
    observe(s, step) {
      expectRaftView(step.after);
      if (plan.isFull) expectOptionalFields(step.after, plan);
      const next = observed(s, observer, step);
      const hasCrashed =
        hasRestarted(step.outputs) && power !== null && s.get(power, step.node) === "failing";
      return hasCrashed ? next.set(power, step.node, "down") : next;
    },
  });
  const shapes = variesShape ? declareShapes(m, plan) : null;
  if (shapes !== null)
    m.initial((s) =>
      [...shapes.plans].map(([name, { voters, learners }]) =>
        [...nodes].reduce(
          (next, i) => cluster.reset(next, i, { voters, learners }),
          s.set(shapes.chosen, name),
        ),
      ),
    );
  if (plan.hears("start"))
    m.initial((s) => [...nodes].reduce((next, i) => cluster.input(next, i, "start"), s));
  return { plan, nodes, network, cluster, observer, power, closed, joining, leaving, shapes };
}

export function powerOf(s: StateView, { power }: Pick<System, "power">, i: Node): Power {
  return power === null ? "up" : s.get(power, i);
}

export function isDown(s: StateView, system: Pick<System, "power">, i: Node): boolean {
  return powerOf(s, system, i) === "down";
}

export function isClosed(s: StateView, { closed }: Pick<System, "closed">, i: Node, j: Node): boolean {
  return closed !== null && s.get(closed).some((pair) => i !== j && pair.has(i) && pair.has(j));
}

export function nodesIn(s: StateView, cell: Cell<Set<Node>> | null): Set<Node> {
  return cell === null ? Set() : s.get(cell);
}

/** Takes a step that spends a budget. An empty budget disables the step and reports the bound, without asking the driver. */
export function spending(s: State, budget: Budget, step: (spent: State) => State): State {
  return s.left(budget) === 0 ? s.spend(budget) : step(s.spend(budget));
}
