/**
 * Validates a liveness counterexample: the lasso must be fair and must violate the temporal property. Uses only the
 * definitions and the spec's own functions, so that a bug in the search cannot produce a false counterexample.
 */

import type {
  ActionDefinition,
  FairnessDefinition,
  PropertyDefinition,
} from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { ask } from "../evaluation/evaluate-spec.ts";
import { boundValue, type Instance } from "../evaluation/instances.ts";
import { actionText } from "./step-text.ts";
import { type Parts, readerOf, type Stepper } from "./stepper.ts";
import type { FairProcess, LassoLoop } from "./trace.ts";

/** The states of a lasso, starting with an initial state, and the steps between them. */
export interface LassoTrace {
  readonly states: readonly Parts[];
  readonly steps: readonly {
    readonly instance: Instance;
    readonly argument: unknown;
    readonly fault: boolean;
  }[];
  /** The index of the state that the last state loops back to; the last index if the behaviour stutters forever. */
  readonly loopTo: number;
}

/** Describes the loop of a lasso. Throws unless the lasso closes, is fair and violates the property for `bound`. */
export function endingOf(
  stepper: Stepper,
  property: PropertyDefinition,
  bound: Record<string, unknown>,
  lasso: LassoTrace,
): LassoLoop {
  const { states, loopTo } = lasso;
  const refuse = (why: string): never => {
    throw new Error(`bug in dscheck: the counterexample that it found for ${property.name} ${why}`);
  };
  if (stepper.keyOf(states.at(-1)!) !== stepper.keyOf(states[loopTo])) refuse("does not end in a loop");
  const predicate = (kind: PropertyDefinition["kind"] | "premise") => (parts: Parts) =>
    ask({ kind, of: property }, bound, readerOf(parts)) === true;
  const [goal, premise] = [predicate(property.kind), predicate("premise")];
  if (!isViolated(property, lasso, goal, premise)) refuse("does not violate the property");
  const fair = processesOf(stepper, lasso);
  const unfair = fair.find(({ takenAt, impossibleAt }) => takenAt === null && impossibleAt === null);
  if (unfair !== undefined) refuse(`violates the fairness condition of ${unfair.name}`);
  const due = property.kind === "leadsTo" ? { dueAt: dueIn(lasso, goal, premise) } : {};
  const enabled = unfairActionsIn(stepper, states.slice(loopTo));
  return { loopTo, ...due, fair, ...(enabled.length > 0 && { unfair: enabled }) };
}

/** Whether an action could be declared fair, but is not. */
export function lacksFairness(model: Model, { name, fault }: ActionDefinition): boolean {
  return fault === null && fairnessOf(model, name) === undefined;
}

export function fairnessOf({ fairness }: Model, action: string): FairnessDefinition | undefined {
  return fairness.findLast(({ actions }) => actions.includes(action));
}

/** Identifies the process that takes a step. An action without fairness has one for each instance, as `m.fair` would give it. */
export function processKey(stepper: Stepper, instance: Instance, argument: unknown): string {
  const { name, receive } = instance.action;
  const fairness = fairnessOf(stepper.model, name);
  if (fairness?.per === "action") return name;
  if (fairness?.per === "group") return fairness.actions.join();
  const given = receive !== null ? argument : boundValue(Object.values(argument as Record<string, unknown>));
  return `${instance.ordinal} ${stepper.codec.encode(given).join()}`;
}

/** Returns the names of the actions that lack fairness, and are enabled in one of the states. */
function unfairActionsIn(stepper: Stepper, states: readonly Parts[]): string[] {
  const { model } = stepper;
  const steps = states.flatMap((parts) => enabledSteps(stepper, parts));
  const enabled = new Set(steps.map(({ instance }) => instance.action.name));
  const unfair = model.actions.filter((action) => lacksFairness(model, action));
  return unfair.map(({ name }) => name).filter((name) => enabled.has(name));
}

/** Returns the steps that change the state without a fault, and those that only a bound blocks. */
function enabledSteps(stepper: Stepper, parts: Parts): { instance: Instance; argument: unknown }[] {
  const { successors, refused } = stepper.expand(parts);
  const here = stepper.keyOf(parts);
  const going = successors.filter((one) => one.fault === null && stepper.keyOf(one.parts) !== here);
  return [...going, ...refused];
}

