/**
 * Tests that the delivery of an ignored message (`m.ignore`) changes nothing, whatever the rest of the state is.
 *
 * A delivery that reads only the receiver's variable is tried once. If it reads or changes another variable, it is
 * tried with every value that this variable ever had (chosen-values.ts). This includes unreachable combinations, so an
 * `m.ignore` that is right only in reachable states may be refused. A delivery that reads the network is refused too,
 * because the stored network lacks the ignored messages.
 *
 * A node that is down or cut off receives nothing, so the effect of a delivery is tested without these faults. A second
 * question is whether some action consumes the message, because other actions may wait until the message is gone. That
 * is tested without the faults, and also with them if something waits for the message during a fault (ignored-sent.ts).
 */

import type { Engine } from "../../engine/engine.ts";
import { attempted } from "../../engine/evaluation/attempted.ts";
import { type Instance, withoutFaults } from "../../engine/evaluation/instances.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import { type CompiledOutcome, writesOf } from "../../engine/transitions/action-evaluations.ts";
import { ALL, type ChosenValues, type PartialState } from "./chosen-values.ts";

/** The test gives up after this many evaluations of one delivery for one value of the receiver. */
const EVALUATIONS_MAX = 10_000;

export interface TriedDelivery {
  /** The end of a sentence that says what the delivery does, or why that is unknown; null if it does nothing. */
  readonly effect: string | null;
  /** The bit mask of the receiver's fields that decide the effect. */
  readonly seen: number;
  /** Whether an action consumes the message in every state in which no fault prevents the delivery. */
  readonly isTaken: boolean;
  /** Whether an action consumes the message even while nodes are down or links are cut. False if that was not asked. */
  readonly isAlwaysTaken: boolean;
  /** The slots of other variables on which the effect depends, each with the id of its value. */
  readonly where: readonly (readonly [location: number, part: number])[];
}

interface Attempt extends PartialState {
  readonly instance: Instance;
  readonly message: number;
  readonly receiver: number;
  seen: number;
  count: number;
  isTaken: boolean;
}

export interface AskedDelivery {
  readonly link: number;
  readonly message: number;
  /** The slot of the receiver's variable, and the id of its value. */
  readonly receiver: number;
  readonly value: number;
  /** Whether the caller needs `isAlwaysTaken`. That takes an evaluation for each combination of faults. */
  readonly asksAlwaysTaken: boolean;
}

export type TryDelivery = (asked: AskedDelivery) => TriedDelivery;

export function deliveryTester(engine: Engine, values: ChosenValues, state: Int32Array): TryDelivery {
  const { model, parts, transitions, ignored } = engine;
  /** The state from which tests start. All its links are empty. */
  const base = state.map((part, at) =>
    model.variables[parts.kindAt[at]].rules === null ? part : EMPTY_LINK,
  );
  return tryDelivery;

  function tryDelivery({ link, message, receiver, value, asksAlwaysTaken }: AskedDelivery): TriedDelivery {
    const ids = base.slice();
    ids[receiver] = value;
    let seen = 0;
    let isTaken = false;
    let isAlwaysTaken = false;
    for (const instance of transitions.receiversOf(link, message)) {
      const chosen = new Map<number, number>();
      const start = { message, receiver, ids, chosen, count: 0, isTaken: true };
      const attempt = { ...start, instance: withoutFaults(instance), seen };
      const what = explore(attempt);
      seen = attempt.seen;
      if (what !== null) {
        // When the test gives up, the chosen values are arbitrary.
        const where = [...(attempt.count > EVALUATIONS_MAX ? [] : chosen.keys())].map(
          (slot) => [slot, ids[slot]] as const,
        );
        return { effect: `${instance.action.name} ${what}`, seen, isTaken, isAlwaysTaken, where };
      }
      isTaken ||= attempt.isTaken;
      if (!asksAlwaysTaken || !attempt.isTaken || isAlwaysTaken) continue;
      isAlwaysTaken = instance.action.withoutFaults === undefined;
      if (isAlwaysTaken) continue;
      const withFaults = { ...start, instance, seen, ids: ids.slice(), chosen: new Map<number, number>() };
      isAlwaysTaken = explore(withFaults) === null && withFaults.isTaken;
      seen = withFaults.seen;
    }
    return { effect: null, seen, isTaken, isAlwaysTaken, where: [] };
  }

  /**
   * Evaluates a delivery with every value of each field that it reads and that has no fixed value yet. Returns a
   * description of its effect, or null if it has none. After an effect, `attempt` holds the values that caused it.
   */
  function explore(attempt: Attempt): string | null {
    const { instance, message, receiver, ids } = attempt;
    const { network } = instance.action.receive!;
    if (++attempt.count > EVALUATIONS_MAX)
      return "reads other variables that have too many combinations of values, so dscheck cannot test that receiving the message has no effect";
    const evaluation = attempted(() => transitions.observe(instance, message, ids));
    if (evaluation === null) return "causes a spec error when it receives the message";
    for (const read of evaluation.reads) {
      const { slot } = read;
      const kind = parts.kindAt[slot];
      if (ignored.isReduced(slot))
        return `reads the network ${model.variables[kind].name} when it receives the message, so dscheck cannot test that the delivery has no effect`;
      const looked = values.lookedAt(read, ids);
      if (slot === receiver) attempt.seen |= looked;
      else if (!values.isChosen(attempt, slot, looked))
        return values.forAll(attempt, slot, looked, () => explore(attempt));
    }
    if (evaluation.error !== null) return "throws an error when it receives the message";
    let isTaken = false;
    const untried: [location: number, changed: number][] = [];
    for (const outcome of evaluation.outcomes) {
      const after = applied(attempt, outcome, untried);
      if (after === "does something") return `changes ${network.name} when it receives the message`;
      if (after.isPossible && [...after.written].some(([slot, part]) => part !== ids[slot]))
        return "changes the state when it receives the message";
      isTaken ||= after.isPossible && after.isTaken;
    }
    for (const [slot, changed] of untried)
      if (!values.isChosen(attempt, slot, changed))
        return values.forAll(attempt, slot, changed, () => explore(attempt));
    attempt.isTaken &&= isTaken;
    return null;
  }

  /** Applies the operations of an outcome to the state. Appends the changed fields of other variables to `untried`. */
  function applied(
    attempt: Attempt,
    outcome: CompiledOutcome,
    untried: [number, number][],
  ): { written: Map<number, number>; isPossible: boolean; isTaken: boolean } | "does something" {
    const { instance, message, receiver, ids } = attempt;
    const written = new Map<number, number>();
    let isTaken = false;
    let isPossible = true;
    for (const { slot, code } of writesOf(outcome)) {
      if (slot === instance.slot) {
        // On its own link, the delivery may only remove the message, once.
        if (isTaken || code < 0 || parts.operations.messageTaken(code) !== message) return "does something";
        isTaken = true;
        continue;
      }
      const changed = code < 0 ? ALL : parts.operations.positionsChanged(code);
      if (slot === receiver) attempt.seen |= changed;
      else untried.push([slot, changed]);
      const before = written.get(slot) ?? ids[slot];
      const made = code < 0 ? -1 - code : attempted(() => parts.operations.apply(code, before));
      if (made === null || made < 0) isPossible = false;
      else written.set(slot, made);
    }
    return { written, isPossible, isTaken };
  }
}
