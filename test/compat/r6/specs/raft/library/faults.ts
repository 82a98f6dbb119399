/** Restarts, crashes inside a step, and closed connections. Unlike the built-in faults, these inform the library. */
import { type Model, ParameterError, type State } from "dscheck";
import { Set } from "immutable";
import { oneTo } from "./plan.ts";
import { isClosed, isDown, powerOf, type System, spending } from "./system.ts";
import type { Node } from "./view.ts";

export function declareFaults(m: Model, system: System): void {
  refuseSilentFaults(m, system);
  declareRestart(m, system);
  declareCrashAfter(m, system);
  declareDisconnect(m, system);
}

/** After a built-in restart, the node would wait for `start` forever, which could hide a violation. */
function refuseSilentFaults(m: Model, { plan }: System): void {
  if (!plan.hears("start")) return;
  for (const fault of ["amnesia", "corruption"])
    if (m.hasFault(fault))
      throw new ParameterError(`the fault ${fault} cannot give the driver's input start; remove the fault`);
  if (!plan.isFull && m.hasFault("restart"))
    throw new ParameterError(
      "the fault restart gives the driver's input start only in a full check; use the spec raft-library, or the option full: true",
    );
}

function declareRestart(m: Model, system: System): void {
  const { plan, nodes, cluster, observer } = system;
  if (plan.limit("restart") === 0) return;
  const budget = m.faultBudget("restart", plan.limit("restart"));
  const restarted = (s: State, i: Node): State =>
    cluster.input(s.set(observer.waiting, i, Set()), i, "restart");
  m.action(
    "Restart",
    { i: nodes },
    (s, { i }) =>
      powerOf(s, system, i) === "up" && spending(s, budget, (next) => started(restarted(next, i), system, i)),
    { fault: "restart", meaning: "the node loses its memory, and starts again from its disk" },
  );
}

/** The node starts in a later step, so that the messages which it sent just before the crash can still arrive. */
function declareCrashAfter(m: Model, system: System): void {
  const { plan, nodes, cluster, power } = system;
  if (power === null) return;
  const budget = m.faultBudget("crashAfter", plan.limit("crashAfter"));
  m.action(
    "CrashAfter",
    { i: nodes, writes: oneTo(plan.diskWrites) },
    (s, { i, writes }) =>
      s.get(power, i) === "up" &&
      spending(s, budget, (next) => cluster.input(next.set(power, i, "failing"), i, "crashAfter", writes)),
    { fault: true, meaning: "the node will crash inside a step, after this many more disk writes" },
  );
  m.action(
    "Start",
    { i: nodes },
    (s, { i }) => isDown(s, system, i) && started(s.set(power, i, "up"), system, i),
    { meaning: "the crashed node starts again from its disk" },
  );
}

function declareDisconnect(m: Model, system: System): void {
  const { plan, nodes, network, closed } = system;
  if (plan.limit("disconnect") === 0) return;
  const budget = m.faultBudget("disconnect", plan.limit("disconnect"));
  m.action(
    "Disconnect",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (i.number >= j.number || isClosed(s, system, i, j)) return;
      if (
        !plan.hears("disconnect") &&
        s.mailbox(network, i, j).isEmpty() &&
        s.mailbox(network, j, i).isEmpty()
      )
        return;
      const noted = closed === null ? s : s.update(closed, (all) => all.add(Set([i, j])));
      return spending(noted, budget, (next) =>
        informed(next.disconnect(network, i, j), system, "disconnect", [i, j]),
      );
    },
    { fault: "disconnect", meaning: "the connection closes, and its messages in both directions are lost" },
  );
  if (closed === null) return;
  m.action("Connect", { i: nodes, j: nodes }, (s, { i, j }) => {
    if (i.number >= j.number || !isClosed(s, system, i, j)) return;
    const opened = s.update(closed, (all) => all.delete(Set([i, j])));
    return informed(opened, system, "connect", [i, j]);
  });
}

/** Starts a node after a restart. If the library has connections, each one closes, and opens again unless it was closed before. */
function started(s: State, system: System, i: Node): State {
  const { plan, nodes, network, cluster } = system;
  let next = s;
  if (plan.hello.links === "ordered" || plan.hears("disconnect"))
    for (const j of nodes) next = next.disconnect(network, i, j);
  if (plan.hears("start")) next = cluster.input(next, i, "start");
  for (const j of nodes) {
    if (j === i) continue;
    next = informed(next, system, "disconnect", [i, j]);
    if (!isClosed(s, system, i, j)) next = informed(next, system, "connect", [i, j]);
  }
  return next;
}

/** Gives an input to both ends of a connection. */
function informed(
  s: State,
  system: System,
  input: "connect" | "disconnect",
  [i, j]: readonly [Node, Node],
): State {
  if (!system.plan.hears(input)) return s;
  const inform = (next: State, end: Node, peer: Node): State =>
    isDown(next, system, end) ? next : system.cluster.input(next, end, input, peer.number);
  return inform(inform(s, i, j), j, i);
}
