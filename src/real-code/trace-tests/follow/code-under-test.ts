/** Runs one trace in the user's code, and compares the code with the spec after each step. */

import { wrongOption } from "../../../base/errors.ts";
import { isFields } from "../../../engine/step/pattern.ts";
import type { Itf, ItfState } from "../../../engine/step/trace.ts";
import type { FollowOptions } from "../api.ts";
import { PlainStepConverter, plainCopy, plainInitial } from "../plain-data.ts";
import type { ItfEvent, ItfTrace } from "../transferred.ts";
import { type FieldDifference, PARTIAL_LEVELS, ValueComparison } from "./difference.ts";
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

export interface TraceMismatch {
  /** The trace, which ends with the step after which the code differs. */
  readonly trace: ItfTrace;
  readonly deviation: Deviation;
}

export class CodeUnderTest {
  readonly #code: FollowOptions;
  readonly #plain = new PlainStepConverter();
  readonly #comparison = new ValueComparison();

  constructor(code: FollowOptions) {
    this.#code = code;
  }

  get hasCompared(): boolean {
    return this.#comparison.valueCount > 0;
  }

  /** Rejects if `start` throws, or if `stop` throws after a trace that has passed. */
  async mismatchIn(trace: ItfTrace): Promise<TraceMismatch | null> {
    const system = await this.#code.start(plainInitial(trace.states[0]));
    const stop = async (): Promise<unknown> => this.#code.stop?.(system);
    // A system that has failed may be unable to stop. That error must not replace the first one.
    const stopFailed = (): Promise<unknown> => stop().catch(() => null);
    const mismatch = await this.#firstMismatch(system, trace).catch(async (error: unknown) => {
      await stopFailed();
      throw error;
    });
    await (mismatch === null ? stop() : stopFailed());
    return mismatch;
  }

  async #firstMismatch(system: unknown, trace: ItfTrace): Promise<TraceMismatch | null> {
    for (let stepCount = 0; stepCount < trace.states.length; stepCount++) {
      const deviation = await this.#deviationAfter(system, trace, stepCount);
      if (deviation !== null) return { trace: prefixOf(trace, stepCount), deviation };
    }
    return null;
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
    return event === null ? null : this.#messageDeviation(event, sent);
  }

  #stateDeviation(expected: ItfState, actual: unknown): Deviation | null {
    if (!isFields(actual))
      throw wrongOption(`read: expected an object with some variables of the spec, got ${shown(actual)}`);
    const found = this.#comparison.difference(expected, actual, PARTIAL_LEVELS);
    return found && deviationOf({ ...found, path: found.path.slice(1) });
  }

  #messageDeviation(event: ItfEvent, actual: unknown): Deviation | null {
    if (typeof actual !== "object" || actual === null || !(Symbol.iterator in actual))
      throw wrongOption(`sent: expected a list of messages, got ${shown(actual)}`);
    const messages = [...(actual as Iterable<unknown>)];
    const left = this.#comparison.unmatched(event.sent, messages);
    if (left === null) return this.#orderDeviation(event, messages);
    const isPair = left.expected.length === left.actual.length;
    const found = isPair
      ? this.#comparison.difference(left.expected[0], closestTo(left.expected[0], left.actual))
      : null;
    return deviationOf(found === null ? { path: "sent", ...left } : { ...found, path: `sent${found.path}` });
  }

  /** The code must have sent the step's messages, in some order. */
  #orderDeviation({ sent, fifoLinks }: ItfEvent, messages: readonly unknown[]): Deviation | null {
    const isEqual = (expected: Itf, actual: unknown): boolean =>
      this.#comparison.difference(expected, actual) === null;
    for (const positions of fifoLinks.filter(({ length }) => length > 1)) {
      const expected = positions.map((at) => sent[at]);
      const actual = messages.filter((message) => expected.some((one) => isEqual(one, message)));
      const isInOrder = expected.every((one, at) => isEqual(one, actual[at]));
      if (!isInOrder) return deviationOf({ path: "the order on a FIFO link", expected, actual });
    }
    return null;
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

function prefixOf({ guide, events, states }: ItfTrace, stepCount: number): ItfTrace {
  return {
    guide: guide.split(".", stepCount + 1).join("."),
    events: events.slice(0, stepCount),
    states: states.slice(0, stepCount + 1),
  };
}
