/** Evaluates properties and constraints for the ordered search and for random walks, and records the findings. */
import { UnsupportedError } from "../../spec/errors.ts";
import type { OrderedFinding, OrderedOptions, OrderedResult } from "../../spec/model/ordered.ts";
import type { CompiledFormula } from "../compile/compiler.ts";
import { type Frame, NO_STATE } from "../compile/frame.ts";
import { FalseAssertion, NoValue, refusesSearch } from "../errors.ts";
import type { TlaModel } from "../model/tla-model.ts";
import type { NamedTerm, Program } from "../program.ts";
import { type SafetyKind, safetyTest } from "../temporal/safety.ts";
import { LEVEL, levelOf } from "../terms/level.ts";
import type { SolvableInstance } from "./moves.ts";
import type { OrderedGraph } from "./ordered-graph.ts";
import { noteMet } from "./possible.ts";
import { pathTo, type SeenState } from "./seen.ts";
import { callOf, stepsOf } from "./trace.ts";

/** TLC evaluates _PERIODIC after three seconds, and then once a minute. */
const FIRST_PERIOD_MS = 3000;
const PERIOD_MS = 60_000;

export type CompiledPredicate = NamedTerm & { readonly holds: CompiledFormula<boolean> };
type Tests = Readonly<
  Record<SafetyKind | "constraints" | "actionConstraints" | "possible", readonly CompiledPredicate[]>
>;
type Found = Pick<OrderedFinding, "kind" | "property"> & Partial<OrderedFinding>;

type CheckOptions = Pick<OrderedOptions, "properties" | "keepGoing">;

export function emptyResult({ actions }: TlaModel, isSymmetric: boolean): OrderedResult {
  return {
    counts: { generated: 0, distinct: 0, queue: 0, initial: 0, diameter: 1 },
    levels: [],
    findings: [],
    isSymmetric,
    asymmetry: null,
    end: null,
    decisions: new Map(),
    cutting: new Set(),
    actions: Object.fromEntries(actions.map(({ name }) => [name, { enabled: 0, generated: 0 }])),
  };
}

export function isSameFinding(one: Found, other: Found): boolean {
  return one.kind === other.kind && one.property === other.property;
}

/** Compiles the constraints, and the properties with these names. */
export function testsOf(program: Program, names: readonly string[]): Tests {
  const compiled = (all: readonly NamedTerm[]): CompiledPredicate[] =>
    all.map((one) => ({ ...one, holds: program.compiler.predicate(one.term) }));
  const selected = (all: readonly NamedTerm[]): NamedTerm[] => all.filter(({ name }) => names.includes(name));
  const conjuncts = (kind: SafetyKind): NamedTerm[] =>
    selected(program.properties).flatMap((one) => {
      const term = safetyTest(one.term, kind);
      return term === null ? [] : { ...one, term };
    });
  return {
    constraints: compiled(program.constraints),
    actionConstraints: compiled(program.actionConstraints),
    possible: compiled(selected(program.possible)),
    states: compiled([...selected(program.invariants), ...conjuncts("states")]),
    initial: compiled(conjuncts("initial")),
    steps: compiled(conjuncts("steps")),
  };
}

export class FormulaChecks {
  readonly tests: Tests;
  readonly #tla: TlaModel;
  readonly #options: CheckOptions;
  readonly #result: OrderedResult;
  #dueAt = Date.now() + FIRST_PERIOD_MS;

  constructor(tla: TlaModel, options: CheckOptions, result: OrderedResult) {
    this.#tla = tla;
    this.#options = options;
    this.#result = result;
    this.tests = testsOf(
      tla.program,
      options.properties.map(({ name }) => name),
    );
  }

  get isOver(): boolean {
    return this.#result.findings.length > 0 && !this.#options.keepGoing;
  }

  /** Evaluates _PERIODIC if it is due. */
  checkPeriodic(): void {
    const { run, periodic, compiler } = this.#tla.program;
    if (periodic === null || run.now < this.#dueAt) return;
    this.#dueAt = run.now + PERIOD_MS;
    if (compiler.value(periodic.term)(NO_STATE, []) === false) this.#result.end = "periodic";
  }

  /**
   * Whether all `constraints` hold. If they do, also evaluates the _POSSIBLE formulas, as TLC does. `level` selects
   * which of those formulas: LEVEL.state for state predicates, LEVEL.action for actions.
   */
  allows(constraints: readonly CompiledPredicate[], frame: Frame, node: SeenState, level: number): boolean {
    const rejecting = constraints.find(
      (test) => this.#answer(test, frame, node, { question: "constraint" }) !== true,
    );
    if (rejecting !== undefined) this.#result.cutting.add(rejecting.name);
    for (const test of rejecting === undefined ? this.tests.possible : [])
      if (Math.max(LEVEL.state, levelOf(test.term)) === level)
        noteMet(this.#tla.program, test.name, this.#answer(test, frame, node) === true);
    return rejecting === undefined;
  }

  check(
    tests: readonly CompiledPredicate[],
    frame: Frame,
    node: SeenState,
    as: Omit<Found, "property">,
  ): void {
    for (const test of tests)
      if (this.#answer(test, frame, node) === false)
        this.note({ ...as, property: test.name, location: test.place }, node);
  }

  /** Evaluates a test. Returns null if the test throws or the search is over. */
  #answer(
    { name, holds }: CompiledPredicate,
    frame: Frame,
    node: SeenState,
    as: Partial<Found> = {},
  ): boolean | null {
    try {
      return this.isOver ? null : holds(frame, []);
    } catch (error) {
      this.note({ ...as, kind: "property-error", property: name, ...thrown(error) }, node);
      return null;
    }
  }

  /** Checks the temporal properties. */
  decide(graph: OrderedGraph, mustStop: () => boolean): void {
    const { properties } = this.#options;
    const result = this.#result;
    for (const { name, decide, location, isSafety } of properties) {
      if (decide === undefined) continue;
      const found = graph.decide(name, decide, mustStop);
      if (found === null) result.end = "stopped";
      else if (typeof found === "string") result.decisions.set(name, found);
      else
        this.note(
          { kind: "temporal", property: name, location, ...(isSafety && { isSafety }), ...found.about },
          found.path,
        );
    }
  }

  /** Records that a move threw an error in the state `parent`. */
  noteFailed(move: SolvableInstance, parent: SeenState, error: unknown): void {
    const { text } = callOf(this.#tla, move);
    const kind = error instanceof FalseAssertion ? "assertion" : "action-error";
    this.note({ kind, property: move.action.name, instance: text, ...thrown(error) }, parent);
  }

  note(found: Found, last: SeenState | readonly SeenState[]): void {
    const { findings } = this.#result;
    if (findings.some((one) => isSameFinding(one, found))) return;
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
  if (!(error instanceof NoValue)) throw error;
  if (refusesSearch(error)) throw new UnsupportedError(error.message, error.at);
  return { message: error.message, location: error.at };
}
