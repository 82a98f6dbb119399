/**
 * A spec: a name, parameters, assumptions over them, and the function that declares the model.
 *
 * Start here to read `src/spec`, which is the language that an author imports. model/model.ts has its methods. This folder may
 * not know how states are stored or searched.
 */

import { callSite, type SourceLocation } from "./call-site.ts";
import type { SpecCheck } from "./checks.ts";
import { didYouMean, isProbe } from "./did-you-mean.ts";
import { AssumptionError, ParameterError, RuleError, SpecError } from "./errors.ts";
import { asLimit, needsNumber, UNLIMITED } from "./faults/amounts.ts";
import { isStandardFault } from "./faults/index.ts";
import { doubtsOfAmounts } from "./faults/unlimited.ts";
import { declareWithLookahead, type LookaheadAnswers } from "./model/lookahead.ts";
import { Model } from "./model/model.ts";
import {
  checkParameter,
  faultBudget,
  type Parameter,
  type Parameters,
  type ParameterValue,
  type ParameterValues,
  readParameter,
} from "./parameters.ts";
import { SHORTCUTS_OFF, SHORTCUTS_OFF_PARAMETER, switchedOffIn } from "./shortcuts/switch.ts";
import { isOptional, slipsNear } from "./source-facts.ts";
import { expectOnlyLimits, plainIntegers } from "./unlimited/parameters.ts";
import { isRelease, MODEL_OF, MODEL_OF_PARAMETER } from "./variants/former-models.ts";

/** The parameter definition for a standard fault (faults/index.ts) whose budget the spec does not declare itself. */
const STANDARD_FAULT = faultBudget({ default: 0 });

export interface Assumption<P extends Parameters> {
  /** Returns whether the parameter values are valid together. */
  readonly holds: (values: ParameterValues<P>) => boolean;
  /** One line that states the assumption, and how to meet it. */
  readonly meaning: string;
}

/** The argument of `defineSpec`: a name, parameters, and the function that declares the model. */
export interface SpecDefinition<P extends Parameters, Variables = unknown> {
  readonly name: string;
  /** One line for `dscheck describe`. */
  readonly summary?: string;
  /** The paper and section, or the published specification, that this spec follows. */
  readonly source?: string;
  readonly parameters?: P;
  /**
   * Parameters that the spec no longer has. Each maps to the value that matches how the spec behaves now, as in
   * `{ retries: 0 }`. Scenarios, reports and commands that still give this value continue to work.
   */
  readonly removed?: Readonly<Record<string, ParameterValue>>;
  /** Translates a removed parameter's value into current parameters: `{ "retries=1": { retry: true } }`. */
  readonly replaced?: Readonly<Record<string, Readonly<Record<string, ParameterValue>>>>;
  readonly assumptions?: readonly Assumption<P>[];
  /** The sizes that the plain command searches besides the main one. Of two failures, it reports the earlier entry's. */
  readonly checks?: readonly SpecCheck[];
  /** The faults that dscheck neither switches on nor raises by itself. `--faults` and `checks` still can. */
  readonly notTolerated?: readonly string[];
  /** Declares the model. It may return its variables by name; `defineMap` takes its types from them. */
  readonly model: (model: Model, parameters: ParameterValues<P>) => Variables;
}

/** The variables that the `model` function of the spec `S` returns. */
export type VariablesOf<S> = S extends Spec<infer _P, infer Variables> ? Variables : unknown;

/** The default export of a spec file. Create it with `defineSpec`. */
export class Spec<P extends Parameters = Parameters, Variables = unknown> {
  /** Never set at run time. It only lets TypeScript infer the return type of `model`. */
  declare readonly variables?: Variables;
  readonly name: string;
  readonly summary: string;
  readonly source: string;
  readonly parameters: P;
  readonly location: SourceLocation | null;
  /** Not validated yet. @internal */
  readonly checks: readonly SpecCheck[];
  /** Not validated yet. @internal */
  readonly notTolerated: readonly string[];
  readonly #definition: SpecDefinition<P>;
  #amend: ((model: Model, values: Readonly<Record<string, ParameterValue>>) => void) | null = null;

