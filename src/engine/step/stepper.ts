/**
 * Executes a model one step at a time by calling the spec's own functions. Used to replay, explore, draw small graphs
 * and compare behaviours. It has no memoization and no symmetry reduction, so ids keep the names that the spec uses.
 *
 * Successors come in a fixed order: actions as declared, bindings in the order of their values, messages in the order
 * of their encoding, outcomes as the action returns them.
 */

import { didYouMean } from "../../spec/did-you-mean.ts";
import { SpecError } from "../../spec/errors.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { PropertyDefinition, PropertyKind } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { withStep } from "../../spec/model/sees.ts";
import { stutteringRule } from "../../spec/model/stuttering.ts";
import { initializerName } from "../../spec/model/wording.ts";
import type { Operation } from "../../spec/state/made.ts";
import type { StateView } from "../../spec/state/state.ts";
import { Disabled, SENDING, type StateVariable } from "../../spec/state/state-variable.ts";
import { withNames } from "../../spec/values/ids.ts";
import { DeadlockRule } from "../evaluation/deadlock.ts";
import {
  applied,
  ask,
  evaluateAction,
  evaluateInitializer,
  initialPart,
  isFinal,
  look,
  refusedInitially,
  storing,
} from "../evaluation/evaluate-spec.ts";
import { type Instance, instancesOf, messagesFor, productOf } from "../evaluation/instances.ts";
import { partsOf as observedParts, type PartAt, Recorder } from "../evaluation/observe.ts";
import { labelOf, type StepLabel } from "../evaluation/step-label.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../ignore/ignored.ts";
import { Codec } from "../parts/codec.ts";
import { refuseMistakes } from "../parts/equal-messages.ts";
import { PlainAttempts } from "./attempts.ts";
import { startsOf } from "./starts.ts";
import { actionText, boundText, messageToItf, stateToItf } from "./step-text.ts";
import type { ItfState, TraceMessage } from "./trace.ts";

/** A decoded state: the value in each slot. */
export type Parts = readonly unknown[];

export interface Successor {
  readonly from: Parts;
  readonly instance: Instance;
  /** The action's arguments by name, or the message of a delivery. */
  readonly argument: unknown;
  /** The step as text, such as `Timeout(n1)`. Not unique: an action's outcomes, or messages on one link, share it. */
  readonly text: string;
  readonly fault: FaultKind | null;
  readonly operations: readonly Operation[];
  readonly parts: Parts;
  /** Messages that were removed from the network because their receivers ignore them; see Model.ignore. */
  readonly ignored: readonly TraceMessage[];
}

/** An action that threw. */
export interface StepError {
  readonly action: string;
  /** The text of the step, such as `Timeout(n1)`. */
  readonly text: string;
  readonly message: string;
}

export interface StateExpansion {
  readonly successors: readonly Successor[];
  readonly errors: readonly StepError[];
  /** Whether some step was blocked only by a bound or a budget. */
  readonly cut: boolean;
  /** The steps that a bound or budget blocked. A bound that is hit while computing a parameter's range adds no step. */
  readonly refused: readonly Refused[];
}

/** A step, other than a fault, that only a bound or a budget blocked. */
export interface Refused {
  readonly instance: Instance;
  readonly argument: unknown;
}

/** A property with the values of its parameters. */
export interface PropertyInstance {
  readonly property: PropertyDefinition;
  /** The values of the parameters, such as `(n1, n2)`; empty if there are none. */
  readonly instance: string;
  /** The message of the error that the property threw, or null. */
  readonly error: string | null;
}

type StepperOptions = { readonly isPlain?: boolean; readonly keepsIgnored?: boolean };

const ALL = (_: PropertyDefinition): boolean => true;

export class Stepper {
  readonly model: Model;
  readonly codec: Codec;
  readonly instances: readonly Instance[];
  readonly ignoringLinks: readonly IgnoringLink[];
  readonly deadlocks: DeadlockRule<Parts>;
  readonly #variableAt: readonly StateVariable[];
  readonly #isPlain: boolean;
  readonly #bound = new Map<PropertyDefinition, Record<string, unknown>[]>();

