/**
 * The state graph on which the ordered search checks temporal properties. TLC evaluates a property in a state several
 * times: after expanding each predecessor, and after expanding the state itself. Registers and statistics differ
 * between these moments, so if a property reads them, the state gets one vertex for each moment.
 */

import { sentinelError } from "../../base/errors.ts";
import { EvaluationError, UnsupportedError } from "../../spec/errors.ts";
import type { Decide, StateGraph } from "../../spec/model/formulas.ts";
import type { OrderedFinding } from "../../spec/model/ordered.ts";
import type { StateView } from "../../spec/state/state.ts";
import { NoValue } from "../errors.ts";
import type { Program } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import type { Moment } from "./run.ts";
import { frameOf, OrderedStateSet, type SeenState } from "./seen.ts";

interface Vertex {
  readonly node: SeenState;
  readonly moment: Moment;
  /** The stored state that represents `node`. Under a VIEW the two may differ. */
  readonly stored: SeenState;
}

interface Lasso {
  readonly path: readonly SeenState[];
  readonly about: Pick<OrderedFinding, "message" | "ending">;
}

/** Labels an edge that is no step of the spec. It leads from a vertex of a state to the vertex for its expansion. */
const WAITING = 1;

const STOPPED = sentinelError("bug in dscheck: a request to stop the search was not handled");

export class OrderedGraph {
  readonly #program: Program;
  readonly #readsRun: boolean;
  readonly #usesView: boolean;
  readonly #vertices: Vertex[] = [];
  readonly #initial: number[] = [];
  /** Maps an expanded state to its own vertex, followed by the vertices of its successors. */
  readonly #targets = new Map<SeenState, number[]>();
  #steps: Omit<Vertex, "moment">[] = [];
  /** Whether some state was reached at two different depths, so that TLCGet("level") is ambiguous for it. */
  #hasTwoLevels = false;

  constructor(program: Program, usesView: boolean) {
    this.#program = program;
    this.#usesView = usesView;
    this.#readsRun = useOf([...program.properties, ...program.temporal], ["count", "get"]) !== null;
  }

  /** Returns the graph of one random walk. Every counterexample in this graph is a behaviour of the spec. */
  static ofWalk(program: Program, walk: readonly SeenState[]): OrderedGraph {
    const [graph, seen] = [
      new OrderedGraph(program, false),
      new OrderedStateSet({ ...program, view: null }, false, false),
    ];
    const stored = walk.map((node) => seen.add(node).stored);
    const successors = new Map(stored.map((node): [SeenState, number[]] => [node, []]));
    for (let at = 1; at < walk.length; at++) successors.get(stored[at - 1])!.push(at);
    graph.add(walk[0], stored[0]);
    for (const [node, places] of successors) {
      for (const at of places) graph.add(walk[at], stored[at]);
      graph.close(node);
    }
    return graph;
  }

  /** Adds an initial state, or a successor of the state that is being expanded. */
  add(node: SeenState, stored: SeenState): void {
    this.#hasTwoLevels ||= node.level !== stored.level;
    const step = { node: this.#usesView ? node : { ...node, values: stored.values }, stored };
    if (node.parent !== null) this.#steps.push(step);
    else this.#initial.push(...this.#numbered([step]));
  }

  close(node: SeenState): void {
    this.#targets.set(node, this.#numbered([{ node, stored: node }, ...this.#steps]));
    this.#steps = [];
  }

  #numbered(steps: readonly Omit<Vertex, "moment">[]): number[] {
    const { counts, registers } = this.#program.run;
    const moment = { counts: { ...counts }, registers };
    return steps.map((step) => this.#vertices.push({ ...step, moment }) - 1);
  }

  /** Checks a temporal property on the graph. Returns null if `mustStop` interrupts the check. */
  decide(name: string, decide: Decide, mustStop: () => boolean): Lasso | "holds" | "vacuous" | null {
    const level = useOf(
      this.#program.properties.filter((one) => one.name === name),
      ["level"],
    );
    if (level !== null && this.#hasTwoLevels)
      throw new UnsupportedError(
        `${level.name} in the temporal property ${name} is not supported for this spec, because one state is reachable at two different depths; count the steps in a variable instead`,
        level.location,
      );
    const graph = this.#graph(mustStop);
    try {
      const found = decide(graph);
      if (typeof found === "string") return found;
      const { start, steps, loopTo, fair, message } = found;
      const taken = (count: number): number[] =>
        steps.slice(0, count).filter((step) => graph.by[step] !== WAITING);
      const shown = (at: number | null): number | null => at && taken(at).length;
      const vertices = [start, ...taken(steps.length).map((step) => graph.made[step])];
      const why = fair.map((one) => ({
        ...one,
        takenAt: shown(one.takenAt),
        impossibleAt: shown(one.impossibleAt),
      }));
      const ending = { loopTo: shown(loopTo)!, fair: shown(loopTo) === vertices.length - 1 ? [] : why };
      return { path: vertices.map((at) => this.#vertices[at].node), about: { message, ending } };
    } catch (error) {
      if (error === STOPPED) return null;
      const isOfSpec = error instanceof NoValue || (error as Error).name === "AssertionFailure";
      throw isOfSpec
        ? new EvaluationError("property", `${name} threw: ${(error as Error).message}`, error as Error)
        : error;
    }
  }

  #graph(mustStop: () => boolean): StateGraph {
    const vertices = this.#vertices;
    // A state that was still queued when TLCSet("exit") ended the search can only stutter.
    const targetsOf = (stored: SeenState): readonly number[] => this.#targets.get(stored) ?? [];
    const standsFor = vertices.map(({ stored }, at) => (this.#readsRun ? at : (targetsOf(stored)[0] ?? at)));
    const [first, made, by]: [number[], number[], number[]] = [[], [], []];
    for (const [at, { stored }] of vertices.entries()) {
      first.push(made.length);
      for (const [n, target] of standsFor[at] === at ? [at, ...targetsOf(stored)].entries() : []) {
        made.push(target);
        by.push(n === 0 ? -1 : n === 1 ? WAITING : 0);
      }
    }
    const heed = (): void => {
      if (mustStop()) throw STOPPED;
    };
    return {
      initial: this.#initial.map((at) => standsFor[at]),
      // The last vertex stands for all states outside the constraints.
      first: Int32Array.from([...first, made.length, made.length]),
      standsFor: Int32Array.from([...standsFor, -1]),
      made: Int32Array.from(made),
      by: Int32Array.from(by),
      instances: [],
      // Give each vertex unique contents, so that no vertex reuses the memoized results of another vertex.
      partAt: (vertex) => vertex,
      heed,
      ask: (test, before, after, onRead) => {
        heed();
        onRead?.(0, 0);
        onRead?.(0, 1);
        const { stored, moment } = vertices[before];
        const frame = frameOf(
          stored,
          before === after ? stored : vertices[after].node,
        ) as unknown as StateView;
        return this.#program.run.during({ isLive: false, ...moment }, () => test(frame, frame));
      },
    };
  }
}
