/**
 * A model one step at a time, through the spec's own functions: for replaying, exploring by hand, drawing small
 * graphs and comparing behaviours. Remembers nothing and knows no symmetry: what it says is what the spec says,
 * under the names that the spec uses. Successors come in a fixed order: actions as declared, bindings in the order
 * of their values, messages in the order of their encoding, outcomes as the action gives them.
 */

import {
  applied,
  ask,
  initialPart,
  isFinal,
  look,
  refusedInitially,
  runAction,
  runInitializer,
  storing,
} from "../engine/evaluation/evaluate-spec.ts";
import { type Instance, instancesOf, messagesFor, productOf } from "../engine/evaluation/instances.ts";
import { partsOf as observedParts, type PartAt, Recorder } from "../engine/evaluation/observe.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../engine/ignore/ignored.ts";
import { Codec } from "../engine/parts/codec.ts";
import { refuseMistakes } from "../engine/parts/equal-messages.ts";
import { didYouMean } from "../spec/did-you-mean.ts";
import { AssertionFailure, SpecError } from "../spec/errors.ts";
import type { FaultKind } from "../spec/faults/kinds.ts";
import type { PropertyDefinition, PropertyKind } from "../spec/model/definitions.ts";
import type { Model } from "../spec/model/model.ts";
import type { Operation, StateView } from "../spec/state/state.ts";
import { Disabled, SENDING, type StateVariable } from "../spec/state/state-variable.ts";
import { withNames } from "../spec/values/ids.ts";
import { actionText, boundText, messageToItf, stateToItf } from "./step-text.ts";
import type { ItfState, TraceMessage } from "./trace.ts";

/** A state: the value of the part at each location. */
export type Parts = readonly unknown[];

export interface Successor {
  /** The state that was expanded. */
  readonly from: Parts;
  readonly instance: Instance;
  /** The bindings by name; of a delivery, the message. */
  readonly argument: unknown;
  /** `Timeout(n1)`. Several successors may have one text: outcomes, or messages between the same nodes. */
  readonly text: string;
  readonly fault: FaultKind | null;
  readonly operations: readonly Operation[];
  readonly parts: Parts;
  /** Messages that left the network because their receivers ignore them; see Model.ignore. */
  readonly ignored: readonly TraceMessage[];
}

/** An action that threw. */
export interface StepError {
  readonly action: string;
  /** `Timeout(n1)`. */
  readonly text: string;
  readonly message: string;
  /** Whether an `assert` of the spec failed, or the function could not be evaluated. */
  readonly assertion: boolean;
}

export interface Expansion {
  readonly successors: readonly Successor[];
  readonly errors: readonly StepError[];
  /** Whether a bound or a budget alone kept something from happening here. */
  readonly cut: boolean;
  /** With which arguments; of the bound that a computed range asked for none are known. */
  readonly refused: readonly Refused[];
}

/** Something that a bound or a budget alone kept from happening, and that is no fault. */
export interface Refused {
  readonly instance: Instance;
  readonly argument: unknown;
}

/** A property with the values of its parameters. */
export interface PropertyInstance {
  readonly property: PropertyDefinition;
  /** `(n1, n2)`, or empty. */
  readonly instance: string;
  /** The message of the error that the property threw, or null. */
  readonly error: string | null;
}

/** Has all properties asked. */
const ALL = (_: PropertyDefinition): boolean => true;

export class Stepper {
  readonly model: Model;
  readonly codec: Codec;
  readonly instances: readonly Instance[];
  readonly ignoringLinks: readonly IgnoringLink[];
  readonly #kindAt: readonly StateVariable[];
  readonly #isPlain: boolean;
  readonly #bound = new Map<PropertyDefinition, ReturnType<typeof productOf>>();

