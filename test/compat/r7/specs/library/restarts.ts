/** Restarts, and crashes inside a step. Unlike the built-in faults, these close the node's connections and inform its peers. */
import { type Model, type OrderedId, ParameterError, type State, type StateView } from "dscheck";
import { spending } from "./budgets.ts";
import { informed } from "./connections.ts";
import type { Library } from "./library.ts";
import { isClosed, isDown, powerOf } from "./outages.ts";

export interface RestartOptions<Node> {
  /** The number of restarts in one behaviour; 0 declares nothing. */
  readonly budget: number;
  /** Whether a node may restart. By default it always may. */
  readonly when?: (s: StateView, i: Node) => boolean;
  /** Updates the spec's own variables, just before the node restarts. */
  readonly before?: (s: State, i: Node) => State;
  readonly meaning?: string;
  /** Further actions that restart a node, from the same budget. Walks draw an action first, so they hit these moments more often. */
  readonly moments?: readonly {
    readonly name: string;
    readonly when: (s: StateView, i: Node) => boolean;
    readonly meaning: string;
  }[];
}

/** Declares Restart. */
export function declareRestart<Node extends OrderedId, View>(
  m: Model,
  library: Library<Node, View>,
  options: RestartOptions<Node>,
): void {
  const {
    when = () => true,
    before = (s) => s,
    meaning = "the node loses its memory, and starts again from its disk",
    moments = [],
  } = options;
  const { nodes, cluster } = library;
  if (options.budget === 0) return;
  const budget = m.faultBudget("restart", options.budget);
  const restart = (s: State, i: Node): State | false =>
    powerOf(s, library, i) === "up" &&
    when(s, i) &&
    spending(s, budget, (next) => started(cluster.input(before(next, i), i, "restart"), library, i));
  m.action("Restart", { i: nodes }, (s, { i }) => restart(s, i), { fault: "restart", meaning });
  for (const moment of moments)
    m.action(moment.name, { i: nodes }, (s, { i }) => moment.when(s, i) && restart(s, i), {
      fault: "restart",
      meaning: moment.meaning,
    });
}

export interface CrashOptions {
  /** The number of crashes in one behaviour; 0 declares nothing. */
  readonly budget: number;
  /** The largest argument of the input `crashAfter`. */
  readonly diskWrites: number;
}

/** Declares CrashAfter and Start. The node starts in a later step, so that the messages which it sent before the crash can arrive. */
export function declareCrashAfter<Node extends OrderedId, View>(
  m: Model,
  library: Library<Node, View>,
  options: CrashOptions,
): void {
  const { nodes, cluster, power } = library;
  if (options.budget === 0) return;
  if (power === null)
    throw new ParameterError(
      `declareCrashAfter has the budget ${options.budget}, but the driver lacks the input crashAfter; add it, or use 0`,
    );
  const budget = m.faultBudget("crashAfter", options.budget);
  m.action(
    "CrashAfter",
    { i: nodes, writes: Array.from({ length: options.diskWrites }, (_, at) => at + 1) },
    (s, { i, writes }) =>
      s.get(power, i) === "up" &&
      spending(s, budget, (next) => cluster.input(next.set(power, i, "failing"), i, "crashAfter", writes)),
    { fault: true, meaning: "the node will crash inside a step, after this many more disk writes" },
  );
  m.action(
    "Start",
    { i: nodes },
    (s, { i }) => isDown(s, library, i) && started(s.set(power, i, "up"), library, i),
    { meaning: "the crashed node starts again from its disk" },
  );
}

/** Starts a node after a restart. If the library has connections, each one closes, and opens again unless it was closed before. */
function started<Node extends OrderedId, View>(s: State, library: Library<Node, View>, i: Node): State {
  const { nodes, network, cluster } = library;
  let next = s;
  if (library.hasConnections) for (const j of nodes) next = next.disconnect(network, i, j);
  if (library.hears("start")) next = cluster.input(next, i, "start");
  for (const j of nodes) {
    if (j === i) continue;
    next = informed(next, library, "disconnect", [i, j]);
    if (!isClosed(s, library, i, j)) next = informed(next, library, "connect", [i, j]);
  }
  return next;
}
