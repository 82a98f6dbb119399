/**
 * Lemma 9: searches all behaviours in which each node visits only the vertices of a model's paths. It has real values in all
 * columns, takes whole steps, and obeys the constraints. Messages stay in flight, also on a FIFO network.
 *
 * This search is part of the proof: if it ends without an answer, the paths are excluded. So its key has the whole state, and
 * it drops a state only for an equal one with more messages.
 */
import type { Paths } from "../formula/models.ts";
import type { Graph, Vertex } from "../graph/graph.ts";
import { type LocalCall, type LocalMessage, type LocalOutcome, NO_BUDGET } from "../local/calls.ts";
import { BUDGETS, type Column } from "../local/layout.ts";
import { type NodeRow, RowTable } from "../local/rows.ts";
import { resultOf, type ValueAt } from "../local/tree.ts";
import type { CaseQuery } from "../queries.ts";
import { COST, type WorkMeter } from "../work.ts";
import { RankedQueue } from "./ranked-queue.ts";

/** The data of a state, apart from its messages. */
interface Data {
  readonly rows: readonly NodeRow[];
  readonly amounts: readonly number[];
}

interface State extends Data {
  readonly vertices: readonly Vertex[];
  readonly mail: readonly LocalMessage[];
  /** The same messages, as bits. */
  readonly mask: bigint;
  readonly last: FollowedStep | null;
}

export interface FollowedStep {
  readonly call: LocalCall;
  readonly outcome: LocalOutcome;
  /** The messages that were not in flight before. */
  readonly news: readonly LocalMessage[];
  /** The new rows of the nodes that the step changes. A step that spends counts as changing its own node. */
  readonly rows: readonly NodeRow[];
  readonly before: FollowedStep | null;
}

/** A behaviour that answers the query. It may need a message more often than it is sent, or out of order. */
export interface ReplayedBehaviour {
  readonly last: FollowedStep | null;
  /** The nodes on which the answer depends. They may include BUDGETS. */
  readonly nodes: readonly number[];
  /** The message of the action that throws or is enabled at the end. */
  readonly message: LocalMessage | null;
}

export type ReplayAlongPaths = ReplayedBehaviour | "impossible" | "too-long";

interface Successor extends Data {
  readonly call: LocalCall;
  readonly outcome: LocalOutcome;
  /** The outcome of each node that takes part. */
  readonly parts: readonly { readonly node: number; readonly outcome: LocalOutcome }[];
}

export class PathsReplay {
  readonly #graph: Graph;
  readonly #paths: Paths["vertices"];
  readonly #query: CaseQuery;
  readonly #work: WorkMeter;
  readonly #rows = new RowTable();
  readonly #queue = new RankedQueue<State>();
  /** By the key of a state: the sets of messages with which it was expanded. */
  readonly #seen = new Map<string, bigint[]>();
  readonly #bits = new Map<LocalMessage, bigint>();

  constructor(graph: Graph, { vertices }: Pick<Paths, "vertices">, query: CaseQuery, work: WorkMeter) {
    this.#graph = graph;
    this.#paths = vertices;
    this.#query = query;
    this.#work = work;
  }

  search(statesMax: number): ReplayAlongPaths {
    this.#queue.push(this.#firstState(), 0);
    let stateCount = 0;
    for (let state = this.#queue.pop(); state !== undefined; state = this.#queue.pop()) {
      const { rows, amounts, vertices, mask } = state;
      const key = `${rows.map(({ id }) => id)};${amounts};${vertices.map(({ id }) => id)}`;
      const masks = this.#seen.getOrInsert(key, []);
      if (masks.some((other) => (other & mask) === mask)) continue;
      if (++stateCount > statesMax) return "too-long";
      const answered = this.#answerIn(state) ?? (this.#isInside(state) ? this.#expand(state, masks) : null);
      if (answered !== null) return answered;
    }
    return "impossible";
  }

  #firstState(): State {
    const { abstraction, start, budgetedSteps, nodes, initialMessages } = this.#graph;
    const mail = [...initialMessages];
    return {
      rows: abstraction.rowsIn(start).map((row, node) => this.#rows.intern(node, row)),
      amounts: budgetedSteps.amounts,
      vertices: nodes.map(({ vertices: [root] }) => root),
      mail,
      mask: this.#maskOf(mail),
      last: null,
    };
  }

