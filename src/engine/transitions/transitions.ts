/**
 * Cached transitions: the effects of every action, as tables of integers. There are three shared, exact caches:
 * - evaluations of actions, in one decision tree for each instance and message (action-evaluations.ts);
 * - operations on parts: (operation, part) -> part;
 * - cached transitions ("entries"): all effects of a group of instances, keyed by the parts that the group reads. The
 *   search makes one look-up per group and state. This file compiles entries from the other two caches.
 *
 * action-groups.ts chooses the groups and their keys. If an evaluation reads more than its key holds, its entry is used
 * once and not cached. The next barrier regroups, and groups that change lose their entries. Older entries stay correct
 * until then, because their evaluations read no more than their keys hold.
 *
 * If the key holds a whole part, a change of that part is a bit flip, the fastest effect. Otherwise it is an operation.
 */

import type { Model } from "../../spec/model/model.ts";
import type { Basis } from "../basis.ts";
import { DeadlockRule, type Standstill } from "../evaluation/deadlock.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { ROW } from "../evaluation/evaluation-tree.ts";
import type { Instance } from "../evaluation/instances.ts";
import { RefusedActions } from "../evaluation/refused-actions.ts";
import type { FilteredLink, IgnoredMessages } from "../ignore/ignored.ts";
import { bitsAt, bitsCount, layoutFor, placesOf, placesWords, type VectorLayout } from "../layout.ts";
import { ASSIGN, NOT_POSSIBLE } from "../parts/operations.ts";
import type { Checks } from "../properties/checks.ts";
import { Memo } from "../store/memo.ts";
import { CONTROL, headerOf } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { ActionEvaluations } from "./action-evaluations.ts";
import { type ActionGroup, ActionGroups } from "./action-groups.ts";
import { MemoizedAttempts } from "./attempts.ts";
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
import { type EntryTable, NO_ROOM } from "./entry-table.ts";
import { UncachedSuccessors } from "./replay.ts";

const SEVERAL_READ = -1;
const NOTHING_READ = -2;

export class Transitions extends ActionEvaluations {
  readonly entries: EntryTable;
  readonly replay: UncachedSuccessors;
  readonly deadlocks: DeadlockRule<Int32Array>;
  readonly operations: Memo;
  readonly effects: Int32Array;
  layout: VectorLayout;
  entryMask = 0;
  /** The bit widths of part ids, indexed by `bitsAt`; see layout.ts. */
  readonly bits: Int32Array;
  /** Parallel to `bits`: 1 if the width is in use. */
  readonly bitsUsed: Int32Array;
  /** The bit layout of states, serialized for a thread that has not loaded the model; see `placesOf`. */
  readonly places: Int32Array;
  /** Set when a part id or an entry does not fit. The caller then requests a barrier and expands the state again. */
  overflow = false;
  /** The audit's hook, called for every event that is appended to a history. `result` is the new history. */
  onAppend: ((operation: number, slot: number, part: number, result: number) => void) | null = null;
  /** The audit's hook, called when an effect or an operation changes a part. `action` is null for an operation. */
  onChange:
    | ((slot: number, before: number, after: number, ids: Int32Array, action: string | null) => void)
    | null = null;
  /** The state for which a transition was last computed; until then, part 0 in every slot. `onChange` receives it. */
  #lastIds: Int32Array;
  readonly #checks: Checks;
  readonly #ignored: IgnoredMessages;
  readonly #slotCount: number;
  readonly #nameCount: number;
  readonly #bitsAt: number;
  readonly #placesAt: number;
  #groupVersion = -1;
  #layoutVersion = -1;
  #words: number[] = [];
  /** Whether the entry being built read something that is not in its cache key, and so must not be cached. */
  #incomplete = false;
  /** The only slot that the entry under construction has read, or SEVERAL_READ, or NOTHING_READ. */
  #onlyRead = NOTHING_READ;
  // The effect under construction: the changed slots and, by slot, their new parts.
  #changed: number[] = [];
  readonly #after: Int32Array;
  readonly #operationValues: Int32Array;

  /** Returns the words needed in `memory.tables`: bit widths, action groups, refused actions and the layout. */
  static tableWords(model: Model): number {
    return (
      2 * bitsCount(model) +
      ActionGroups.tableWords(model) +
      RefusedActions.tableWords(model) +
      placesWords(model.slotCount)
    );
  }

