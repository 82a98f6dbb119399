/**
 * The option `sees` of a step property, which shows the property the action and the arguments of a step.
 *
 * An action that some property sees gets a list of `seenArguments`. The caller of such a property attaches their values
 * to the property's parameters with `withStep`. Without them, the property takes the step for one of another action.
 */
import { didYouMean, isProbe } from "../did-you-mean.ts";
import { DeclarationError, RuleError, SpecError } from "../errors.ts";
import { isLeftOut } from "../faults/add-faults.ts";
import { isOptional } from "../source-facts.ts";
import { show } from "../values/show.ts";
import { isPlainObject } from "../values/value.ts";
import type { Declarations } from "./declarations.ts";
import type { ActionDefinition, PropertyDefinition, SeenParameters, StutteringRule } from "./definitions.ts";
import { noteUnless, ruleFor, stutteringRule } from "./stuttering.ts";

type Fields = Record<string, unknown>;

/** The parameters that `sees` adds: for each action, the listed arguments, or null on a step of another action. */
export type SeenArguments<S extends SeenParameters> = {
  readonly [Action in keyof S]: { readonly [Name in S[Action][number]]: unknown } | null;
};

/** A step's action, and the values of the action's `seenArguments`. */
export interface SeenStep {
  readonly action: string;
  readonly values: Readonly<Fields>;
  /** Set if the step changes nothing. The caller may omit it if the property's rule is "checked" (stuttering.ts). */
  readonly isStuttering?: true;
}

// A symbol, so that the step is no part of the printed name of a property instance.
const STEP = Symbol("step");

/** Returns the parameters with which to evaluate a property on `step`, which is null if no property sees its action. */
export function withStep(property: PropertyDefinition, bound: Fields, step: SeenStep | null): Fields {
  return step !== null && seesAction(property, step.action) ? { ...bound, [STEP]: step } : bound;
}

export function seesAction({ sees }: PropertyDefinition, action: string): boolean {
  return sees !== undefined && Object.hasOwn(sees, action);
}

/** Validates the form of the option. `parameters` are the names of the property's ranges. */
export function checkSees(property: string, sees: SeenParameters, parameters: readonly string[]): void {
  const isNames = (names: unknown): boolean =>
    Array.isArray(names) && names.every((name) => typeof name === "string");
  if (!isPlainObject(sees) || !Object.values(sees).every(isNames))
    throw new SpecError(
      `${property}: the option "sees" must list the arguments of each action, as in { sees: { Restart: ["i"] } }`,
    );
  const both = parameters.find((name) => Object.hasOwn(sees, name));
  if (both !== undefined)
    throw new SpecError(
      `${property}: ${both} is both a parameter and an action in "sees"; rename the parameter`,
    );
}

export function checkStuttering(
  property: string,
  stuttering: unknown,
  sees: SeenParameters | undefined,
): void {
  if (stuttering === undefined) return;
  if (typeof stuttering !== "boolean")
    throw new SpecError(
      `${property}: the option "stuttering" must be true or false, got ${show(stuttering)}`,
    );
  if (sees === undefined)
    throw new SpecError(
      `${property}: the option "stuttering" applies only to the actions in "sees"; list them there, as in { sees: { Read: [] } }`,
    );
}

/** Validates the names in each `sees`, and prepares the actions and properties. Call it once `except` is complete. */
export function applySees(model: Declarations): void {
  for (const [at, property] of model.properties.entries()) {
    const { sees, except } = property;
    if (sees === undefined) continue;
    const stutteringRules = new Map<string, StutteringRule>();
    for (const [name, wanted] of Object.entries(sees)) {
      const action = seenAction(model, property, name);
      if (action === null) continue;
      checkArguments(property, action, wanted);
      const seenArguments = [...new Set([...(action.seenArguments ?? []), ...wanted])];
      model.actions[action.ordinal] = { ...action, seenArguments };
      stutteringRules.set(name, ruleFor(property, action));
    }
    const seesAll = model.actions.every(({ name }) => except.includes(name) || seesAction(property, name));
    const prepared = { ...property, stutteringRules };
    model.properties[at] = { ...prepared, step: seeingTest(prepared, sees, seesAll) };
  }
}

/** Returns the action that `sees` names, or null if it belongs to a standard fault that this model does not have. */
function seenAction(
  model: Declarations,
  property: PropertyDefinition,
  name: string,
): ActionDefinition | null {
  const start = `${property.name}: the option "sees" names the action ${name}`;
  const names = model.actions.map((action) => action.name);
  if (!names.includes(name)) {
    if (isLeftOut(model, name)) return null;
    throw new DeclarationError(property.location, `${start}, which does not exist${didYouMean(name, names)}`);
  }
  if (property.except.includes(name))
    throw new DeclarationError(
      property.location,
      `${start}, but "only", "except" or "exceptFaults" exempts its steps; change one option`,
    );
  return model.actions[names.indexOf(name)];
}

function checkArguments(
  property: PropertyDefinition,
  action: ActionDefinition,
  wanted: readonly string[],
): void {
  // Messages have no declared fields, so `argumentsIn` refuses a missing field when the property reads it.
  if (action.receive !== null) return;
  const known = [...action.bindings, ...action.computed].map(({ name }) => name);
  const unknown = wanted.find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new DeclarationError(
      property.location,
      `${property.name}: the option "sees" names the parameter ${unknown}, which ${action.name} does not have${didYouMean(unknown, known)}`,
    );
}

type Test = PropertyDefinition["step"];

/** Wraps the spec's test, to pass it a parameter for each action. `seesAll`: it applies to no other action. */
function seeingTest(property: PropertyDefinition, sees: SeenParameters, seesAll: boolean): Test {
  return (before, after, bound) => {
    const step = (bound as { readonly [STEP]?: SeenStep })[STEP];
    // The search also tries a property on (s, s), as a step of an unseen action. This test need not expect one.
    if (step === undefined && seesAll) return true;
    const given = Object.fromEntries(Object.entries(bound));
    for (const [action, names] of Object.entries(sees))
      given[action] = step?.action === action ? argumentsIn(step, names) : null;
    const refusal = (name: string): string =>
      `reads ${name}, which is neither one of its parameters nor an action in "sees"${didYouMean(name, Object.keys(given))}`;
    const test = (): boolean => property.step(before, after, strict(given, refusal));
    if (step?.isStuttering !== true || stutteringRule(property, step.action) === "checked") return test();
    noteUnless(test, property, step.action);
    return true;
  };
}

/** Returns the listed arguments of a step. A message may lack a field that the spec's types declare as optional. */
function argumentsIn({ action, values }: SeenStep, names: readonly string[]): Fields {
  const present = names.filter((name) => Object.hasOwn(values, name) || isOptional(name));
  return strict(Object.fromEntries(present.map((name) => [name, values[name]])), (name) =>
    names.includes(name)
      ? `reads ${action}.${name}, but the message has no field ${name}; correct the name, or test the message's type first`
      : `reads ${action}.${name}, which the option "sees" does not list${didYouMean(name, names, "; add it there")}`,
  );
}

/** Makes reading a missing field throw, because `undefined` would silently make comparisons false. */
function strict(fields: Fields, refusal: (name: string) => string): Fields {
  return new Proxy(Object.freeze(fields), {
    get(target, name) {
      if (typeof name === "symbol" || name in target || isProbe(name)) return Reflect.get(target, name);
      throw new RuleError(refusal(name));
    },
  });
}
