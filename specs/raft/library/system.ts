/** The state of a check: the library's nodes, their links, and the records that the properties read. */
import type {
  Cell,
  DriverOptions,
  Implementation,
  LibraryMessage,
  Model,
  Network,
  OrderedIdSet,
  StateView,
} from "dscheck";
import { Set } from "immutable";
import { declareFirstStart, type Library } from "../../library/library.ts";
import { declareOutages, type Outages, withOutages } from "../../library/outages.ts";
import { declareObserver, type Observer, observed } from "./observer.ts";
import type { Plan } from "./plan.ts";
import { declareShapes, declareStarts, type Shapes } from "./shapes.ts";
import { expectOptionalFields, expectRaftView, type Node, type Output, type RaftView } from "./view.ts";

/** A variable is null if the check has no step that would change it. */
export interface System extends Outages<Node> {
  readonly plan: Plan;
  readonly nodes: OrderedIdSet<Node>;
  readonly network: Network<LibraryMessage<Node>>;
  readonly cluster: Implementation<Node, RaftView>;
  readonly observer: Observer;
  /** The nodes that a leader was asked to add, and to remove. The library may have refused. */
  readonly joining: Cell<Set<Node>> | null;
  readonly leaving: Cell<Set<Node>> | null;
  /** Null or absent if every behaviour starts with the members of `plan`. */
  readonly shapes?: Shapes | null;
}

/** Most failures need some of these actions and of the library's timers, so they do not tell two bugs apart. */
const ROUTINE = ["Timeout", "Heartbeat", "Write", "Read", "Connect", "Start", "StopFaults"];

/** These rules, and the assertion in Deliver, are about one step of one node. Earlier steps do not tell two bugs apart. */
const DIRECT = ["TermGrows", "CommitGrows", "CommitsOwnTerm", "MatchGrows", "NextAboveMatch", "Deliver"];

export const actionName = (input: string): string => input.charAt(0).toUpperCase() + input.slice(1);

export function declareSystem(m: Model, plan: Plan, driver: DriverOptions, variesShape = false): System {
  const { limit, voters, learners } = plan;
  const nodes = m.orderedIds("node", plan.size);
  const network = m.network<LibraryMessage<Node>>("net", nodes, {
    kind: plan.hello.links === "ordered" ? "fifo" : "bag",
  });
  const observer = declareObserver(m, nodes, plan);
  const hasNonVoters = voters.length < plan.size;
  const outages = declareOutages(m, nodes, {
    mayBeDown: limit("crashAfter") > 0,
    mayStayClosed: limit("disconnect") > 0 && plan.hears("connect"),
  });
  const joining =
    hasNonVoters && limit("add") + limit("addLearner") > 0 ? m.cell("joining", Set<Node>()) : null;
  const leaving = limit("remove") > 0 ? m.cell("leaving", Set<Node>()) : null;
  const options = withOutages<Node, RaftView, Output, unknown>(outages, {
    ...driver,
    ...(hasNonVoters ? { members: { voters, learners } } : {}),
    network,
    indexes: { first: plan.hello.firstIndex ?? 1, fields: ["commit", "snapshot", "match", "next"] },
    routine: [...ROUTINE, ...plan.timers.map(actionName)],
    direct: DIRECT,
    observe(s, step) {
      expectRaftView(step.after);
      if (plan.isFull) expectOptionalFields(step.after, plan);
      return observed(s, observer, step);
    },
  });
  const cluster = m.implementation("server", nodes, options);
  const shapes = variesShape ? declareShapes(m, plan) : null;
  if (shapes !== null) declareStarts(m, shapes, nodes, cluster);
  declareFirstStart(m, { nodes, cluster, hears: plan.hears });
  return { plan, nodes, network, cluster, observer, ...outages, joining, leaving, shapes };
}

/** Returns the system as the parts in specs/library take it. */
export function libraryOf({ plan, nodes, network, cluster, power, closed }: System): Library<Node, RaftView> {
  const hasConnections = plan.hello.links === "ordered" || plan.hears("disconnect");
  return { nodes, network, cluster, power, closed, hears: plan.hears, hasConnections };
}

export function nodesIn(s: StateView, cell: Cell<Set<Node>> | null): Set<Node> {
  return cell === null ? Set() : s.get(cell);
}
