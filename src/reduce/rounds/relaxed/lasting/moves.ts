/** The steps of one record with lasting messages. They depend on no other node, so each is computed once. */

import { EMPTY_LINK } from "../../../../engine/parts/part-values.ts";
import { writesOf } from "../../../../engine/transitions/action-evaluations.ts";
import type { BoxSpace } from "../../../sets/box-space.ts";
import { type BoxCall, BoxCalls, type CallEffect } from "../../../sets/calls.ts";
import { CENTRE, type ComponentSlot } from "../../../sets/components.ts";
import type { Box, LocalFunction } from "../../../sets/local-sets.ts";
import { ABSENT, PairMap } from "../../../sets/tables.ts";
import { ANY_ROUND } from "../../acts.ts";
import { LAGGING, OPEN } from "../../renumbering/numbers.ts";
import type { Rounds } from "../../rounds.ts";
import type { Relaxation } from "../relaxation.ts";
import { NO_MAIL, type Post } from "./post.ts";

export interface RecordStep {
  readonly call: BoxCall;
  /** The writes without those to the network; null if the call has thrown. */
  readonly effect: CallEffect | null;
  readonly source: number;
  /** The local state that the action has got. It differs from `source` in the fields that were restored (opening-steps.ts). */
  readonly given: number;
  readonly target: number;
  /** The list of the messages that it sends, without the answers that are always in flight. */
  readonly sent: number;
  /** Its spends and events; null if it has none. */
  readonly ofCentre: LocalFunction | null;
  /** Whether a lagging node enters the open round without a message of that round. */
  readonly isEntering: boolean;
  /** See `Acts.roundOf`. A call that has thrown has ANY_ROUND. */
  readonly round: number;
}

const NO_MOVES: readonly RecordStep[] = [];

export class Moves {
  readonly calls: BoxCalls;
  readonly #space: BoxSpace;
  readonly #rounds: Rounds;
  readonly #relaxation: Relaxation;
  readonly #post: Post;
  /** Gives an evaluation the values of the other components. No step depends on them. */
  readonly #start: Box;
  /** By component: its record. */
  readonly #cells: ReadonlyMap<number, ComponentSlot>;
  readonly #own = new Map<number, readonly RecordStep[]>();
  /** By local state and message: an index of `#deliveries`. */
  readonly #deliveryIds = new PairMap();
  readonly #deliveries: (readonly RecordStep[])[] = [NO_MOVES];
  readonly #effects = new Map<CallEffect, CallEffect>();