type Predicate = (parts: Parts) => boolean;

/** For `leadsTo`: returns the first index at which the premise is true, and from which on the goal is always false. */
function dueIn({ states }: LassoTrace, goal: Predicate, premise: Predicate): number {
  const done = states.findLastIndex(goal);
  return states.findIndex((parts, at) => at > done && premise(parts));
}

function isViolated(
  { kind }: PropertyDefinition,
  { states, loopTo }: LassoTrace,
  goal: Predicate,
  premise: Predicate,
): boolean {
  const loop = states.slice(loopTo);
  switch (kind) {
    case "eventually":
      return !states.some(goal);
    case "leadsTo":
      return states.some((parts, at) => premise(parts) && !states.slice(at).some(goal) && !loop.some(goal));
    case "infinitelyOften":
      return !loop.some(goal);
    case "eventuallyAlways":
      return !loop.every(goal);
    default:
      return false;
  }
}

/** Returns how the loop satisfies each fairness condition. An action blocked only by a bound counts as enabled. */
function processesOf(stepper: Stepper, { states, steps, loopTo }: LassoTrace): FairProcess[] {
  const known = new Map<string, Pick<FairProcess, "name" | "strength">>();
  const keyOf = (instance: Instance, argument: unknown): string | null => {
    const { name } = instance.action;
    const one = fairnessOf(stepper.model, name);
    if (one === undefined) return null;
    const key = processKey(stepper, instance, argument);
    const text = one.per === "group" ? one.actions.join(" or ") : name;
    known.set(key, {
      name: one.per === "instance" ? actionText(instance, argument) : text,
      strength: one.strength,
    });
    return key;
  };
  const isLoop = loopTo < states.length - 1;
  const places = isLoop ? states.slice(loopTo, -1) : [states.at(-1)!];
  const able = new Set<Instance>();
  const possible = places.map((parts) => {
    return new Set(
      enabledSteps(stepper, parts).map(({ instance, argument }) => {
        able.add(instance);
        return keyOf(instance, argument);
      }),
    );
  });
  const takenAt = new Map<string | null, number>();
  steps.slice(loopTo).forEach(({ instance, argument, fault }, at) => {
    const key = fault ? null : keyOf(instance, argument);
    if (!takenAt.has(key)) takenAt.set(key, loopTo + at + 1);
  });
  const seen = [...known].flatMap(([key, { name, strength }]): FairProcess[] => {
    const without = possible.findIndex((here) => !here.has(key));
    const isEver = possible.some((here) => here.has(key));
    if (!isEver) return [];
    const taken = takenAt.get(key) ?? null;
    const impossibleAt = strength === "weak" && without >= 0 ? loopTo + without : null;
    return [{ name, strength, takenAt: taken, impossibleAt: taken === null ? impossibleAt : null }];
  });
  // A behaviour that stutters forever has every fair action disabled, so listing them would add nothing.
  return isLoop ? [...seen, ...neverPossible(stepper, able, loopTo)] : seen;
}

/**
 * Returns the fair actions that are enabled in no state of the loop. If only some instances of an action are never
 * enabled, lists those instances. It cannot list them if the action receives messages or has computed ranges.
 */
function neverPossible(stepper: Stepper, able: ReadonlySet<Instance>, loopTo: number): FairProcess[] {
  const never = (name: string, strength: FairProcess["strength"]): FairProcess => ({
    name,
    strength,
    takenAt: null,
    impossibleAt: loopTo,
    isNeverPossible: true,
  });
  return stepper.model.fairness.flatMap(({ actions, per, strength }) => {
    const instances = stepper.instances.filter(({ action }) => actions.includes(action.name));
    if (per === "group")
      return instances.some((one) => able.has(one)) ? [] : [never(actions.join(" or "), strength)];
    return actions.flatMap((name) => {
      const own = instances.filter(({ action }) => action.name === name);
      if (!own.some((one) => able.has(one))) return [never(name, strength)];
      const isKnown =
        per === "instance" && own[0].action.receive === null && own[0].action.computed.length === 0;
      const disabled = isKnown ? own.filter((one) => !able.has(one)) : [];
      return disabled.map((one) => never(actionText(one, one.bound), strength));
    });
  });
}