  #maskOf(messages: readonly LocalMessage[]): bigint {
    let mask = 0n;
    for (const message of messages)
      mask |= this.#bits.getOrInsertComputed(message, () => 1n << BigInt(this.#bits.size));
    return mask;
  }

  /** A step that only sends disables no other step, so all such steps are taken at once. */
  #expand(from: State, masks: bigint[]): ReplayedBehaviour | null {
    const mail = from.mail.slice();
    const inFlight = new Set(mail);
    const newsOf = ({ label }: LocalOutcome): LocalMessage[] =>
      label.sends.filter((one) => one.link >= 0 && !inFlight.has(one));
    const moving: Successor[] = [];
    let { last } = from;
    for (const call of callsOf(this.#graph, mail))
      for (const outcome of resultOf(call, valuesOf(from)).outcomes) {
        this.#work.add(COST.realStep);
        const { budget } = outcome.label;
        if (budget !== NO_BUDGET && from.amounts[budget] === 0) continue;
        if (this.#isAskedFor(call, outcome))
          return { last, nodes: nodesReadBy(this.#graph, call, outcome), message: call.message };
        if (outcome.threw) continue;
        const next = this.#successor(from, call, outcome);
        if (next.rows !== from.rows || next.amounts !== from.amounts) {
          moving.push(next);
          continue;
        }
        const news = newsOf(outcome);
        for (const message of news) inFlight.add(message);
        mail.push(...news);
        if (news.length > 0) last = { call, outcome, news, rows: [], before: last };
      }
    const closed = { ...from, mail, mask: this.#maskOf(mail), last };
    masks.push(closed.mask);
    for (const next of moving) {
      const answered = this.#take(closed, next, newsOf(next.outcome));
      if (answered !== null) return answered;
    }
    return null;
  }

  #successor(from: Data, call: LocalCall, outcome: LocalOutcome): Successor {
    const { updates, budget } = outcome.label;
    const parts = [{ node: call.node, outcome }];
    for (const { node, calls } of updates)
      parts.push({ node, outcome: resultOf(calls[0], valuesOf(from)).outcomes[0] });
    let { rows } = from;
    for (const { node, outcome: part } of parts) {
      const row = this.#rows.after(rows[node], part.writes);
      if (row !== rows[node]) rows = rows.with(node, row);
    }
    const amounts = budget === NO_BUDGET ? from.amounts : from.amounts.with(budget, from.amounts[budget] - 1);
    return { call, outcome, parts, rows, amounts };
  }

  /** Queues the state after a step, if all its nodes are on their paths. */
  #take(from: State, next: Successor, news: readonly LocalMessage[]): ReplayedBehaviour | null {
    const { call, outcome, rows, amounts } = next;
    const changed = rows.filter(
      (row, node) => row !== from.rows[node] || (node === call.node && amounts !== from.amounts),
    );
    const last = { call, outcome, news, rows: changed, before: from.last };
    if (this.#failsOn(from, next)) return { last, nodes: changed.map(({ node }) => node), message: null };
    const vertices = from.vertices.slice();
    for (const part of next.parts) {
      const target = this.#target(vertices[part.node], part.outcome);
      if (target === undefined) return null;
      vertices[part.node] = target;
    }
    const [mail, mask] = [[...from.mail, ...news], from.mask | this.#maskOf(news)];
    const rank = vertices.reduce((sum, vertex) => sum + this.#paths[vertex.node].indexOf(vertex), 0);
    this.#queue.push({ rows, amounts, vertices, mail, mask, last }, rank);
    return null;
  }

  #target(from: Vertex, { patch, label }: LocalOutcome): Vertex | undefined {
    const { abstraction, budgetedSteps } = this.#graph;
    const projection = abstraction.projections.after(from.projection, patch);
    let { spent } = from;
    if (label.budget !== NO_BUDGET) {
      const index = budgetedSteps.next(
        abstraction.budgetedSteps.of(from.projection, projection, label.budget, label.amount),
        spent,
      );
      if (index < 0) return undefined;
      spent |= 1 << index;
    }
    return this.#paths[from.node].find(
      (vertex) => vertex.projection === projection && vertex.spent === spent,
    );
  }

  #isInside(state: Data): boolean {
    const { subject, answers } = this.#graph.abstraction;
    return subject.engine.checks.all.every(
      (check) =>
        check.kind !== "constraint" ||
        resultOf(answers.of(check, check.instances[0]), valuesOf(state)).value === true,
    );
  }

  #answerIn(state: State): ReplayedBehaviour | null {
    const query = this.#query;
    if (query.about !== "state") return null;
    for (const instance of query.check.instances) {
      const test = this.#graph.abstraction.answers.of(query.check, instance);
      const nodes: number[] = [];
      const { value } = resultOf(test, valuesOf(state), ({ node }) => nodes.push(node));
      if (query.answers.includes(value)) return { last: state.last, nodes, message: null };
    }
    return null;
  }

  #failsOn(before: Data, after: Successor): boolean {
    const query = this.#query;
    if (query.about !== "step") return false;
    const { answers, subject } = this.#graph.abstraction;
    const { check } = query;
    if ((after.outcome.label.exempt & (1 << subject.stepChecks.indexOf(check))) !== 0) return false;
    const valueAt = (column: Column): number => valuesOf(column.isAfter ? after : before)(column);
    return check.instances.some((instance) => resultOf(answers.of(check, instance), valueAt).value !== true);
  }

  #isAskedFor({ action }: LocalCall, { threw }: LocalOutcome): boolean {
    const query = this.#query;
    return query.about === (threw ? "error" : "enabled") && "action" in query && query.action === action;
  }
}

/** Also yields the calls of the messages that are added to `mail` meanwhile. */
function* callsOf({ abstraction }: Graph, mail: readonly LocalMessage[]): Generator<LocalCall> {
  for (const calls of abstraction.steps.spontaneous) yield* calls;
  for (const { calls } of mail) yield* calls;
}

function valuesOf({ rows, amounts }: Data): ValueAt {
  return ({ node, offset }) => (node === BUDGETS ? amounts[offset] : rows[node].values[offset]);
}

/** The result may include BUDGETS. */
export function nodesReadBy(
  { abstraction }: Graph,
  { node }: LocalCall,
  { label, readsBudget }: LocalOutcome,
): number[] {
  const { index: cells } = abstraction.layout.nodes.cells;
  return [node, ...(label.cellReads.length > 0 ? [cells] : []), ...(readsBudget ? [BUDGETS] : [])];
}