  /**
   * The cross-check sets `isPlain`: then `model` is a second copy of the spec, reads are not tracked, and successors
   * are not normalized or prepared for a trace. With `keepsIgnored`, ignored messages stay in the network.
   */
  constructor(model: Model, { isPlain = false, keepsIgnored = isPlain }: StepperOptions = {}) {
    this.model = model;
    this.codec = new Codec(model.idSets, isPlain);
    this.instances = instancesOf(model.actions);
    this.ignoringLinks = keepsIgnored ? [] : ignoringLinks(model);
    this.#isPlain = isPlain;
    this.#variableAt = model.variables.flatMap((variable) => variable.slots.map(() => variable));
    this.deadlocks = new DeadlockRule(model, new PlainAttempts(this));
  }

  /**
   * Returns all initial states in the spec's order, including duplicates. Calls `onGiven` for each `m.startAfter` step
   * that leads to them.
   */
  initialStates(onGiven: (step: Successor, at: number) => void = () => {}): Parts[] {
    const { givenSteps, arrangedSets } = this.model;
    const declared = this.declaredStates();
    // The given steps name ids, so one order of arranged ids no longer represents the others.
    const starts = givenSteps.length > 0 && arrangedSets.size > 0 ? startsOf(this, declared) : declared;
    return givenSteps.reduce((from, step, at) => this.#given(from, step, at, onGiven), starts);
  }

  /** Returns the initial states before the steps of `m.startAfter`. */
  declaredStates(): Parts[] {
    const first = this.#variableAt.map((kind, slot) => {
      const operand = initialPart(kind, slot);
      return this.#stored(operand, { kind, slot, code: "assign", operand }, "initial state");
    });
    let states: Parts[] = [first];
    for (const make of this.model.initializers)
      states = states.flatMap((from) =>
        evaluateInitializer(initializerName(this.model), make, readerOf(from), (operations) => {
          const made = [...from];
          for (const operation of operations) {
            const part = this.applied(made[operation.slot], operation);
            if (part instanceof Disabled) throw refusedInitially(operation);
            made[operation.slot] = this.#stored(part, operation, "initial state");
          }
          return made;
        }),
      );
    return states.map((parts) => this.#settled(parts).parts);
  }

