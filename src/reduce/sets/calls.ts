/** Evaluates actions on boxes. A call is an action instance with a message; its outcomes become mappings of sets. */

import { groups } from "../../base/maps.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import type { StepLabel } from "../../engine/evaluation/step-label.ts";
import { EMPTY_LINK } from "../../engine/parts/part-values.ts";
import type { BoxSpace } from "./box-space.ts";
import type { LeafEvaluation, Tree } from "./box-trees.ts";
import type { Write } from "./changes.ts";
import { CENTRE, type Cell } from "./components.ts";
import { type EvaluatedRow, evaluatedRow } from "./evaluated-row.ts";
import type { Mapping, View } from "./local-sets.ts";
import type { Pending } from "./outboxes.ts";
import { ABSENT, PairMap, Rows } from "./tables.ts";

export interface Call {
  readonly id: number;
  readonly instance: Instance;
  /** -1 if the action receives none. */
  readonly message: number;
  readonly tree: Tree<Evaluation>;
}

export interface Evaluation {
  readonly outcomes: readonly Outcome[];
  readonly threw: boolean;
}

export interface Outcome {
  readonly effect: Effect;
  /** Whether the step is local, provided that the message was in the inbox. */
  readonly isLocal: boolean;
}

/** The writes of an outcome. Outcomes of one action that make the same writes share it, unless they have labels. */
export interface Effect {
  readonly id: number;
  readonly action: number;
  readonly label: StepLabel | null;
  /** See `CompiledOutcome.steps`. */
  readonly steps: Int32Array;
  /** The writes to budgets. They decide first whether the step is possible. */
  readonly spends: readonly Write[];
  /** The outboxes that must be flushed before `changes` apply. */
  readonly flushed: readonly Cell[];
  /** One mapping for each component that a global step changes. Those that may refuse the step come first. */
  readonly changes: readonly Mapping[];
  /**
   * The mapping of a local step, which sends into outboxes; null if the writes do not allow one. If an action writes
   * nothing, the mapping names the centre, and fits any node.
   */
  readonly localChange: Mapping | null;
}

/** A write of an action to a slot. `isTaking`: it removes the delivered message, which is in the inbox. */
interface SlotWrite {
  readonly slot: number;
  readonly code: number;
  readonly isTaking: boolean;
}

/** Lets the rounds watch the evaluations of actions. */
export interface CallWatcher {
  /** Replaces `evaluatedRow`. */
  evaluate(call: Call, state: Int32Array): EvaluatedRow;
  /** Gets each new evaluation, with all reads on the path to it. */
  admit(call: Call, effects: readonly Effect[], reads: readonly View[]): void;
}

export class Calls {
  readonly all: Call[] = [];
  /** The calls that receive no message. */
  readonly spontaneous: readonly Call[];
  readonly #engine: Engine;
  readonly #space: BoxSpace;
  readonly #watcher: CallWatcher | null;
  readonly #callIds = new PairMap();
  /** By slot and content of its inbox: an index of `#deliveries`. */
  readonly #deliveryIds = new PairMap();
  readonly #deliveries: (readonly Call[])[] = [];
  readonly #ofPending: (readonly Call[])[] = [];
  readonly #effectKeys = new Rows();
  readonly #effects: Effect[] = [];
  #effectCount = 0;

  constructor(space: BoxSpace, watcher: CallWatcher | null) {
    this.#watcher = watcher;
    this.#engine = space.engine;
    this.#space = space;
    const { instances } = space.engine.transitions;
    this.spontaneous = instances.filter(({ slot }) => slot < 0).map((instance) => this.#call(instance, -1));
  }

  /** Returns the calls that receive from an inbox with this content. */
  deliveries(slot: number, part: number): readonly Call[] {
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
  receiving({ id, slot, message }: Pending): readonly Call[] {
    const { changes, outboxes } = this.#space;
    this.#ofPending[id] ??= this.deliveries(
      slot,
      changes.operate(outboxes.sending(slot, message), slot, EMPTY_LINK),
    );
    return this.#ofPending[id];
  }

  #call(instance: Instance, message: number): Call {
    const known = this.#callIds.get(instance.ordinal, message);
    if (known !== ABSENT) return this.all[known];
    const id = this.#callIds.set(instance.ordinal, message, this.all.length);
    const call: Call = {
      id,
      instance,
      message,
      tree: this.#space.trees.tree((state) => this.#evaluate(call, state)),
    };
    this.all.push(call);
    return call;
  }

  #evaluate(call: Call, state: Int32Array): LeafEvaluation<Evaluation> {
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

  #outcomes(call: Call, effects: readonly Effect[], reads: readonly View[]): Outcome[] {
    this.#watcher?.admit(call, effects, reads);
    return effects.map((effect) => ({ effect, isLocal: this.#isLocal(effect, reads) }));
  }

  #isLocal({ localChange }: Effect, reads: readonly View[]): boolean {
    if (localChange === null) return false;
    const used = [localChange.component, ...reads.map(({ cell }) => cell.component)];
    const node = used.find((component) => component !== CENTRE);
    return node !== undefined && this.#space.locality.admits(node, reads);
  }

  #sharedEffect(call: Call, steps: Int32Array): Effect {
    const key = this.#effectKeys.intern([call.id, ...steps]);
    this.#effects[key] ??= this.#effect(call, steps, null);
    return this.#effects[key];
  }

  #effect(call: Call, steps: Int32Array, label: StepLabel | null): Effect {
    const { transitions, parts } = this.#engine;
    const { action } = call.instance;
    const all = this.#writesOf(call, steps);
    const { writes, flushed } = this.#globalWrites(all);
    const isSpend = ({ cell }: Write): boolean => transitions.isBudget[cell.slot] === 1;
    const mayRefuse = (group: readonly Write[]): number =>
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

  #writesOf({ instance, message }: Call, steps: Int32Array): SlotWrite[] {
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
  #globalWrites(all: readonly SlotWrite[]): { writes: Write[]; flushed: Cell[] } {
    const { cellAt, outboxAt } = this.#space.sets.components;
    const writes: Write[] = [];
    const flushed = new Set<Cell>();
    const cleared = new Set<Cell>();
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

  #localChange({ instance }: Call, all: readonly SlotWrite[]): Mapping | null {
    if (instance.slot < 0 && !this.#suitsLocalAction(all)) return null;
    // Without a budget, a duplicate could be local. But a closure would then have every subset of an inbox duplicated.
    if (instance.action.transport?.does === "duplication") return null;
    const { sets, locality, changes } = this.#space;
    const { cellAt, outboxAt } = sets.components;
    const first = instance.slot < 0 ? all.at(0) : instance;
    const component = first === undefined ? CENTRE : cellAt[first.slot].component;
    const writes: Write[] = [];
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