  constructor(definition: SpecDefinition<P>, location: SourceLocation | null) {
    this.name = definition.name;
    this.summary = definition.summary ?? "";
    this.source = definition.source ?? "";
    this.parameters = definition.parameters ?? ({} as P);
    this.location = location;
    this.checks = definition.checks ?? [];
    this.notTolerated = definition.notTolerated ?? [];
    this.#definition = definition;
  }

  /** Returns the values with removed parameters replaced or dropped. Throws ParameterError if one has no equivalent. */
  withoutRemoved(given: Readonly<Record<string, ParameterValue>>): Record<string, ParameterValue> {
    const { removed = {}, replaced = {} } = this.#definition;
    const isRemoved = (name: string): boolean => Object.hasOwn(removed, name);
    const current = Object.fromEntries(Object.entries(given).filter(([name]) => !isRemoved(name)));
    for (const [name, value] of Object.entries(given)) {
      if (!isRemoved(name) || String(value) === String(removed[name])) continue;
      const replacements = replaced[`${name}=${value}`];
      if (replacements === undefined)
        throw new ParameterError(
          `${this.name} no longer has the parameter ${name}, and always behaves as if ${name} were ${removed[name]}; remove ${name}=${value}`,
        );
      for (const [other, now] of Object.entries(replacements)) {
        if (String(current[other] ?? now) !== String(now))
          throw new ParameterError(
            `${this.name}: ${name}=${value} now means ${other}=${now}, which conflicts with ${other}=${current[other]}; remove one of them`,
          );
        current[other] = now;
      }
    }
    return current;
  }

  /** Returns a parameter of the spec, or one that every spec accepts; null for any other name. @internal */
  parameterNamed(name: string): Parameter | null {
    if (Object.hasOwn(this.parameters, name)) return this.parameters[name];
    if (name === SHORTCUTS_OFF) return SHORTCUTS_OFF_PARAMETER;
    if (name === MODEL_OF) return MODEL_OF_PARAMETER;
    return isStandardFault(name) ? STANDARD_FAULT : null;
  }

  /** Returns all parameter values: the given ones, validated, and the defaults of the others. */
  resolve(all: Readonly<Record<string, ParameterValue>>): Record<string, ParameterValue> {
    const given = this.withoutRemoved(all);
    for (const name of Object.keys(given))
      if (this.parameterNamed(name) === null)
        throw new ParameterError(
          `${this.name} has no parameter ${name}${didYouMean(name, Object.keys(this.parameters))}`,
        );
    const values: Record<string, ParameterValue> = {};
    for (const [name, parameter] of Object.entries(this.parameters))
      values[name] = readParameter(name, parameter, given[name] ?? parameter.default);
    for (const [name, value] of Object.entries(given))
      if (!Object.hasOwn(this.parameters, name))
        values[name] = readParameter(name, this.parameterNamed(name)!, value);
    if (MODEL_OF in values && !Object.hasOwn(this.parameters, MODEL_OF) && !isRelease(values[MODEL_OF]))
      throw new ParameterError(
        `parameter ${MODEL_OF}: expected a release such as 0.6.0, got ${values[MODEL_OF]}`,
      );
    for (const assumption of this.#definition.assumptions ?? [])
      if (!assumption.holds(this.#declared(this.withLimits(values))))
        throw new AssumptionError(`${this.name}: ${assumption.meaning}`);
    return values;
  }

  /** Returns the assumptions that do not hold for values of the right types. @internal */
  brokenAssumptions(values: Readonly<Record<string, ParameterValue>>): readonly object[] {
    const declared = this.#declared(this.withLimits(values));
    return (this.#definition.assumptions ?? []).filter((assumption) => !assumption.holds(declared));
  }

  /** Returns resolved values as the spec's code gets them: a fault that is "any" becomes Infinity. @internal */
  withLimits(values: Readonly<Record<string, ParameterValue>>): Record<string, ParameterValue> {
    const isInteger = (name: string): boolean => this.parameterNamed(name)?.type === "integer";
    return Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, isInteger(name) ? asLimit(value) : value]),
    );
  }

  /** Makes reading an undeclared parameter throw, because `undefined` would silently make comparisons false. */
  #declared(values: Readonly<Record<string, ParameterValue>>): ParameterValues<P> {
    return new Proxy(values as ParameterValues<P>, {
      get: (target, name) => {
        if (typeof name === "symbol" || name in target || isProbe(name) || isOptional(name))
          return Reflect.get(target, name);
        throw new RuleError(
          `reads the parameter ${name}, which ${this.name} does not have${didYouMean(name, Object.keys(this.parameters))}`,
        );
      },
    });
  }

