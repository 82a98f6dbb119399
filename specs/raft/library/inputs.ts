/** The actions that give a node an input: timers, requests of clients, and requests of an operator. */
import type { Budget, Cell, Model, StateView } from "dscheck";
import type { Set } from "immutable";
import { spending } from "../../library/budgets.ts";
import { isDown } from "../../library/outages.ts";
import type { Plan } from "./plan.ts";
import { planIn } from "./shapes.ts";
import { actionName, nodesIn, type System } from "./system.ts";
import { leads, membersIn, type Node, type RaftView, votersIn } from "./view.ts";

export function declareInputs(m: Model, system: System): void {
  const { plan } = system;
  declarePlain(m, system, { input: "timeout", budget: "elections", isFor: (view) => !leads(view) });
  declarePlain(m, system, { input: "heartbeat", budget: "heartbeats", isFor: leads });
  declareClient(m, system, "propose");
  declareClient(m, system, "read");
  declarePlain(m, system, {
    input: "snapshot",
    budget: "snapshots",
    isFor: (view) => view.commit > (view.snapshot ?? 0),
  });
  for (const input of plan.timers)
    declarePlain(m, system, {
      input,
      budget: `timers.${input}`,
      isFor: (view) => hasTimer(view, plan, input),
    });
  declareAdditions(m, system);
  declareRemoval(m, system);
  declareTransfer(m, system);
}

export function hasTimer(view: RaftView, { hello }: Plan, input: string): boolean {
  const owner = hello.timers[input] ?? "any";
  return owner === "any" || (owner === "leader") === leads(view);
}

/** A spare node has no timers until a leader has sent it an entry. */
export function isWaitingSpare(view: RaftView, { voters, learners }: Plan, i: Node): boolean {
  return i.number > voters.length + learners.length && view.log.isEmpty();
}

/** An input without an argument. */
interface Plain {
  readonly input: string;
  readonly budget: string;
  readonly isFor: (view: RaftView) => boolean;
}

function declarePlain(m: Model, system: System, { input, budget: name, isFor }: Plain): void {
  const { plan, nodes, cluster } = system;
  if (plan.limit(input) === 0 && input !== "timeout") return;
  const budget = m.budget(name, plan.limit(input));
  m.action(actionName(input), { i: nodes }, (s, { i }) => {
    const view = cluster.view(s, i);
    if (!isFor(view) || isDown(s, system, i) || isWaitingSpare(view, planIn(s, system), i)) return;
    return spending(s, budget, (next) => cluster.input(next, i, input));
  });
}

function declareClient(m: Model, system: System, input: "propose" | "read"): void {
  const { plan, nodes, cluster, observer } = system;
  if (plan.limit(input) === 0) return;
  const isRead = input === "read";
  const budget = m.budget(isRead ? "reads" : "writes", plan.limit(input));
  const lastClient = plan.limit("propose") + (isRead ? plan.limit("read") : 0);
  m.action(isRead ? "Read" : "Write", { i: nodes }, (s, { i }) => {
    if (!leads(cluster.view(s, i)) || isDown(s, system, i)) return;
    const client = lastClient - s.left(budget) + 1;
    return spending(s, budget, (next) => {
      const called = observer.clients?.call(next, { client, isRead }) ?? next;
      const waits = called.update(observer.waiting, i, (all) => all.add(client));
      return cluster.input(waits, i, input, client);
    });
  });
}

/** A request to leader i about node j. */
interface Request {
  readonly input: string;
  readonly budget: Budget;
  readonly notedIn: Cell<Set<Node>> | null;
  readonly isFor: (leader: RaftView, pair: { i: Node; j: Node }, s: StateView) => boolean;
}

function declareRequest(m: Model, system: System, { input, budget, notedIn, isFor }: Request): void {
  const { nodes, cluster } = system;
  m.action(actionName(input), { i: nodes, j: nodes }, (s, { i, j }) => {
    const view = cluster.view(s, i);
    if (!leads(view) || isDown(s, system, i) || !isFor(view, { i, j }, s)) return;
    const noted = notedIn === null ? s : s.update(notedIn, (all) => all.add(j));
    return spending(noted, budget, (next) => cluster.input(next, i, input, j.number));
  });
}

/** A removed node never returns, because most libraries forbid the reuse of its id. */
function declareAdditions(m: Model, system: System): void {
  const { plan, joining, leaving } = system;
  if (joining === null) return;
  const budget = m.budget("additions", Math.max(plan.limit("add"), plan.limit("addLearner")));
  if (plan.limit("add") > 0)
    declareRequest(m, system, {
      input: "add",
      budget,
      notedIn: joining,
      isFor: (view, { j }, s) => !votersIn(view, plan).includes(j.number) && !nodesIn(s, leaving).has(j),
    });
  if (plan.limit("addLearner") > 0 && plan.size > plan.voters.length + plan.learners.length)
    declareRequest(m, system, {
      input: "addLearner",
      budget,
      notedIn: joining,
      isFor: (view, { j }, s) => !membersIn(view, plan).includes(j.number) && !nodesIn(s, leaving).has(j),
    });
}

/** The operator always keeps a voter, even if all earlier requests take effect later. */
function declareRemoval(m: Model, system: System): void {
  const { plan, nodes, leaving } = system;
  if (leaving === null) return;
  declareRequest(m, system, {
    input: "remove",
    budget: m.budget("removals", plan.limit("remove")),
    notedIn: leaving,
    isFor: (view, { j }, s) =>
      membersIn(view, plan).includes(j.number) &&
      nodes.some((k) => k !== j && votersIn(view, plan).includes(k.number) && !s.get(leaving).has(k)),
  });
}

function declareTransfer(m: Model, system: System): void {
  const { plan } = system;
  if (plan.limit("transfer") === 0) return;
  declareRequest(m, system, {
    input: "transfer",
    budget: m.budget("transfers", plan.limit("transfer")),
    notedIn: null,
    isFor: (view, { i, j }) => i !== j && votersIn(view, plan).includes(j.number),
  });
}