  /** Takes one `m.startAfter` step from each state in `from` that enables it, and returns the next states. */
  #given(
    from: readonly Parts[],
    step: string,
    at: number,
    onGiven: (step: Successor, at: number) => void,
  ): Parts[] {
    const made = from.flatMap((parts) => {
      const taken = this.stepsWithText(parts, step);
      for (const one of taken) onGiven(one, at);
      return [...new Map(taken.map((one) => [this.keyOf(one.parts), one.parts])).values()];
    });
    if (made.length > 0) return made;
    const names = new Set(from.flatMap((parts) => this.expand(parts).successors.map(({ text }) => text)));
    throw new SpecError(
      `m.startAfter(): step ${at + 1}, ${step}, is not enabled${didYouMean(step, [...names])}`,
    );
  }

  /** Returns all steps from a state. Throws a RuleError if the spec does something forbidden. */
  expand(parts: Parts): StateExpansion {
    return this.#expandOnly(this.instances, parts);
  }

  /** Returns the steps from a state that have this text. It evaluates only the actions that can give the text. */
  stepsWithText(parts: Parts, wanted: string): Successor[] {
    const instances = this.instances.filter(
      ({ action }) => action.call !== undefined || wanted.startsWith(action.name),
    );
    return this.#expandOnly(instances, parts).successors.filter(({ text }) => text === wanted);
  }

  #expandOnly(instances: readonly Instance[], parts: Parts): StateExpansion {
    const successors: Successor[] = [];
    const errors: StepError[] = [];
    const refused: Refused[] = [];
    let cut = false;
    for (const instance of instances)
      for (const message of messagesFor(instance, readerOf(parts))) {
        const made = this.expandBy(instance, message, parts);
        successors.push(...made.successors);
        errors.push(...made.errors);
        refused.push(...made.refused);
        cut ||= made.cut;
      }
    return { successors, errors, cut, refused };
  }

  /** Returns the steps of one action instance. `message` is the message to deliver, if the action receives one. */
  expandBy(instance: Instance, message: unknown, parts: Parts): StateExpansion {
    const { name } = instance.action;
    const successors: Successor[] = [];
    // Evaluate once on proxies, as the search does, to reject reads of fields that a record lacks. The result may
    // contain proxies, so it is discarded.
    if (!this.#isPlain)
      evaluateAction(instance, message, observedParts(readerOf(parts)), new Recorder(), () => null);
    const evaluation = evaluateAction(instance, message, readerOf(parts));
    const { outcomes, boundsHit, error, argument: last } = evaluation;
    const refused = evaluation.bounded.map((argument): Refused => ({ instance, argument }));
    let cut = boundsHit.length > 0;
    for (const outcome of outcomes) {
      const made = this.#apply(parts, outcome.operations, name);
      cut ||= made.cut;
      if (made.cut && outcome.fault === null) refused.push({ instance, argument: outcome.argument });
      if (made.parts === null) continue;
      successors.push({
        ...outcome,
        from: parts,
        instance,
        text: actionText(instance, outcome.argument),
        operations: this.#isPlain ? outcome.operations : this.#canonicalSends(outcome.operations),
        parts: made.parts,
        ignored: made.ignored,
      });
    }
    const errors =
      error === null ? [] : [{ action: name, text: actionText(instance, last), message: error.message }];
    return { successors, errors, cut, refused };
  }

  variableAt(slot: number): StateVariable {
    return this.#variableAt[slot];
  }

  /** Returns a key that is equal for two states exactly if the states are equal. */
  keyOf(parts: Parts): string {
    return parts.map((part) => Buffer.from(this.codec.encode(part)).toString("latin1")).join("\u0100");
  }

  /** Whether two values, such as parts or messages, have the same encoding. */
  isEqual(one: unknown, other: unknown): boolean {
    return one === other || Buffer.compare(this.codec.encode(one), this.codec.encode(other)) === 0;
  }

  /** Returns the invariants that are false, or throw, in a state. */
  violatedInvariants(parts: Parts, isAsked = ALL): PropertyInstance[] {
    return this.#answering("invariant", false, isAsked, parts);
  }

  /** Returns the reachability properties that are true, or throw, in a state. */
  reachedIn(parts: Parts, isAsked = ALL): PropertyInstance[] {
    return this.#answering("reachable", true, isAsked, parts);
  }

  /** Returns the step properties that are false, or throw, for a step. For stuttering, see stuttering.ts. */
  violatedSteps(before: Parts, step: Successor, isAsked = ALL): PropertyInstance[] {
    if (!before.every((part, slot) => this.isEqual(part, step.parts[slot])))
      return this.#answering("step", false, isAsked, before, { ...step, label: this.labelOf(step) });
    const { name } = step.instance.action;
    const applies = (property: PropertyDefinition): boolean => stutteringRule(property, name) !== "exempt";
    if (!this.model.properties.some(applies)) return [];
    const label = { ...this.labelOf(step)!, isStuttering: true } as const;
    return this.#answering("step", false, (one) => applies(one) && isAsked(one), before, { ...step, label });
  }

  /** Returns the action and the arguments that step properties see of a step; null if none sees its action. */
  labelOf({ instance, argument }: Pick<Successor, "instance" | "argument">): StepLabel | null {
    return labelOf(this.codec, instance.action, argument);
  }

  /** Evaluates a user's query on the same read-only state that properties get. */
  look<T>(parts: Parts, question: (state: StateView) => T): T {
    return look(readerOf(parts), question);
  }

  /** Whether a property is true in a state for all values of its parameters; a goal, for some. Rethrows its error. */
  isTrue(property: PropertyDefinition, parts: Parts): boolean {
    const holds = (bound: Record<string, unknown>): boolean => {
      const answer = withNames(false, () =>
        ask({ kind: property.kind, of: property }, bound, readerOf(parts)),
      );
      if (answer instanceof Error) throw answer;
      return answer;
    };
    const all = productOf(property.bindings);
    return property.kind === "reachable" ? all.some(holds) : all.every(holds);
  }

  #answering(
    kind: PropertyKind,
    wanted: boolean,
    isAsked: (property: PropertyDefinition) => boolean,
    before: Parts,
    step: (Successor & { readonly label: StepLabel | null }) | null = null,
  ): PropertyInstance[] {
    const after = step?.parts ?? before;
    const action = step?.instance.action.name ?? null;
    const label = step?.label ?? null;
    const found: PropertyInstance[] = [];
    for (const property of this.model.properties) {
      if (property.kind !== kind || (action !== null && property.except.includes(action))) continue;
      if (!isAsked(property) || property.isInitial === true) continue;
      for (const bound of this.#bound.getOrInsertComputed(property, () => productOf(property.bindings))) {
        const answer = ask(
          { kind, of: property },
          withStep(property, bound, label),
          readerOf(before),
          readerOf(after),
        );
        if (answer === !wanted) continue;
        const error = answer instanceof Error ? answer.message : null;
        found.push({ property, instance: boundText(bound, property), error });
      }
    }
    return found;
  }

  isDeadlock(parts: Parts): boolean {
    return this.deadlocks.standstillIn(parts) === "deadlock";
  }

  /** Whether the spec declares the state final, so that being stuck there is no deadlock. */
  isFinal(parts: Parts): boolean {
    return isFinal(this.model, readerOf(parts));
  }

  /** Whether the state satisfies all constraints of the spec. The search expands only such states. */
  isInside(parts: Parts): boolean {
    return this.model.constraints.length === 0 || this.constraintsBroken(parts).length === 0;
  }

  /** Returns the names of the constraints that are false, or throw, in a state. */
  constraintsBroken(parts: Parts): string[] {
    const names = this.model.constraints
      .filter((of) => ask({ kind: "constraint", of }, {}, readerOf(parts)) !== true)
      .map(({ name }) => name);
    return [...new Set(names)];
  }

  stateOf(parts: Parts): ItfState {
    return stateToItf(this.model, readerOf(parts));
  }

  /** Applies an operation to a decoded part. Returns the new part, or a Disabled if the operation is not possible. */
  applied(part: unknown, { kind, code, operand }: Operation): unknown {
    refuseMistakes(this.codec, kind, part, code, operand);
    return applied(kind, part, code, operand);
  }

  #apply(
    parts: Parts,
    operations: readonly Operation[],
    action: string,
  ): { parts: Parts | null; ignored: readonly TraceMessage[]; cut: boolean } {
    const made = [...parts];
    const isRaw = this.#isPlain && this.model.givenSteps.length === 0;
    let refused = false;
    for (const operation of operations) {
      const { slot } = operation;
      const part = this.applied(made[slot], operation);
      if (!(part instanceof Disabled))
        made[slot] = isRaw ? part : this.#stored(part, operation, `action ${action}`);
      else if (part.budget === null) return { parts: null, ignored: [], cut: false };
      else refused = true;
    }
    return refused ? { parts: null, ignored: [], cut: true } : { ...this.#settled(made), cut: false };
  }

  /** Removes the messages that their receivers ignore. Returns the new state and the removed messages. */
  #settled(parts: Parts): { parts: Parts; ignored: readonly TraceMessage[] } {
    const made = [...parts];
    const ignored: TraceMessage[] = [];
    for (const link of this.ignoringLinks) {
      const dropped = droppedFrom(link, readerOf(made));
      if (dropped === null) continue;
      made[link.slot] = this.#canonical(dropped.left);
      ignored.push(...dropped.messages.map((message) => messageToItf(link.network, message)));
    }
    return { parts: made, ignored };
  }

  /** Encodes and decodes a written value, which validates and normalizes it. `by` names the writer in errors. */
  #stored(part: unknown, { kind, slot, code }: Operation, by: string): unknown {
    const from = (): string => (code === "record" ? kind.eventNames.result : `${by}: ${kind.describe(slot)}`);
    return storing(from, null, () => this.#canonical(part));
  }

  /** Canonicalizes sent messages, so that traces show their fields in stored order, not in the action's order. */
  #canonicalSends(operations: readonly Operation[]): readonly Operation[] {
    return operations.map((operation) =>
      SENDING.has(operation.code) ? { ...operation, operand: this.#canonical(operation.operand) } : operation,
    );
  }

  #canonical(part: unknown): unknown {
    return this.codec.decode(this.codec.encode(part));
  }
}

export function readerOf(parts: Parts): PartAt {
  return (slot) => parts[slot];
}
