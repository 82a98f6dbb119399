/** Evaluates actions on boxes. A call is an action instance with a message; its outcomes become mappings of sets. */

import { groups } from "../../base/maps.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import type { StepLabel } from "../../engine/evaluation/step-label.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { BoxSpace } from "./box-space.ts";
import type { BoxTree, LeafEvaluation } from "./box-trees.ts";
import type { LocalWrite } from "./changes.ts";
import { CENTRE, type ComponentSlot } from "./components.ts";
import { type EvaluatedRow, evaluatedRow } from "./evaluated-row.ts";
import type { LocalFunction, SlotView } from "./local-sets.ts";
import type { OutboxMessage } from "./outboxes.ts";
import { ABSENT, PairMap, Rows } from "./tables.ts";

export interface BoxCall {
  readonly id: number;
  readonly instance: Instance;
  /** -1 if the action receives none. */
  readonly message: number;
  readonly tree: BoxTree<CallEvaluation>;
}

export interface CallEvaluation {
  readonly outcomes: readonly CallOutcome[];
  readonly threw: boolean;
}

export interface CallOutcome {
  readonly effect: CallEffect;
  /** Whether the step is local, provided that the message was in the inbox. */
  readonly isLocal: boolean;
}

/** The writes of an outcome. Outcomes of one action that make the same writes share it, unless they have labels. */
export interface CallEffect {
  readonly id: number;
  readonly action: number;
  readonly label: StepLabel | null;
  /** See `CompiledOutcome.steps`. */
  readonly steps: Int32Array;
  /** The writes to budgets. They decide first whether the step is possible. */
  readonly spends: readonly LocalWrite[];
  /** The outboxes that must be flushed before `changes` apply. */
  readonly flushed: readonly ComponentSlot[];
  /** One mapping for each component that a global step changes. Those that may refuse the step come first. */
  readonly changes: readonly LocalFunction[];
  /**
   * The mapping of a local step, which sends into outboxes; null if the writes do not allow one. If an action writes
   * nothing, the mapping names the centre, and fits any node.
   */
  readonly localChange: LocalFunction | null;
}

/** A write of an action to a slot. `isTaking`: it removes the delivered message, which is in the inbox. */
interface SlotWrite {
  readonly slot: number;
  readonly code: number;
  readonly isTaking: boolean;
}

/** Lets the rounds watch the evaluations of actions. */
export interface BoxCallWatcher {
  /** Replaces `evaluatedRow`. */
  evaluate(call: BoxCall, state: Int32Array): EvaluatedRow;
  /** Gets each new evaluation, with all reads on the path to it. */
  admit(call: BoxCall, effects: readonly CallEffect[], reads: readonly SlotView[]): void;
}

export class BoxCalls {
  readonly all: BoxCall[] = [];
  /** The calls that receive no message. */
  readonly spontaneous: readonly BoxCall[];
  readonly #engine: Engine;
  readonly #space: BoxSpace;
  readonly #watcher: BoxCallWatcher | null;
  readonly #callIds = new PairMap();
  /** By slot and content of its inbox: an index of `#deliveries`. */
  readonly #deliveryIds = new PairMap();
  readonly #deliveries: (readonly BoxCall[])[] = [];
  readonly #ofPending: (readonly BoxCall[])[] = [];
  readonly #effectKeys = new Rows();
  readonly #effects: CallEffect[] = [];
  #effectCount = 0;

  constructor(space: BoxSpace, watcher: BoxCallWatcher | null) {
    this.#watcher = watcher;
    this.#engine = space.engine;
    this.#space = space;
    const { instances } = space.engine.transitions;
    this.spontaneous = instances.filter(({ slot }) => slot < 0).map((instance) => this.#call(instance, -1));
  }

  /** Returns the calls that receive from an inbox with this content. */
  deliveries(slot: number, part: number): readonly BoxCall[] {
    const known = this.#deliveryIds.get(slot, part);
    if (known !== ABSENT) return this.#deliveries[known];
    const { transitions, model } = this.#engine;
    const state = new Int32Array(model.slotCount);
    state[slot] = part;
    const calls = transitions.instances
      .filter((instance) => instance.slot === slot)
      .flatMap((instance) =>
        transitions.messagesFor(instance, state).map((one) => this.#call(instance, one)),
      );
    this.#deliveryIds.set(slot, part, this.#deliveries.push(calls) - 1);
    return calls;
  }

  /** Returns the calls that receive a message from an outbox. */
  receiving({ id, slot, message }: OutboxMessage): readonly BoxCall[] {
    const { changes, outboxes } = this.#space;
    this.#ofPending[id] ??= this.deliveries(
      slot,
      changes.operate(outboxes.sending(slot, message), slot, EMPTY_LINK),
    );
    return this.#ofPending[id];
  }

  #call(instance: Instance, message: number): BoxCall {
    const known = this.#callIds.get(instance.ordinal, message);
    if (known !== ABSENT) return this.all[known];
    const id = this.#callIds.set(instance.ordinal, message, this.all.length);
    const call: BoxCall = {
      id,
      instance,
      message,
      tree: this.#space.trees.tree((state) => this.#evaluate(call, state)),
    };
    this.all.push(call);
    return call;
  }

