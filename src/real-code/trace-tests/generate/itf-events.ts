/** Describes the steps of a path: their actions, arguments and messages. */

import { attemptedStep } from "../../../engine/step/step-text.ts";
import { Stepper, type Successor } from "../../../engine/step/stepper.ts";
import { innerActionIn } from "../../../engine/step/subformulas.ts";
import type { AttemptedStep } from "../../../engine/step/trace.ts";
import { recordFields } from "../../../report/itf.ts";
import type { Model } from "../../../spec/model/model.ts";
import { membersOf, nameOfId } from "../../../spec/values/ids.ts";
import type { OutcomeEffect } from "../../../walks/evaluations.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep } from "../../../walks/system.ts";
import type { ItfEvent } from "../transferred.ts";
import { dependsOnLinks, type EventMessages, eventMessagesOf, WITHOUT_MESSAGES } from "./step-messages.ts";
import { successorOf } from "./successor.ts";
import { isDisabled, type TestedSystem } from "./tested-system.ts";

/** The call of an operator in TLA+, such as `OnPing(m)`. */
const CALL = /^(\w+)(\([^()]*\))?$/;

export class ItfEvents {
  readonly #stepper: Stepper;
  readonly #nodes: readonly string[];
  /** An outcome of a memoized evaluation has the same arguments and messages in every state. */
  readonly #known = new WeakMap<OutcomeEffect, ItfEvent>();

  constructor(model: Model) {
    // A plain stepper takes half the time. With `m.startAfter`, it would decode values for another copy of the spec.
    this.#stepper = new Stepper(model, { isPlain: model.givenSteps.length === 0, keepsIgnored: true });
    this.#nodes = nodesOf(model);
  }

  eventOf(system: TestedSystem, from: Ids, step: WalkStep<Ids>): ItfEvent {
    if (isDisabled(step)) return this.#disabledEvent(system, step);
    const known = this.#known.get(step.effect!);
    if (known !== undefined) return known;
    const made = successorOf(this.#stepper, system, from, step);
    const event = {
      ...this.#described(attemptedStep(made.instance, made.argument), eventMessagesOf(this.#stepper, made)),
      ...this.#innerNames(made),
      isFault: made.fault !== null,
      isDisabled: false,
    };
    if (!dependsOnLinks(this.#stepper, made)) this.#known.set(step.effect!, event);
    return event;
  }

  #disabledEvent(system: TestedSystem, { choice, isFault }: WalkStep<Ids>): ItfEvent {
    const instance = system.instanceOf(choice);
    const attempted = attemptedStep(instance, system.messageOf(choice) ?? instance.bound);
    const received = attempted.received.map(({ message }) => message);
    return { ...this.#described(attempted, { ...WITHOUT_MESSAGES, received }), isFault, isDisabled: true };
  }

  #described(step: AttemptedStep, messages: EventMessages): Omit<ItfEvent, "isFault" | "isDisabled"> {
    const receivers = messages.received.map((message) => recordFields(message)?.to);
    const names = [...receivers, ...Object.values(step.arguments)].filter(
      (value) => typeof value !== "object",
    );
    const node = names.map(String).find((name) => this.#nodes.includes(name)) ?? null;
    return { action: step.actionName!, text: step.action!, node, arguments: step.arguments, ...messages };
  }

  /** In TLA+, all handlers may be one action, as in `\E m \in msgs : OnPing(m) \/ OnPong(m)`. A test needs the handler. */
  #innerNames(made: Successor): Partial<Pick<ItfEvent, "action" | "text">> {
    const call = CALL.exec(innerActionIn(this.#stepper, made).innerAction?.text ?? "");
    return call === null ? {} : { action: call[1], text: `${made.text} > ${call[0]}` };
  }
}

/** Ids that own no variable, such as values, are no nodes, unless the spec has no others. */
function nodesOf({ variables, idSets, frontEnd }: Model): string[] {
  if (frontEnd !== null) return frontEnd.idSets.flatMap(({ members }) => members);
  const owners = idSets.filter((set) => variables.some((variable) => variable.owners.includes(set)));
  return (owners.length > 0 ? owners : idSets).flatMap((set) => membersOf(set).map(nameOfId));
}
