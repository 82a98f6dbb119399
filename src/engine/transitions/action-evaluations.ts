/** Evaluates action instances on states of part ids, and memoizes the evaluations in their decision trees. */

import { EvaluationError, RuleError } from "../../spec/errors.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import { codeOfKind, mayEndOutage } from "../../spec/faults/kinds.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Operation, withoutOverwritten } from "../../spec/state/made.ts";
import type { Basis } from "../basis.ts";
import { BEYOND, NotDeterministicError } from "../evaluation/decision-tree.ts";
import { detachedArgument } from "../evaluation/detached.ts";
import type { ActionOutcome } from "../evaluation/error-places.ts";
import { type ActionResult, evaluateAction, unstorable } from "../evaluation/evaluate-spec.ts";
import { EvaluationTree } from "../evaluation/evaluation-tree.ts";
import { type Instance, instancesOf } from "../evaluation/instances.ts";
import {
  type ObservedParts,
  type ObservedSource,
  type PartAt,
  type Read,
  Recorder,
} from "../evaluation/observe.ts";
import { type PlainEvaluation, PlainEvaluations, wholeReads } from "../evaluation/plain-evaluations.ts";
import { RefusedActions } from "../evaluation/refused-actions.ts";
import { labelOf, type StepLabel } from "../evaluation/step-label.ts";
import { mapped } from "../mapped.ts";
import { PartCache } from "../parts/part-cache.ts";
import type { PartStore } from "../parts/part-store.ts";
import { StateValues } from "../parts/state-values.ts";
import type { SharedMemory } from "../store/memory.ts";
import { ActionGroups } from "./action-groups.ts";

/** Limit on an outcome's operations. The count must fit 16 bits even if each operation adds a DROP_IGNORED. */
const OPERATIONS_MAX = 0x7fff;

/** Capacity of each of the two generations of the `#types` cache, in messages. */
const TYPES_MAX = 2 ** 17;

/** The message list of an action that receives no message. */
const NO_MESSAGE: readonly number[] = [-1];

export interface CompiledOutcome {
  /** The outcome's writes, as pairs (slot, code). The code is an operation id, or -1 - id to assign the part `id`. */
  readonly steps: Int32Array;
  /** Whether the action wrote a variable. An unchanged split variable counts too, although it adds no `steps`. */
  readonly wrote: boolean;
  readonly fault: FaultKind | null;
  /** The argument of the action: its bindings by name, or the message. */
  readonly argument: unknown;
  /** Null if no step property sees the action. */
  readonly label: StepLabel | null;
}

export type OutcomeWatcher = (
  instance: Instance,
  message: number,
  outcomes: readonly CompiledOutcome[],
) => void;

/** Lists the writes of an outcome; see `CompiledOutcome.steps`. It allocates, so it is not for hot loops. */
export function writesOf({
  steps,
}: Pick<CompiledOutcome, "steps">): { readonly slot: number; readonly code: number }[] {
  const writes = [];
  for (let n = 0; n < steps.length; n += 2) writes.push({ slot: steps[n], code: steps[n + 1] });
  return writes;
}

export interface ActionEvaluation extends Omit<ActionResult<CompiledOutcome>, "boundsHit"> {
  /** The bounds that the evaluation hit, as bits. */
  readonly boundsHit: number;
  readonly reads: readonly Read[];
}

/** The outcomes that the search takes instead of an evaluation's own, and the encoded reads that chose them. */
export interface ReducedEvaluation {
  readonly outcomes: readonly Pick<CompiledOutcome, "steps" | "fault">[];
  readonly reads: readonly number[];
}

/**
 * How a state is presented to an action. "observed" uses proxies that record reads. "reversed" also fills unordered
 * collections in reverse order. "whole, reversed" reverses them too but uses no proxies. The audit compares all three.
 */
export type ObservedValues = "observed" | "reversed" | "whole, reversed";

