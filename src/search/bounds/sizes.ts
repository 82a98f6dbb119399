/** Finds the parameters that set the sizes of a model, by declaring it with other values. No name matters here. */

import type { Spec } from "../../spec/define-spec.ts";
import { isAny } from "../../spec/faults/amounts.ts";
import type { Model } from "../../spec/model/model.ts";
import type { FixedSizes } from "../methods/simulation-result.ts";
import { declaredWith, type ParameterValues } from "./declare.ts";

/** A spec may refuse the next values, for example all but those of the form 3f + 1. */
const PROBED_CHANGES = [1, -1, 2, -2, 3, -3];

/** A set that grows with a parameter. */
export interface Growth {
  readonly set: string;
  readonly size: number;
  /** The members that the set gains if the parameter rises by one. */
  readonly rate: number;
}

/** Returns the size of each set of ids. A spec without ids may number its nodes, so the ranges of its actions count. */
function sizesOf({ idSets, actions }: Model): Map<string, number> {
  if (idSets.length > 0) return new Map(idSets.map(({ name, size }) => [name, size]));
  return new Map(
    actions.flatMap((action) =>
      action.bindings.map(({ name, values }) => [`${action.name} ${name}`, values.length]),
    ),
  );
}

/** Returns the limit of each bound and budget. */
export function limitsOf({ bounds, variables, declaredLimits }: Model): Map<string, number> {
  const budgets = variables.filter(({ role }) => role === "budget");
  const declared = [...declaredLimits].map(([name, { limit }]) => ({ name, limit }));
  return new Map([...declared, ...bounds, ...budgets].map(({ name, limit }) => [name, limit]));
}

export class Sizes {
  readonly #spec: Spec;
  readonly #parameters: ParameterValues;
  readonly #model: Model;

  constructor(spec: Spec, parameters: ParameterValues, model: Model) {
    this.#spec = spec;
    this.#parameters = parameters;
    this.#model = model;
  }

  /** The integer parameters that neither count faults nor are switched off by the value 0. */
  get candidates(): string[] {
    return this.#integers.filter((name) => this.#parameters[name] !== 0);
  }

  get #integers(): string[] {
    return Object.entries(this.#spec.parameters).flatMap(([name, declared]) =>
      declared.type === "integer" && !declared.fault ? [name] : [],
    );
  }

  /** Returns the sets that grow with a parameter; none if another set shrinks, as the honest nodes do with more traitors. */
  grownBy(name: string): Growth[] {
    const probed = this.#probed(name);
    if (probed === null) return [];
    const other = sizesOf(probed.model);
    const all = [...sizesOf(this.#model)].map(([set, size]) => ({
      set,
      size,
      rate: ((other.get(set) ?? size) - size) / probed.change,
    }));
    return all.some(({ rate }) => rate < 0) ? [] : all.filter(({ rate }) => rate > 0);
  }

  /** Returns the model with the nearest other value of a parameter; null if the spec accepts none. */
  #probed(name: string): { readonly model: Model; readonly change: number } | null {
    for (const change of PROBED_CHANGES) {
      const value = Number(this.#parameters[name]) + change;
      const sized = declaredWith(this.#spec, { ...this.#parameters, [name]: value });
      if (sized !== null) return { model: sized.model, change };
    }
    return null;
  }

  /** Whether a parameter could be the size of a quorum: it counts several members of a set, but sizes no set of ids. */
  mayBeQuorum(name: string): boolean {
    const value = Number(this.#parameters[name]);
    const fits = value > 1 && [...sizesOf(this.#model).values()].some((size) => value <= size);
    return fits && (this.#model.idSets.length === 0 || this.grownBy(name).length === 0);
  }

  /** Whether the assumptions allow no other value of a parameter until a flag changes, as for a bound of a module that is off. */
  #awaitsFlag(name: string): boolean {
    const given = this.#parameters;
    const flags = Object.keys(given).filter((one) => typeof given[one] === "boolean");
    const others = PROBED_CHANGES.map((change) => ({ ...given, [name]: Number(given[name]) + change }));
    const isAllowedByFlag = (values: ParameterValues): boolean => {
      const broken = this.#spec.brokenAssumptions(values);
      // The flag may break another assumption, because its module needs a second one.
      return flags.some((flag) => {
        const stillBroken = this.#spec.brokenAssumptions({ ...values, [flag]: !values[flag] });
        return broken.every((one) => !stillBroken.includes(one));
      });
    };
    try {
      const isPinned = others.every((values) => this.#spec.brokenAssumptions(values).length > 0);
      return isPinned && others.some(isAllowedByFlag);
    } catch {
      // An assumption may throw for values that an earlier one refuses. The parameter is then listed.
      return false;
    }
  }

  /** Returns the sizes that all walked models share. Any integer may be a size, also one that is 0. */
  fixedIn(walked: readonly Model[], varied: readonly string[]): FixedSizes {
    const parameters = this.#integers.filter(
      (name) =>
        !varied.includes(name) &&
        !isAny(this.#parameters[name]) &&
        !this.#isFaultOff(name) &&
        !this.#awaitsFlag(name),
    );
    const sets = this.#model.idSets.filter(({ name, size }) =>
      walked.every((one) => sizesOf(one).get(name) === size),
    );
    const limits = this.#fixedLimits(walked, parameters);
    return {
      parameters: Object.fromEntries(parameters.map((name) => [name, Number(this.#parameters[name])])),
      idSets: Object.fromEntries(sets.map(({ name, size }) => [name, size])),
      ...(limits.length > 0 && { limits: Object.fromEntries(limits) }),
    };
  }

  /** The report lists such a fault among those that are off. */
  #isFaultOff(name: string): boolean {
    return this.#parameters[name] === 0 && this.#isFault(name);
  }

  #isFault(name: string): boolean {
    return this.#model.variables.some((one) => one.fault && one.name === name);
  }

  /** Returns the limits that all walked models share, except those that a parameter stands for. */
  #fixedLimits(walked: readonly Model[], parameters: readonly string[]): [string, number][] {
    let limits = [...limitsOf(this.#model)].filter(
      ([name, limit]) =>
        Number.isFinite(limit) &&
        !this.#isFault(name) &&
        this.#parameters[name] !== limit &&
        walked.every((one) => limitsOf(one).get(name) === limit),
    );
    for (const parameter of parameters) {
      const probed = limits.length === 0 ? null : this.#probed(parameter);
      if (probed !== null)
        limits = limits.filter(([name, limit]) => limitsOf(probed.model).get(name) === limit);
    }
    return limits;
  }
}
