/** Records what the nodes do: elections, commits, and answers to the clients of one register. */
import {
  type History,
  type IdSet,
  type Model,
  type NodeStep,
  type PerNode,
  type State,
  value,
} from "dscheck";
import { is, type List, Map, Set } from "immutable";
import { type Call, type Clients, clientsInAnyOrder, clientsInLogOrder } from "./clients.ts";
import type { Plan } from "./plan.ts";
import {
  committedIn,
  type Entry,
  hasRestarted,
  leads,
  type Node,
  type Output,
  type RaftView,
  writesIn,
} from "./view.ts";

export type Committed = { readonly index: number; readonly entry: Entry };
type Step = NodeStep<Node, RaftView, Output>;

export interface Observer {
  /** The clients that wait at each node. Writes are numbered first, then reads. A restart leaves them without an answer. */
  readonly waiting: PerNode<Node, Set<number>>;
  readonly leaders: History<Map<number, Set<Node>>, { term: number; node: Node }>;
  /** Each entry that a node has committed, with the lowest term in which one did. */
  readonly committed: History<Map<Committed, number>, { term: number; log: List<Entry> }>;
  /** Null if Linearizable is left out. */
  readonly clients: Clients | null;
  readonly seesRestarts: boolean;
  readonly hasRead: History<boolean, null>;
  /** Null in a basic check, like the next field. */
  readonly hasInstalled: History<boolean, null> | null;
  readonly reported: Reported | null;
}

/** The writes whose success a node has reported to a client. */
interface Reported {
  readonly hasAny: History<boolean, null>;
  /** The node had not committed these writes. */
  readonly early: History<Set<number>, number>;
  /** The node crashed later in the same step, so no view shows whether it had committed these writes. */
  readonly beforeCrash: History<Set<number>, number>;
  /** The highest index of a read that was answered in such a step, if no view shows that index as committed. */
  readonly readBeforeCrash: History<number, number>;
}

export function declareObserver(m: Model, nodes: IdSet<Node>, plan: Plan): Observer {
  const waiting = m.perNode("waiting", nodes, Set<number>());
  const leaders = m.history(
    "leaders",
    Map<number, Set<Node>>(),
    (all, { term, node }: { term: number; node: Node }) =>
      all.set(term, all.get(term, Set<Node>()).add(node)),
  );
  const committed = m.history(
    "committed",
    Map<Committed, number>(),
    (all, { term, log }: { term: number; log: List<Entry> }) =>
      log.reduce((next, entry, at) => {
        const key = value({ index: at + 1, entry });
        return next.get(key, Number.POSITIVE_INFINITY) <= term ? next : next.set(key, term);
      }, all),
  );
  const declareClients = plan.isFull ? clientsInLogOrder : clientsInAnyOrder;
  return {
    waiting,
    leaders,
    committed,
    clients: plan.checks("Linearizable") ? declareClients(m) : null,
    seesRestarts: plan.isFull,
    hasRead: m.history("hasRead", false, () => true),
    hasInstalled: plan.isFull ? m.history("hasInstalled", false, () => true) : null,
    reported: plan.isFull ? declareReported(m) : null,
  };
}

function declareReported(m: Model): Reported {
  const writes = (name: string) => m.history(name, Set<number>(), (all, write: number) => all.add(write));
  return {
    hasAny: m.history("hasReported", false, () => true),
    early: writes("reportedEarly"),
    beforeCrash: writes("reportedBeforeCrash"),
    readBeforeCrash: m.history<number, number>("readBeforeCrash", 0, (highest, index) =>
      Math.max(highest, index),
    ),
  };
}

export function observed(s: State, observer: Observer, step: Step): State {
  const { node, after, outputs } = step;
  let next = s;
  const views = viewsToRecord(observer, step);
  for (const view of views) {
    if (leads(view)) next = next.record(observer.leaders, { term: view.term, node });
    if (view.commit > 0) next = next.record(observer.committed, { term: view.term, log: committedIn(view) });
  }
  if (hasRestarted(outputs))
    return outputs
      .reduce((state, output) => withOutputAtCrash(state, observer, step, output), next)
      .set(observer.waiting, node, Set());
  if (views.length > 0)
    for (const [at, { value: client }] of committedIn(after).entries())
      if (client !== null) next = answered(next, observer, step, { client, isRead: false, index: at + 1 });
  return outputs.reduce((state, output) => withOutput(state, observer, step, output), next);
}

/**
 * Most steps elect no leader and commit nothing, and recording a log is slow. A reset and a built-in restart are not
 * observed, so the view before the step counts too, unless the view after it shows the same facts.
 */
function viewsToRecord({ seesRestarts }: Observer, { before, after }: Step): RaftView[] {
  if (!seesRestarts || before.role !== after.role || before.term !== after.term) return [before, after];
  const keepsCommitted =
    before.commit <= after.commit &&
    (is(before.log, after.log) || is(committedIn(before), after.log.take(before.commit)));
  if (!keepsCommitted) return [before, after];
  return before.commit === after.commit ? [] : [after];
}

function withOutput(s: State, observer: Observer, step: Step, output: Output): State {
  const { node, after } = step;
  const { waiting, hasRead, hasInstalled, reported } = observer;
  if ("read" in output && Number.isInteger(output.read) && output.index <= after.commit) {
    const next = s.get(waiting, node).has(output.read) ? s.record(hasRead, null) : s;
    return answered(next, observer, step, { client: output.read, isRead: true, index: output.index });
  }
  if ("installed" in output) return hasInstalled === null ? s : s.record(hasInstalled, null);
  if ("write" in output && Number.isInteger(output.write)) {
    if (reported === null) return s;
    const next = s.record(reported.hasAny, null);
    const isCommitted = committedIn(after).some((entry) => entry.value === output.write);
    return isCommitted ? next : next.record(reported.early, output.write);
  }
  throw new Error(
    "an output must be { read, index }, with an index that is committed, or { write }, { installed } or { restarted }; see docs/real-code/DRIVERS.md",
  );
}

/** The client has its answer, although the view after the crash may lack the entries that the answer refers to. */
function withOutputAtCrash(s: State, observer: Observer, step: Step, output: Output): State {
  const views = [step.before, step.after];
  const { reported } = observer;
  if ("restarted" in output) return s;
  if ("read" in output) {
    // Entries that neither view has committed may differ from those that the client has read.
    const after = views.find(({ commit }) => output.index <= commit);
    if (after !== undefined) return withOutput(s, observer, { ...step, after }, output);
    return reported === null ? s : s.record(reported.readBeforeCrash, output.index);
  }
  if (!("write" in output) || reported === null) return withOutput(s, observer, step, output);
  const client = output.write;
  const next = s.record(reported.hasAny, null).record(reported.beforeCrash, client);
  for (const after of views) {
    const index = after.log.findIndex((entry) => entry.value === client) + 1;
    if (index > 0) return answered(next, observer, { ...step, after }, { client, isRead: false, index });
  }
  return next;
}

/** Ends a call, if its client waits at the node. The operation takes effect after `index` entries. */
function answered(
  s: State,
  { waiting, clients }: Observer,
  { node, after }: Step,
  { index, ...call }: Call & { index: number },
): State {
  if (!s.get(waiting, node).has(call.client)) return s;
  const next = s.update(waiting, node, (all) => all.delete(call.client));
  return clients?.returns(next, call, writesIn(after.log.take(index))) ?? next;
}
