/**
 * The ordered search: a search in the order of TLC with one worker, breadth-first or depth-first. It evaluates each
 * formula when and as often as TLC does, with effects enabled, and caches nothing. It stores states as values, so a
 * trace needs no replay.
 */

import type { OrderSite } from "../../spec/errors.ts";
import type { OrderedOptions, OrderedResult } from "../../spec/model/ordered.ts";
import { collectingOrderSites, takeOrderRead } from "../../spec/values/order-reads.ts";
import type { ActionSolver } from "../compile/compiler.ts";
import type { Frame } from "../compile/frame.ts";
import { valuesIn } from "../model/sample.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { searchedIn } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import { LEVEL } from "../terms/level.ts";
import { emptyResult, FormulaChecks } from "./checks.ts";
import { mustRepeatByLevels } from "./depth-first.ts";
import { movesOf, type SolvableInstance } from "./moves.ts";
import { OrderedGraph } from "./ordered-graph.ts";
import { registerOrderIn } from "./register-order.ts";
import { LIVE } from "./run.ts";
import { frameOf, OrderedStateSet, pathTo, type SeenState } from "./seen.ts";
import { StateDump } from "./state-dump.ts";

export function searchInOrder(tla: TlaModel, options: OrderedOptions): OrderedResult {
  const { run, symmetry } = tla.program;
  const { registers, mustExit } = run;
  const searched = (isSymmetric: boolean, isDepthFirst = options.isDepthFirst): OrderedResult | null => {
    Object.assign(run, { registers, mustExit, counterexample: [], trace: null, now: Date.now() });
    const search = () => new OrderedSearch(tla, { ...options, isDepthFirst }, isSymmetric).search();
    const result = run.during({ ...LIVE, skipsWrites: isDepthFirst !== options.isDepthFirst }, search);
    if (result === "needs-levels") return searched(isSymmetric, false);
    return result && { ...result, isDepthFirst };
  };
  // If the spec turns out to be asymmetric, the search restarts without symmetry. A restart would repeat the spec's
  // prints and writes, so a spec that has any uses symmetry only if the option is "trusted".
  const mayTry = options.symmetry === "trusted" || !useOf(searchedIn(tla.program), ["print", "write"], true);
  const isSymmetric =
    symmetry !== null && options.symmetry && !options.properties.some(({ decide }) => decide);
  const register = isSymmetric && options.symmetry !== "trusted" ? registerOrderIn(tla.program) : null;
  const sites = new Set<OrderSite>();
  const reduced =
    isSymmetric && mayTry && !register ? collectingOrderSites(sites, () => searched(true)) : null;
  return reduced ?? { ...searched(false)!, asymmetry: register ?? [...sites][0] ?? null };
}

class OrderedSearch {
  readonly #tla: TlaModel;
  readonly #options: OrderedOptions;
  readonly #result: OrderedResult;
  readonly #seen: OrderedStateSet;
  readonly #graph: OrderedGraph | null;
  readonly #dump: StateDump | null;
  readonly #checks: FormulaChecks;
  #found: SeenState[] = [];
  #hasReadOrder = false;
  /** Whether a stored state was reached again at a lower level. Only a depth-first search can do that. */
  #hasShorterPath = false;

  constructor(tla: TlaModel, options: OrderedOptions, isSymmetric: boolean) {
    const { program } = tla;
    this.#tla = tla;
    this.#options = options;
    const { dump } = options;
    this.#dump = dump ? new StateDump(tla, dump.dot, dump.open(dump.file)) : null;
    this.#seen = new OrderedStateSet(program, options.usesView, isSymmetric);
    this.#graph = options.properties.some(({ decide }) => decide)
      ? new OrderedGraph(program, options.usesView)
      : null;
    this.#result = emptyResult(tla, isSymmetric);
    program.run.counts = this.#result.counts;
    this.#checks = new FormulaChecks(tla, options, this.#result);
  }

