/** The models that `--vary` tries: several numbers of nodes, each with generous budgets. A limit of 0 stays 0. */

import { firstByKey } from "../base/maps.ts";
import type { SizedModel } from "../search/bounds/declare.ts";
import { limitsOf } from "../search/bounds/sizes.ts";
import { ModelSpace, type VariedChoice } from "../search/bounds/space.ts";
import type { Spec } from "../spec/define-spec.ts";
import type { PropertySelection } from "../spec/selection.ts";

/** Walks try these numbers of nodes besides the given one, if the spec allows them. */
const NODE_COUNTS = [3, 4, 5, 7];

/** The factors for the parameter of a budget or bound, and for that of a fault. */
const BUDGET_FACTOR = 4;
const FAULT_FACTOR = 2;

/** A wide model raises a budget or bound as if it were at least this, and at least its default. */
const WIDE_BASE_MIN = 2;

export interface VaryingOptions {
  /** The default is "nodes". */
  readonly choice?: VariedChoice | undefined;
  /** If set, there are only the models that `isTolerable` accepts. */
  readonly isForLiveness?: boolean;
  /** If set, a small given value does not make the generous models smaller. */
  readonly isWide?: boolean;
}

export class VariedModels extends ModelSpace {
  /** Whether the user has named the parameters. */
  readonly #areNamed: boolean;
  readonly #isWide: boolean;

  constructor(spec: Spec, given: SizedModel, selected: PropertySelection, options: VaryingOptions = {}) {
    const { choice = "nodes", isForLiveness = false } = options;
    super(spec, given, selected, {
      choice,
      accepts: (sized, space) => !isForLiveness || isTolerable(sized, space),
    });
    this.#areNamed = typeof choice !== "string";
    this.#isWide = options.isWide === true;
  }

  /** Returns the models to walk on. Each size changes alone, and then all change together. */
  generous(): SizedModel[] {
    const rows = this.sizing.map((name) => this.#resized(name));
    const all = [this.given, ...rows.flat(), ...this.#combined(rows)];
    const budgets = this.limiting.filter((name) => !this.sizing.includes(name));
    // A higher limit of `m.limit` can remove behaviours, as larger batches do. So only one model raises these.
    const usual = budgets.filter((name) => !this.#setsOnlyDeclaredLimits(name));
    const raised = all.map((first) => this.#allRaised(first, usual));
    if (usual.length < budgets.length) raised.push(this.#allRaised(this.given, budgets));
    if (budgets.length < this.limiting.length) raised.push(this.#allRaised(this.given, this.limiting));
    return firstByKey(raised, ({ parameters }) => JSON.stringify(parameters));
  }

  #setsOnlyDeclaredLimits(name: string): boolean {
    const { declaredLimits } = this.given.model;
    if (declaredLimits.size === 0) return false;
    return this.limitsChangedBy(name).every((limit) => declaredLimits.has(limit));
  }

  #allRaised(first: SizedModel, names: readonly string[]): SizedModel {
    return names.reduce((sized, name) => this.#raised(sized, name), first);
  }

  /** Returns the models with other values of one size. */
  #resized(name: string): SizedModel[] {
    const value = Number(this.given.parameters[name]);
    const accepted = (values: readonly number[]): SizedModel[] =>
      values.flatMap((other) => (other === value ? [] : (this.with(this.given, name, other) ?? [])));
    if (name === "nodes") return accepted(NODE_COUNTS);
    // The usual counts do not suit a parameter such as the f of 3f + 1 nodes.
    const steep = this.classified.find((one) => one.name === name)?.sets.find(({ rate }) => rate > 1);
    const isCount = steep === undefined || value >= NODE_COUNTS[0];
    const values = isCount
      ? NODE_COUNTS
      : NODE_COUNTS.map((count) => value + (count - steep.size) / steep.rate);
    const usual = accepted(values.filter((other) => Number.isInteger(other) && other > 0));
    if (this.#areNamed && values.every((other) => other <= value))
      return [...usual, ...accepted([value + 1, 2 * value])];
    return usual.length > 0 ? usual : accepted([value + 1]);
  }

  /** `rows` has the models of each size. Combines the first values of all rows, then the second values, and so on. */
  #combined(rows: readonly (readonly SizedModel[])[]): SizedModel[] {
    if (rows.length < 2) return [];
    // Sizes multiply: seven nodes that each start with one of seven values have 7^7 initial states.
    const columns = this.#areNamed ? [...NODE_COUNTS.keys()] : [0];
    return columns.map((column) =>
      this.sizing.reduce((sized, name, row) => {
        const { parameters } = rows[row].at(column) ?? rows[row].at(-1) ?? sized;
        return this.with(sized, name, Number(parameters[name])) ?? sized;
      }, this.given),
    );
  }

  /** Returns the models in which one parameter of a budget or bound is raised by one, by that parameter. */
  neighbours(): Map<string, SizedModel> {
    const raised = this.limiting.flatMap((name) => {
      const sized = this.with(this.given, name, Number(this.given.parameters[name]) + 1);
      return sized === null ? [] : [[name, sized] as const];
    });
    return new Map(raised);
  }

  /** Returns the lowest value to try for a parameter. With one or two nodes, a failure often has another cause. */
  lowest(name: string): number {
    return this.sizing.includes(name) ? Math.min(Number(this.given.parameters[name]), NODE_COUNTS[0]) : 0;
  }

  /** The parameters of the varied sizes, with their given values. */
  get givenSizes(): Record<string, number> {
    return Object.fromEntries(this.sizing.map((name) => [name, Number(this.given.parameters[name])]));
  }

  /** Whether a size is varied, while a parameter that could be the size of a quorum stays fixed. */
  mayBreakQuorum(): boolean {
    const varied = [...this.sizing, ...this.limiting];
    return (
      this.sizing.length > 0 &&
      this.classified.some(({ name, mayBeQuorum }) => mayBeQuorum && !varied.includes(name))
    );
  }

  #raised(sized: SizedModel, name: string): SizedModel {
    const declared = this.spec.parameters[name];
    // A standard fault from --faults is no declared parameter.
    const { fault, max } =
      declared?.type === "integer" ? declared : { fault: true, max: Number.POSITIVE_INFINITY };
    const value = Number(sized.parameters[name]);
    const target = fault ? FAULT_FACTOR * value : BUDGET_FACTOR * this.#baseOf(name, value);
    for (let higher = Math.min(max, target); higher > value; higher--) {
      const raised = this.with(sized, name, higher);
      if (raised !== null) return raised;
    }
    return sized;
  }

  #baseOf(name: string, value: number): number {
    if (!this.#isWide || this.sizing.includes(name)) return value;
    const usual = Number(this.spec.parameters[name].default);
    return Math.max(value, WIDE_BASE_MIN, Number.isFinite(usual) ? usual : 0);
  }
}

/**
 * Whether temporal properties must hold in a model. A correct protocol is safe with any number of faults, but may
 * stop if it has more faults than the user gave, or faults among fewer nodes.
 */
export function isTolerable({ parameters, model }: SizedModel, { given, sizing }: ModelSpace): boolean {
  const limits = limitsOf(given.model);
  const hasFewerNodes = sizing.some((name) => parameters[name] < given.parameters[name]);
  if (hasFewerNodes && model.unlimitedBudgets.some(({ fault }) => fault)) return false;
  return model.variables.every(
    ({ fault, limit, name }) => !fault || limit <= (hasFewerNodes ? 0 : (limits.get(name) ?? 0)),
  );
}