  /**
   * `isPlain`: for the second opinion. The model is the spec's second copy, no read is watched, and successors are not made
   * canonical or ready for a trace. `keepsIgnored`: ignored messages stay under way.
   */
  constructor(
    model: Model,
    {
      isPlain = false,
      keepsIgnored = isPlain,
    }: { readonly isPlain?: boolean; readonly keepsIgnored?: boolean } = {},
  ) {
    this.model = model;
    this.codec = new Codec(model.idSets, isPlain);
    this.instances = instancesOf(model.actions);
    this.ignoringLinks = keepsIgnored ? [] : ignoringLinks(model);
    this.#isPlain = isPlain;
    this.#kindAt = model.variables.flatMap((variable) =>
      Array.from({ length: variable.slotCount }, () => variable),
    );
  }

  /**
   * All initial states, in the order in which the spec gives them; equal ones as often as they are given. `onGiven` is told the
   * steps of m.startAfter that lead there.
   */
  initialStates(onGiven: (step: Successor, at: number) => void = () => {}): Parts[] {
    const first = this.#kindAt.map((kind, slot) => {
      const operand = initialPart(kind, slot);
      return this.#stored(operand, { kind, slot, code: "assign", operand }, "initial state");
    });
    let states: Parts[] = [first];
    for (const make of this.model.initializers)
      states = states.flatMap((from) =>
        runInitializer(make, partsOf(from), (operations) => {
          const made = [...from];
          for (const operation of operations) {
            const part = this.applied(made[operation.slot], operation);
            if (part instanceof Disabled) throw refusedInitially(operation);
            made[operation.slot] = this.#stored(part, operation, "initial state");
          }
          return made;
        }),
      );
    return this.model.givenSteps.reduce(
      (from, step, at) => this.#given(from, step, at, onGiven),
      states.map((parts) => this.#settled(parts).parts),
    );
  }

  /** The states after a step that m.startAfter names, from those in which it is possible. */
  #given(
    from: readonly Parts[],
    step: string,
    at: number,
    onGiven: (step: Successor, at: number) => void,
  ): Parts[] {
    const names = new Set<string>();
    const made = from.flatMap((parts) => {
      const { successors } = this.expand(parts);
      for (const { text } of successors) names.add(text);
      const taken = successors.filter(({ text }) => text === step);
      for (const one of taken) onGiven(one, at);
      return [...new Map(taken.map((one) => [this.keyOf(one.parts), one.parts])).values()];
    });
    if (made.length > 0) return made;
    throw new SpecError(
      `m.startAfter(): step ${at + 1}, ${step}, is not possible${didYouMean(step, [...names])}`,
    );
  }

  /** Everything that can happen in a state. Throws a RuleError for what a spec may never do. */
  expand(parts: Parts): Expansion {
    const successors: Successor[] = [];
    const errors: StepError[] = [];
    const refused: Refused[] = [];
    let cut = false;
    for (const instance of this.instances)
      for (const message of messagesFor(instance, partsOf(parts))) {
        const made = this.expandBy(instance, message, parts);
        successors.push(...made.successors);
        errors.push(...made.errors);
        refused.push(...made.refused);
        cut ||= made.cut;
      }
    return { successors, errors, cut, refused };
  }

  /** Returns the steps of one instance in a state, with a message if it receives any. */
  expandBy(instance: Instance, message: unknown, parts: Parts): Expansion {
    const { name } = instance.action;
    const successors: Successor[] = [];
    // Observed as in a search, which refuses what a record does not have; what it makes so cannot be kept.
    if (!this.#isPlain)
      runAction(instance, message, observedParts(partsOf(parts)), new Recorder(), () => null);
    const run = runAction(instance, message, partsOf(parts));
    const { outcomes, boundsHit, error, argument: last } = run;
    const refused = run.bounded.map((argument): Refused => ({ instance, argument }));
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
        operations: this.#isPlain ? outcome.operations : this.#told(outcome.operations),
        parts: made.parts,
        ignored: made.ignored,
      });
    }
    const assertion = error instanceof AssertionFailure;
    const errors =
      error === null
        ? []
        : [{ action: name, text: actionText(instance, last), message: error.message, assertion }];
    return { successors, errors, cut, refused };
  }

  /** The variable that has a part at a location. */
  kindAt(slot: number): StateVariable {
    return this.#kindAt[slot];
  }

  /** Equal for equal states, and for no others. */
  keyOf(parts: Parts): string {
    return parts.map((part) => Buffer.from(this.codec.encode(part)).toString("latin1")).join("\u0100");
  }

  #isSame(one: Parts, other: Parts): boolean {
    return one.every(
      (part, at) =>
        part === other[at] || Buffer.compare(this.codec.encode(part), this.codec.encode(other[at])) === 0,
    );
  }

  /** Invariants that are false, or throw, in a state. */
  violatedInvariants(parts: Parts, isAsked = ALL): PropertyInstance[] {
    return this.#answering("invariant", false, isAsked, parts);
  }

  /** Reachability properties that a state satisfies, or that throw there. */
  reachedIn(parts: Parts, isAsked = ALL): PropertyInstance[] {
    return this.#answering("reachable", true, isAsked, parts);
  }

  /** Step properties that a step breaks, or that throw there; a step that changes nothing breaks none. */
  violatedSteps(before: Parts, { instance, parts }: Successor, isAsked = ALL): PropertyInstance[] {
    if (this.#isSame(before, parts)) return [];
    return this.#answering("step", false, isAsked, before, parts, instance.action.name);
  }

  /** Has what a person asks about a state answered, by what properties see of it. */
  look<T>(parts: Parts, question: (state: StateView) => T): T {
    return look(partsOf(parts), question);
  }

  /** Whether an invariant holds in a state, for all its values, or a goal is reached there. Throws what it throws. */
  isTrue(property: PropertyDefinition, parts: Parts): boolean {
    return productOf(property.bindings).every((bound) => {
      const answer = withNames(false, () =>
        ask({ kind: property.kind, of: property }, bound, partsOf(parts)),
      );
      if (answer instanceof Error) throw answer;
      return answer;
    });
  }

  #answering(
    kind: PropertyKind,
    wanted: boolean,
    isAsked: (property: PropertyDefinition) => boolean,
    before: Parts,
    after = before,
    action: string | null = null,
  ): PropertyInstance[] {
    const found: PropertyInstance[] = [];
    for (const property of this.model.properties) {
      if (property.kind !== kind || (action !== null && property.except.includes(action))) continue;
      if (!isAsked(property) || property.isInitial === true) continue;
      for (const bound of this.#boundOf(property)) {
        const answer = ask({ kind, of: property }, bound, partsOf(before), partsOf(after));
        if (answer === !wanted) continue;
        const error = answer instanceof Error ? answer.message : null;
        found.push({ property, instance: boundText(bound, property), error });
      }
    }
    return found;
  }

  /** All values of the parameters of a property. */
  #boundOf(property: PropertyDefinition): ReturnType<typeof productOf> {
    let bound = this.#bound.get(property);
    if (bound === undefined) {
      bound = productOf(property.bindings);
      this.#bound.set(property, bound);
    }
    return bound;
  }

  /** Whether the spec calls a state without successors a proper end. */
  isFinal(parts: Parts): boolean {
    return isFinal(this.model, partsOf(parts));
  }

  /** Whether all constraints of the spec hold: only then is a state explored further. */
  isInside(parts: Parts): boolean {
    return this.constraintsBroken(parts).length === 0;
  }

  /** Names of the constraints that exclude a state; one that throws does. */
  constraintsBroken(parts: Parts): string[] {
    const names = this.model.constraints
      .filter((of) => ask({ kind: "constraint", of }, {}, partsOf(parts)) !== true)
      .map(({ name }) => name);
    return [...new Set(names)];
  }

  // --- telling ---------------------------------------------------------------------------------------

  stateOf(parts: Parts): ItfState {
    return stateToItf(this.model, (slot) => parts[slot]);
  }

  /** The part that an operation makes of one, both as values; or Disabled. */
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
    let refused = false;
    for (const operation of operations) {
      const { slot } = operation;
      const part = this.applied(made[slot], operation);
      if (!(part instanceof Disabled))
        made[slot] =
          this.#isPlain && this.model.givenSteps.length === 0
            ? part
            : this.#stored(part, operation, `action ${action}`);
      else if (part.budget === null) return { parts: null, ignored: [], cut: false };
      else refused = true;
    }
    return refused ? { parts: null, ignored: [], cut: true } : { ...this.#settled(made), cut: false };
  }

  /** A state without the messages that their receivers ignore, and those messages. */
  #settled(parts: Parts): { parts: Parts; ignored: readonly TraceMessage[] } {
    const made = [...parts];
    const ignored: TraceMessage[] = [];
    for (const link of this.ignoringLinks) {
      const dropped = droppedFrom(link, partsOf(parts));
      if (dropped === null) continue;
      made[link.slot] = this.#canonical(dropped.left);
      ignored.push(...dropped.messages.map((message) => messageToItf(link.network, message)));
    }
    return { parts: made, ignored };
  }

  /** A part as an operation made it, canonical. `by`: whose operation it is. */
  #stored(part: unknown, { kind, slot, code }: Operation, by: string): unknown {
    const from = (): string => (code === "record" ? kind.eventNames.result : `${by}: ${kind.describe(slot)}`);
    return storing(from, null, () => this.#canonical(part));
  }

  /** Messages are told as they are in the network, not with their fields in the order in which the action wrote them. */
  #told(operations: readonly Operation[]): readonly Operation[] {
    return operations.map((operation) =>
      SENDING.has(operation.code) ? { ...operation, operand: this.#canonical(operation.operand) } : operation,
    );
  }

  #canonical(part: unknown): unknown {
    return this.codec.decode(this.codec.encode(part));
  }
}

function partsOf(parts: Parts): PartAt {
  return (slot) => parts[slot];
}
