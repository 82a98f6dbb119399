/**
 * Turns a behaviour of follow.ts into a path of the unchanged model. It drops the steps that the answer does not need, and
 * looks for real steps that give each node the remaining rows in turn. It may miss a path, but never invents one.
 */
import { EMPTY_LINK } from "../../../engine/parts/part-values.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep, WalkTrace } from "../../../walks/system.ts";
import type { Graph } from "../graph/graph.ts";
import { type LocalMessage, NO_BUDGET } from "../local/calls.ts";
import { BUDGETS } from "../local/layout.ts";
import type { CaseQuery } from "../queries.ts";
import { COST, type WorkMeter } from "../work.ts";
import { nodesReadBy, type ReplayedBehaviour } from "./follow.ts";
import { RankedQueue } from "./ranked-queue.ts";
import type { RealModel } from "./real-model.ts";

const STATES_MAX = 5000;

/** A step may send a needed message again while fewer copies of it are in flight. */
const COPIES_MAX = 2;

/** The rows and messages that a real path must have. */
interface Script {
  /** By node: its rows in turn, each with the budget that the step to it spends. */
  readonly rows: { readonly values: readonly number[]; readonly budget: number }[][];
  readonly messages: Set<LocalMessage>;
}

/** A real state, with the way to it. */
export interface ReachedRealState {
  readonly ids: Ids;
  readonly last: { readonly from: ReachedRealState; readonly step: WalkStep<Ids> } | null;
}

interface State extends ReachedRealState {
  /** By node: how many rows of the script it has had. */
  readonly done: readonly number[];
}

function scriptOf(graph: Graph, { last, nodes, message }: ReplayedBehaviour): Script {
  const script: Script = {
    rows: graph.nodes.map(() => []),
    messages: new Set(message === null ? [] : [message]),
  };
  const needed = new Set(nodes);
  for (let step = last; step !== null; step = step.before) {
    const { call, outcome, rows, news } = step;
    const { budget } = outcome.label;
    const isNeeded =
      news.some((one) => script.messages.has(one)) ||
      rows.some(({ node }) => needed.has(node)) ||
      (budget !== NO_BUDGET && needed.has(BUDGETS));
    if (!isNeeded) continue;
    for (const node of [...nodesReadBy(graph, call, outcome), ...rows.map(({ node }) => node)])
      needed.add(node);
    if (call.message !== null) script.messages.add(call.message);
    for (const { node, values } of rows)
      script.rows[node].unshift({ values, budget: node === call.node ? budget : NO_BUDGET });
  }
  return script;
}

export class RealTrace {
  readonly #real: RealModel;
  readonly #graph: Graph;
  readonly #script: Script;
  readonly #work: WorkMeter;
  readonly #queue = new RankedQueue<State>();
  readonly #seen = new Set<string>();

  constructor(real: RealModel, graph: Graph, answered: ReplayedBehaviour, work: WorkMeter) {
    this.#real = real;
    this.#graph = graph;
    this.#script = scriptOf(graph, answered);
    this.#work = work;
  }

