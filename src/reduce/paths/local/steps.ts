/** The calls of all nodes and their messages. It gets the effects of a call from effects.ts, and makes outcomes of them. */

import type { Instance } from "../../../engine/evaluation/instances.ts";
import type { RenamedInstances } from "../../../engine/symmetry/renamings.ts";
import { ABSENT, PairMap } from "../../sets/tables.ts";
import type { DecomposedModel } from "../subject.ts";
import { ActionCall, renamedEffect } from "../symmetry/action-call.ts";
import { equivariant } from "../symmetry/equivariance.ts";
import {
  type ColumnRenamings,
  type RenamedColumns,
  type RenamingPair,
  sharedEvaluation,
} from "../symmetry/renamed.ts";
import type { LocalCall, LocalCallResult, LocalMessage, LocalOutcome } from "./calls.ts";
import { type Acted, Acting, type LocalEffect } from "./effects.ts";
import type { Column, RowLayout } from "./layout.ts";
import type { LocalNode } from "./nodes.ts";
import { type ColumnValues, LocalOutcomes, NO_CHANGE } from "./outcomes.ts";
import { type LocalEvaluation, type MemoizedFunction, resultOf, TreeBranch, type ValueAt } from "./tree.ts";
import { Updates } from "./updates.ts";

/** The instance that is evaluated in the place of another one. */
interface Substitute {
  readonly instance: Instance;
  readonly pair: RenamingPair;
}

export class LocalSteps {
  /** By node: the calls that receive no message. */
  readonly spontaneous: LocalCall[][];
  /** All messages and updates so far, by id. */
  readonly messages: LocalMessage[] = [];
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #renamings: ColumnRenamings;
  readonly #outcomes = new LocalOutcomes();
  readonly #updates: Updates;
  readonly #messageIds = new PairMap();
  /** By instance; null if it is evaluated itself. */
  readonly #substitutes: readonly (Substitute | null)[];
  /** The effects of each instance and message. The pair has a position in the list. */
  readonly #actedIds = new PairMap();
  readonly #acted: MemoizedFunction<Acted>[] = [];

  constructor(subject: DecomposedModel, layout: RowLayout, renamings: ColumnRenamings) {
    const { transitions } = subject.engine;
    this.#subject = subject;
    this.#layout = layout;
    this.#renamings = renamings;
    this.#updates = new Updates(subject, renamings, this.#outcomes, this.messages);
    this.#substitutes = transitions.instances.map((one) =>
      substituteOf(one, renamings, subject.renamedInstances[one.action.ordinal]),
    );
    this.spontaneous = layout.nodes.all.map(() => []);
    for (const instance of transitions.instances) {
      if (instance.slot >= 0 || instance.action.transport !== null) continue;
      this.spontaneous[subject.actors[instance.ordinal].index].push(this.#callOf(instance, null));
    }
  }

  /** `part` is the engine's id of a message on the link in this slot. */
  messageOn(link: number, part: number): LocalMessage {
    const known = this.#messageIds.get(link, part);
    if (known !== ABSENT) return this.messages[known];
    const { model, parts, transitions } = this.#subject.engine;
    const receiver = model.variables[parts.kindAt[link]].ownerIds(link)[1];
    const id = this.#messageIds.set(link, part, this.messages.length);
    const message: LocalMessage = {
      id,
      node: this.#layout.nodes.named(receiver)!.index,
      link,
      part,
      calls: [],
    };
    this.messages.push(message);
    for (const instance of transitions.receiversOf(link, part))
      message.calls.push(this.#callOf(instance, message));
    return message;
  }

  #callOf(instance: Instance, message: LocalMessage | null): LocalCall {
    return {
      node: this.#subject.actors[instance.ordinal].index,
      action: instance.action.ordinal,
      message,
      root: new TreeBranch(),
      evaluate: (valueAt) => this.#evaluate(instance, message?.part ?? -1, valueAt),
    };
  }

