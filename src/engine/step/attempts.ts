/** Gives the rule for deadlocks what it needs to know about a decoded state, by calling the spec's functions. */

import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { Operation } from "../../spec/state/made.ts";
import { Disabled, type StateVariable } from "../../spec/state/state-variable.ts";
import type { AttemptedOutcome, Attempts, EnablednessEvaluation } from "../evaluation/deadlock.ts";
import { evaluateAction } from "../evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../evaluation/instances.ts";
import { Recorder } from "../evaluation/observe.ts";
import { wantsHigherBound } from "../evaluation/raised.ts";

type Parts = readonly unknown[];

/** The members of the Stepper that this file needs. */
interface Stepper {
  readonly instances: readonly Instance[];
  isFinal(parts: Parts): boolean;
  variableAt(slot: number): StateVariable;
  applied(part: unknown, operation: Operation): unknown;
  isEqual(one: unknown, other: unknown): boolean;
}

export class PlainAttempts implements Attempts<Parts> {
  readonly instances: readonly Instance[];
  readonly #stepper: Stepper;

  constructor(stepper: Stepper) {
    this.instances = stepper.instances;
    this.#stepper = stepper;
  }

  isFinal(parts: Parts): boolean {
    return this.#stepper.isFinal(parts);
  }

  wantsHigherBound(instance: Instance, parts: Parts): boolean {
    return wantsHigherBound(instance, (slot) => parts[slot]);
  }

  amountLeft({ firstSlot }: StateVariable, parts: Parts): number {
    return parts[firstSlot] as number;
  }

  attemptsOf(instance: Instance, parts: Parts): EnablednessEvaluation[] {
    const partAt = (slot: number): unknown => parts[slot];
    return messagesFor(instance, partAt).map((message) => {
      const recorder = new Recorder();
      const { outcomes, boundsHit, error } = evaluateAction(instance, message, partAt, recorder);
      return {
        threw: error !== null,
        isBounded: boundsHit.length > 0,
        reads: recorder.reads.map(({ slot }) => this.#stepper.variableAt(slot)),
        outcomes: outcomes.flatMap(({ operations, fault }) => this.#outcome(operations, fault, parts) ?? []),
      };
    });
  }

  /** Returns null if the outcome is impossible with any budgets. */
  #outcome(operations: readonly Operation[], fault: FaultKind | null, from: Parts): AttemptedOutcome | null {
    const stepper = this.#stepper;
    const to = [...from];
    const lacks: StateVariable[] = [];
    for (const operation of operations.filter(({ kind }) => kind.role !== "history")) {
      const part = stepper.applied(to[operation.slot], operation);
      if (!(part instanceof Disabled)) to[operation.slot] = part;
      else if (part.budget === null) return null;
      else lacks.push(part.budget);
    }
    const isBlocked = lacks.length > 0;
    for (const operation of isBlocked ? [] : operations.filter(({ kind }) => kind.role === "history"))
      to[operation.slot] = stepper.applied(to[operation.slot], operation);
    const isChanged = ({ kind, slot }: Operation): boolean =>
      (isBlocked && kind.role === "history") || !stepper.isEqual(from[slot], to[slot]);
    const writes = operations.map(({ kind }) => kind);
    return { fault, lacks, writes, changes: operations.filter(isChanged).map(({ kind }) => kind) };
  }
}
