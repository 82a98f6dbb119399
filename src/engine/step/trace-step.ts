/** Converts the Stepper's successors to the steps of a trace. */

import {
  clientEvents,
  type Monitor,
  type MonitorEvent,
  possibleResults,
} from "../../spec/linearizable/monitor.ts";
import { type Channel, SENDING, type StateVariable } from "../../spec/state/state-variable.ts";
import type { Id } from "../../spec/values/ids.ts";
import { applied, evaluateAction } from "../evaluation/evaluate-spec.ts";
import { partsOf, Recorder } from "../evaluation/observe.ts";
import { toItf } from "../itf.ts";
import { initialChoice, stepChoice } from "./choice.ts";
import { readValues } from "./evaluate.ts";
import {
  actionName,
  argumentsOf,
  faultOf,
  messageToItf,
  NO_MESSAGES,
  type StepMessages,
} from "./step-text.ts";
import { type Parts, readerOf, type Stepper, type Successor } from "./stepper.ts";
import { guessedMessagesIn, innerActionIn } from "./subformulas.ts";
import type { OperationEvent, ReadValue, TraceMessage, TraceStep } from "./trace.ts";
import { BLANK_STEP, writersOf } from "./trace.ts";

/** Builds one step of a trace. `made` is null for the initial state. */
export function traceStep(stepper: Stepper, step: number, made: Successor | null, parts: Parts): TraceStep {
  return {
    ...(made === null ? BLANK_STEP : actionStep(stepper, made)),
    ...(made && innerActionIn(stepper, made)),
    ...(made && guessedMessagesIn(stepper, made)),
    ...(made && recordedIn(stepper, made)),
    step,
    state: stepper.stateOf(parts),
    enabled: enabledIn(stepper, parts),
    choice: made === null ? initialChoice(stepper, parts) : stepChoice(stepper, made),
  };
}

/** Returns the texts of the steps that are enabled in a state. */
export function enabledIn(stepper: Stepper, parts: Parts): string[] {
  return [...new Set(stepper.expand(parts).successors.map(({ text }) => text))];
}

/** Returns a step with only the fields that describe its action and its messages. */
export function actionStep(stepper: Stepper, made: Successor): TraceStep {
  const messages = messagesOf(made);
  return {
    ...BLANK_STEP,
    action: made.text,
    actionName: actionName(made.instance, made.argument),
    location: made.instance.action.location,
    arguments: argumentsOf(made.instance, made.argument),
    ...faultOf(made.fault),
    ...messages,
    ...(messages.discarded.some((one) => !made.ignored.includes(one)) && { discardsItself: true }),
    ...operationsOf(stepper, made),
  };
}

/** A property sees only the history, so the values behind an event explain its failure. A library's events are dscheck's own. */
function recordedIn(stepper: Stepper, made: Successor): Pick<TraceStep, "recorded" | "read"> {
  const { model } = stepper;
  const events = made.operations.filter(({ kind, code }) => code === "record" && !model.monitors.has(kind));
  if (events.length === 0 || model.driverHooks !== null) return {};
  const recorder = new Recorder();
  const message = made.instance.action.receive === null ? null : made.argument;
  evaluateAction(made.instance, message, partsOf(readerOf(made.from)), recorder);
  return {
    recorded: events.map(({ kind, operand }) => ({ history: kind.name, event: toItf(operand) })),
    read: readValues(stepper, [made.from], recorder.reads, "action").map(({ what, value }) => ({
      what,
      value,
    })),
  };
}

/** Marks as `relevant` the steps that wrote the values in `reads`. */
export function withRelevance(trace: readonly TraceStep[], reads: readonly ReadValue[]): TraceStep[] {
  const relevant = writersOf(reads);
  return trace.map((step) => ({ ...step, relevant: step.step > 0 && relevant.has(step.step) }));
}

/** Returns the calls and ends of clients' operations that a step marked. */
export function operationsOf(
  { model }: Stepper,
  made: Pick<Successor, "from" | "operations">,
): Pick<TraceStep, "operations"> {
  const operations: OperationEvent[] = [];
  const monitors = new Map<number, Monitor>();
  for (const { slot, kind, code, operand } of made.operations) {
    if (!model.monitors.has(kind)) continue;
    const before = monitors.get(slot) ?? (made.from[slot] as Monitor);
    const after = applied(kind, before, code, operand) as Monitor;
    monitors.set(slot, after);
    const isFirstWrong = after.candidates.isEmpty() && !before.candidates.isEmpty();
    for (const { does, client, given } of clientEvents(before, operand as MonitorEvent)) {
      const operation = does === "call" ? given : before.open.get(client);
      operations.push({
        property: kind.name,
        does,
        client: toItf(client),
        ...(operation !== undefined && { operation: toItf(operation) }),
        ...(does === "returns" && { result: toItf(given) }),
        ...(isFirstWrong && { possible: possibleResults(before, client).map(toItf) }),
      });
    }
  }
  return operations.length === 0 ? {} : { operations };
}

/** Returns the messages that a step sent, received, discarded, lost or duplicated. */
export function messagesOf(made: Successor): StepMessages {
  const { transport, receive } = made.instance.action;
  if (transport !== null) {
    const moved = [messageToItf(transport.network, transported(made, transport.network))];
    return transport.does === "loss" ? { ...NO_MESSAGES, lost: moved } : { ...NO_MESSAGES, doubled: moved };
  }
  const sent: TraceMessage[] = [];
  const taken: TraceMessage[] = [];
  const links = new Map<number, unknown>();
  for (const { slot, kind, code, operand } of made.operations) {
    if (code !== "remove" && !SENDING.has(code)) continue;
    const part = links.has(slot) ? links.get(slot) : made.from[slot];
    const after = applied(kind, part, code, operand);
    links.set(slot, after);
    if (code === "remove") taken.push(messageToItf(kind, operand));
    else if (code !== "sendIfNew" || after !== part) sent.push(messageToItf(kind, operand));
  }
  const discarded = [...taken, ...made.ignored];
  const isTaken = (message: TraceMessage): boolean => {
    const text = JSON.stringify(message);
    const at = discarded.findIndex((other) => JSON.stringify(other) === text);
    if (at >= 0) discarded.splice(at, 1);
    return at >= 0;
  };
  const received = receive === null ? [] : [messageToItf(receive.network, made.argument)];
  // Remove the received message from `discarded`, whether the delivery or the action took it off the network.
  for (const message of received) isTaken(message);
  // Omit a message that this step both sent and removed. That happens if its receiver ignores it at once.
  return { ...NO_MESSAGES, sent: sent.filter((message) => !isTaken(message)), received, discarded };
}

/** Returns the message that a network lost or duplicated in a step. */
function transported({ instance, argument, from: before }: Successor, network: StateVariable): unknown {
  if (instance.action.receive !== null) return argument;
  const { from, to, position } = argument as { from: Id; to: Id; position: number };
  return (before[network.locate([from, to])] as Channel).get(position);
}
