/** Declares a program in a Model: its variables, initial states, actions, invariants and constraints. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { placing } from "../../spec/call-site.ts";
import { AssertionFailure, UnsupportedError } from "../../spec/errors.ts";
import type { ActionForm } from "../../spec/model/definitions.ts";
import type { InitialWriter, TlaView } from "../../spec/model/front-end.ts";
import type { Model } from "../../spec/model/model.ts";
import { type OfRun, takesStepsBeforeError } from "../../spec/model/ordered.ts";
import type { StateView } from "../../spec/state/state.ts";
import { takeOrderRead } from "../../spec/values/order-reads.ts";
import type { ActionSolver, CompiledFormula } from "../compile/compiler.ts";
import { Frame } from "../compile/frame.ts";
import { attempt, BeyondLimits, FalseAssertion, NoValue, refusesSearch } from "../errors.ts";
import { type NamedTerm, type Program, searchedIn } from "../program.ts";
import { type Access, accessing, joined, type StepWrites, taken } from "../split/access.ts";
import { Encoder } from "../split/encoder.ts";
import { initialStates, writingTo } from "../split/initial.ts";
import { type Fallbacks, fallbacksOf, PartLayout, type VariablePart } from "../split/layout.ts";
import { distinct, WHOLE } from "../split/shape.ts";
import { ValueStore } from "../split/stored.ts";
import { useOf } from "../terms/effects.ts";
import type { Term, Variable } from "../terms/term.ts";
import { codeOf } from "../values/code.ts";
import { itemsOf } from "../values/functions.ts";
import { collectingMisses } from "../values/misses.ts";
import { textOf } from "../values/text.ts";
import { hasSymmetric, type TlaValue, tupleOf } from "../values/value.ts";
import { Division, type Pieces } from "./division.ts";
import type { Piece } from "./pieces.ts";
import { profileOf } from "./sampling-profile.ts";
import { SlipTable } from "./slips.ts";
import { columnsOf, type TlaAction } from "./split.ts";

/** The hidden parameter that selects a piece of a divided action or invariant. It means nothing to a user. */
const PIECE = "#piece";

export interface DeclareOptions {
  /** If false, variables are not split into parts, nor formulas into pieces. The verdict is the same. */
  readonly split?: boolean | undefined;
  /** The variables that must not be split. */
  readonly apart?: ReadonlySet<Variable> | undefined;
}

/** A program that is declared in a Model. A program with only assumptions gets one state and no action. */
export class TlaModel {
  readonly model: Model;
  readonly program: Program;
  readonly actions: readonly TlaAction[];
  readonly slips: SlipTable;
  readonly level: OfRun["level"];
  readonly encoding: Encoder;
  readonly #layout: PartLayout;
  readonly #division: Division;
  readonly #forChoice = new Map<TlaAction, ActionForm>();