  constructor(space: BoxSpace, rounds: Rounds, post: Post, start: Int32Array) {
    this.#space = space;
    this.#rounds = rounds;
    this.#relaxation = rounds.relaxation!;
    this.#post = post;
    this.#start = this.#space.outboxes.boxOf(start);
    const cells = rounds.clock.variable.slots.map((slot) => this.#space.sets.components.cellAt[slot]);
    this.#cells = new Map(cells.map((cell) => [cell.component, cell]));
    this.calls = new BoxCalls(this.#space, rounds);
  }

  /** Returns the moves that need no message of the open round. */
  own(local: number): readonly RecordStep[] {
    return this.#own.get(local) ?? this.#own.getOrInsertComputed(local, () => this.#findOwn(local));
  }

  receiving(local: number, message: number): readonly RecordStep[] {
    const known = this.#deliveryIds.get(local, message);
    if (known !== ABSENT) return this.#deliveries[known];
    const moves = this.#callsFor(message).flatMap((call) => this.#movesOf(call, local, local, false));
    this.#deliveryIds.set(local, message, moves.length === 0 ? 0 : this.#deliveries.push(moves) - 1);
    return moves;
  }

  #findOwn(local: number): RecordStep[] {
    const { spontaneous } = this.calls;
    // The end of another network, such as a client, has no record. acts.ts refuses any step that involves it.
    if (!this.#cells.has(this.#space.sets.componentOf(local))) return [];
    if (this.#roundOf(local) !== LAGGING)
      return spontaneous.flatMap((call) => this.#movesOf(call, local, local, false));
    const { engine, changes } = this.#space;
    const { openers, restorings } = this.#relaxation;
    const cell = this.#cellOf(local);
    const restored = [...restorings]
      .filter((code) => engine.parts.operations.wordsOf(code).slot === cell.slot)
      .map((code) => changes.of([{ cell, code }], null).apply(local));
    const deliveries = [...openers]
      .filter((message) => this.#post.addressOf(message).inbox.component === cell.component)
      .flatMap((message) => this.#callsFor(message));
    return [...new Set([local, ...restored])].flatMap((given) =>
      [...spontaneous, ...deliveries].flatMap((call) => this.#movesOf(call, local, given, true)),
    );
  }

  #callsFor(message: number): readonly BoxCall[] {
    const { changes, outboxes } = this.#space;
    const { slot } = this.#post.addressOf(message).inbox;
    return this.calls.deliveries(slot, changes.operate(outboxes.sending(slot, message), slot, EMPTY_LINK));
  }

  #movesOf(call: BoxCall, source: number, given: number, isEntering: boolean): RecordStep[] {
    const { sets, trees } = this.#space;
    const component = sets.componentOf(given);
    const box = this.#start.with(component, sets.singleton(given));
    // acts.ts refuses an action that reads two nodes. So one that reads another node is a step of that node.
    const evaluation = trees.follow(call.tree, box, ({ cell }) =>
      [component, CENTRE].includes(cell.component),
    );
    const idle = {
      call,
      effect: null,
      source,
      given,
      target: given,
      sent: NO_MAIL,
      ofCentre: null,
      isEntering,
      round: ANY_ROUND,
    };
    if (evaluation?.threw) return [idle];
    return evaluation?.outcomes.flatMap(({ effect }) => this.#moveWith(effect, idle) ?? []) ?? [];
  }

  /** Returns null if the step is of another round, or changes nothing. */
  #moveWith(effect: CallEffect, idle: RecordStep): RecordStep | null {
    const { sets, changes } = this.#space;
    const { acts } = this.#rounds;
    const { given, isEntering, call } = idle;
    const { actor, codes, sent: messages } = acts.all[effect.id];
    const cell = this.#cellOf(given);
    // An action may overwrite the record of another node without reading it.
    if (actor !== null && actor !== cell) return null;
    const record = sets.partIn(given, cell);
    const after = codes.reduce((part, code) => changes.operate(code, cell.slot, part), record);
    if (isEntering && this.#rounds.clock.ofRecord(after) !== OPEN) return null;
    const round = acts.roundOf(effect, actor === null ? 0 : record);
    const open = this.#roundOf(given) === LAGGING ? OPEN : this.#roundOf(given);
    if (round !== open && round !== ANY_ROUND) return null;
    const writes = codes.map((code) => ({ cell, code }));
    const target = after === record ? given : changes.of(writes, call.instance.action.name).apply(given);
    const sent = this.#post.listOf(messages.filter((message) => !this.#relaxation.answers.has(message)));
    const ofCentre = effect.changes.find(({ component }) => component === CENTRE) ?? null;
    if (ofCentre === null) this.#space.noteStep(effect.action);
    if (target === given && sent === NO_MAIL && ofCentre === null) return null;
    return { ...idle, effect: this.#withoutNetwork(effect), target, sent, ofCentre, round };
  }

  /** A step property gets states with an empty network, in which no message could be removed. */
  #withoutNetwork(effect: CallEffect): CallEffect {
    return this.#effects.getOrInsertComputed(effect, () => {
      const { cellAt } = this.#space.sets.components;
      const writes = writesOf(effect).filter(({ slot }) => cellAt[slot].variable.network === null);
      return { ...effect, steps: Int32Array.from(writes.flatMap(({ slot, code }) => [slot, code])) };
    });
  }

  #cellOf(local: number): ComponentSlot {
    return this.#cells.get(this.#space.sets.componentOf(local))!;
  }

  #roundOf(local: number): number {
    return this.#rounds.clock.ofRecord(this.#space.sets.partIn(local, this.#cellOf(local)));
  }
}
