/** Runs one trace in the user's code, and compares the code with the spec after each step. */
import { isFields } from "../../step/pattern.ts";
import type { Itf, ItfState } from "../../step/trace.ts";
import { wrongOption } from "../../system/errors.ts";
import type { FollowOptions } from "../api.ts";
import { PlainSteps, plainCopy, plainInitial } from "../plain-data.ts";
import type { ItfTrace } from "../transferred.ts";
import { Comparison, type FieldDifference, PARTIAL_LEVELS } from "./difference.ts";
import { shown } from "./shown.ts";

/** The values are texts, because `stop` and later traces may change the code's objects. */
export type Deviation =
  | {
      readonly field: string;
      readonly spec: string | null;
      readonly code: string;
      readonly knownFields: readonly string[];
    }
  | { readonly thrown: unknown };

export interface Mismatch {
  /** The trace, which ends with the step after which the code differs. */
  readonly trace: ItfTrace;
  readonly deviation: Deviation;
}

export class CodeUnderTest {
  readonly #code: FollowOptions;
  readonly #plain = new PlainSteps();
  readonly #comparison = new Comparison();

  constructor(code: FollowOptions) {
    this.#code = code;
  }

  get hasCompared(): boolean {
    return this.#comparison.valueCount > 0;
  }

  /** Rejects if `start` or `stop` throws. */
  async mismatchIn(trace: ItfTrace): Promise<Mismatch | null> {
    const system = await this.#code.start(plainInitial(trace.states[0]));
    try {
      for (let stepCount = 0; stepCount < trace.states.length; stepCount++) {
        const deviation = await this.#deviationAfter(system, trace, stepCount);
        if (deviation !== null) return { trace: prefixOf(trace, stepCount), deviation };
      }
      return null;
    } finally {
      await this.#code.stop?.(system);
    }
  }

  /** Takes the step with this number, unless it is 0. */
  async #deviationAfter(
    system: unknown,
    { events, states }: ItfTrace,
    number: number,
  ): Promise<Deviation | null> {
    const event = number === 0 ? null : events[number - 1];
    let state: unknown;
    let sent: unknown;
    try {
      if (event !== null) await this.#code.step(system, this.#plain.stepOf(event, states[number]));
      state = await this.#code.read(system);
      sent = await this.#code.sent?.(system);
    } catch (thrown) {
      return { thrown };
    }
    const ofState = this.#stateDeviation(states[number], state);
    if (ofState !== null || this.#code.sent === undefined) return ofState;
    // Messages from `start` belong to no step. The spec has them in its initial state, if at all.
    return event === null ? null : this.#messageDeviation(event.sent, sent);
  }

  #stateDeviation(expected: ItfState, actual: unknown): Deviation | null {
    if (!isFields(actual))
      throw wrongOption(`read: expected an object with some variables of the spec, got ${shown(actual)}`);
    const found = this.#comparison.difference(expected, actual, PARTIAL_LEVELS);
    return found && deviationOf({ ...found, path: found.path.slice(1) });
  }

  #messageDeviation(expected: readonly Itf[], actual: unknown): Deviation | null {
    if (typeof actual !== "object" || actual === null || !(Symbol.iterator in actual))
      throw wrongOption(`sent: expected a list of messages, got ${shown(actual)}`);
    const left = this.#comparison.unmatched(expected, [...(actual as Iterable<unknown>)]);
    if (left === null) return null;
    const isPair = left.expected.length === left.actual.length;
    const found = isPair
      ? this.#comparison.difference(left.expected[0], closestTo(left.expected[0], left.actual))
      : null;
    return deviationOf(found === null ? { path: "sent", ...left } : { ...found, path: `sent${found.path}` });
  }
}

/** A broadcast may come in another order, so this prefers the message with the same receiver. */
function closestTo(expected: Itf, messages: readonly unknown[]): unknown {
  const receiverOf = (message: unknown): unknown => (isFields(message) ? message.to : undefined);
  return messages.find((message) => receiverOf(message) === receiverOf(expected)) ?? messages[0];
}

function deviationOf({ path, expected, actual, knownFields = [] }: FieldDifference): Deviation {
  const spec = expected === undefined ? null : shown(plainCopy(expected));
  return { field: path, spec, code: shown(actual), knownFields };
}

function prefixOf({ key, events, states }: ItfTrace, stepCount: number): ItfTrace {
  return {
    key: key.split(".", stepCount + 1).join("."),
    events: events.slice(0, stepCount),
    states: states.slice(0, stepCount + 1),
  };
}