  /** Returns a path that ends with any failure, or with evidence for the query; null if it finds none. */
  search(start: number, query: CaseQuery): WalkTrace<Ids> | null {
    const { system } = this.#real;
    const pathTo = (state: State, failure: string | null): WalkTrace<Ids> => ({
      start,
      steps: stepsTo(state),
      failure,
    });
    const first = { ids: system.starts[start], done: this.#script.rows.map(() => 0), last: null };
    if (system.startFailures[start] !== null) return pathTo(first, system.startFailures[start]);
    const isDone = ({ done }: State): boolean =>
      done.every((count, node) => count === this.#script.rows[node].length);
    if (isDone(first) && this.#real.isEvidence(query, first.ids, "inside")) return pathTo(first, null);
    this.#queue.push(first, 0);
    for (
      let from = this.#queue.pop();
      from !== undefined && this.#seen.size < STATES_MAX;
      from = this.#queue.pop()
    )
      for (const next of this.#successors(from)) {
        const checked = system.check(from.ids, next.last!.step);
        if (typeof checked === "object") return pathTo(next, checked.failure);
        if (isDone(next) && this.#real.isEvidence(query, next.ids, checked)) return pathTo(next, null);
        if (checked === "inside")
          this.#queue.push(
            next,
            next.done.reduce((sum, count) => sum + count),
          );
      }
    return null;
  }

  *#successors(from: State): Generator<State> {
    const { system } = this.#real;
    for (const choice of system.choices(from.ids)) {
      this.#work.add(COST.realStep);
      system.makeRoom();
      for (const step of system.steps(from.ids, choice)) {
        const done = step.threw ? from.done : this.#doneAfter(from, step);
        if (done === null) continue;
        const key = `${done};${this.#keyOfLinks(step.to)}`;
        if (this.#seen.has(key) && !step.threw) continue;
        this.#seen.add(key);
        yield { ids: step.to, done, last: { from, step } };
      }
    }
  }

  /** Returns null if the step leaves the script, or does nothing for it. */
  #doneAfter({ ids, done }: State, step: WalkStep<Ids>): readonly number[] | null {
    const { abstraction } = this.#graph;
    const actor = abstraction.subject.actors[step.choice.instance.ordinal].index;
    const budget = this.#real.budgetOf(abstraction, ids, step);
    let after = done;
    for (const { index, slots } of abstraction.layout.nodes.all) {
      const spent = index === actor ? budget : NO_BUDGET;
      if (spent === NO_BUDGET && slots.every((slot) => ids[slot] === step.to[slot])) continue;
      const wanted = this.#script.rows[index][done[index]];
      if (wanted?.budget !== spent) return null;
      if (this.#real.rowIn(abstraction, step.to, index).some((value, at) => value !== wanted.values[at]))
        return null;
      after = after.with(index, done[index] + 1);
    }
    return after !== done || this.#helpsNetwork(ids, step) ? after : null;
  }

  /** Whether a step sends a needed message, or takes one that may block a queue. */
  #helpsNetwork(ids: Ids, step: WalkStep<Ids>): boolean {
    const { system } = this.#real;
    const { sends = [], writes = [] } = step.effect ?? {};
    for (let at = 0; at < sends.length; at += 2)
      if (
        this.#isNeeded(sends[at], sends[at + 1]) &&
        this.#copiesOf(sends[at], ids, sends[at + 1]) < COPIES_MAX
      )
        return true;
    const { model, parts } = system.engine;
    const isQueue = (slot: number): boolean => model.variables[parts.kindAt[slot]].role === "channel";
    return system.isFifo(step.choice.instance) || (this.#real.isTransport(step) && isQueue(writes.at(-2)!));
  }

  #isNeeded(link: number, message: number): boolean {
    return this.#script.messages.has(this.#real.messageOn(this.#graph.abstraction, link, message));
  }

  #copiesOf(link: number, state: Ids, message: number): number {
    const { parts } = this.#real.system.engine;
    const stored = parts.kinds[parts.kindAt[link]];
    const words = parts.content(stored, state[link]);
    if (stored.form === "ordered") return words.filter((one) => one === message).length;
    const at = words.findIndex((one, n) => n % 2 === 0 && one === message);
    return at < 0 ? 0 : words[at + 1];
  }

  /** The key has the budgets, the queues, and the needed messages of the other links. */
  #keyOfLinks(state: Ids): string {
    const { model, parts } = this.#real.system.engine;
    let key = "";
    for (const { role, ordinal, firstSlot, slotCount } of model.variables)
      for (let slot = firstSlot; slot < firstSlot + slotCount; slot++) {
        if (role === "budget" || role === "channel") key += `${state[slot]} `;
        if (role !== "mailbox" || state[slot] === EMPTY_LINK) continue;
        const words = parts.content(parts.kinds[ordinal], state[slot]);
        for (let at = 0; at < words.length; at += 2)
          if (this.#isNeeded(slot, words[at])) key += `${slot}:${words[at]}*${words[at + 1]} `;
      }
    return key;
  }
}

export function stepsTo(end: ReachedRealState): WalkStep<Ids>[] {
  const steps: WalkStep<Ids>[] = [];
  for (let { last } = end; last !== null; last = last.from.last) steps.unshift(last.step);
  return steps;
}