export class ActionEvaluations {
  readonly model: Model;
  readonly parts: PartStore;
  readonly values: StateValues;
  readonly plain: PlainEvaluations | null;
  readonly instances: readonly Instance[];
  readonly groups: ActionGroups;
  /** Returns the bit of a bound or a budget in a `boundsHit` mask. */
  readonly boundBit: (name: string) => number;
  readonly boundNames: readonly string[];
  readonly bitOfBudget: Int32Array;
  readonly refused: RefusedActions;
  /** By slot: 1 for a budget. */
  readonly isBudget: Uint8Array;
  /** See `Recorder.notesUnused`. */
  notesUnused = true;
  /**
   * The audit's hook, called for every new evaluation. The audit reruns the action on renamed states and returns the
   * reads made there, mapped back to this state. These reads become part of the evaluation's memo key.
   */
  onEvaluation:
    | ((
        instance: Instance,
        message: number,
        ids: Int32Array,
        evaluation: ActionEvaluation,
      ) => readonly Read[])
    | null = null;
  /** The audit's hook for a plain evaluation that read the order of ids. Returns whether the evaluation may be used. */
  onOrderRead: (instance: Instance, ids: Int32Array, made: PlainEvaluation<number[][]>) => boolean = () =>
    true;
  /** Called with the action's ordinal for every new observed evaluation. */
  onReads: ((action: number, evaluation: ActionEvaluation) => void) | null = null;
  /** Called for every new observed evaluation. Unlike `onReads`, they serve only advice. */
  readonly outcomeWatchers = new Set<OutcomeWatcher>();
  /** Called for every new observed evaluation, with the time that it and its audit took. */
  onTimed: ((action: Instance["action"], reads: readonly Read[], seconds: number) => void) | null = null;
  /** The hook of idle/idle-steps.ts, called for every new observed evaluation. Only the memoized row is reduced. */
  reduce: ((instance: Instance, ids: Int32Array, evaluation: ActionEvaluation) => ReducedEvaluation) | null =
    null;
  /** Called when an action causes a spec error. If the hook returns, the search continues to the end of the level. */
  onSpecError: (action: number, error: RuleError) => void = (_, error) => {
    throw error;
  };
  readonly trees: EvaluationTree;
  protected readonly memory: SharedMemory;
  readonly #slotCount: number;
  readonly #idAt = (at: number, ids: Int32Array): number => this.idAt(at, ids);
  readonly #types = new PartCache<string>(TYPES_MAX);
  // Caches the last result of #messagesAt: the instances of a group ask for the same mailbox in turn.
  #asked: { slot: number; part: number; delivered: boolean; messages: readonly number[] } = {
    slot: -1,
    part: -1,
    delivered: false,
    messages: [],
  };

  /** `groupsAt`: the offset in `memory.tables` where ActionGroups keeps its data, followed by RefusedActions. */
  constructor(basis: Basis, groupsAt: number) {
    const { model, parts, memory } = basis;
    this.model = model;
    this.parts = parts;
    this.plain = PlainEvaluations.of(model, parts);
    this.values = new StateValues(model, parts);
    this.memory = memory;
    this.instances = instancesOf(model.actions);
    this.#slotCount = model.slotCount;
    this.groups = new ActionGroups(basis, this.instances, groupsAt);
    this.trees = new EvaluationTree(basis.tree, 1);
    const budgets = model.variables.filter((variable) => variable.role === "budget");
    this.boundNames = [...model.bounds.map((b) => b.name), ...budgets.map((b) => b.name)];
    this.boundBit = (name) => 1 << this.boundNames.indexOf(name);
    this.bitOfBudget = new Int32Array(model.variables.length);
    this.isBudget = new Uint8Array(model.slotCount);
    for (const variable of budgets) {
      this.bitOfBudget[variable.ordinal] = this.boundBit(variable.name);
      this.isBudget[variable.firstSlot] = 1;
    }
    const refusedAt = groupsAt + ActionGroups.tableWords(model);
    this.refused = new RefusedActions(model, this.boundNames, memory.tables, refusedAt);
  }

  /**
   * Performs the encoded read `at` in a state, and returns the id that it finds. `at` is slot + k * slotCount, where
   * k = 0 reads the whole part, k = 1 the head of a channel, and k >= 2 the field at position k - 2.
   * If only the audit made the read, the constant BEYOND is added to `at`.
   */
  idAt(at: number, ids: Int32Array): number {
    const count = this.#slotCount;
    if (at < count) return ids[at];
    if (at >= BEYOND) return this.idAt(at - BEYOND, ids);
    const slot = at % count;
    const kind = this.parts.kindAt[slot];
    return at < 2 * count
      ? this.parts.head(kind, ids[slot])
      : this.parts.member(kind, ids[slot], Math.floor(at / count) - 2);
  }

  /** Encodes a read as a number for `idAt`. */
  #numberOf({ slot, field }: Read, ids: Int32Array): number {
    const position = this.parts.positionOf(this.parts.kindAt[slot], ids[slot], field);
    const at = slot + (position + 2) * this.#slotCount;
    // Numbers from BEYOND on are reserved. If `at` is that large, record a read of the whole part, which is safe.
    return position < 0 || at >= BEYOND - 1 ? slot : at;
  }

  /** Returns the messages that an instance can receive, or the entries of its bucket; [-1] for other instances. */
  messagesFor(instance: Instance, ids: Int32Array): readonly number[] {
    const { receive } = instance.action;
    const { slot } = instance;
    if (slot < 0) return NO_MESSAGE;
    const kind = this.parts.kindAt[slot];
    const messages = this.#messagesAt(slot, kind, ids[slot], receive?.delivered ?? false);
    const type = receive?.type ?? null;
    return type === null ? messages : messages.filter((message) => this.#messageType(kind, message) === type);
  }

  #messagesAt(slot: number, kind: number, part: number, delivered: boolean): readonly number[] {
    const asked = this.#asked;
    if (asked.slot === slot && asked.part === part && asked.delivered === delivered) return asked.messages;
    const messages = this.parts.messagesIn(kind, part, delivered);
    this.#asked = { slot, part, delivered, messages };
    return messages;
  }

  /** Returns the action instances that can receive a message from a link, leaving out loss and duplication faults. */
  receiversOf(link: number, message: number): readonly Instance[] {
    return this.instances.filter(
      (instance) =>
        instance.slot === link && instance.action.transport === null && this.receives(instance, message),
    );
  }

  /** Whether an instance that receives from a link takes messages of this type. */
  receives({ slot, action: { receive } }: Instance, message: number): boolean {
    return receive!.type === null || receive!.type === this.#messageType(this.parts.kindAt[slot], message);
  }

  #messageType(kind: number, message: number): string {
    const known = this.#types.get(kind, message);
    if (known !== undefined) return known;
    const { type } = this.parts.message(kind, message) as { type?: unknown };
    const text = typeof type === "string" ? type : "";
    this.#types.put(kind, message, text, 1);
    return text;
  }

  /** Whether `evaluate` would call no action for these instances in a state. */
  areMemoized(instances: readonly Instance[], ids: Int32Array): boolean {
    for (const instance of instances)
      for (const message of this.messagesFor(instance, ids))
        if (this.trees.find(instance.ordinal, message, ids, this.#idAt) === 0) return false;
    return true;
  }

  /** Returns the position of an evaluation's row in `trees.rows`. Calls the action unless the row is memoized. */
  evaluate(instance: Instance, message: number, ids: Int32Array): number {
    const known = this.trees.find(instance.ordinal, message, ids, this.#idAt);
    if (known !== 0) return known;
    try {
      const plain = this.plain?.isOn === true ? this.plain.action(instance, ids, null) : null;
      return plain?.result != null && (!plain.readsOrder || this.onOrderRead(instance, ids, plain))
        ? this.#addPlain(instance, ids, plain.result, plain.reads)
        : this.#evaluateObserved(instance, message, ids, plain?.reads ?? []);
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      this.onSpecError(instance.action.ordinal, error);
      return this.trees.addUnmemoized(rowOf({ outcomes: [], boundsHit: 0, passedBound: false, error }, []));
    }
  }

  #addPlain(instance: Instance, ids: Int32Array, outcomes: readonly number[][], reads: number[]): number {
    const wrote = mapped(outcomes, ({ length }) => length > 0);
    this.refused.note(instance.action.ordinal, wrote, 0);
    this.groups.noteReads(instance, reads);
    const rows = [outcomes.length, 0, 0, 0, 0, reads.length];
    for (const read of reads) rows.push(read);
    for (const steps of outcomes) {
      rows.push(0, steps.length / 2);
      for (const word of steps) rows.push(word);
    }
    return this.trees.add(instance.ordinal, -1, (at) => ids[at & (BEYOND - 1)], rows);
  }

  /** `plainReads`: the reads of a rejected plain evaluation. The key begins with them, as for an accepted one. */
  #evaluateObserved(instance: Instance, message: number, ids: Int32Array, plainReads: number[]): number {
    const began = performance.now();
    const evaluation = this.observe(instance, message, ids);
    const wrote = mapped(evaluation.outcomes, (outcome) => outcome.wrote);
    const limits = evaluation.boundsHit | this.#spentBy(evaluation);
    this.refused.note(instance.action.ordinal, wrote, limits);
    for (const { fault, steps } of evaluation.outcomes) {
      if (fault !== null) this.parts.clientCalls.noteFault(steps);
      if (fault !== instance.action.fault && mayEndOutage(fault)) this.refused.noteMarkedRecovery();
    }
    this.onReads?.(instance.action.ordinal, evaluation);
    for (const watch of this.outcomeWatchers) watch(instance, message, evaluation.outcomes);
    const beyond = this.onEvaluation?.(instance, message, ids, evaluation) ?? [];
    this.onTimed?.(instance.action, evaluation.reads, (performance.now() - began) / 1000);
    const reduced = this.reduce?.(instance, ids, evaluation);
    const reads = [
      ...mapped(this.plain === null ? evaluation.reads : wholeReads(evaluation.reads), (read) =>
        this.#numberOf(read, ids),
      ),
      ...(reduced?.reads ?? []),
      ...plainReads.filter((read) => read >= BEYOND),
      ...mapped(beyond, (read) => BEYOND + this.#numberOf(read, ids)),
    ];
    this.groups.noteReads(instance, reads);
    if (wrote.length === 1) this.groups.noteAssignment(instance, reads, evaluation.outcomes[0].steps);
    const row = rowOf(reduced ? { ...evaluation, outcomes: reduced.outcomes } : evaluation, reads);
    try {
      return this.trees.add(instance.ordinal, message, (at) => this.idAt(at, ids), row);
    } catch (error) {
      if (error instanceof NotDeterministicError)
        throw new RuleError(
          `action ${instance.action.name} read different variables in two evaluations of the same state; actions must not read time, Math.random or module variables`,
          instance.action.name,
        );
      throw error;
    }
  }

  /** Returns the budgets that an evaluation tries to spend, as bits, whether or not they have enough left. */
  #spentBy({ outcomes }: ActionEvaluation): number {
    let spent = 0;
    for (const { steps } of outcomes)
      for (let n = 0; n < steps.length; n += 2)
        if (this.isBudget[steps[n]] === 1) spent |= this.bitOfBudget[this.parts.kindAt[steps[n]]];
    return spent;
  }

  /** Evaluates an instance without memoization: once, or once for each message that it can receive. */
  evaluationsOf(instance: Instance, ids: Int32Array): ActionEvaluation[] {
    return this.messagesFor(instance, ids).map((message) => this.observe(instance, message, ids));
  }

  /** Calls the action and records its reads, without memoization. */
  observe(
    instance: Instance,
    message: number,
    ids: Int32Array,
    values: ObservedValues = "observed",
  ): ActionEvaluation {
    const isReversed = values !== "observed";
    const observed =
      values === "whole, reversed" ? this.values.whole(ids, true) : this.values.observed(ids, isReversed);
    return this.observeGiven(instance, message, ids, observed, isReversed);
  }

  /** Like `observe`, but the action reads the values in `observed` instead of the values of `ids`. */
  observeGiven(
    instance: Instance,
    message: number,
    ids: Int32Array,
    observed: ObservedParts | PartAt,
    isReversed = false,
  ): ActionEvaluation {
    const recorder = new Recorder();
    recorder.notesUnused = this.notesUnused;
    const { parts } = this;
    const network = message < 0 ? -1 : parts.kindAt[instance.slot];
    const received =
      message < 0
        ? null
        : isReversed
          ? parts.messageReversed(network, message)
          : parts.message(network, message);
    const evaluation = evaluateAction(instance, received, observed, recorder, (outcome, source) =>
      this.#compile(instance, outcome, source, ids),
    );
    let boundsHit = 0;
    for (const bound of evaluation.boundsHit) boundsHit |= this.boundBit(bound.name);
    // The action may have appended events to a history in a Set's iteration order. Whether that order matters depends
    // on the old history, so record a read of the history.
    if (evaluation.readsOrder)
      for (const { steps } of evaluation.outcomes)
        for (const slot of this.recordedOften(steps)) recorder.note(0, slot, null);
    // List the fields explicitly, because spreading `evaluation` would take a tenth of the whole call's time.
    const { outcomes, passedBound, bounded, isRangeBounded, error, argument, readsOrder } = evaluation;
    const { reads } = recorder;
    return {
      outcomes,
      boundsHit,
      passedBound,
      bounded,
      isRangeBounded,
      error,
      argument,
      reads,
      readsOrder,
    };
  }

  /** Returns the slots of the histories to which an outcome appends several different events. */
  recordedOften(steps: Int32Array): Set<number> {
    const first = new Map<number, number>();
    const often = new Set<number>();
    for (let n = 0; n < steps.length; n += 2) {
      const slot = steps[n];
      const code = steps[n + 1];
      if (code < 0 || !this.parts.operations.isRecording(code)) continue;
      const known = first.get(slot);
      if (known === undefined) first.set(slot, code);
      else if (known !== code) often.add(slot);
    }
    return often;
  }

  #compile(
    { action }: Instance,
    { operations: all, fault, argument }: ActionOutcome,
    source: ObservedSource,
    ids: Int32Array,
  ): CompiledOutcome {
    const operations = this.#writesOf(action, withoutOverwritten(all), source);
    // Without splitting, these changes would be one assignment. A RuleError makes the search retry without splitting.
    if (operations.length > OPERATIONS_MAX && this.values.isSplit)
      throw new RuleError(
        `action ${action.name} changes more than ${OPERATIONS_MAX} members of collections in one step`,
        action.name,
      );
    if (operations.length > OPERATIONS_MAX)
      throw new EvaluationError(
        "action",
        `action ${action.name} makes ${operations.length} changes in one step, and the limit is ${OPERATIONS_MAX}; split it into several steps`,
      );
    const steps = new Int32Array(operations.length * 2);
    for (let n = 0; n < operations.length; n++) {
      steps[2 * n] = operations[n].slot;
      steps[2 * n + 1] = this.#codeOf(action, operations[n], source, ids);
    }
    const lasting = this.values.withoutProxies(action, detachedArgument(action, argument, source));
    const label = labelOf(this.parts.codec, action, lasting);
    return { steps, wrote: all.length > 0, fault, label, argument: lasting };
  }

  #writesOf({ name }: Instance["action"], operations: readonly Operation[], source: ObservedSource): Writes {
    try {
      return this.values.writesOf(operations, source);
    } catch (error) {
      throw error instanceof RuleError ? unstorable(error, `action ${name}:`, name) : error;
    }
  }

  /** Interns a write; see `CompiledOutcome.steps`. */
  #codeOf(
    { name }: Instance["action"],
    write: Writes[number],
    source: ObservedSource,
    ids: Int32Array,
  ): number {
    const { slot, code, operand, kind } = write;
    const { parts } = this;
    try {
      if (code !== "assign") return parts.operations.intern(slot, code, operand);
      const changed = source.changesOf(operand, slot);
      return changed === null
        ? -1 - parts.intern(kind.ordinal, operand)
        : parts.operations.internChange(slot, ids[slot], changed);
    } catch (error) {
      throw error instanceof RuleError
        ? unstorable(error, `action ${name}: ${kind.describe(slot)}`, name)
        : error;
    }
  }
}

type Writes = ReturnType<StateValues["writesOf"]>;

type RowFacts = Pick<ReducedEvaluation, "outcomes"> &
  Pick<ActionEvaluation, "boundsHit" | "passedBound" | "error">;

function rowOf({ outcomes, boundsHit, passedBound, error }: RowFacts, reads: readonly number[]): number[] {
  const rows = [
    outcomes.length,
    boundsHit,
    error === null ? 0 : 1,
    0,
    passedBound ? 1 : 0,
    reads.length,
    ...reads,
  ];
  for (const { steps, fault } of outcomes) {
    rows.push(codeOfKind(fault), steps.length / 2);
    for (const word of steps) rows.push(word);
  }
  return rows;
}
