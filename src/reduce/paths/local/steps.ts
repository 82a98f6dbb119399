/**
 * Lemma 2: the outcomes of a step depend only on its message and on the places that it has read. This file turns the
 * engine's evaluations into such outcomes, and refuses a step that involves two ids or spends more than 1.
 */
import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../../engine/evaluation/instances.ts";
import { EMPTY_LINK } from "../../../engine/parts/part-values.ts";
import {
  type ActionEvaluation,
  type CompiledOutcome,
  writesOf,
} from "../../../engine/transitions/action-evaluations.ts";
import { RuleError } from "../../../spec/errors.ts";
import { SENDING } from "../../../spec/state/state-variable.ts";
import { addTo } from "../../../util/maps.ts";
import { ABSENT, PairMap } from "../../tables.ts";
import { Unfit } from "../obstacles.ts";
import type { Subject } from "../subject.ts";
import { type Call, type CallResult, type Message, NO_BUDGET } from "./calls.ts";
import { Refinement } from "./fields.ts";
import { type KeyedEvaluation, KeyedReads } from "./keyed-reads.ts";
import { BUDGETS, type Layout, type Place } from "./layout.ts";
import type { Node } from "./nodes.ts";
import { type Effect, NO_EFFECT, Outcomes, type Values } from "./outcomes.ts";
import { placesOfRead } from "./reads.ts";
import { Branch, type Evaluation, type ValueAt } from "./tree.ts";
import { Updates } from "./updates.ts";

/** One evaluation of an action, while its outcomes are translated. */
interface Acting {
  readonly instance: Instance;
  readonly node: Node;
  readonly state: Int32Array;
  readonly reads: Values;
}

export class Steps {
  /** By node: the calls that receive no message. */
  readonly spontaneous: Call[][];
  /** All messages and updates so far, by id. */
  readonly messages: Message[] = [];
  readonly #subject: Subject;
  readonly #layout: Layout;
  readonly #outcomes = new Outcomes();
  readonly #updates: Updates;
  readonly #messageIds = new PairMap();

