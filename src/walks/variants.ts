/**
 * The parameters that `--vary` tries: several numbers of nodes, each with generous budgets. A parameter belongs to a
 * budget or a bound if changing the parameter changes that limit. A limit of 0 stays 0, so no fault is switched on.
 */
import type { Spec } from "../spec/define-spec.ts";
import type { Model } from "../spec/model/model.ts";
import { isByName, type PropertySelection, selectedAmong } from "../spec/selection.ts";
import { Stepper } from "../step/stepper.ts";
import { firstByKey } from "../util/maps.ts";
import type { ParameterValues, VariedChoice } from "./batch.ts";
import { type Dependencies, NO_DEPENDENCIES, scaledQuorums } from "./dependencies/dependencies.ts";
import { limitsOf, Sizes } from "./sizes.ts";

/** Walks try these numbers of nodes besides the given one, if the spec allows them. */
const NODE_COUNTS = [3, 4, 5, 7];

/** The factors for the parameter of a budget or bound, and for that of a fault. */
const BUDGET_FACTOR = 4;
const FAULT_FACTOR = 2;

export interface Variant {
  readonly parameters: ParameterValues;
  readonly model: Model;
}

export interface VariantOptions {
  /** The default is "nodes". */
  readonly choice?: VariedChoice | undefined;
  /** If set, there are only the variants that `isTolerable` accepts. */
  readonly isForLiveness?: boolean;
  readonly dependencies?: Dependencies | undefined;
}

export class Variants {
  readonly given: Variant;
  /** The parameters of budgets and bounds. */
  readonly limiting: readonly string[];
  /** The parameters that are varied like a number of nodes. One that also sets a budget is varied in both ways. */
  readonly sizing: readonly string[] = [];
  /** The parameters of the faults that are on, and that may be varied. */
  readonly faults: readonly string[];
  readonly hasNodes: boolean;
  readonly sizes: Sizes;
  readonly dependencies: Dependencies;
  readonly #spec: Spec;
  readonly #selected: readonly string[];
  readonly #isForLiveness: boolean;
  /** Whether the user has named the parameters. */
  readonly #areNamed: boolean;

  /** Every variant must declare the properties that `selected` names. It may lack a skipped one. */
  constructor(spec: Spec, given: Variant, selected: PropertySelection, options: VariantOptions = {}) {
    const { choice = "nodes", isForLiveness = false, dependencies = NO_DEPENDENCIES } = options;
    this.dependencies = dependencies;
    this.#spec = spec;
    this.#isForLiveness = isForLiveness;
    this.#areNamed = typeof choice !== "string";
    this.given = given;
    this.#selected = isByName(selected)
      ? selectedAmong(given.model.properties, selected).map(({ name }) => name)
      : [];
    this.hasNodes = spec.parameters.nodes?.type === "integer";
    this.sizes = new Sizes(spec, given.parameters, given.model);
    const allowed = Object.keys(given.parameters).filter(
      (name) => typeof choice === "string" || choice.includes(name),
    );
    this.sizing = allowed.filter((name) => this.#isSize(name, choice));
    this.limiting = allowed.filter((name) => name !== "nodes" && this.limitsChangedBy(name).length > 0);
    this.faults = allowed.filter((name) => this.#isFaultOn(name));
  }

  #isFaultOn(name: string): boolean {
    const { parameters, model } = this.given;
    if (parameters[name] === 0 || this.sizing.includes(name)) return false;
    const declared = this.#spec.parameterNamed(name);
    if (declared?.type === "integer" && declared.fault) return true;
    return this.limiting.includes(name) && model.variables.some((one) => one.fault && one.name === name);
  }

  #isSize(name: string, choice: VariedChoice): boolean {
    if (name === "nodes") return this.hasNodes;
    if (choice === "nodes" || (choice === "cluster" && this.hasNodes)) return false;
    if (!this.sizes.candidates.includes(name) || this.given.model.frontEnd !== null) return false;
    // A single member, such as the only writer, is rather an assumption of the protocol than a cluster.
    const growsSet = this.sizes.grownBy(name).some(({ size }) => size > 1);
    if (growsSet && this.given.model.idSets.length > 0) return true;
    return (growsSet || choice !== "cluster") && this.limitsChangedBy(name).length === 0;
  }

