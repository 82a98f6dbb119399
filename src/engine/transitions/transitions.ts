/**
 * Remembered transitions: what every action does, as tables of integers.
 *
 * Three layers, each a memory of the one below, all exact:
 * - runs of spec functions, one decision tree for each static instance (and message), shared (run-tree.ts);
 * - operations on parts: (operation, part) -> part, shared;
 * - entries, shared: for a group of instances that read the same parts, the whole list of their effects
 *   under the ids of those parts. The search makes one look-up per group and state.
 *
 * Which instances form a group, and what its key holds, is decided in action-groups.ts. When an instance turns out to read
 * more than the key has, groups are formed anew at a barrier, and those that change lose their entries. An entry made before is still right
 * (its runs read no more than its key holds); a run that reads more is used once and not remembered until then.
 *
 * A key of whole parts gives the fastest effects: bits to flip. Where it has only the fields that are read, an effect on
 * a part is an operation, remembered for each part alone.
 */

import type { Model } from "../../spec/model/model.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { EVALUATION, type EvaluationTree } from "../evaluation/evaluation-tree.ts";
import type { Instance } from "../evaluation/instances.ts";
import { RefusedActions } from "../evaluation/refused-actions.ts";
import type { IgnoredMessages } from "../ignore/ignored.ts";
import { bitsAt, bitsCount, type Layout, layoutFor, placesOf, placesWords } from "../layout.ts";
import { ASSIGN, NOT_POSSIBLE } from "../parts/operations.ts";
import type { PartStore } from "../parts/part-store.ts";
import type { Checks } from "../properties/checks.ts";
import { Memo } from "../store/memo.ts";
import { CONTROL, headerOf, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { ActionEvaluations } from "./action-evaluations.ts";
import { type ActionGroup, ActionGroups } from "./action-groups.ts";
import {
  DROP_IGNORED,
  EFFECT_CHANGES,
  EFFECT_CHECKS,
  EFFECT_COUNTS,
  ENTRY_BOUNDS_HIT,
  ENTRY_DISABLED_BY,
  ENTRY_EFFECTS,
  ENTRY_KEY,
  ERROR_FLAG,
  FAULT_FLAG,
  ONE_BUDGET_FLAG,
  OPERATION_CHECKS,
  OPERATION_DELTAS,
  OPERATION_RESULT,
  REFUSED_FLAG,
} from "./entry-layout.ts";
import { EntryTable, NO_ROOM } from "./entry-table.ts";
import { Replay } from "./replay.ts";

/** In place of the only location that was read. */
const SEVERAL_READ = -1;
const NOTHING_READ = -2;

export class Transitions extends ActionEvaluations {
  readonly entries: EntryTable;
  readonly replay: Replay;
  readonly operations: Memo;
  readonly effects: Int32Array;
  layout: Layout;
  /** See layout.ts. */
  readonly bits: Int32Array;
  /** 1 for the numbers of bits that are needed at all. */
  readonly bitsUsed: Int32Array;
  /** The layout as words, for a thread without the model; see placesOf. */
  readonly places: Int32Array;
  /** Set when a part's id did not fit the layout: the caller asks for a barrier and starts the state again. */
  overflow = false;
  /** Given every event that is appended to a history, and the history that it gives, for the audit. */
  onAppend: ((operation: number, slot: number, part: number, result: number) => void) | null = null;
  /** Called when a part is changed by an effect, or by an operation (then without the action), for the audit. */
  onChange:
    | ((slot: number, before: number, after: number, ids: Int32Array, action: string | null) => void)
    | null = null;
  /** A state in which operations are applied. */
  #lastIds: Int32Array = new Int32Array(0);
  readonly #checks: Checks;
  readonly #ignored: IgnoredMessages;
  readonly #slotCount: number;
  readonly #nameCount: number;
  readonly #bitsAt: number;
  readonly #placesAt: number;
  #groupVersion = -1;
  #layoutVersion = -1;
  #indexMask = 0;
  #words: number[] = [];
  /** Whether the entry under construction depends on more than its key holds. */
  #incomplete = false;
  /** The only location that the runs of the entry under construction have read of, or one of the constants. */
  #onlyRead = NOTHING_READ;
  // The effect under construction: changed locations with their new parts.
  #changed: number[] = [];
  readonly #after: Int32Array;
  readonly #operationValues: Int32Array;

  /** Words of the shared tables: bits of kinds, the notes of the groups and of actions that are refused, and the layout. */
  static tableWords(model: Model): number {
    return (
      2 * bitsCount(model) +
      ActionGroups.tableWords(model) +
      RefusedActions.tableWords(model) +
      placesWords(model.slotCount)
    );
  }

  constructor(
    model: Model,
    parts: PartStore,
    checks: Checks,
    ignored: IgnoredMessages,
    trees: EvaluationTree,
    memory: SharedMemory,
    tablesAt: number,
    worker: number,
    workers: number,
  ) {
    const count = bitsCount(model);
    super(model, parts, trees, memory, tablesAt + 2 * count);
    this.entries = new EntryTable(memory, worker, workers);
    this.replay = new Replay(this, ignored);
    this.#checks = checks;
    this.#ignored = ignored;
    this.effects = memory.effects;
    this.#slotCount = model.slotCount;
    this.#nameCount = parts.names.nameCount;
    this.#bitsAt = tablesAt;
    this.#after = new Int32Array(model.slotCount);
    this.#operationValues = new Int32Array(OPERATION_DELTAS + this.#nameCount);
    this.operations = new Memo(
      memory.operations,
      2 + OPERATION_DELTAS + this.#nameCount,
      headerOf(memory, "operations"),
    );
    this.#placesAt = tablesAt + Transitions.tableWords(model) - placesWords(model.slotCount);
    this.bits = memory.tables.subarray(tablesAt, tablesAt + count);
    this.bitsUsed = memory.tables.subarray(tablesAt + count, tablesAt + 2 * count);
    this.places = memory.tables.subarray(this.#placesAt, this.#placesAt + placesWords(model.slotCount));
    this.layout = layoutFor(model, this.bits);
  }

  /** Returns the words that a process needs to resume the search. */
  get persisted(): NamedWords[] {
    const count = bitsCount(this.model);
    return [
      { name: "bits of ids", at: this.#bitsAt, length: count },
      { name: "bits are needed", at: this.#bitsAt + count, length: count },
      { name: "layout of states", at: this.#placesAt, length: this.places.length },
      ...this.groups.persisted,
      ...this.refused.persisted,
    ];
  }

  /** The id of the part at a location does not fit the layout: all workers must have another. */
  noteOverflow(slot: number): void {
    const variable = this.model.variables[this.parts.kindAt[slot]];
    this.bitsUsed[bitsAt(variable, slot)] = 1;
    this.memory.control[CONTROL.layoutOverflow] = 1;
  }

  resetOperations(): void {
    // A fifth of the slots is left for all workers that remember something at the same moment.
    this.operations.reset(2 ** 13);
  }

  /** After a barrier. */
  refresh(): void {
    const { control } = this.memory;
    this.#indexMask = this.entries.slots - 1;
    this.operations.refresh();
    this.entries.refresh();
    this.overflow = false;
    if (
      this.#layoutVersion !== control[CONTROL.layoutVersion] ||
      this.#groupVersion !== control[CONTROL.groupVersion]
    ) {
      this.#layoutVersion = control[CONTROL.layoutVersion];
      this.#groupVersion = control[CONTROL.groupVersion];
      this.layout = layoutFor(this.model, this.bits);
      // Every worker writes the same words here.
      this.places.set(placesOf(this.layout));
      this.groups.form();
    }
  }

  /** Whether the workers should meet: to make room, or for other groups or another layout. */
  get needsResizing(): boolean {
    const { control } = this.memory;
    return (
      this.entries.needsResizing ||
      this.operations.needsResizing ||
      this.trees.needsResizing ||
      control[CONTROL.groupsGrew] === 1 ||
      control[CONTROL.layoutOverflow] === 1
    );
  }

  /** Serial: makes room for more entries, or forgets them all. */
  makeRoom(): void {
    if (this.operations.needsResizing) this.operations.makeRoom();
    this.entries.makeRoom(this.groups.all);
  }

  /** Serial: forms groups anew if that is due. A group that stays the same keeps its entries. */
  regroup(): void {
    if (this.memory.control[CONTROL.groupsGrew] === 0) return;
    this.refresh();
    const before = this.groups.all;
    this.groups.publish();
    this.refresh();
    this.entries.reindex(this.groups.sameAs(before));
  }

  /** The entry under construction depends on what its key does not hold. That has been noted: keys will, after a barrier. */
  #noteIncomplete(): void {
    this.#incomplete = true;
    this.memory.control[CONTROL.groupsGrew] = 1;
  }

  /** Returns word `n` of a group's key for a state whose parts are `ids`. */
  #keyAt({ key, projections }: ActionGroup, n: number, ids: Int32Array): number {
    const at = key[n];
    if (at >= this.#slotCount) return this.idAt(at, ids);
    const projection = projections[n]!;
    return projection === null ? ids[at] : projection.of(ids[at]);
  }

  /** The slots of the index of entries, less one. */
  get entryMask(): number {
    return this.#indexMask;
  }

  /** Has the group of an empty entry passed over wherever that part stands which alone makes it empty, if one does. */
  noteEmpty(group: ActionGroup, entry: number, ids: Int32Array): void {
    const by = this.effects[entry + ENTRY_DISABLED_BY];
    if (by > 0) this.groups.disabled.note(by - 1, ids[by - 1], group.ordinal);
    else if (by < 0) this.groups.disabled.noteAlways(group.ordinal);
  }

  /**
   * Position of the entry of a group for a state whose parts are `ids`, with their hash; check `overflow`
   * after it.
   */
  entryFor(group: ActionGroup, ids: Int32Array, hash: number): number {
    const { effects } = this;
    const { effectIndex } = this.memory;
    const count = group.key.length;
    group.lookups++;
    if (!group.direct) {
      for (let at = hash & this.#indexMask; ; at = (at + 1) & this.#indexMask) {
        // Pairs with the compareExchange in #remember: the entry has been written.
        const entry = Atomics.load(effectIndex, at);
        if (entry === 0) break;
        if (effects[entry] !== group.ordinal) continue;
        let n = 0;
        while (n < count && effects[entry + ENTRY_KEY + n] === this.#keyAt(group, n, ids)) n++;
        if (n === count) return entry;
      }
    }
    this.groups.noteMiss(group);
    return this.#compute(group, ids, hash);
  }

  #compute(group: ActionGroup, ids: Int32Array, hash: number): number {
    this.#lastIds = ids;
    const words = [group.ordinal, 0, 0, 0];
    this.#words = words;
    for (let n = 0; n < group.key.length; n++) words.push(this.#keyAt(group, n, ids));
    this.#incomplete = false;
    this.#onlyRead = NOTHING_READ;
    for (const instance of group.instances) {
      if (instance.slot >= 0) this.#noteOnlyRead(instance.slot);
      const queue = this.#queueOf(instance);
      if (queue >= 0 && !this.groups.isKnown(group, queue)) {
        this.groups.noteReads(instance, [queue]);
        this.#noteIncomplete();
      }
      for (const message of this.messagesFor(instance, ids))
        this.#addEvaluation(group, instance, this.evaluate(instance, message, ids), ids);
    }
    if (words[ENTRY_EFFECTS] === 0 && words[ENTRY_BOUNDS_HIT] === 0)
      words[ENTRY_DISABLED_BY] = this.#onlyRead + 1;
    if (this.overflow) return 0;
    const isCacheable =
      !this.#incomplete && !group.direct && this.#groupVersion === this.memory.control[CONTROL.groupVersion];
    const entry = this.entries.add(words, hash, this.#indexMask, isCacheable);
    // The next barrier empties the table, and then the state is expanded again.
    this.overflow = entry === NO_ROOM;
    return this.overflow ? 0 : entry;
  }

  #noteOnlyRead(slot: number): void {
    if (this.#onlyRead === NOTHING_READ) this.#onlyRead = slot;
    else if (this.#onlyRead !== slot) this.#onlyRead = SEVERAL_READ;
  }

  /** Appends the effects of a run, whose record was found or made last, to the entry under construction. */
  #addEvaluation(group: ActionGroup, instance: Instance, evaluation: number, ids: Int32Array): void {
    const words = this.#words;
    const { rows } = this.trees;
    let at = evaluation + EVALUATION.reads;
    const readsEnd = at + rows[evaluation + EVALUATION.readCount];
    // Whether an outcome is possible depends on what it changes, too.
    if (rows[evaluation + EVALUATION.outcomes] !== 0) this.#onlyRead = SEVERAL_READ;
    for (let read = at; read < readsEnd && this.#onlyRead !== SEVERAL_READ; read++)
      this.#noteOnlyRead((rows[read] & (BEYOND - 1)) % this.#slotCount);
    if (rows[evaluation + EVALUATION.knownAt] !== this.#groupVersion + 1) {
      while (at < readsEnd && this.groups.isKnown(group, rows[at])) at++;
      // Every worker writes the same word here.
      if (at === readsEnd) rows[evaluation + EVALUATION.knownAt] = this.#groupVersion + 1;
      else this.#noteIncomplete();
    }
    words[ENTRY_BOUNDS_HIT] |= rows[evaluation + EVALUATION.boundsHit];
    if (rows[evaluation + EVALUATION.error] === 1) {
      this.#writeWithoutSuccessor(instance.action.ordinal | ERROR_FLAG, []);
      return;
    }
    at = readsEnd;
    for (let n = rows[evaluation + EVALUATION.outcomes]; n > 0; n--) {
      const stepsEnd = at + 2 + 2 * rows[at + 1];
      this.#addEffect(group, instance, rows, at, stepsEnd, ids);
      at = stepsEnd;
    }
  }

  /** Returns the place that a delivery reads of the network: the mailbox, or the head of the channel; -1 for other actions. */
  #queueOf(instance: Instance): number {
    const { receive } = instance.action;
    if (receive === null) return instance.slot;
    return receive.network.role === "channel" ? instance.slot + this.#slotCount : instance.slot;
  }

  /** Appends the effect of the outcome that stands in `rows` from `at` on to the entry under construction. */
  #addEffect(
    group: ActionGroup,
    instance: Instance,
    rows: Int32Array,
    at: number,
    end: number,
    ids: Int32Array,
  ): void {
    const after = this.#after;
    const changed: number[] = [];
    const budgets: number[] = [];
    const others: number[] = [];
    this.#changed = changed;
    let refused = 0;
    let possible = true;
    for (let n = at + 2; n < end; n += 2) {
      const slot = rows[n];
      const code = rows[n + 1];
      if (!group.whole.has(slot)) {
        // The part is not in the key: leave the operation for the search to apply.
        const operation = code >= 0 ? code : this.parts.internOperationWords(slot, ASSIGN, -1 - code);
        (this.isBudget[slot] === 1 ? budgets : others).push(slot, operation);
        continue;
      }
      if (!possible && this.isBudget[slot] === 0) continue;
      if (!changed.includes(slot)) {
        changed.push(slot);
        after[slot] = ids[slot];
      }
      const result = code < 0 ? -1 - code : this.#applied(code, slot, after[slot]);
      if (result >= 0) after[slot] = result;
      else if (result === NOT_POSSIBLE) possible = false;
      else refused |= this.bitOfBudget[-2 - result];
    }
    if (refused !== 0 || !possible) {
      this.#words[ENTRY_BOUNDS_HIT] |= refused;
      if (budgets.length > 0) this.#writeWithoutSuccessor(instance.action.ordinal | REFUSED_FLAG, budgets);
      return;
    }
    const flags =
      instance.action.ordinal |
      (rows[at] === 1 ? FAULT_FLAG : 0) |
      (budgets.length === 2 ? ONE_BUDGET_FLAG : 0);
    for (const pair of others) budgets.push(pair);
    const { linksAt } = this.#ignored;
    for (let n = at + 2; n < end; n += 2)
      if (linksAt[rows[n]].length > 0 && (n === at + 2 || rows[n] !== rows[n - 2]))
        budgets.push(rows[n], DROP_IGNORED);
    this.#writeEffect(instance, flags, ids, budgets);
  }

  #writeWithoutSuccessor(flags: number, pending: readonly number[]): void {
    const words = this.#words;
    words[ENTRY_EFFECTS]++;
    words.push(flags, (pending.length / 2) << 16, 0);
    for (const word of pending) words.push(word);
    for (let name = 0; name < this.#nameCount; name++) words.push(0);
  }

  /** Writes an effect: `ids` before it, #after at the locations in #changed, and what is left to apply. */
  #writeEffect(instance: Instance, flags: number, ids: Int32Array, pending: readonly number[]): void {
    const words = this.#words;
    const { layout } = this;
    const { kindAt } = this.parts;
    const after = this.#after;
    const start = words.length;
    words.push(flags, 0, 0);
    let checks = 0;
    for (const at of this.#changed) {
      const to = after[at];
      if (to === ids[at]) continue;
      if (to > layout.maskOf[at]) {
        words.length = start;
        this.overflow = true;
        this.noteOverflow(at);
        return;
      }
      checks |= this.#checks.reads.maskOfChange(kindAt[at], ids[at], to);
      this.onChange?.(at, ids[at], to, ids, instance.action.name);
      let change = start + EFFECT_CHANGES;
      while (change < words.length && words[change] !== layout.wordOf[at]) change += 2;
      if (change === words.length) words.push(layout.wordOf[at], 0);
      // The key has the whole part, so every state with this entry has the same bits here.
      words[change + 1] |= (ids[at] ^ to) << layout.shiftOf[at];
    }
    words[ENTRY_EFFECTS]++;
    words[start + EFFECT_COUNTS] =
      ((words.length - start - EFFECT_CHANGES) / 2) | ((pending.length / 2) << 16);
    words[start + EFFECT_CHECKS] = checks;
    for (const word of pending) words.push(word);
    if (this.#nameCount > 0) this.#pushDeltas(ids);
  }

  #pushDeltas(ids: Int32Array): void {
    const words = this.#words;
    const base = words.length;
    for (let name = 0; name < this.#nameCount; name++) words.push(0);
    for (const at of this.#changed) {
      if (this.#after[at] === ids[at]) continue;
      this.#addDelta(at, ids[at], this.#after[at], words, base);
    }
  }

  #addDelta(slot: number, before: number, after: number, sums: number[] | Int32Array, base: number): void {
    const { parts } = this;
    const kind = parts.kindAt[slot];
    const arena = this.memory.arena;
    const from = parts.signaturesAt(kind, before, slot);
    const to = parts.signaturesAt(kind, after, slot);
    for (let name = 0; name < this.#nameCount; name++)
      sums[base + name] = (sums[base + name] + arena[to + name] - arena[from + name]) | 0;
  }

  /** Computes and remembers what an operation makes of a part; the values as in the memo's entry. */
  operate(operation: number, slot: number, part: number): Int32Array {
    const result = this.#applied(operation, slot, part);
    if (result >= 0) this.onChange?.(slot, part, result, this.#lastIds, null);
    const values = this.#valuesOf(slot, part, result, result >= 0);
    this.operations.put(operation, part, values);
    return values;
  }

  /** Returns the part after an operation. The audit is told if a function of the spec made it. */
  #applied(operation: number, slot: number, part: number): number {
    const result = this.parts.operations.apply(operation, part);
    if (this.onAppend !== null && this.parts.operations.isRecording(operation))
      this.onAppend(operation, slot, part, result);
    return result;
  }

  /** As `operate`: what is left of a link when its receiver, whose variable has this part, ignores messages. */
  dropIgnored(link: number, part: number, receiver: number): Int32Array {
    const result = this.#ignored.without(link, part, receiver);
    const values = this.#valuesOf(link, part, result, result !== part);
    this.operations.put(this.#ignored.operationFor(link, receiver), part, values);
    return values;
  }

  #valuesOf(slot: number, part: number, result: number, isChange: boolean): Int32Array {
    const values = this.#operationValues.fill(0);
    values[OPERATION_RESULT] = result;
    if (!isChange) return values;
    values[OPERATION_CHECKS] = this.#checks.reads.maskOfChange(this.parts.kindAt[slot], part, result);
    if (this.#nameCount > 0) this.#addDelta(slot, part, result, values, OPERATION_DELTAS);
    return values;
  }
}