  #evaluate(call: BoxCall, state: Int32Array): LeafEvaluation<CallEvaluation> {
    const { instance, message } = call;
    const { transitions } = this.#engine;
    const { reads, writes, threw } =
      this.#watcher?.evaluate(call, state) ?? evaluatedRow(this.#space, instance, message, state);
    // A row has no labels.
    const isSeen = instance.action.seenArguments !== undefined && writes.length > 0;
    const effects = isSeen
      ? transitions
          .observe(instance, message, state)
          .outcomes.map(({ steps, label }) => this.#effect(call, steps, label))
      : writes.map((steps) => this.#sharedEffect(call, steps));
    return { reads, leaf: (path) => ({ outcomes: this.#outcomes(call, effects, path), threw }) };
  }

  #outcomes(call: BoxCall, effects: readonly CallEffect[], reads: readonly SlotView[]): CallOutcome[] {
    this.#watcher?.admit(call, effects, reads);
    return effects.map((effect) => ({ effect, isLocal: this.#isLocal(effect, reads) }));
  }

  #isLocal({ localChange }: CallEffect, reads: readonly SlotView[]): boolean {
    if (localChange === null) return false;
    const used = [localChange.component, ...reads.map(({ cell }) => cell.component)];
    const node = used.find((component) => component !== CENTRE);
    return node !== undefined && this.#space.locality.admits(node, reads);
  }

  #sharedEffect(call: BoxCall, steps: Int32Array): CallEffect {
    const key = this.#effectKeys.intern([call.id, ...steps]);
    this.#effects[key] ??= this.#effect(call, steps, null);
    return this.#effects[key];
  }

  #effect(call: BoxCall, steps: Int32Array, label: StepLabel | null): CallEffect {
    const { transitions, parts } = this.#engine;
    const { action } = call.instance;
    const all = this.#writesOf(call, steps);
    const { writes, flushed } = this.#globalWrites(all);
    const isSpend = ({ cell }: LocalWrite): boolean => transitions.isBudget[cell.slot] === 1;
    const mayRefuse = (group: readonly LocalWrite[]): number =>
      Number(group.some(({ code }) => code >= 0 && parts.operations.mayRefuse(code)));
    const changes = groups(writes, ({ cell }) => cell.component)
      .sort((a, b) => mayRefuse(b) - mayRefuse(a))
      .map((group) => this.#space.changes.of(group, action.name));
    return {
      id: this.#effectCount++,
      action: action.ordinal,
      label,
      steps,
      spends: writes.filter(isSpend),
      flushed,
      changes,
      localChange: this.#localChange(call, all),
    };
  }

  #writesOf({ instance, message }: BoxCall, steps: Int32Array): SlotWrite[] {
    const { operations } = this.#engine.parts;
    const writes: SlotWrite[] = [];
    for (let at = 0; at < steps.length; at += 2) {
      const [slot, code] = [steps[at], steps[at + 1]];
      const isFirstOnLink = slot === instance.slot && writes.every((earlier) => earlier.slot !== slot);
      writes.push({
        slot,
        code,
        isTaking: isFirstOnLink && code >= 0 && operations.messageTaken(code) === message,
      });
    }
    return writes;
  }

  /** A global step writes to inboxes. If the content of an outbox could matter to a write, that outbox is flushed. */
  #globalWrites(all: readonly SlotWrite[]): { writes: LocalWrite[]; flushed: ComponentSlot[] } {
    const { cellAt, outboxAt } = this.#space.sets.components;
    const writes: LocalWrite[] = [];
    const flushed = new Set<ComponentSlot>();
    const cleared = new Set<ComponentSlot>();
    for (const { slot, code, isTaking } of all) {
      writes.push({ cell: cellAt[slot], code });
      const outbox = outboxAt[slot];
      if (outbox === null || isTaking || cleared.has(outbox)) continue;
      if (this.#does(code, "clear")) {
        cleared.add(outbox);
        writes.push({ cell: outbox, code });
      } else if (outbox.variable.role === "channel" || !this.#does(code, "send")) flushed.add(outbox);
    }
    return { writes, flushed: [...flushed] };
  }

  #localChange({ instance }: BoxCall, all: readonly SlotWrite[]): LocalFunction | null {
    if (instance.slot < 0 && !this.#suitsLocalAction(all)) return null;
    // Without a budget, a duplicate could be local. But a closure would then have every subset of an inbox duplicated.
    if (instance.action.transport?.does === "duplication") return null;
    const { sets, locality, changes } = this.#space;
    const { cellAt, outboxAt } = sets.components;
    const first = instance.slot < 0 ? all.at(0) : instance;
    const component = first === undefined ? CENTRE : cellAt[first.slot].component;
    const writes: LocalWrite[] = [];
    for (const { slot, code, isTaking } of all) {
      const outbox = isTaking ? null : outboxAt[slot];
      if (outbox !== null && !this.#does(code, "send")) return null;
      writes.push({ cell: outbox ?? cellAt[slot], code });
    }
    if (!writes.every((write) => locality.mayWrite(component, write))) return null;
    return writes.length === 0
      ? sets.mapping(component, (local) => local)
      : changes.of(writes, instance.action.name);
  }

  /** A send would be sound too, but slower: the message would wait in an outbox, so its delivery could not be local. */
  #suitsLocalAction(writes: readonly SlotWrite[]): boolean {
    const { sets, locality } = this.#space;
    const cells = writes.map(({ slot }) => sets.components.cellAt[slot]);
    return (
      locality.admitsActions &&
      cells.every(({ component, variable }) => component !== CENTRE && variable.network === null)
    );
  }

  #does(code: number, operation: "send" | "clear"): boolean {
    return code >= 0 && this.#engine.parts.operations.operationOf(code).code === operation;
  }
}
