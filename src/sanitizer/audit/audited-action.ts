/** The audit's adapter for an evaluation of an action, which may be the delivery of one message. */

import { boundValue, type Instance } from "../../engine/evaluation/instances.ts";
import type { Read } from "../../engine/evaluation/observe.ts";
import type { StepLabel } from "../../engine/evaluation/step-label.ts";
import { mapped } from "../../engine/mapped.ts";
import { avalanche, equalWords } from "../../engine/parts/words.ts";
import { KEY_OF_ENTRY } from "../../engine/split/key-reads.ts";
import type { RenamedInstances, Renaming } from "../../engine/symmetry/renamings.ts";
import type { ActionEvaluation, ObservedValues } from "../../engine/transitions/action-evaluations.ts";
import { EvaluationError, IMPURITY, RuleError } from "../../spec/errors.ts";
import {
  type AuditContext,
  type AuditedEvaluation,
  type InputHash,
  inputHashOf,
  placeOf,
  placesOf,
  type RenamedEvaluation,
  type Whole,
} from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

export class AuditedAction implements AuditedEvaluation<ActionEvaluation> {
  readonly of: number;
  readonly name: string;
  readonly culprit: string;
  readonly impurity = IMPURITY.action;
  readonly reads: readonly Read[];
  readonly made: ActionEvaluation;
  readonly places: number;
  readonly content: number;
  readonly signatures: Int32Array;
  readonly #context: AuditContext;
  readonly #renamed: RenamedInstances<Instance>;
  readonly #instance: Instance;
  readonly #message: number;
  #ids: Int32Array;
  readonly #isFairAlone: boolean;
  #text: string | null = null;
  #effect: string | null = null;
  #inputHash: InputHash | null = null;

  constructor(
    context: AuditContext,
    renamed: RenamedInstances<Instance>,
    instance: Instance,
    message: number,
    ids: Int32Array,
    evaluation: ActionEvaluation,
  ) {
    const { parts } = context;
    this.#context = context;
    this.#renamed = renamed;
    this.#instance = instance;
    this.#message = message;
    this.#ids = ids;
    this.made = evaluation;
    this.reads = evaluation.reads;
    this.culprit = instance.action.name;
    this.name = `action ${this.culprit}`;
    const fairness = context.model.fairness.find(({ actions }) => actions.includes(this.culprit));
    this.#isFairAlone = fairness?.per === "instance";
    this.of = instance.action.ordinal;
    const pattern = new NamePattern(parts);
    this.places = (placesOf(parts, evaluation.reads, [ids], pattern) + this.#hashOfWrites()) | 0;
    pattern.addBound(instance.bound);
    const { slot } = instance;
    if (message >= 0) pattern.addPart(parts.messageKindAt(slot), message, slot, 1);
    this.content = pattern.hash;
    this.signatures = pattern.signatures;
  }

  #hashOfWrites(): number {
    const { parts } = this.#context;
    const { outcomes, boundsHit, error } = this.made;
    let hash = avalanche(Math.imul(outcomes.length + 1, 0x85ebca6b) ^ boundsHit ^ (error === null ? 0 : 1));
    for (const { steps } of outcomes)
      for (let n = 0; n < steps.length; n += 2)
        hash = (hash + placeOf(parts, steps[n], null, parts.operations.hashOfWrite(steps[n + 1]) + 2)) | 0;
    return hash;
  }

  save(): void {
    this.#ids = this.#ids.slice();
  }

  reversedReads(): readonly Read[] {
    return this.#again("reversed").reads;
  }

  isRepeatable(): boolean {
    return (
      this.hasSameEffectAgain() && this.#describe(this.#again("reversed"), this.#ids, null) === this.#ownText
    );
  }

  hasSameEffectAgain(): boolean {
    const again = this.#again("whole, reversed");
    if (haveSameWrites(again, this.made)) return true;
    this.#effect ??= this.#effectOf(this.made);
    return this.#effectOf(again) === this.#effect;
  }