  #evaluate(instance: Instance, message: number, valueAt: ValueAt): LocalEvaluation<LocalCallResult> {
    const { parts } = this.#subject.engine;
    const substitute = this.#substitutes[instance.ordinal];
    parts.resizeIfNeeded();
    if (substitute !== null) {
      const { forth, back } = substitute.pair;
      const renamed = message < 0 ? -1 : parts.renameMessage(instance.slot, message, forth.renaming);
      const shared = sharedEvaluation(this.#actedBy(substitute.instance, renamed), substitute.pair, valueAt);
      return this.#resultOf(instance, shared, valueAt, back);
    }
    const reads: Column[] = [];
    const leaf = resultOf(this.#actedBy(instance, message), valueAt, (column) => reads.push(column));
    return this.#resultOf(instance, { reads, leaf }, valueAt, null);
  }

  #actedBy(instance: Instance, message: number): MemoizedFunction<Acted> {
    const known = this.#actedIds.get(instance.ordinal, message);
    if (known !== ABSENT) return this.#acted[known];
    const call = new ActionCall(this.#subject, this.#layout, instance, message);
    const evaluate = (valueAt: ValueAt): LocalEvaluation<Acted> => {
      const first = new Acting(this.#subject, this.#layout, instance, message).evaluate(valueAt, "audited");
      return equivariant(this.#renamings, call, first, valueAt);
    };
    this.#actedIds.set(instance.ordinal, message, this.#acted.push({ root: new TreeBranch(), evaluate }) - 1);
    return this.#acted.at(-1)!;
  }

  /** `back` renames the effects, unless it is null. */
  #resultOf(
    instance: Instance,
    { reads, leaf: { effects, threw, boundsHit } }: LocalEvaluation<Acted>,
    valueAt: ValueAt,
    back: RenamedColumns | null,
  ): LocalEvaluation<LocalCallResult> {
    if (effects.length === 0 && !threw) return { reads, leaf: { outcomes: [], boundsHit } };
    const values = new Map<Column, number>();
    for (const column of reads) values.set(column, valueAt(column));
    const { index: node } = this.#subject.actors[instance.ordinal];
    const outcomes = effects.map((effect) =>
      this.#outcomeOf(instance, values, back === null ? effect : renamedEffect(this.#subject, effect, back)),
    );
    if (threw) outcomes.push(this.#outcomes.of(node, values, { ...NO_CHANGE, threw }));
    return { reads, leaf: { outcomes, boundsHit } };
  }

  #outcomeOf(
    instance: Instance,
    reads: ColumnValues,
    { writes: all, operations, budget, wrote }: LocalEffect,
  ): LocalOutcome {
    const { engine, actors, exemptions, nodes } = this.#subject;
    const { index: node } = actors[instance.ordinal];
    const exempt = exemptions[instance.action.ordinal];
    const writes = new Map<Column, number>();
    const cellWrites = new Map<Column, number>();
    for (const [column, value] of all)
      if (reads.get(column) !== value) (column.node === node ? writes : cellWrites).set(column, value);
    const sends: LocalMessage[] = [];
    const appends = new Map<LocalNode, number[]>();
    for (const code of operations) {
      const { slot, operand } = engine.parts.operations.wordsOf(code);
      const history = nodes.at(slot);
      if (history === undefined) sends.push(this.messageOn(slot, operand));
      else appends.getOrInsert(history, []).push(code);
    }
    const updates = cellWrites.size === 0 ? [] : [this.#updates.ofCells(reads, cellWrites, exempt)];
    for (const [history, codes] of appends) updates.push(this.#updates.ofHistory(history, codes, exempt));
    return this.#outcomes.of(node, reads, {
      isUpdate: false,
      threw: false,
      wrote,
      writes,
      sends,
      updates,
      budget,
      exempt,
    });
  }
}

/** The receiver of a delivery comes first, so that its row keeps its names for all senders. */
function substituteOf(
  instance: Instance,
  renamings: ColumnRenamings,
  renamed: RenamedInstances<Instance>,
): Substitute | null {
  const given = Object.values(instance.bound);
  const pair = renamings.toFirstNames(instance.slot < 0 ? given : given.toReversed());
  return pair && { instance: renamed.of(instance, pair.forth.renaming)!, pair };
}
