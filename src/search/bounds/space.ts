/**
 * The models that a spec declares around a given one, and the parameters that resize it. A parameter belongs to a budget or
 * a bound if changing the parameter changes that limit. No model of the space switches on a fault that was off.
 */
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { isByName, type PropertySelection, selectedAmong } from "../../spec/selection.ts";
import { canStart, declaredWith, type ParameterAssignment, type SizedModel } from "./declare.ts";
import { type GivenModel, grownBy, limitsOf, possibleSizes } from "./sizes.ts";

/**
 * The parameters that may change: those of a list, or all budgets and bounds and some sizes. With "nodes", the only size
 * is the parameter `nodes`. With "cluster", a spec without that parameter may change all sizes, because any may be its cluster's.
 */
export type VariedChoice = "nodes" | "cluster" | readonly string[];

/** The rules that a caller adds to those of the space. */
export interface SpacePolicy {
  readonly accepts?: (sized: SizedModel, space: ModelSpace) => boolean;
}

export class ModelSpace implements GivenModel {
  readonly spec: Spec;
  readonly given: SizedModel;
  /** The parameters of budgets and bounds. */
  readonly limiting: readonly string[];
  /** The parameters that act like a number of nodes. One that also sets a budget is in both lists. */
  readonly sizing: readonly string[] = [];
  /** The parameters of the faults that are on. */
  readonly faults: readonly string[];
  readonly hasNodes: boolean;
  readonly #selected: readonly string[];
  readonly #policy: SpacePolicy;

  /** Every model must declare the properties that `selected` names. It may lack a skipped one. */
  constructor(
    spec: Spec,
    given: SizedModel,
    selected: PropertySelection,
    { choice = "cluster", ...policy }: SpacePolicy & { readonly choice?: VariedChoice } = {},
  ) {
    this.spec = spec;
    this.given = given;
    this.#policy = policy;
    this.#selected = isByName(selected)
      ? selectedAmong(given.model.properties, selected).map(({ name }) => name)
      : [];
    this.hasNodes = spec.parameters.nodes?.type === "integer";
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
    const declared = this.spec.parameterNamed(name);
    if (declared?.type === "integer" && declared.fault) return true;
    return this.limiting.includes(name) && model.variables.some((one) => one.fault && one.name === name);
  }

  #isSize(name: string, choice: VariedChoice): boolean {
    if (name === "nodes") return this.hasNodes;
    if (choice === "nodes" || (choice === "cluster" && this.hasNodes)) return false;
    if (!possibleSizes(this).includes(name) || this.given.model.frontEnd !== null) return false;
    // A single member, such as the only writer, is rather an assumption of the protocol than a cluster.
    const growsSet = grownBy(this, name).some(({ size }) => size > 1);
    if (growsSet && this.given.model.idSets.length > 0) return true;
    return (growsSet || choice !== "cluster") && this.limitsChangedBy(name).length === 0;
  }

  /** Returns a model with one parameter changed; null if the spec does not allow that value, or cannot start with it. */
  with(sized: SizedModel, name: string, value: number): SizedModel | null {
    return this.withValues(sized, { [name]: value });
  }

  /** Like `with`, for several parameters at once. */
  withValues({ parameters }: SizedModel, values: ParameterAssignment): SizedModel | null {
    const sized = declaredWith(this.spec, { ...parameters, ...values });
    if (sized === null || !this.#isComparable(sized.model)) return null;
    return this.#policy.accepts?.(sized, this) !== false && canStart(sized) ? sized : null;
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
}