  /**
   * Declares the model for parameter values as `resolve` returns them. `m.reduces` is false for `shortcutsOff`, and
   * `m.replaysWith` is true for `shortcutsOn`.
   */
  instantiate(
    values: Readonly<Record<string, ParameterValue>>,
    shortcutsOff: readonly string[] = [],
    shortcutsOn: readonly string[] = [],
  ): Model {
    const limits = this.withLimits(values);
    expectOnlyLimits(this.parameters, limits, (finite) => this.#sealed(finite));
    const sealed = this.#sealed(limits, shortcutsOff, shortcutsOn);
    for (const [name, parameter] of Object.entries(this.parameters))
      if (limits[name] === UNLIMITED && parameter.default !== UNLIMITED)
        if (parameter.type === "integer" && parameter.allowsAny) this.#expectUnlimited(name, sealed, limits);
    sealed.notes.push(...doubtsOfAmounts(sealed, limits, this.location));
    // A real library and a text parameter give strings that are not in the source.
    const hasTexts =
      sealed.driverHooks !== null || Object.values(this.parameters).some(({ type }) => type === "text");
    sealed.notes.push(...slipsNear(this.location).filter(({ kind }) => !hasTexts || kind !== "misspelt"));
    this.#amend?.(sealed, limits);
    return sealed;
  }

  #sealed(
    values: Readonly<Record<string, ParameterValue>>,
    shortcutsOff: readonly string[] = [],
    shortcutsOn: readonly string[] = [],
  ): Model {
    const guesses: LookaheadAnswers = (question, name) =>
      question === "hasProperty" || Number(values[name]) > 0;
    return declareWithLookahead(guesses, (answers) =>
      this.#declare(values, answers, shortcutsOff, shortcutsOn),
    ).seal();
  }