  /** Returns the variants to walk on. Each size changes alone, and then all change together. */
  generous(): Variant[] {
    const rows = this.sizing.map((name) => this.#resized(name));
    const all = [this.given, ...rows.flat(), ...this.#combined(rows)];
    const budgets = this.limiting.filter((name) => !this.sizing.includes(name));
    // A higher limit of `m.limit` can remove behaviours, as larger batches do. So only one variant raises these.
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

  #allRaised(first: Variant, names: readonly string[]): Variant {
    return names.reduce((variant, name) => this.#raised(variant, name), first);
  }

  /** Returns the variants with other values of one size. */
  #resized(name: string): Variant[] {
    const value = Number(this.given.parameters[name]);
    const accepted = (values: readonly number[]): Variant[] =>
      values.flatMap((other) => (other === value ? [] : (this.with(this.given, name, other) ?? [])));
    if (name === "nodes") return accepted(NODE_COUNTS);
    // The usual counts do not suit a parameter such as the f of 3f + 1 nodes.
    const [steep] = this.sizes.grownBy(name).filter(({ rate }) => rate > 1);
    const isCount = steep === undefined || value >= NODE_COUNTS[0];
    const values = isCount
      ? NODE_COUNTS
      : NODE_COUNTS.map((count) => value + (count - steep.size) / steep.rate);
    const usual = accepted(values.filter((other) => Number.isInteger(other) && other > 0));
    if (this.#areNamed && values.every((other) => other <= value))
      return [...usual, ...accepted([value + 1, 2 * value])];
    return usual.length > 0 ? usual : accepted([value + 1]);
  }

  /** `rows` has the variants of each size. Combines the first values of all rows, then the second values, and so on. */
  #combined(rows: readonly (readonly Variant[])[]): Variant[] {
    if (rows.length < 2) return [];
    // Sizes multiply: seven nodes that each start with one of seven values have 7^7 initial states.
    const columns = this.#areNamed ? [...NODE_COUNTS.keys()] : [0];
    return columns.map((column) =>
      this.sizing.reduce((variant, name, row) => {
        const { parameters } = rows[row].at(column) ?? rows[row].at(-1) ?? variant;
        return this.with(variant, name, Number(parameters[name])) ?? variant;
      }, this.given),
    );
  }

  /** Returns the variants in which one parameter of a budget or bound is raised by one, by that parameter. */
  neighbours(): Map<string, Variant> {
    const raised = this.limiting.flatMap((name) => {
      const variant = this.with(this.given, name, Number(this.given.parameters[name]) + 1);
      return variant === null ? [] : [[name, variant] as const];
    });
    return new Map(raised);
  }

  /** Returns the lowest value to try for a parameter. With one or two nodes, a failure often has another cause. */
  lowest(name: string): number {
    return this.sizing.includes(name) ? Math.min(Number(this.given.parameters[name]), NODE_COUNTS[0]) : 0;
  }

  /** The fewest nodes for checking a repair. Below its default, even a correct protocol may fail, as with Byzantine nodes. */
  get nodesForRepair(): number {
    return Math.max(NODE_COUNTS[0], Number(this.#spec.parameters.nodes.default));
  }

  /** The parameters of the varied sizes, with their given values. */
  get givenSizes(): Record<string, number> {
    return Object.fromEntries(this.sizing.map((name) => [name, Number(this.given.parameters[name])]));
  }

  /** The integer parameters that are on, but set neither a varied size nor a varied limit. */
  get unvaried(): string[] {
    const varied = [...this.sizing, ...this.limiting];
    return this.sizes.candidates.filter((name) => !varied.includes(name));
  }

  /** Whether a size is varied, while a parameter that could be the size of a quorum stays fixed. */
  mayBreakQuorum(): boolean {
    return this.sizing.length > 0 && this.unvaried.some((name) => this.sizes.mayBeQuorum(name));
  }

  /** Whether the spec accepts another number of nodes. Unlike `generous`, this stops at the first such variant. */
  hasOtherNodeCount(): boolean {
    const counts = NODE_COUNTS.filter((count) => count !== this.given.parameters.nodes);
    return this.hasNodes && counts.some((count) => this.with(this.given, "nodes", count) !== null);
  }

  /** Returns a variant with one parameter changed; null if the spec does not allow that value, or cannot start with it. */
  with(variant: Variant, name: string, value: number): Variant | null {
    return this.withValues(variant, { [name]: value });
  }

  /** Like `with`, for several parameters at once. */
  withValues({ parameters: old }: Variant, values: ParameterValues): Variant | null {
    try {
      const changed = { ...old, ...values };
      const quorums = scaledQuorums(this.dependencies.quorums, this.given.parameters, changed);
      const parameters = this.#spec.resolve({ ...changed, ...quorums });
      const model = this.#spec.instantiate(parameters);
      const variant = { parameters, model };
      const isWanted = this.#isComparable(model) && (!this.#isForLiveness || this.isTolerable(variant));
      return isWanted && canStart(variant) ? variant : null;
    } catch {
      // A spec may refuse a value with any error. The report lists the values that were used.
      return null;
    }
  }

  /**
   * Whether temporal properties must hold in a variant. A correct protocol is safe with any number of faults, but may
   * stop if it has more faults than the user gave, or faults among fewer nodes.
   */
  isTolerable({ parameters, model }: Variant): boolean {
    const limits = limitsOf(this.given.model);
    const hasFewerNodes = this.sizing.some((name) => parameters[name] < this.given.parameters[name]);
    if (hasFewerNodes && model.unlimitedBudgets.some(({ fault }) => fault)) return false;
    return model.variables.every(
      ({ fault, limit, name }) => !fault || limit <= (hasFewerNodes ? 0 : (limits.get(name) ?? 0)),
    );
  }

  #isComparable({ variables, properties }: Model): boolean {
    const limits = limitsOf(this.given.model);
    return (
      variables.every(({ fault, limit, name }) => !fault || limit === 0 || (limits.get(name) ?? 0) > 0) &&
      this.#selected.every((name) => properties.some((property) => property.name === name))
    );
  }

  /** Returns the budgets and bounds whose limits depend on a parameter. */
  limitsChangedBy(name: string): string[] {
    const value = this.given.parameters[name];
    if (typeof value !== "number" || value <= 0 || this.given.model.frontEnd !== null) return [];
    const other = this.with(this.given, name, value + 1) ?? this.with(this.given, name, value - 1);
    if (other === null) return [];
    const limits = limitsOf(other.model);
    return [...limitsOf(this.given.model)].flatMap(([limit, size]) =>
      limits.get(limit) === size ? [] : [limit],
    );
  }

  #raised(variant: Variant, name: string): Variant {
    const declared = this.#spec.parameters[name];
    // A standard fault from --faults is no declared parameter.
    const { fault, max } =
      declared?.type === "integer" ? declared : { fault: true, max: Number.POSITIVE_INFINITY };
    const value = Number(variant.parameters[name]);
    for (
      let higher = Math.min(max, value * (fault ? FAULT_FACTOR : BUDGET_FACTOR));
      higher > value;
      higher--
    ) {
      const raised = this.with(variant, name, higher);
      if (raised !== null) return raised;
    }
    return variant;
  }
}

/** False if the steps of m.startAfter, or an m.initial, throw. They may need other nodes or a larger budget. */
export function canStart({ model }: Variant): boolean {
  try {
    if (model.hasInitial || model.givenSteps.length > 0) new Stepper(model).initialStates();
    return true;
  } catch {
    return false;
  }
}