  constructor(basis: Basis, checks: Checks, ignored: IgnoredMessages, entries: EntryTable, tablesAt: number) {
    const { model, parts, memory } = basis;
    const count = bitsCount(model);
    super(basis, tablesAt + 2 * count);
    this.entries = entries;
    this.replay = new UncachedSuccessors(this, ignored);
    this.deadlocks = new DeadlockRule(model, new MemoizedAttempts(this, checks));
    this.#checks = checks;
    this.#ignored = ignored;
    this.effects = memory.effects;
    this.#slotCount = model.slotCount;
    this.#nameCount = parts.names.nameCount;
    this.#bitsAt = tablesAt;
    this.#after = new Int32Array(model.slotCount);
    this.#lastIds = new Int32Array(model.slotCount);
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

  /** Requests a wider bit layout for all workers, because a part id does not fit into the bits of `slot`. */
  noteOverflow(slot: number): void {
    const variable = this.model.variables[this.parts.kindAt[slot]];
    this.bitsUsed[bitsAt(variable, slot)] = 1;
    this.memory.control[CONTROL.layoutOverflow] = 1;
  }

  /** Judges a state that the loop reports to `onStuck`. The loop takes the sending of an ignored message for stuttering. */
  standstillIn(ids: Int32Array, stutters: boolean): Standstill | null {
    return (stutters && this.#ignored.links.length > 0) || this.refused.hasMarkedRecovery
      ? this.deadlocks.standstillIn(ids)
      : this.deadlocks.standstillWithoutProgress(ids);
  }

  resetOperations(): void {
    // The memo refuses insertions when 80 % full. The other 20 % must hold one concurrent insertion per worker.
    this.operations.reset(2 ** 13);
  }

  /** Reloads the table sizes, the layout and the groups after a barrier. */
  refresh(): void {
    const { control } = this.memory;
    this.entryMask = this.entries.slots - 1;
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
      // This race is harmless, because every worker computes the same layout.
      this.places.set(placesOf(this.layout));
      this.groups.form();
    }
  }

  /** Whether a barrier is needed to grow a table, to regroup, or to change the layout. */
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

  /** Grows or empties the caches that are filling up. Runs in the serial section. */
  makeRoom(): void {
    if (this.operations.needsResizing) this.operations.makeRoom();
    this.entries.makeRoom(this.groups.all);
  }

  /** Regroups if that was requested. An unchanged group keeps its entries. Runs in the serial section. */
  regroup(): void {
    if (this.memory.control[CONTROL.groupsGrew] === 0) return;
    this.refresh();
    const before = this.groups.all;
    this.groups.publish();
    this.refresh();
    this.groups.retag(before);
  }

  /** Marks the entry under construction as depending on more than its key. The next barrier widens the key. */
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

  /** If an entry shows that one slot's value disables the group, lets the search skip the group for that value. */
  noteEmpty(group: ActionGroup, entry: number, ids: Int32Array): void {
    const by = this.effects[entry + ENTRY_DISABLED_BY];
    if (by > 0) this.groups.disabled.note(by - 1, ids[by - 1], group.ordinal);
    else if (by < 0) this.groups.disabled.noteAlways(group.ordinal);
  }

  /** Returns the position of a group's entry for a state, given the hash of its key. Check `overflow` afterwards. */
  entryFor(group: ActionGroup, ids: Int32Array, hash: number): number {
    const { effects } = this;
    const { effectIndex } = this.memory;
    const count = group.key.length;
    group.lookups++;
    if (!group.direct) {
      for (let at = hash & this.entryMask; ; at = (at + 1) & this.entryMask) {
        // Pairs with the compareExchange in EntryTable.add: the entry is complete.
        const entry = Atomics.load(effectIndex, at);
        if (entry === 0) break;
        if (effects[entry] !== group.tag) continue;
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
    const words = [group.tag, 0, 0, 0];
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
    const entry = this.entries.add(words, hash, this.entryMask, isCacheable);
    // If there is no room, the next barrier empties the table, and the state is then expanded again.
    this.overflow = entry === NO_ROOM;
    return this.overflow ? 0 : entry;
  }

  #noteOnlyRead(slot: number): void {
    if (this.#onlyRead === NOTHING_READ) this.#onlyRead = slot;
    else if (this.#onlyRead !== slot) this.#onlyRead = SEVERAL_READ;
  }

  /** Appends the effects of the evaluation that `evaluate` returned last to the entry under construction. */
  #addEvaluation(group: ActionGroup, instance: Instance, evaluation: number, ids: Int32Array): void {
    const words = this.#words;
    const { rows } = this.trees;
    let at = evaluation + ROW.reads;
    const readsEnd = at + rows[evaluation + ROW.readCount];
    // Whether an outcome is possible also depends on the slots that it writes. So no single slot disables the group.
    if (rows[evaluation + ROW.outcomes] !== 0) this.#onlyRead = SEVERAL_READ;
    for (let read = at; read < readsEnd && this.#onlyRead !== SEVERAL_READ; read++)
      this.#noteOnlyRead((rows[read] & (BEYOND - 1)) % this.#slotCount);
    if (rows[evaluation + ROW.knownAt] !== this.#groupVersion + 1) {
      while (at < readsEnd && this.groups.isKnown(group, rows[at])) at++;
      // This race is harmless, because every worker writes the same version.
      if (at === readsEnd) rows[evaluation + ROW.knownAt] = this.#groupVersion + 1;
      else this.#noteIncomplete();
    }
    words[ENTRY_BOUNDS_HIT] |= rows[evaluation + ROW.boundsHit];
    if (rows[evaluation + ROW.error] === 1) {
      this.#writeWithoutSuccessor(instance.action.ordinal | ERROR_FLAG, []);
      return;
    }
    at = readsEnd;
    for (let n = rows[evaluation + ROW.outcomes]; n > 0; n--) {
      const stepsEnd = at + 2 + 2 * rows[at + 1];
      this.#addEffect(group, instance, rows, at, stepsEnd, ids);
      at = stepsEnd;
    }
  }

  /** Returns the read number (see `idAt`) of an instance's mailbox, bucket or channel head; -1 if it has none. */
  #queueOf(instance: Instance): number {
    const { receive } = instance.action;
    if (receive === null) return instance.slot;
    return receive.network.role === "channel" ? instance.slot + this.#slotCount : instance.slot;
  }

  /** Appends the effect of the outcome in `rows[at..end)` to the entry under construction. */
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
      (rows[at] === 0 ? 0 : FAULT_FLAG) |
      (budgets.length === 2 ? ONE_BUDGET_FLAG : 0);
    for (const pair of others) budgets.push(pair);
    for (let n = at + 2, last = -1; n < end; n += 2) {
      if (rows[n] === last || !this.#mayLeaveIgnored(rows[n], rows[n + 1])) continue;
      last = rows[n];
      budgets.push(last, DROP_IGNORED);
    }
    this.#writeEffect(instance, flags, ids, budgets);
  }

  /** Whether a write can make a message ignored. A stored state has no such message, and removing one adds none. */
  #mayLeaveIgnored(slot: number, code: number): boolean {
    const links = this.#ignored.linksAt[slot];
    if (links.length === 0) return false;
    if (code < 0 || !this.#ignored.isReduced(slot) || links.some(({ isLearned }) => isLearned)) return true;
    return this.parts.operations.operationOf(code).code !== "remove";
  }

  #writeWithoutSuccessor(flags: number, pending: readonly number[]): void {
    const words = this.#words;
    words[ENTRY_EFFECTS]++;
    words.push(flags, (pending.length / 2) << 16, 0);
    for (const word of pending) words.push(word);
    for (let name = 0; name < this.#nameCount; name++) words.push(0);
  }

  /** Appends an effect: bit flips that turn `ids` into #after in the #changed slots, then the `pending` operations. */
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
      // XOR is valid because this slot's id is part of the key: every state that uses this entry has the same old id.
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

  /** Applies an operation to a part and memoizes the result. See OPERATION_RESULT for the returned array. */
  operate(operation: number, slot: number, part: number): Int32Array {
    const result = this.#applied(operation, slot, part);
    if (result >= 0) this.onChange?.(slot, part, result, this.#lastIds, null);
    const values = this.#valuesOf(slot, part, result, result >= 0);
    this.operations.put(operation, part, values);
    return values;
  }

  /** Returns the part after an operation. Calls `onAppend` if a spec function computed it. */
  #applied(operation: number, slot: number, part: number): number {
    const result = this.parts.operations.apply(operation, part);
    if (this.onAppend !== null && this.parts.operations.isRecording(operation))
      this.onAppend(operation, slot, part, result);
    return result;
  }

  /** Like `operate`, for removing a link's ignored messages. `receiver` is the id of the receiver's value. */
  dropIgnored(link: FilteredLink, part: number, receiver: number): Int32Array {
    const result = this.#ignored.without(link, part, receiver);
    const values = this.#valuesOf(link.slot, part, result, result !== part);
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
