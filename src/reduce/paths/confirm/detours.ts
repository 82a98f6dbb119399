/**
 * Looks for a real path if real-trace.ts has found none. That search repeats one behaviour of follow.ts, which may skip a message of
 * a queue, or use a message twice. This one takes any real step that keeps each node on the vertices of its path.
 */
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep, WalkTrace } from "../../../walks/system.ts";
import type { Paths } from "../formula/models.ts";
import type { Graph } from "../graph/graph.ts";
import type { CaseQuery } from "../queries.ts";
import { COST, type WorkMeter } from "../work.ts";
import { RankedQueue } from "./ranked-queue.ts";
import type { RealModel } from "./real-model.ts";
import { type ReachedRealState, stepsTo } from "./real-trace.ts";

const STATES_MAX = 2000;

interface State extends ReachedRealState {
  /** By node: the position of its vertex in its path. */
  readonly positions: readonly number[];
}

export class Detours {
  readonly #real: RealModel;
  readonly #graph: Graph;
  readonly #paths: Paths["vertices"];
  readonly #work: WorkMeter;
  readonly #seen = new Set<string>();

  constructor(real: RealModel, graph: Graph, { vertices }: Paths, work: WorkMeter) {
    this.#real = real;
    this.#graph = graph;
    this.#paths = vertices;
    this.#work = work;
  }

  /** Returns a path that ends with any failure, or with evidence for the query; null if it finds none. */
  search(start: number, query: CaseQuery): WalkTrace<Ids> | null {
    const { system } = this.#real;
    const queue = new RankedQueue<State>();
    queue.push({ ids: system.starts[start], positions: this.#paths.map(() => 0), last: null }, 0);
    for (let from = queue.pop(); from !== undefined && this.#seen.size < STATES_MAX; from = queue.pop())
      for (const step of this.#stepsFrom(from.ids)) {
        const next = { ids: step.to, last: { from, step } };
        const checked = system.check(from.ids, step);
        if (typeof checked === "object") return { start, steps: stepsTo(next), failure: checked.failure };
        const positions = step.threw ? null : this.#positionsAfter(from, step.to);
        if (positions === null || !this.#isNew(step.to)) continue;
        if (this.#real.isEvidence(query, step.to, checked))
          return { start, steps: stepsTo(next), failure: null };
        const rank = positions.reduce((sum, position) => sum + position);
        if (checked === "inside") queue.push({ ...next, positions }, rank);
      }
    return null;
  }

  *#stepsFrom(state: Ids): Generator<WalkStep<Ids>> {
    const { system } = this.#real;
    for (const choice of system.choices(state)) {
      this.#work.add(COST.realStep);
      system.makeRoom();
      yield* system.steps(state, choice);
    }
  }

  #isNew(state: Ids): boolean {
    const { size } = this.#seen;
    return this.#seen.add(state.join()).size > size;
  }

  /** Returns null if a node has left its path. */
  #positionsAfter({ ids, positions }: State, to: Ids): readonly number[] | null {
    const { abstraction } = this.#graph;
    let after = positions;
    for (const { index, slots } of abstraction.layout.nodes.all) {
      if (slots.every((slot) => ids[slot] === to[slot])) continue;
      const projection = abstraction.projectionOf(index, this.#real.rowIn(abstraction, to, index));
      const position = this.#paths[index].findIndex((vertex) => vertex.projection === projection);
      if (position < 0) return null;
      after = after.with(index, position);
    }
    return after;
  }
}