  constructor(model: Model, program: Program, { split = true, apart }: DeclareOptions) {
    this.model = model;
    this.program = program;
    this.slips = new SlipTable(program);
    const profile = profileOf(program);
    this.actions = profile.actions;
    const sets = program.orbits.map((orbit) =>
      model.namedIds(`{${orbit.map(textOf).join(", ")}}`, orbit.map(textOf), false),
    );
    const shapes = new Map(
      program.variables.map((one) => [one, split && !apart?.has(one) ? profile.shapes[one.index] : WHOLE]),
    );
    this.#layout = new PartLayout(model, new ValueStore(program.names, program.orbits, sets), shapes);
    this.encoding = new Encoder(this.#layout);
    const level = useOf(searchedIn(program), ["level"]);
    if (level !== null) this.#layout.level = placing(level.location, () => model.cell("#level", 1));
    this.level = level && { ...level, at: this.#layout.level!.kind.firstSlot };
    this.#division = Division.of(program, this.#layout.splits, split);
    const starts = () => asserting(profile.initialStates, (error) => error instanceof BeyondLimits);
    model.initial((blank) => initialStates(this.#layout, blank, starts()));
    for (const action of this.actions) placing(action.place, () => this.#action(action));
    for (const { name, term, place } of program.invariants) this.invariant(name, term, place);
    for (const constraint of program.constraints)
      placing(constraint.place, () => this.#constraint(constraint));
    if (program.next === null) model.final("Assumptions", () => true);
    // Declaring may have set the flag for order-dependent results. Clear it, or every evaluation would be audited.
    takeOrderRead();
  }

  /** This method and the next two compile a term that has no free locals. */
  stateFunction(term: Term): (state: StateView) => TlaValue {
    const compiled = this.program.compiler.value(term);
    return (state) => this.#run(compiled, state, null, []);
  }

  statePredicate(term: Term): (state: StateView) => boolean {
    const compiled = this.program.compiler.predicate(term);
    return (state) => this.#run(compiled, state, null, []);
  }

  stepPredicate(term: Term): (before: StateView, after: StateView) => boolean {
    const compiled = this.program.compiler.predicate(term);
    return (before, after) => this.#run(compiled, before, after, []);
  }

  invariant(name: string, term: Term, place: SourceLocation): void {
    const whole = this.program.compiler.predicate(term);
    const pieces = this.#division.predicate(term);
    const choices = choicesOf(pieces, 0);
    // A piece is evaluated without the conjuncts before it, so it may be false or throw although the invariant holds.
    // In both cases, evaluate the whole invariant and use that result.
    const test: CompiledFormula<boolean> = (frame, [at, ...row]) =>
      attempt(() => pieces[at as number].run(frame, row), false) || whole(frame, []);
    placing(place, () => {
      if (choices.length === 1)
        return this.model.invariant(name, (state) => this.#run(whole, state, null, []));
      this.model.invariant(name, { [PIECE]: choices.map((one) => this.toStored(one)) }, (state, bound) =>
        this.#run(test, state, null, itemsOf(this.fromStored(bound[PIECE]))),
      );
    });
  }

  writeInitial(writer: InitialWriter): void {
    profileOf(this.program).visitInitial(writingTo(this.#layout, writer));
  }

  /** Encodes a value in the form that the engine uses for parts and parameter ranges. */
  toStored(value: TlaValue): unknown {
    return this.#layout.store.encode(value);
  }

  fromStored(stored: unknown): TlaValue {
    return this.#layout.store.decode(stored);
  }

  /** Returns the values of all variables in a state, by their index. */
  join(partAt: (slot: number) => unknown): TlaValue[] {
    return joined(this.#layout, partAt);
  }

  /** Returns the slots of the parts of `variables`. The fallback cell, which all split variables share, is optional. */
  slotsOf(variables: readonly Variable[], withFallbacks: boolean): number[] {
    const { parts, fallbacks } = this.#layout;
    const slots = parts.filter(({ variable }) => variables.includes(variable)).map(({ slot }) => slot);
    return withFallbacks && fallbacks !== null ? [...slots, fallbacks.kind.firstSlot] : slots;
  }

  /** Returns the slots that store `variables`, or null if one of these slots also stores other variables. */
  ownSlotsOf(variables: readonly Variable[]): number[] | null {
    const split = this.program.variables.filter(({ index }) => this.#layout.splits[index].kind !== "whole");
    const own = split.filter((variable) => variables.includes(variable));
    return own.length === 0 || own.length === split.length ? this.slotsOf(variables, own.length > 0) : null;
  }

  /** Returns the fallback cell, and a function that removes `variables` from it. Undefined if none of them is split. */
  fallbacksWithout(variables: readonly Variable[]): TlaView["shared"] {
    const { splits, fallbacks } = this.#layout;
    if (variables.every(({ index }) => splits[index].kind === "whole")) return undefined;
    const shown = (part: unknown): Fallbacks => {
      const values = (part as Fallbacks)?.toArray() ?? [];
      return fallbacksOf(
        values.map((value, at) => (variables.some(({ index }) => index === at) ? null : value)),
      );
    };
    return { slot: fallbacks!.kind.firstSlot, shown };
  }

  /** Returns the variable and the keys that a slot belongs to, or null if the slot belongs to no single variable. */
  pathAt(slot: number): VariablePart | null {
    return this.#layout.bySlot.get(slot) ?? null;
  }

  #run<T>(
    compiled: CompiledFormula<T>,
    before: StateView,
    after: StateView | null,
    values: readonly TlaValue[],
  ): T {
    // The ordered search has no engine states, and passes a Frame instead.
    if (before instanceof Frame) return asserting(() => compiled(before, values));
    return this.#evaluate(before, after, ({ frame }) => compiled(frame, values));
  }

  #evaluate<T>(before: StateView, after: StateView | null, run: (access: Access) => T): T {
    // `accessing` may discard an attempt and evaluate again. Keep only the misses (values/misses.ts) of the last
    // attempt, because an earlier one may have read wrong values.
    let misses: SourceLocation[] = [];
    const watched = (access: Access): T => {
      misses = [];
      return collectingMisses(misses, run, access);
    };
    const result = asserting(() => accessing(this.#layout, before, after, watched));
    for (const place of misses) this.slips.noteAt(place);
    return result;
  }

  #action(action: TlaAction): void {
    const { bindings, run } = this.#inPieces(action, this.#division.action(action));
    this.model.action(
      action.name,
      Object.fromEntries(bindings.map(({ name, values }) => [name, values])),
      run,
    );
  }

  /** See `ActionDefinition.forChoice`. */
  forChoice(action: TlaAction): ActionForm {
    return this.#forChoice.getOrInsertComputed(action, () =>
      this.#inPieces(action, this.#division.forChoice(action)),
    );
  }

  #inPieces(action: TlaAction, pieces: Pieces<ActionSolver>): ActionForm {
    const { parameters } = action;
    const choices = choicesOf(pieces, parameters.length);
    const columns = columnsOf(action).map((values, at) => [parameters[at], values] as const);
    if (choices.length > 1) columns.push([PIECE, choices]);
    const bindings = columns.map(([name, values]) => ({
      name,
      values: values.map((one) => this.toStored(one)),
    }));
    const valid = pieces.map((piece) => new Set(piece.rows.map((row) => codeOf(tupleOf(row)))));
    const calls = new WeakMap<object, ReturnType<typeof callOf>>();
    const callOf = (bound: Readonly<Record<string, unknown>>) => {
      const choice = itemsOf(choices.length > 1 ? this.fromStored(bound[PIECE]) : choices[0]);
      const at = choice[0] as number;
      const row = parameters.map((parameter) => this.fromStored(bound[parameter]));
      for (let n = 1; n < choice.length; n++) row.push(choice[n]);
      return { run: pieces[at].run, row, isValid: valid[at].has(codeOf(tupleOf(row))) };
    };
    const runInstance: ActionForm["run"] = (state, argument) => {
      const bound = argument as Readonly<Record<string, unknown>>;
      const { run, row, isValid } = calls.getOrInsertComputed(bound, () => callOf(bound));
      if (!isValid) return null;
      const stepsFrom = (access: Access): StepWrites[] => {
        const steps: StepWrites[] = [];
        try {
          run(access.frame, row, (built) => steps.push(access.stepTo(built.values)) < 0);
        } catch (error) {
          if (!takesStepsBeforeError.value || !(error instanceof NoValue) || steps.length === 0) throw error;
        }
        return steps;
      };
      const made = this.#evaluate(state, null, stepsFrom).map((step) => taken(this.#layout, state, step));
      const { level } = this.#layout;
      return level === null ? made : made.map((next) => next.set(level, state.get(level) + 1));
    };
    return { bindings, run: runInstance };
  }

  /**
   * Declares a constraint as several tests, one for each row of each piece (pieces.ts). If the rows of a piece contain
   * symmetric model values, all those rows form one test. A test for one row would single out that row's values.
   */
  #constraint({ name, term }: NamedTerm): void {
    const whole = this.program.compiler.predicate(term);
    for (const { run: holds, rows } of this.#division.predicate(term)) {
      for (const some of rows.flat().some(hasSymmetric) ? [rows] : rows.map((row) => [row])) {
        const test: CompiledFormula<boolean> = (frame) =>
          attempt(() => some.every((row) => holds(frame, row)), null) ?? whole(frame, []);
        this.model.constraint(name, (state) => this.#run(test, state, null, []));
      }
    }
  }
}

/**
 * Returns the values of the PIECE parameter, which selects a piece and one of its rows. Each value is a tuple of the
 * piece's index and the row. The first `shown` columns of the row are left out: they are parameters of their own.
 */
function choicesOf(pieces: readonly Piece[], shown: number): TlaValue[] {
  return distinct(pieces.flatMap(({ rows }, at) => rows.map((row) => tupleOf([at, ...row.slice(shown)]))));
}

/** Calls `run`, and converts a failed Assert or an unsupported construct into the engine's error types. */
function asserting<T>(run: () => T, isRefusal = refusesSearch): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof NoValue && isRefusal(error)) throw new UnsupportedError(error.message, error.at);
    if (!(error instanceof FalseAssertion)) throw error;
    throw Object.assign(new AssertionFailure(error.message), { at: error.at });
  }
}