  #again(values: ObservedValues): ActionEvaluation {
    return this.#context.transitions.observe(this.#instance, this.#message, this.#ids, values);
  }

  /**
   * Describes the effect of an evaluation on this state by the new value of each changed slot. Comparing the write
   * operations would fail: an evaluation on proxies writes single fields, one on plain values whole records.
   */
  #effectOf({ outcomes, boundsHit, error }: ActionEvaluation): string {
    const { parts } = this.#context;
    const ids = this.#ids;
    const texts = mapped(outcomes, ({ steps, fault }) => {
      const after = new Map<number, number>();
      const refused: number[] = [];
      for (let n = 0; n < steps.length; n += 2) {
        const slot = steps[n];
        const code = steps[n + 1];
        const result = code < 0 ? -1 - code : parts.operations.apply(code, after.get(slot) ?? ids[slot]);
        if (result < 0) refused.push(code);
        else after.set(slot, result);
      }
      const changed = [...after].filter(([at, part]) => part !== ids[at]).sort(([a], [b]) => a - b);
      return `${fault} ${changed.join()} ${refused.join()}`;
    });
    return `${boundsHit} ${error === null} ${texts.sort().join(";")}`;
  }

  under(renaming: Renaming): RenamedEvaluation<ActionEvaluation> {
    const { parts, transitions, renamedState } = this.#context;
    const instance = this.#instanceUnder(renaming);
    const { slot } = this.#instance;
    const message = this.#message < 0 ? -1 : parts.renameMessage(slot, this.#message, renaming);
    const ids = (): Int32Array => renamedState(this.#ids, renaming);
    return {
      input: () => {
        const given = avalanche(((instance?.ordinal ?? -1) + 1) ^ Math.imul(message + 2, 0x9e3779b1));
        this.#inputHash ??= inputHashOf(parts, this.reads, [this.#ids]);
        return this.#inputHash(renaming, given);
      },
      make: () => {
        if (instance === null) return null;
        const made = transitions.observe(instance, message, ids());
        return { made, reads: made.reads };
      },
      describe: (made) => this.#describe(made, ids(), renaming.inverse),
      // With fairness per instance, each instance must be symmetric by itself.
      whole: () => (this.#isFairAlone ? null : this.#wholeIn(ids(), renaming.inverse)),
    };
  }

  describeUnder(renaming: Renaming): string {
    return renaming.rank === 0 ? this.#ownText : this.#describe(this.made, this.#ids, renaming);
  }

  get #ownText(): string {
    this.#text ??= this.#describe(this.made, this.#ids, null);
    return this.#text;
  }

  #instanceUnder(renaming: Renaming): Instance | null {
    try {
      return this.#renamed.of(this.#instance, renaming);
    } catch (error) {
      // The range of a parameter may have members that no state can hold.
      if (error instanceof RuleError) return null;
      throw error;
    }
  }

  /**
   * Describes the result of an evaluation that was made in the state `ids`. If `renaming` is not null, it is applied to
   * the result first. The text lists the write operations, not the successors, because the cache applies the same
   * operations in other states too.
   */
  #describe(evaluation: ActionEvaluation, ids: Int32Array, renaming: Renaming | null): string {
    const { boundsHit, error, bounded } = evaluation;
    const refused = mapped(bounded, (argument) => this.#processUnder(argument, renaming)).sort();
    return `${boundsHit} ${error === null} ${refused.join()} ${this.#outcomesUnder([evaluation], ids, renaming)}`;
  }

  /** Describes the computed arguments of a step if fairness is per instance. Otherwise returns "". */
  #processUnder(argument: unknown, renaming: Renaming | null): string {
    const { computed } = this.#instance.action;
    if (!this.#isFairAlone || computed.length === 0) return "";
    const given = computed.map(({ name }) => (argument as Record<string, unknown>)[name]);
    return this.#context.parts.encodeRenamed(boundValue(given), renaming).join();
  }

  /** Describes the arguments that step properties see. They must be symmetric too, not only the successors. */
  #labelUnder(label: StepLabel | null, renaming: Renaming | null): string {
    return label === null ? "" : `(${this.#context.parts.encodeRenamed(label.values, renaming).join()})`;
  }

  #outcomesUnder(
    evaluations: readonly ActionEvaluation[],
    ids: Int32Array,
    renaming: Renaming | null,
  ): string {
    const texts: string[] = [];
    for (const { outcomes, readsOrder } of evaluations)
      for (const { steps, fault, argument, label } of outcomes)
        texts.push(
          `${fault} ${this.#processUnder(argument, renaming)}${this.#labelUnder(label, renaming)} ${this.#stepsUnder(steps, readsOrder, ids, renaming)}`,
        );
    return texts.length === 1 ? texts[0] : texts.sort().join(";");
  }

  #stepsUnder(steps: Int32Array, readsOrder: boolean, ids: Int32Array, renaming: Renaming | null): string {
    const order = bySlot(steps, renaming);
    let recorded: ReadonlySet<number> | undefined;
    let text = "";
    for (let at = 0; at < order.length;) {
      const slot = steps[order[at]];
      const codes = [steps[order[at++] + 1]];
      while (at < order.length && steps[order[at]] === slot) codes.push(steps[order[at++] + 1]);
      if (readsOrder && codes.length > 1) recorded ??= this.#context.transitions.recordedOften(steps);
      // A recorded slot is a history whose old value is in the cache key. So it suffices to compare its new value.
      const what = recorded?.has(slot)
        ? this.#madeOf(ids[slot], codes, (part) => this.#partUnder(slot, part, renaming))
        : this.#codesUnder(slot, codes, renaming);
      text += `${renaming === null ? slot : renaming.slots[slot]}:${what} `;
    }
    return text;
  }

  #codesUnder(slot: number, codes: readonly number[], renaming: Renaming | null): string {
    if (codes.length === 1) return `${this.#codeUnder(slot, codes[0], renaming)}`;
    const renamed = mapped(codes, (code) => this.#codeUnder(slot, code, renaming));
    return this.#inAnyOrder(slot, renamed).join();
  }

  #codeUnder(slot: number, code: number, renaming: Renaming | null): number {
    if (code < 0) return -1 - this.#partUnder(slot, -1 - code, renaming);
    return renaming === null ? code : this.#context.parts.renameOperation(code, renaming, renaming.slots);
  }

  #partUnder(slot: number, part: number, renaming: Renaming | null): number {
    const { parts } = this.#context;
    return renaming === null ? part : parts.rename(parts.kindAt[slot], part, renaming);
  }

  /** Applies operations in sequence to the value with the id `before`, and describes the result. */
  #madeOf(before: number, codes: readonly number[], renamed: (part: number) => number): string {
    const { parts } = this.#context;
    try {
      const after = codes.reduce(
        (part, code) => (code < 0 ? -1 - code : parts.operations.apply(code, part)),
        before,
      );
      return `made ${renamed(after)}`;
    } catch (error) {
      if (error instanceof EvaluationError) return "threw";
      throw error;
    }
  }

  /**
   * Sorts the operations on one slot if they commute. Operations commute if they spend a budget, or affect different
   * messages of an unordered link or different keys of a bucket. No operation moves across a `clear`.
   */
  #inAnyOrder(slot: number, codes: number[]): readonly number[] {
    const { parts, model } = this.#context;
    const { role, isBucket } = model.variables[parts.kindAt[slot]];
    if (role === "budget") return codes.sort((a, b) => a - b);
    if (role !== "mailbox") return codes;
    let cleared = 0;
    const keys = mapped(codes, (code) => {
      const { code: name, operand } = parts.operations.operationOf(code);
      if (isBucket)
        return { code, cleared, message: parts.member(parts.messageKindAt(slot), operand, KEY_OF_ENTRY) };
      if (name === "clear") cleared++;
      return { code, cleared, message: name === "clear" ? -1 : operand };
    });
    return keys.sort((a, b) => a.cleared - b.cleared || a.message - b.message).map(({ code }) => code);
  }

  /**
   * Describes the evaluations of all instances of the action together. It lists operations, not successors, because
   * different operations may give equal successors here and different ones in another state.
   */
  #wholeIn(ids: Int32Array, renaming: Renaming): Whole {
    const { transitions } = this.#context;
    const instances = transitions.instances.filter(({ action }) => action === this.#instance.action);
    const evaluations = instances.flatMap((instance) => transitions.evaluationsOf(instance, ids));
    // The links (or buckets) count as read too, because their contents determine which evaluations take place.
    const links = instances
      .filter(({ slot }) => slot >= 0)
      .map(({ slot }): Read => ({ side: 0, slot, field: null }));
    const boundsHit = evaluations.reduce((hit, evaluation) => hit | evaluation.boundsHit, 0);
    const errors = evaluations.filter(({ error }) => error !== null).length;
    return {
      text: `${boundsHit} ${errors} ${this.#outcomesUnder(evaluations, ids, renaming)}`,
      reads: [...links, ...evaluations.flatMap(({ reads }) => reads)],
    };
  }
}

/** Returns the offsets of the writes in `steps`, sorted by renamed slot. The writes to one slot keep their order. */
function bySlot(steps: Int32Array, renaming: Renaming | null): number[] {
  const slotAt = (n: number): number => (renaming === null ? steps[n] : renaming.slots[steps[n]]);
  const order: number[] = [];
  // Insertion sort is faster than the built-in sort, because most outcomes have only a few writes.
  for (let n = 0; n < steps.length; n += 2) {
    let at = order.length;
    for (; at > 0 && slotAt(order[at - 1]) > slotAt(n); at--) order[at] = order[at - 1];
    order[at] = n;
  }
  return order;
}

/** Whether two evaluations list the same operations in the same order, and so have the same effect. */
function haveSameWrites(one: ActionEvaluation, other: ActionEvaluation): boolean {
  return (
    one.boundsHit === other.boundsHit &&
    (one.error === null) === (other.error === null) &&
    one.outcomes.length === other.outcomes.length &&
    one.outcomes.every(({ steps, fault }, at) => {
      const theirs = other.outcomes[at];
      return (
        fault === theirs.fault &&
        steps.length === theirs.steps.length &&
        equalWords(steps, 0, theirs.steps, steps.length)
      );
    })
  );
}