  /** Runs the search. Returns null if the spec turns out to be asymmetric, so that symmetry must not be applied. */
  search(): OrderedResult | "needs-levels" | null {
    const { compiler, init, run } = this.#tla.program;
    const result = this.#result;
    takeOrderRead();
    compiler.lastingMisses.watch(() => {
      this.#solve(compiler.solver(init!, [], "initial"), null, null);
      if (this.#options.isDepthFirst) this.#exploreDepthFirst();
      else this.#explore();
    });
    this.#dump?.end();
    if (this.#isAsymmetric) return null;
    const mayHaveMissed = this.#options.isDepthFirst && result.end === null && !this.#checks.isOver;
    const observed = { cutting: result.cutting, hasShorterPath: this.#hasShorterPath };
    if (mayHaveMissed && mustRepeatByLevels(this.#tla.program, observed)) return "needs-levels";
    const hasGraph =
      !this.#checks.isOver && !result.findings.some(({ kind }) => /error|assertion/.test(kind));
    if (hasGraph && (result.end === null || result.end === "exit")) this.#decide(this.#graph);
    run.trace = null;
    return result;
  }

  get #isAsymmetric(): boolean {
    this.#hasReadOrder ||= takeOrderRead();
    return this.#hasReadOrder && this.#result.isSymmetric && this.#options.symmetry !== "trusted";
  }

  /** As with TLC's StateDeque, all successors of a state are stored and checked, and the last one is expanded first. */
  #exploreDepthFirst(): void {
    const moves = movesOf(this.#tla);
    for (let node = this.#found.pop(); node !== undefined; node = this.#found.pop()) {
      if (this.#endsBefore(node)) return;
      this.#expand(node, moves);
    }
  }

  #explore(): void {
    const moves = movesOf(this.#tla);
    while (this.#found.length > 0) {
      const level = this.#sampled(this.#found);
      this.#found = [];
      for (const node of level) {
        if (this.#endsBefore(node)) return;
        this.#expand(node, moves);
      }
    }
  }

  #endsBefore(node: SeenState): boolean {
    const { run } = this.#tla.program;
    const result = this.#result;
    run.now = Date.now();
    this.#checks.checkPeriodic();
    if (this.#checks.isOver || this.#isAsymmetric) return true;
    result.end ??= run.mustExit
      ? "exit"
      : this.#options.mustStop(result.counts, node.level - 1)
        ? "stopped"
        : null;
    return result.end !== null;
  }

  /** Returns the states of a level that a simulation expands. */
  #sampled(level: readonly SeenState[]): readonly SeenState[] {
    const { sample } = this.#options;
    if (sample === null || level.length <= sample.width) return level;
    const drawn = (at: number): number => (Math.imul(at + sample.seed, 0x9e3779b1) >>> 0) / 2 ** 32;
    return level.filter((_, at) => drawn(at) < sample.width / level.length);
  }

  #expand(node: SeenState, moves: Iterable<SolvableInstance>): void {
    const { counts, actions } = this.#result;
    const enabled = new Set<string>();
    this.#tla.program.run.trace = () => pathTo(node).map(({ values }) => values);
    counts.queue--;
    for (const move of moves) {
      const before = counts.generated;
      const isSolved = this.#solve(move.solve, node, move);
      if (counts.generated > before || !isSolved) enabled.add(move.action.name);
      actions[move.action.name].generated += counts.generated - before;
      if (this.#checks.isOver) break;
    }
    for (const name of enabled) actions[name].enabled++;
    if (enabled.size === 0 && this.#options.deadlock)
      this.#checks.note({ kind: "deadlock", property: "deadlock" }, node);
    this.#graph?.close(node);
  }

  /** Adds the initial states, or the successors of `parent` by one move. Returns false if the action fails. */
  #solve(solve: ActionSolver, parent: SeenState | null, move: SolvableInstance | null): boolean {
    const { program } = this.#tla;
    const add = (built: Frame): boolean => {
      // After an error, the action is evaluated again with effects off to locate the error. Add no states then.
      if (program.run.isLive)
        this.#add({ values: valuesIn(program, built), level: (parent?.level ?? 0) + 1, parent, move });
      return this.#checks.isOver;
    };
    try {
      solve(parent && frameOf(parent), move?.row ?? [], add);
      return true;
    } catch (error) {
      if (parent === null || move === null) throw error;
      this.#checks.noteFailed(move, parent, error);
      return false;
    }
  }

  #add(node: SeenState): void {
    const { counts, levels } = this.#result;
    const { parent, level } = node;
    const tests = this.#checks.tests;
    const state = frameOf(node);
    const step = parent && frameOf(parent, node);
    counts.generated++;
    if (parent === null) counts.initial++;
    const isInside =
      this.#checks.allows(tests.constraints, state, node, LEVEL.state) &&
      (step === null || this.#checks.allows(tests.actionConstraints, step, node, LEVEL.action));
    const { stored, isNew } = isInside ? this.#seen.add(node) : { stored: null, isNew: true };
    this.#dump?.add(node, stored);
    this.#hasShorterPath ||= stored !== null && level < stored.level;
    const isQueued = stored !== null && isNew;
    if (isQueued) {
      counts.distinct++;
      counts.diameter = Math.max(counts.diameter, level);
      levels[level - 1] = (levels[level - 1] ?? 0) + 1;
      this.#found.push(stored);
      // TLC queues an initial state before checking it, and any other state after checking it.
      if (parent === null) counts.queue++;
    }
    if (stored !== null) this.#graph?.add(node, stored);
    if (isNew) this.#checks.check(tests.states, state, node, { kind: "invariant" });
    if (step !== null) this.#checks.check(tests.steps, step, node, { kind: "step" });
    else if (isNew) this.#checks.check(tests.initial, state, node, { kind: "invariant", isInitial: true });
    if (isQueued && parent !== null && !this.#checks.isOver) counts.queue++;
  }

  #decide(graph: OrderedGraph | null): void {
    const { mustStop, sample } = this.#options;
    const result = this.#result;
    if (graph === null || result.levels.some((width) => width > (sample?.width ?? width))) return;
    this.#checks.decide(graph, () => mustStop(result.counts, null));
  }
}
