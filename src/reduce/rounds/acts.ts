/**
 * Describes each step as the act of one node, and tests the conditions that one step can break:
 * - A step reads and writes the record of at most one node. Otherwise it only sends, spends and records events.
 * - A node's round never falls. A delivery ends in the round of its message, or has no effect.
 * - A message has the round of the step that sends it.
 */
import type { Engine } from "../../engine/engine.ts";
import type { ObjectionError } from "../../engine/objections/objection-error.ts";
import { writesOf } from "../../engine/transitions/action-evaluations.ts";
import { SENDING } from "../../spec/state/state-variable.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { BoxSpace } from "../sets/box-space.ts";
import type { BoxCall, CallEffect } from "../sets/calls.ts";
import type { LocalWrites } from "../sets/changes.ts";
import type { ComponentSlot, Components } from "../sets/components.ts";
import type { SlotView } from "../sets/local-sets.ts";
import { ABSENT, PairMap } from "../sets/tables.ts";
import type { RoundFunctions } from "./clock.ts";
import type { Relaxation } from "./relaxed/relaxation.ts";
import { OPEN } from "./renumbering/numbers.ts";

/** The round of a step that may be taken in any round, because it has no effect on a node or a message. */
export const ANY_ROUND = -1;

export interface Act {
  readonly call: BoxCall;
  /** The record that the step reads or writes; null if there is none, as in the loss of a message. */
  readonly actor: ComponentSlot | null;
  /** The writes to that record. */
  readonly codes: readonly number[];
  readonly sent: readonly number[];
  /** By the slot of a history: the operations that append to it. */
  readonly events: ReadonlyMap<number, readonly number[]>;
  readonly spends: readonly { readonly slot: number; readonly code: number }[];
}

export class Acts {
  /** By the id of an effect. */
  readonly all: Act[] = [];
  /** The messages that steps have sent. */
  readonly sent = new Set<number>();
  /** An action that can send again and again, because it changes nothing else; null if none is known. */
  freeSender: string | null = null;
  readonly #relaxation: Relaxation | null;
  readonly #engine: Engine;
  readonly #clock: RoundFunctions;
  readonly #changes: LocalWrites;
  readonly #components: Components;
  /** By effect and record. */
  readonly #rounds = new PairMap();

  constructor(
    { engine, changes, sets: { components } }: BoxSpace,
    clock: RoundFunctions,
    relaxation: Relaxation | null,
  ) {
    this.#relaxation = relaxation;
    this.#engine = engine;
    this.#clock = clock;
    this.#changes = changes;
    this.#components = components;
  }

  /** Call this for each evaluation, also for one without outcomes. */
  admit(call: BoxCall, effects: readonly CallEffect[], reads: readonly SlotView[]): void {
    let reader: ComponentSlot | null = null;
    for (const { cell } of reads.filter(isOfAction)) reader = this.#actor(call, reader, cell, "reads");
    for (const effect of effects) this.all[effect.id] = this.#actOf(call, effect, reader);
  }

  /** Returns the round of a step. `record` is the actor's record before the step, or 0 if there is no actor. */
  roundOf(effect: CallEffect, record: number): number {
    const known = this.#rounds.get(effect.id, record);
    if (known !== ABSENT) return known;
    const act = this.all[effect.id];
    const round = this.#roundOf(act, record);
    for (const message of act.sent) {
      if (this.#clock.ofMessage(message) !== round)
        throw off(act.call, `sends ${this.#clock.showMessage(message)}, which is not of the step's round`);
      this.sent.add(message);
    }
    if (round === ANY_ROUND && act.events.size > 0)
      throw off(act.call, "records an event, but belongs to no node");
    return this.#rounds.set(effect.id, record, round);
  }

  #roundOf({ call, actor, codes, sent, events, spends }: Act, record: number): number {
    const clock = this.#clock;
    const given = call.message < 0 ? ANY_ROUND : clock.ofMessage(call.message);
    if (actor === null) return given;
    const after = codes.reduce((part, code) => this.#changes.operate(code, actor.slot, part), record);
    const [from, to] = [clock.ofRecord(record), clock.ofRecord(after)];
    if (to < from) throw off(call, `lowers the round of a node from ${from} to ${to}`);
    const onlySends = after === record && sent.length > 0 && events.size + spends.length === 0;
    if (onlySends && call.message < 0 && to === OPEN) this.freeSender ??= call.instance.action.name;
    if (given === ANY_ROUND || given === to) return to;
    // relaxed/opening-steps.ts has kept the message.
    if (this.#relaxation !== null && given === from && to === from + 1) return to;
    if (after === record && sent.length + events.size + spends.length === 0) return given;
    throw off(call, `ends in round ${to} when it receives ${clock.showMessage(call.message)}`);
  }

  #actOf(call: BoxCall, effect: CallEffect, reader: ComponentSlot | null): Act {
    const { operations } = this.#engine.parts;
    const act = { codes: [] as number[], sent: [] as number[], events: new Map<number, number[]>() };
    const spends: Act["spends"][number][] = [];
    let actor = reader;
    let mayTake = call.message >= 0;
    for (const { slot, code } of writesOf(effect)) {
      const cell = this.#components.cellAt[slot];
      const operation = code < 0 ? null : operations.operationOf(code);
      if (cell.variable === this.#clock.network && operation !== null && this.#isSend(call, operation.code))
        act.sent.push(operation.operand);
      else if (
        mayTake &&
        slot === call.instance.slot &&
        code >= 0 &&
        operations.messageTaken(code) === call.message
      )
        mayTake = false;
      else if (operation?.code === "spend") spends.push({ slot, code });
      else if (operation?.code === "record" && cell.variable.role === "history")
        act.events.set(slot, [...(act.events.get(slot) ?? []), code]);
      else {
        actor = this.#actor(call, actor, cell, "changes");
        act.codes.push(code);
      }
    }
    return { call, actor, spends, ...act };
  }

  /** The other ways to send depend on the messages in flight, unless these last. */
  #isSend(call: BoxCall, code: string): boolean {
    if (code === "send" || !SENDING.has(code)) return code === "send";
    if (this.#relaxation === null) throw off(call, `calls ${code}, which depends on the messages in flight`);
    this.#relaxation.needLasting();
    return true;
  }

  /** Returns the cell that a step uses, which must be the record of the one node that acts. */
  #actor(call: BoxCall, earlier: ComponentSlot | null, cell: ComponentSlot, verb: string): ComponentSlot {
    if (cell.variable.role === "budget") throw off(call, `reads ${cell.variable.name} with s.left`);
    if (cell.variable !== this.#clock.variable) throw off(call, `${verb} ${cell.variable.name}`);
    const { slot } = call.instance;
    const expected = slot < 0 ? (earlier ?? cell) : this.#components.cellAt[slot];
    if (cell.component !== expected.component)
      throw off(call, `${verb} ${cell.variable.name} of another node`);
    return cell;
  }
}

/** An action cannot read a history. The engine notes such a read only so that the audit sees each value. */
export function isOfAction({ cell }: SlotView): boolean {
  return cell.variable.role !== "history";
}

export function off({ instance }: Pick<BoxCall, "instance">, what: string): ObjectionError {
  const { name, location, isStandardFault } = instance.action;
  return breaksRounds(`action ${name} ${what}`, null, isStandardFault ? null : location);
}
