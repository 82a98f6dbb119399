/**
 * The ordered search: a search in the order of TLC with one worker, breadth-first or depth-first. It evaluates each
 * formula when and as often as TLC does, with effects enabled, and caches nothing. It stores states as values, so a
 * trace needs no replay.
 */
import { type OrderSite, UnsupportedError } from "../../spec/errors.ts";
import type { OrderedFinding, OrderedOptions, OrderedResult, Walks } from "../../spec/model/ordered.ts";
import { collectingOrderSites, takeOrderRead } from "../../spec/values/order-reads.ts";
import type { Compiled, Solver } from "../compile/compiler.ts";
import { type Frame, NO_STATE } from "../compile/frame.ts";
import { BeyondLimits, FalseAssertion, NoValue } from "../errors.ts";
import { valuesIn } from "../model/sample.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { type Named, searchedIn } from "../program.ts";
import { type SafetyKind, safetyTest } from "../temporal/safety.ts";
import { useOf } from "../terms/effects.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import { chooser } from "../values/chance.ts";
import { expectLevelUnused } from "./depth-first.ts";
import { type Move, movesOf } from "./moves.ts";
import { OrderedGraph } from "./ordered-graph.ts";
import { noteMet } from "./possible.ts";
import { registerOrderIn } from "./register-order.ts";
import { LIVE } from "./run.ts";
import { frameOf, type Node, pathTo, Seen } from "./seen.ts";
import { StateDump } from "./state-dump.ts";
import { callOf, stepsOf } from "./trace.ts";

/** TLC evaluates _PERIODIC after three seconds, and then once a minute. */
const FIRST_PERIOD_MS = 3000;
const PERIOD_MS = 60_000;

type Test = Named & { readonly holds: Compiled<boolean> };
type Found = Pick<OrderedFinding, "kind" | "property"> & Partial<OrderedFinding>;