  constructor(subject: Subject, layout: Layout) {
    this.#subject = subject;
    this.#layout = layout;
    this.#updates = new Updates(subject, layout, this.#outcomes, this.messages);
    this.spontaneous = layout.nodes.all.map(() => []);
    for (const instance of subject.engine.transitions.instances) {
      if (instance.slot >= 0 || instance.action.transport !== null) continue;
      const node = subject.actors[instance.ordinal];
      this.spontaneous[node.index].push(this.#callOf(instance, null));
    }
  }

  /** `part` is the engine's id of a message on the link in this slot. */
  messageOn(link: number, part: number): Message {
    const known = this.#messageIds.get(link, part);
    if (known !== ABSENT) return this.messages[known];
    const { model, parts, transitions } = this.#subject.engine;
    const receiver = model.variables[parts.kindAt[link]].ownerIds(link)[1];
    const id = this.#messageIds.set(link, part, this.messages.length);
    const message: Message = { id, node: this.#layout.nodes.named(receiver)!.index, link, part, calls: [] };
    this.messages.push(message);
    for (const instance of transitions.receiversOf(link, part))
      message.calls.push(this.#callOf(instance, message));
    return message;
  }

  #callOf(instance: Instance, message: Message | null): Call {
    return {
      node: this.#subject.actors[instance.ordinal].index,
      action: instance.action.ordinal,
      message,
      root: new Branch(),
      evaluate: (valueAt) => this.#evaluate(instance, message, valueAt),
    };
  }

  #evaluate(instance: Instance, message: Message | null, valueAt: ValueAt): Evaluation<CallResult> {
    const node = this.#subject.actors[instance.ordinal];
    const state = this.#stateFor(node, message, valueAt);
    const { made, further } = this.#subject.evaluator.act(instance, message?.part ?? -1, state);
    const own = made.reads.flatMap((read) => placesOfRead(this.#layout, read));
    const ofAudit = further.flatMap((read) => placesOfRead(this.#layout, read));
    for (const place of [...own, ...ofAudit]) this.#expectReadable(place, instance, node);
    // The class of a spend says whether the step has read its budget, so that must not depend on the names of ids.
    if (ofAudit.some((place) => place.node === BUDGETS))
      throw new Unfit(`${instance.action.name} reads a budget only for some order of the ids`);
    const keyed = this.#byKey(instance, message, state, made);
    // If the order of ids may matter, the audit must see every value that a renaming would read, so all keys count.
    const places = [...(keyed?.reads ?? own), ...(made.readsOrder ? [...own, ...ofAudit] : [])];
    const reads = new Map(places.map((place) => [place, valueAt(place)]));
    const acting = { instance, node, state, reads };
    const effects = made.outcomes.map((outcome, at) =>
      this.#effectOf(acting, outcome, keyed?.kept[at] ?? []),
    );
    if (made.error !== null) effects.push({ ...NO_EFFECT, threw: true });
    const outcomes = effects.map((effect) => this.#outcomes.of(node.index, reads, effect));
    return { reads: places, leaf: { outcomes, boundsHit: made.boundsHit } };
  }

  /** Returns a state in which the node, the cells and the budgets have these values, and the message is in flight. */
  #stateFor(node: Node, message: Message | null, valueAt: ValueAt): Int32Array {
    const layout = this.#layout;
    const { operations } = layout.engine.parts;
    const state = this.#subject.blankState.slice();
    for (const one of new Set([node, layout.nodes.cells]))
      layout.writeRow(state, one, layout.places[one.index].map(valueAt));
    layout.writeAmounts(state, valueAt);
    if (message === null) return state;
    const send = operations.intern(message.link, "send", this.#valueOf(message));
    state[message.link] = operations.apply(send, EMPTY_LINK);
    return state;
  }

  #valueOf({ link, part }: Message): unknown {
    const { parts } = this.#layout.engine;
    return parts.message(parts.kindAt[link], part);
  }

  #expectReadable(place: Place, { action }: Instance, node: Node): void {
    if (place.node === BUDGETS) return this.#subject.expectExactBudget(place.offset);
    if (place.node !== node.index && place.node !== this.#layout.nodes.cells.index)
      throw new Unfit(`${action.name} involves more than one node`);
  }

  /** Returns null if the evaluation has read no keyed field. */
  #byKey(
    instance: Instance,
    message: Message | null,
    state: Int32Array,
    made: ActionEvaluation,
  ): KeyedEvaluation | null {
    const layout = this.#layout;
    const stored = made.reads
      .flatMap(({ slot, field }) => layout.storedAt(slot)?.filter((one) => one.field.name === field) ?? [])
      .find(({ isKeyed }) => isKeyed);
    if (stored === undefined) return null;
    const keyed = this.#subject.evaluator.during(() => {
      try {
        return new KeyedReads(layout, state).evaluate(instance, message && this.#valueOf(message));
      } catch (error) {
        if (!(error instanceof RuleError)) throw error;
        dismissSpecError();
        return null;
      }
    });
    if (keyed?.kept.length === made.outcomes.length && keyed.threw === (made.error !== null)) return keyed;
    throw new Refinement(stored.field, "weak");
  }

  #effectOf(acting: Acting, outcome: CompiledOutcome, kept: readonly Place[]): Effect {
    const { instance, node, reads } = acting;
    const { operations } = this.#layout.engine.parts;
    const writes = new Map<Place, number>();
    const sends: Message[] = [];
    const appends = new Map<Node, number[]>();
    let budget = NO_BUDGET;
    for (const { slot, code } of writesOf(outcome)) {
      const owner = this.#layout.nodes.at(slot);
      if (owner?.role === "history") addTo(appends, owner, code);
      else if (owner !== undefined) this.#write(acting, { slot, code }, writes);
      else {
        // Lemma 1: the other operations on a link only remove messages.
        const { code: name, operand } = operations.operationOf(code);
        if (SENDING.has(name)) sends.push(this.messageOn(slot, operand));
        if (name !== "spend" || operand === 0) continue;
        if (operand !== 1 || budget !== NO_BUDGET)
          throw new Unfit(`${instance.action.name} spends more than 1 in one step`);
        budget = this.#layout.budgetAt(slot)!.offset;
      }
    }
    this.#keep(acting, kept, writes);
    const exempt = this.#subject.exemptions[instance.action.ordinal];
    const own = new Map([...writes].filter(([place]) => place.node === node.index));
    const shared = new Map([...writes].filter(([place]) => place.node !== node.index));
    const updates = [
      ...this.#updates.ofCells(reads, shared, exempt),
      ...[...appends].map(([history, codes]) => this.#updates.ofHistory(history, codes, exempt)),
    ];
    return {
      isUpdate: false,
      threw: false,
      wrote: outcome.wrote,
      writes: own,
      sends,
      updates,
      budget,
      exempt,
    };
  }

  /** Adds the places that an assignment writes, with their new values. */
  #write(
    { instance, node, state }: Acting,
    { slot, code }: { slot: number; code: number },
    writes: Map<Place, number>,
  ): void {
    const layout = this.#layout;
    const { parts } = layout.engine;
    const owner = layout.nodes.at(slot);
    if (owner !== node && owner !== layout.nodes.cells)
      throw new Unfit(`${instance.action.name} involves more than one node`);
    const assign = (places: readonly Place[], values: readonly number[]): void => {
      for (const [at, place] of places.entries()) writes.set(place, values[at]);
    };
    const all = layout.storedAt(slot)!;
    if (code < 0) {
      for (const stored of all) assign(stored.places, layout.valuesIn(-1 - code, stored));
      return;
    }
    const { code: name, operand } = parts.operations.operationOf(code);
    if (name !== "change") throw new Unfit(`${instance.action.name} applies an m.change`);
    // The variable's first values are not all records of one type, so it is one place. The action has read that place.
    if (all[0].field.name === null) return assign(all[0].places, [parts.operations.apply(code, state[slot])]);
    const pairs = parts.content(parts.kinds[parts.changesKind], operand);
    for (let at = 0; at < pairs.length; at += 2) {
      const stored = all[pairs[at] - 1];
      assign(stored.places, layout.valuesOf(stored, pairs[at + 1]));
    }
  }

  /** Removes the keys that an outcome leaves alone from its writes. */
  #keep({ node, state, reads }: Acting, kept: readonly Place[], writes: Map<Place, number>): void {
    if (kept.length === 0) return;
    const before = this.#layout.rowIn(state, node);
    for (const place of kept) {
      const field = place.field!;
      // The two evaluations disagree, so the proxy does not suit this spec.
      if (writes.get(place) !== before[place.offset]) throw new Refinement(field, "weak");
      writes.delete(place);
    }
    for (const { field } of writes.keys()) {
      const keptKeys = kept.filter((place) => place.field === field);
      // Places for single keys do not pay if a step that changes one key reads all the others.
      if (keptKeys.length > 1 && keptKeys.every((place) => reads.has(place)))
        throw new Refinement(field!, "weak");
    }
  }
}