  /** Refuses "any" for a parameter that makes no budget unlimited. The spec may cap the value, or count for itself. */
  #expectUnlimited(
    name: string,
    { unlimitedBudgets, bounds }: Model,
    values: Readonly<Record<string, ParameterValue>>,
  ): void {
    if (unlimitedBudgets.some((budget) => budget.name === name)) return;
    // The budget may have another name than its parameter.
    const finite = this.#sealed({ ...values, [name]: 1 });
    if (finite.unlimitedBudgets.length < unlimitedBudgets.length || finite.bounds.length > bounds.length)
      return;
    throw needsNumber(
      name,
      `with these parameters, ${this.name} passes it to neither a budget nor m.faults()`,
    );
  }

  /** Returns a copy of the spec that passes each of its finished models to `amend`. @internal */
  amended(amend: (model: Model, values: Readonly<Record<string, ParameterValue>>) => void): Spec<P> {
    const copy = new Spec(this.#definition, this.location);
    copy.#amend = amend;
    return copy;
  }

  #declare(
    values: Readonly<Record<string, ParameterValue>>,
    lookahead: LookaheadAnswers,
    shortcutsOff: readonly string[],
    shortcutsOn: readonly string[],
  ): Model {
    const model = new Model();
    model.lookahead = lookahead;
    const unlimited = plainIntegers(this.parameters).filter(([name]) => values[name] === UNLIMITED);
    model.hasUnlimitedParameter = unlimited.length > 0;
    model.hasUnlimitedBound = unlimited.some(([, { allowsAny }]) => !allowsAny);
    for (const name of shortcutsOff) model.shortcutsOff.add(name);
    for (const name of switchedOffIn(values)) model.switchedOff.add(name);
    for (const name of shortcutsOn) model.replayShortcuts.set(name, true);
    if (isRelease(values[MODEL_OF])) model.modelOf = values[MODEL_OF];
    const own = Object.fromEntries(Object.keys(this.parameters).map((name) => [name, values[name]]));
    // Let the spec read the budgets from --faults, so that it can switch off a shortcut that those faults break.
    // The added properties are not enumerable. Otherwise a spec that passes all its parameters to `m.faults()` would
    // declare these faults a second time.
    for (const [name, value] of Object.entries(values))
      if (!Object.hasOwn(own, name)) Object.defineProperty(own, name, { value });
    const returned: unknown = this.#definition.model(model, this.#declared(own));
    if (returned instanceof Promise)
      throw new SpecError(
        "the model function returns a promise; it must not be async, and must declare everything before it returns",
      );
    const added = Object.entries(values).filter(
      ([name]) => !Object.hasOwn(this.parameters, name) && name !== SHORTCUTS_OFF && name !== MODEL_OF,
    );
    if (added.length > 0) model.addFaults(this.name, Object.fromEntries(added));
    return model;
  }
}

/**
 * Makes a spec; the default export of a spec file.
 * @example
 * import { defineSpec, integer } from "dscheck";
 *
 * export default defineSpec({
 *   name: "lock",
 *   parameters: { nodes: integer({ default: 3, min: 1, meaning: "servers" }) },
 *   model(m, p) {
 *     const nodes = m.scalarset("node", p.nodes);
 *     const holds = m.perNode("holds", nodes, false);
 *     m.action("Acquire", { i: nodes }, (s, { i }) => !nodes.some((j) => s.get(holds, j)) && s.set(holds, i, true));
 *     m.action("Release", { i: nodes }, (s, { i }) => s.get(holds, i) && s.set(holds, i, false));
 *     m.invariant("OneHolder", (s) => nodes.count((i) => s.get(holds, i)) <= 1);
 *   },
 * });
 */
export function defineSpec<const P extends Parameters = Record<never, never>, Variables = unknown>(
  definition: SpecDefinition<P, Variables>,
): Spec<P, Variables> {
  checkDefinition(definition);
  return new Spec(definition, callSite());
}

/** Validates at run time, because a spec is loaded without type checking. */
function checkDefinition(definition?: {
  readonly name?: unknown;
  readonly parameters?: Parameters;
  readonly removed?: Readonly<Record<string, unknown>>;
  readonly model?: unknown;
}): void {
  const { name, parameters = {}, removed = {}, model } = definition ?? {};
  if (typeof name !== "string" || name === "")
    throw new SpecError('the spec has no name; write defineSpec({ name: "...", model })');
  if (typeof parameters !== "object" || parameters === null)
    throw new SpecError(`${name}: "parameters" must be an object, such as { nodes: integer({ ... }) }`);
  if (typeof model !== "function") throw new SpecError(`${name} has no function model(m, p); add one`);
  for (const [parameter, declared] of Object.entries(parameters)) checkParameter(parameter, declared);
  const both = Object.keys(removed).find((parameter) => Object.hasOwn(parameters, parameter));
  if (both !== undefined)
    throw new SpecError(`${name} lists ${both} in both "parameters" and "removed"; delete one entry`);
}
