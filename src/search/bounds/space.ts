/** The models that a spec declares around a given one. No model of the space switches on a fault that was off. */
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { isByName, type PropertySelection, selectedAmong } from "../../spec/selection.ts";
import { canStart, declaredWith, type ParameterAssignment, type SizedModel } from "./declare.ts";
import { type Classified, classify } from "./roles.ts";
import { type GivenModel, limitsOf } from "./sizes.ts";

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
  readonly sizing: readonly string[];
  /** The parameters of the faults that are on. */
  readonly faults: readonly string[];
  readonly hasNodes: boolean;
  readonly #selected: readonly string[];
  readonly #policy: SpacePolicy;
  #classified: readonly Classified[] | null = null;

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
    const isAllowed = (name: string): boolean => typeof choice === "string" || choice.includes(name);
    // The constants of another front end set no budget, and its models are slow to declare.
    const known = given.model.frontEnd === null ? this.classified : [];
    const on = known.filter(({ name, value }) => isAllowed(name) && name !== "nodes" && value !== 0);
    const namesOf = (test: (one: Classified) => boolean): string[] => on.filter(test).map(({ name }) => name);
    const hasOnlyNodes = choice === "nodes" || (choice === "cluster" && this.hasNodes);
    const sizes = hasOnlyNodes ? [] : namesOf((one) => isSize(one, choice !== "cluster"));
    this.sizing = Object.keys(given.parameters).filter((name) =>
      name === "nodes" ? this.hasNodes && isAllowed(name) : sizes.includes(name),
    );
    this.limiting = namesOf(({ name }) => this.limitsChangedBy(name).length > 0);
    // The walks of a stored key depend on this list, so a fault budget counts only under the name of its parameter.
    this.faults = namesOf(
      ({ name, declared, role, limits }) => role === "fault" && (declared.fault || limits.includes(name)),
    );
  }

  get classified(): readonly Classified[] {
    this.#classified ??= classify(this);
    return this.#classified;
  }

  /** Returns the budgets and bounds of the given model whose limits depend on a parameter. */
  limitsChangedBy(name: string): string[] {
    const limits = limitsOf(this.given.model);
    const one = this.classified.find((other) => other.name === name);
    return one === undefined || one.value === Infinity ? [] : one.limits.filter((limit) => limits.has(limit));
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
}

/** A single member, such as the only writer, is rather an assumption of the protocol than a cluster. */
function isSize({ role, idCount, limits, value }: Classified, isNamed: boolean): boolean {
  if ((role === "cluster" || role === "ids") && idCount > 1) return true;
  return isNamed && role !== "fault" && (limits.length === 0 || value === Infinity);
}