export function searchInOrder(tla: TlaModel, options: OrderedOptions): OrderedResult {
  const { run, symmetry } = tla.program;
  const { registers, mustExit } = run;
  const searched = (isSymmetric: boolean): OrderedResult | null => {
    Object.assign(run, { registers, mustExit, counterexample: [], now: Date.now() });
    return run.during(LIVE, () => new OrderedSearch(tla, options, isSymmetric).search());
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
  readonly #seen: Seen;
  readonly #graph: OrderedGraph | null;
  readonly #dump: StateDump | null;
  readonly #tests: Readonly<
    Record<SafetyKind | "constraints" | "actionConstraints" | "possible", readonly Test[]>
  >;
  #found: Node[] = [];
  #hasReadOrder = false;
  /** Whether a stored state was reached again at a lower level. Only a depth-first search can do that. */
  #hasShorterPath = false;

  constructor(tla: TlaModel, options: OrderedOptions, isSymmetric: boolean) {
    const { program } = tla;
    this.#tla = tla;
    this.#options = options;
    const { dump } = options;
    this.#dump = dump ? new StateDump(tla, dump.dot, dump.open(dump.file)) : null;
    this.#seen = new Seen(program, options.usesView, isSymmetric);
    this.#graph =
      !options.walks && options.properties.some(({ decide }) => decide)
        ? new OrderedGraph(program, options.usesView)
        : null;
    program.run.counts = { generated: 0, distinct: 0, queue: 0, initial: 0, diameter: 1 };
    if (options.walks) program.run.counts.traces = 0;
    this.#result = {
      ...{ counts: program.run.counts, levels: [], findings: [], isSymmetric, asymmetry: null, end: null },
      ...{ decisions: new Map(), cutting: new Set() },
      actions: Object.fromEntries(tla.actions.map(({ name }) => [name, { enabled: 0, generated: 0 }])),
    };
    const compiled = (all: readonly Named[]): Test[] =>
      all.map((one) => ({ ...one, holds: program.compiler.predicate(one.term) }));
    const selected = (all: readonly Named[]): Named[] =>
      all.filter(({ name }) => options.properties.some((one) => one.name === name));
    const conjuncts = (kind: SafetyKind): Named[] =>
      selected(program.properties).flatMap((one) => {
        const term = safetyTest(one.term, kind);
        return term === null ? [] : { ...one, term };
      });
    this.#tests = {
      constraints: compiled(program.constraints),
      actionConstraints: compiled(program.actionConstraints),
      possible: compiled(selected(program.possible)),
      states: compiled([...selected(program.invariants), ...conjuncts("states")]),
      initial: compiled(conjuncts("initial")),
      steps: compiled(conjuncts("steps")),
    };
  }

  /** Runs the search. Returns null if the spec turns out to be asymmetric, so that symmetry must not be applied. */
  search(): OrderedResult | null {
    const { compiler, init, run } = this.#tla.program;
    const result = this.#result;
    takeOrderRead();
    compiler.lastingMisses.watch(() => {
      this.#solve(compiler.solver(init!, [], "initial"), null, null);
      if (this.#options.walks) this.#walk(this.#options.walks);
      else if (this.#options.isDepthFirst) this.#exploreDepthFirst();
      else this.#explore();
    });
    this.#dump?.end();
    if (this.#isAsymmetric) return null;
    if (this.#hasShorterPath && result.end === null && !this.#isOver)
      expectLevelUnused(this.#tla.program, result.cutting);
    const hasGraph = !this.#isOver && !result.findings.some(({ kind }) => /error|assertion/.test(kind));
    if (hasGraph && (result.end === null || result.end === "exit")) this.#decide(this.#graph);
    run.trace = null;
    return result;
  }

  get #isAsymmetric(): boolean {
    this.#hasReadOrder ||= takeOrderRead();
    return this.#hasReadOrder && this.#result.isSymmetric && this.#options.symmetry !== "trusted";
  }

  get #isOver(): boolean {
    return this.#result.findings.length > 0 && !this.#options.keepGoing;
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

  /**
   * Runs random walks. As in TLC, each step tries the moves in random order until one has successors within the
   * constraints, and then picks one of those successors.
   */
  #walk({ count, depth, seed }: Walks): void {
    const { program } = this.#tla;
    const result = this.#result;
    const hasLiveness = this.#options.properties.some(({ decide }) => decide);
    const [starts, moves] = [this.#found, movesOf(this.#tla)];
    const { pick, shuffled } = chooser(seed);
    for (let traces = 1; traces <= count && starts.length > 0; traces++) {
      Object.assign(result.counts, { traces, diameter: traces });
      for (let node = pick(starts); node !== undefined; node = pick(this.#found)) {
        result.longest = Math.max(result.longest ?? 0, node.level - 1);
        if (this.#endsBefore(node)) return;
        program.run.turn++;
        this.#found = [];
        if (node.level <= depth) this.#expand(node, shuffled(moves));
        if (hasLiveness && !this.#isOver && this.#found.length === 0)
          this.#decide(OrderedGraph.ofWalk(program, pathTo(node)));
        if (this.#isOver) return;
      }
    }
  }

  #dueAt = Date.now() + FIRST_PERIOD_MS;

  #endsBefore(node: Node): boolean {
    const { run, periodic, compiler } = this.#tla.program;
    const result = this.#result;
    run.now = Date.now();
    if (periodic !== null && run.now >= this.#dueAt) {
      this.#dueAt = run.now + PERIOD_MS;
      if (compiler.value(periodic.term)(NO_STATE, []) === false) result.end = "periodic";
    }
    if (this.#isOver || this.#isAsymmetric) return true;
    result.end ??= run.mustExit
      ? "exit"
      : this.#options.mustStop(result.counts, node.level - 1)
        ? "stopped"
        : null;
    return result.end !== null;
  }

  /** Returns the states of a level that a simulation expands. */
  #sampled(level: readonly Node[]): readonly Node[] {
    const { sample } = this.#options;
    if (sample === null || level.length <= sample.width) return level;
    const drawn = (at: number): number => (Math.imul(at + sample.seed, 0x9e3779b1) >>> 0) / 2 ** 32;
    return level.filter((_, at) => drawn(at) < sample.width / level.length);
  }

  #expand(node: Node, moves: Iterable<Move>): void {
    const { walks } = this.#options;
    const { counts, actions } = this.#result;
    const enabled = new Set<string>();
    this.#tla.program.run.trace = () => pathTo(node).map(({ values }) => values);
    if (!walks) counts.queue--;
    for (const move of moves) {
      const before = counts.generated;
      const isSolved = this.#solve(move.solve, node, move);
      if (counts.generated > before || !isSolved) enabled.add(move.action.name);
      actions[move.action.name].generated += counts.generated - before;
      if (this.#isOver || (walks && this.#found.length > 0)) break;
    }
    for (const name of enabled) actions[name].enabled++;
    if (enabled.size === 0 && this.#options.deadlock)
      this.#note({ kind: "deadlock", property: "deadlock" }, node);
    this.#graph?.close(node);
  }

  /** Adds the initial states, or the successors of `parent` by one move. Returns false if the action fails. */
  #solve(solve: Solver, parent: Node | null, move: Move | null): boolean {
    const { program } = this.#tla;
    const add = (built: Frame): boolean => {
      // After an error, the action is evaluated again with effects off to locate the error. Add no states then.
      if (program.run.isLive)
        this.#add({ values: valuesIn(program, built), level: (parent?.level ?? 0) + 1, parent, move });
      return this.#isOver;
    };
    try {
      solve(parent && frameOf(parent), move?.row ?? [], add);
      return true;
    } catch (error) {
      if (parent === null || move === null) throw error;
      const { text } = callOf(this.#tla, move);
      const kind = error instanceof FalseAssertion ? "assertion" : "action-error";
      this.#note({ kind, property: move.action.name, instance: text, ...thrown(error) }, parent);
      return false;
    }
  }

  #add(node: Node): void {
    const { counts, levels } = this.#result;
    const { parent, level } = node;
    const tests = this.#tests;
    const state = frameOf(node);
    const step = parent && frameOf(parent, node);
    counts.generated++;
    if (parent === null) counts.initial++;
    const isInside =
      this.#allows(tests.constraints, state, node, LEVEL.state) &&
      (step === null || this.#allows(tests.actionConstraints, step, node, LEVEL.action));
    const { walks } = this.#options;
    const { stored, isNew } = isInside && !walks ? this.#seen.add(node) : { stored: null, isNew: true };
    if (isInside && walks) this.#found.push(node);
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
    if (isNew) this.#check(tests.states, state, node, { kind: "invariant" });
    if (step !== null) this.#check(tests.steps, step, node, { kind: "step" });
    else if (isNew) this.#check(tests.initial, state, node, { kind: "invariant", isInitial: true });
    if (isQueued && parent !== null && !this.#isOver) counts.queue++;
  }

  /**
   * Whether all `constraints` hold. If they do, also evaluates the _POSSIBLE formulas, as TLC does. `level` selects
   * which of those formulas: LEVEL.state for state predicates, LEVEL.action for actions.
   */
  #allows(constraints: readonly Test[], frame: Frame, node: Node, level: number): boolean {
    const rejecting = constraints.find(
      (test) => this.#answer(test, frame, node, { question: "constraint" }) !== true,
    );
    if (rejecting !== undefined) this.#result.cutting.add(rejecting.name);
    for (const test of rejecting === undefined ? this.#tests.possible : [])
      if (Math.max(LEVEL.state, levelOf(test.term)) === level)
        noteMet(this.#tla.program, test.name, this.#answer(test, frame, node) === true);
    return rejecting === undefined;
  }

  #check(tests: readonly Test[], frame: Frame, node: Node, as: Omit<Found, "property">): void {
    for (const test of tests)
      if (this.#answer(test, frame, node) === false)
        this.#note({ ...as, property: test.name, location: test.place }, node);
  }

  /** Evaluates a test. Returns null if the test throws or the search is over. */
  #answer({ name, holds }: Test, frame: Frame, node: Node, as: Partial<Found> = {}): boolean | null {
    try {
      return this.#isOver ? null : holds(frame, []);
    } catch (error) {
      this.#note({ ...as, kind: "property-error", property: name, ...thrown(error) }, node);
      return null;
    }
  }

  #decide(graph: OrderedGraph | null): void {
    const { properties, mustStop, sample } = this.#options;
    const result = this.#result;
    if (graph === null || result.levels.some((width) => width > (sample?.width ?? width))) return;
    for (const { name, decide, location, isSafety } of properties) {
      if (decide === undefined) continue;
      const found = graph.decide(name, decide, () => mustStop(result.counts, null));
      if (found === null) result.end = "stopped";
      else if (typeof found === "string") result.decisions.set(name, found);
      else
        this.#note(
          { kind: "temporal", property: name, location, ...(isSafety && { isSafety }), ...found.about },
          found.path,
        );
    }
  }

  #note(found: Found, last: Node | readonly Node[]): void {
    const { findings } = this.#result;
    if (findings.some(({ kind, property }) => kind === found.kind && property === found.property)) return;
    const path = "level" in last ? pathTo(last) : last;
    if (findings.length === 0)
      this.#tla.program.run.counterexample = path.map(({ values, move }) => ({
        values,
        action: move?.action.definitionName ?? "",
      }));
    findings.push({ instance: "", message: "", location: null, ...found, steps: stepsOf(this.#tla, path) });
  }
}

/** Returns the message and location of a spec error. Rethrows any other error. */
export function thrown(error: unknown): Pick<OrderedFinding, "message" | "location"> {
  if (error instanceof BeyondLimits) throw new UnsupportedError(error.message, error.at);
  if (!(error instanceof NoValue)) throw error;
  return { message: error.message, location: error.at };
}
