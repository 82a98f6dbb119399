/**
 * Computes the same successors as the Stepper, but memoized; on Raft this is about four times as fast. An action's
 * outcomes are cached under the values that it read. An operation's result is cached under the value it is applied to.
 * Values are interned, so equal states are equal lists of numbers. Nothing is ever evicted, so a model can have only
 * some 100,000 states. Single-threaded.
 */

import type { ActionOutcome } from "../../engine/evaluation/error-places.ts";
import { evaluateAction } from "../../engine/evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import { Recorder } from "../../engine/evaluation/observe.ts";
import { needsMessages, offForAction } from "../../engine/ignore/ignore-off.ts";
import { droppedFrom } from "../../engine/ignore/ignored.ts";
import { actionText, messageToItf } from "../../engine/step/step-text.ts";
import type { Parts, Stepper, Successor } from "../../engine/step/stepper.ts";
import type { TraceMessage } from "../../engine/step/trace.ts";
import { RuleError } from "../../spec/errors.ts";
import type { Operation } from "../../spec/state/made.ts";
import { Disabled } from "../../spec/state/state-variable.ts";

/** A state, as the interned number of the value in each slot. */
export type Numbers = readonly number[];

export interface NumberedSuccessor extends Successor {
  readonly numbers: Numbers;
}

/** The cached result of an action instance. It is valid in every state in which the action reads the same values. */
type Memoized = readonly (ActionOutcome & { readonly text: string })[];

/**
 * A node of a decision tree. There is no flat cache key, because the next slot that an action reads depends on the
 * values that it has read so far. The tree is sound because an action depends only on its reads (observe.ts).
 */
interface TreeNode {
  /** The slot that the action reads next; -1 in a leaf. */
  readonly slot: number;
  /** The children, by the number of the value in that slot. */
  readonly next: (TreeNode | undefined)[];
  readonly result: Memoized | null;
}

const NOT_POSSIBLE = -1;

export class MemoizedSteps {
  readonly #stepper: Stepper;
  /** `#values` maps an interned number to its value. `#numbers` maps a value's canonical encoding to its number. */
  readonly #values: unknown[] = [];
  readonly #numbers = new Map<string, number>();
  /** The cache of each action instance, indexed by the instance's ordinal. */
  readonly #trees: (TreeNode | undefined)[] = [];
  /** Caches `m.ignore`. The key is a link's content and its receiver's state; `number` is the link's new content. */
  readonly #withoutIgnored = new Map<
    string,
    { readonly number: number; readonly ignored: readonly TraceMessage[] }
  >();
  readonly #applied = new WeakMap<Operation, Map<number, number>>();

  constructor(stepper: Stepper) {
    this.#stepper = stepper;
  }

  numbersOf(parts: Parts): Numbers {
    return parts.map((part) => this.#numberOf(part));
  }

  partsOf(numbers: Numbers): Parts {
    return numbers.map((number) => this.#values[number]);
  }

  /**
   * Returns the successors in the order of `Stepper.expand`. An action that throws has no outcomes. Throws a RuleError
   * on a spec error, and an objection if an action depends on ignored messages.
   */
  expand(numbers: Numbers): NumberedSuccessor[] {
    const successors: NumberedSuccessor[] = [];
    const from = this.partsOf(numbers);
    for (const instance of this.#stepper.instances) {
      for (const outcome of this.#outcomesOf(instance, numbers)) {
        const applied = this.#apply(numbers, outcome.operations);
        if (applied !== NOT_POSSIBLE) {
          const ignored = this.#dropIgnored(applied);
          const parts = this.partsOf(applied);
          successors.push({ from, instance, ...outcome, numbers: applied, parts, ignored });
        }
      }
    }
    return successors;
  }

  #outcomesOf(instance: Instance, numbers: Numbers): Memoized {
    let node = this.#trees[instance.ordinal];
    while (node?.result === null) node = node.next[numbers[node.slot]];
    if (node !== undefined) return node.result!;
    const recorder = new Recorder();
    const made = this.#evaluate(instance, numbers, recorder);
    const wanted = offForAction(this.#stepper.model, instance.action, recorder.reads);
    if (wanted.length > 0) throw needsMessages(wanted);
    let [siblings, at] = [this.#trees, instance.ordinal];
    for (const slot of [...recorder.reads.map((read) => read.slot), -1]) {
      const child = siblings[at] ?? { slot, next: [], result: slot === -1 ? made : null };
      // Given the same values so far, a deterministic function must read the same slot next.
      if (child.slot !== slot)
        throw new RuleError(
          `action ${instance.action.name} was evaluated twice in the same state, and read different variables each time; actions must be pure`,
        );
      siblings[at] = child;
      [siblings, at] = [child.next, numbers[slot]];
    }
    return made;
  }

  #evaluate(instance: Instance, numbers: Numbers, recorder: Recorder): Memoized {
    const outcomes: Memoized[number][] = [];
    const partAt = (slot: number): unknown => this.#values[numbers[slot]];
    if (instance.action.receive !== null) recorder.note(0, instance.slot, null);
    for (const message of messagesFor(instance, partAt)) {
      const evaluation = evaluateAction(instance, message, partAt, recorder);
      for (const outcome of evaluation.outcomes)
        outcomes.push({ ...outcome, text: actionText(instance, outcome.argument) });
    }
    return outcomes;
  }

  #apply(numbers: Numbers, operations: readonly Operation[]): number[] | typeof NOT_POSSIBLE {
    const made = [...numbers];
    for (const operation of operations) {
      const number = this.#applyOne(operation, made[operation.slot]);
      if (number === NOT_POSSIBLE) return NOT_POSSIBLE;
      made[operation.slot] = number;
    }
    return made;
  }

  /** Removes ignored messages from the links in `numbers`, in place, and returns these messages. */
  #dropIgnored(numbers: number[]): readonly TraceMessage[] {
    const all: TraceMessage[] = [];
    for (const link of this.#stepper.ignoringLinks) {
      const key = `${link.network.ordinal} ${link.by.ordinal} ${numbers[link.slot]} ${numbers[link.receiver]}`;
      const known = this.#withoutIgnored.getOrInsertComputed(key, () => {
        const dropped = droppedFrom(link, (slot) => this.#values[numbers[slot]]);
        return {
          number: dropped === null ? numbers[link.slot] : this.#numberOf(dropped.left),
          ignored: (dropped?.messages ?? []).map((message) => messageToItf(link.network, message)),
        };
      });
      numbers[link.slot] = known.number;
      all.push(...known.ignored);
    }
    return all;
  }

  /** Applies an operation to the value `number`. Returns the new value's number, or NOT_POSSIBLE. */
  #applyOne(operation: Operation, number: number): number {
    const known = this.#applied.getOrInsertComputed(operation, () => new Map());
    return known.getOrInsertComputed(number, () => {
      const part = this.#stepper.applied(this.#values[number], operation);
      return part instanceof Disabled ? NOT_POSSIBLE : this.#numberOf(part);
    });
  }

  #numberOf(part: unknown): number {
    const encoded = this.#stepper.codec.encode(part);
    const key = Buffer.from(encoded).toString("latin1");
    // Store a decoded copy. Equal values can iterate in different orders, but a decoded value has a canonical order.
    return this.#numbers.getOrInsertComputed(
      key,
      () => this.#values.push(this.#stepper.codec.decode(encoded)) - 1,
    );
  }
}
