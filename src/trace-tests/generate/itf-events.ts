/** Describes the steps of a path: their actions, arguments and messages. */
import { toItf } from "../../engine/itf.ts";
import type { Model } from "../../spec/model/model.ts";
import { SENDING } from "../../spec/state/state-variable.ts";
import { membersOf, nameOfId } from "../../spec/values/ids.ts";
import { attemptedStep } from "../../step/step-text.ts";
import { Stepper, type Successor } from "../../step/stepper.ts";
import { guessedMessagesIn } from "../../step/subformulas.ts";
import type { AttemptedStep, Itf, TraceMessage } from "../../step/trace.ts";
import { messagesOf } from "../../step/trace-step.ts";
import type { Effect } from "../../walks/evaluations.ts";
import type { Ids } from "../../walks/model-steps.ts";
import type { Step } from "../../walks/system.ts";
import type { ItfEvent } from "../transferred.ts";
import { successorOf } from "./successor.ts";
import { isDisabled, type TestedSystem } from "./tested-system.ts";

const NO_MESSAGES = { sent: [], lost: [], doubled: [] } as const;

export class ItfEvents {
  readonly #stepper: Stepper;
  readonly #nodes: ReadonlySet<unknown>;
  /** An outcome of a memoized evaluation has the same arguments and messages in every state. */
  readonly #known = new WeakMap<Effect, ItfEvent>();

  constructor(model: Model) {
    // A plain stepper takes half the time. With `m.startAfter`, it would decode values for another copy of the spec.
    this.#stepper = new Stepper(model, { isPlain: model.givenSteps.length === 0, keepsIgnored: true });
    const owners = model.variables.flatMap((variable) => variable.owners.flatMap((set) => membersOf(set)));
    const guessed = model.frontEnd?.idSets.flatMap(({ members }) => members) ?? [];
    this.#nodes = new Set([...owners.map(nameOfId), ...guessed]);
  }

  eventOf(system: TestedSystem, from: Ids, step: Step<Ids>): ItfEvent {
    const instance = system.instanceOf(step.offer);
    if (isDisabled(step)) {
      const attempted = attemptedStep(instance, system.messageOf(step.offer) ?? instance.bound);
      return { ...this.#startOf(attempted), ...NO_MESSAGES, isFault: false, isDisabled: true };
    }
    const known = this.#known.get(step.effect!);
    if (known !== undefined) return known;
    const event = this.#eventOf(successorOf(this.#stepper, system, from, step));
    // In TLA+ and in a fault of the network, the messages depend on parts that the action need not read.
    if (this.#stepper.model.frontEnd === null && instance.action.transport === null)
      this.#known.set(step.effect!, event);
    return event;
  }

  #eventOf(made: Successor): ItfEvent {
    const guessed = guessedMessagesIn(this.#stepper, made);
    const { received, lost, discarded, doubled } = { ...messagesOf(made), ...guessed };
    // A report omits a message that the network has already, but code sends it.
    const sent = made.operations.filter(({ code }) => SENDING.has(code)).map(({ operand }) => toItf(operand));
    return {
      ...this.#startOf({ ...attemptedStep(made.instance, made.argument), received }),
      sent: guessed.sent?.map(contentOf) ?? (made.instance.action.transport === null ? sent : []),
      lost: [...lost, ...discarded].map(contentOf),
      doubled: doubled.map(contentOf),
      isFault: made.fault !== null,
      isDisabled: false,
    };
  }

  #startOf(step: AttemptedStep): Pick<ItfEvent, "action" | "text" | "node" | "arguments" | "received"> {
    const named = Object.values(step.arguments).find((value) => this.#nodes.has(value)) as string | undefined;
    return {
      action: step.actionName!,
      text: step.action!,
      node: step.received.at(0)?.to ?? named ?? null,
      arguments: step.arguments,
      received: step.received.map(contentOf),
    };
  }
}

function contentOf({ message }: TraceMessage): Itf {
  return message;
}
