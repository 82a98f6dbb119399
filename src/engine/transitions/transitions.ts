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

import { EvaluationError, RuleError } from "../../spec/errors.ts";
import type { FaultKind } from "../../spec/faults/kinds.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Operation } from "../../spec/state/state.ts";
import { BEYOND, NotDeterministicError } from "../evaluation/decision-tree.ts";
import type { RunOutcome } from "../evaluation/error-places.ts";
import { runAction, storing } from "../evaluation/evaluate-spec.ts";
import { type EvaluationTree, RUN } from "../evaluation/evaluation-tree.ts";
import { type Instance, instancesOf } from "../evaluation/instances.ts";
import {
  type ObservedParts,
  type ObservedSource,
  type PartAt,
  type Read,
  Recorder,
} from "../evaluation/observe.ts";
import { PlainEvaluations, wholeReads } from "../evaluation/plain-evaluations.ts";
import { RefusedActions } from "../evaluation/refused-actions.ts";
import type { IgnoredMessages } from "../ignore/ignored.ts";
import { bitsAt, bitsCount, type Layout, layoutFor, placesOf, placesWords } from "../layout.ts";
import { mapped } from "../mapped.ts";
import { PartCache } from "../parts/part-cache.ts";
import { ASSIGN, NOT_POSSIBLE, type PartStore } from "../parts/part-store.ts";
import { StateValues } from "../parts/state-values.ts";
import type { Checks } from "../properties/checks.ts";
import { Memo } from "../store/memo.ts";
import { CONTROL, headerOf, SCRATCH_WORDS, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { type ActionGroup, ActionGroups } from "./action-groups.ts";
import {
  DROP_IGNORED,
  EFFECT_CHANGES,
  EFFECT_CHECKS,
  EFFECT_COUNTS,
  ENTRY_BOUNDS_HIT,
  ENTRY_DISABLED_BY,
  ENTRY_EFFECTS,
  ENTRY_GROUP,
  ENTRY_KEY,
  ERROR_FLAG,
  FAULT_FLAG,
  finish,
  mix,
  ONE_BUDGET_FLAG,
  OPERATION_CHECKS,
  OPERATION_DELTAS,
  OPERATION_RESULT,
  REFUSED_FLAG,
} from "./entry-layout.ts";

/** The header of the table of entries holds: words used, slots in use, entries, and whether there should be more room. */
const HEADER = { top: 0, slots: 1, entries: 2, needsResizing: 3 } as const;

/**
 * Operations of an outcome: all of them may be left for the search to apply, each with a look at what is ignored, and an
 * effect counts those in 16 bits.
 */
const OPERATIONS_MAX = 0x7fff;

/** Types of messages that a worker keeps, twice. */
const TYPES_MAX = 2 ** 17;

/** Runs that a worker keeps with the arguments of their outcomes. */
const OBSERVED_MAX = 2 ** 16;

/** In place of the only location that was read. */
const SEVERAL_READ = -1;
const NOTHING_READ = -2;

/** Stands for the messages of an action that receives none. */
const NO_MESSAGE: readonly number[] = [-1];

export interface CompiledOutcome {
  /** Pairs (location, code): an operation id, or -1 - part id to assign a part. */
  readonly steps: Int32Array;
  readonly fault: FaultKind | null;
  /** The action was called with this: bindings by name, or the message. */
  readonly argument: unknown;
}

export interface Run {
  readonly outcomes: readonly CompiledOutcome[];
  readonly boundsHit: number;
  /** See ActionRun. */
  readonly bounded: readonly unknown[];
  readonly isRangeBounded: boolean;
  readonly error: Error | null;
  readonly argument: unknown;
  readonly reads: readonly Read[];
  /** See run-spec.ts. */
  readonly readsOrder: boolean;
  readonly missesMessage: boolean;
}

/**
 * How an action is given a state: with records that are observed by fields; the same with unordered collections filled in the
 * opposite order; or whole values so filled. The audit compares the three.
 */
export type ObservedValues = "observed" | "reversed" | "whole, reversed";

export class Transitions {
  readonly model: Model;
  readonly parts: PartStore;
  readonly values: StateValues;
  readonly plain: PlainEvaluations | null;
  readonly instances: readonly Instance[];
  readonly operations: Memo;
  readonly effects: Int32Array;
  readonly groups: ActionGroups;
  layout: Layout;
  /** Bits of bounds and budgets in a bounds-hit mask. */
  readonly boundBit: (name: string) => number;
  readonly boundNames: readonly string[];
  readonly bitOfBudget: Int32Array;
  /** Why actions were never enabled. */
  readonly refused: RefusedActions;
  /** 1 for the locations of budgets. */
  readonly isBudget: Uint8Array;
  /** Set when a part's id did not fit the layout: the caller asks for a barrier and starts the state again. */
  overflow = false;
  /**
   * Given every run that is made, for the audit. It says what else the run is to be remembered under: reads of the same
   * function under other names, as reads of this state.
   */
  onEvaluation: ((instance: Instance, message: number, ids: Int32Array, run: Run) => readonly Read[]) | null =
    null;
  /** Given the ordinal of the action and the reads of every run that is made. */
  onReads: ((action: number, run: Run) => void) | null = null;
  /** Given every event that is appended to a history, and the history that it gives, for the audit. */
  onAppend: ((operation: number, slot: number, part: number, result: number) => void) | null = null;
  /** Given what an action did that no spec may do; the search then goes on to the end of the level. */
  onSpecError: (action: number, error: RuleError) => void = (_, error) => {
    throw error;
  };
  /** Called when a part is changed by an effect, or by an operation (then without the action), for the audit. */
  onChange:
    | ((slot: number, before: number, after: number, ids: Int32Array, action: string | null) => void)
    | null = null;
  /** Bits in a bounds-hit mask that stand for bounds alone, and those that stand for budgets of faults alone. */
  readonly #bitsOfBounds: number;
  readonly #bitsOfFaults: number;
  /** The instance that `cutBy` asks first: what cut off one state mostly cuts off the next. */
  #lastCut = 0;
  /** A state in which operations are applied. */
  #lastIds: Int32Array = new Int32Array(0);
  readonly #memory: SharedMemory;
  readonly #header: Int32Array;
  readonly #checks: Checks;
  readonly #ignored: IgnoredMessages;
  readonly #slotCount: number;
  readonly #nameCount: number;
  readonly #bitsAt: number;
  readonly #runs: EvaluationTree;
  readonly #idAt = (at: number, ids: Int32Array): number => this.idAt(at, ids);
  #groupVersion = -1;
  #layoutVersion = -1;
  #indexMask = 0;
  #next = 0;
  #end = 0;
  #words: number[] = [];
  /** Whether the entry under construction depends on more than its key holds. */
  #incomplete = false;
  /** The only location that the runs of the entry under construction have read of, or one of the constants. */
  #onlyRead = NOTHING_READ;
  // The effect under construction: changed locations with their new parts.
  #changed: number[] = [];
  readonly #after: Int32Array;
  readonly #operationValues: Int32Array;
  /** By the position of the record of a run. */
  readonly #observed = new Map<number, Run>();
  #observedVersion = -1;
  /** Of messages, by network. */
  readonly #types = new PartCache<string>(TYPES_MAX);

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
    runs: EvaluationTree,
    memory: SharedMemory,
    tablesAt: number,
    worker: number,
    workers: number,
  ) {
    this.model = model;
    this.parts = parts;
    this.plain = PlainEvaluations.of(model, parts);
    this.values = new StateValues(model, parts);
    this.#checks = checks;
    this.#ignored = ignored;
    this.#memory = memory;
    this.#header = headerOf(memory, "effects");
    this.effects = memory.effects;
    this.instances = instancesOf(model.actions);
    this.#slotCount = model.slotCount;
    this.#nameCount = parts.names.nameCount;
    this.#bitsAt = tablesAt;
    this.groups = new ActionGroups(model, parts, this.instances, memory, tablesAt + 2 * bitsCount(model));
    this.#runs = runs;
    this.#after = new Int32Array(model.slotCount);
    this.#operationValues = new Int32Array(OPERATION_DELTAS + this.#nameCount);
    this.operations = new Memo(
      memory.operations,
      2 + OPERATION_DELTAS + this.#nameCount,
      headerOf(memory, "operations"),
    );
    const budgets = model.variables.filter((variable) => variable.role === "budget");
    this.boundNames = [...model.bounds.map((b) => b.name), ...budgets.map((b) => b.name)];
    this.boundBit = (name) => 1 << this.boundNames.indexOf(name);
    this.bitOfBudget = new Int32Array(model.variables.length);
    this.isBudget = new Uint8Array(model.slotCount);
    for (const variable of budgets) {
      this.bitOfBudget[variable.ordinal] = this.boundBit(variable.name);
      this.isBudget[variable.firstSlot] = 1;
    }
    const bitsOf = (those: readonly { readonly name: string }[]): number =>
      those.reduce((bits, { name }) => bits | this.boundBit(name), 0);
    const refusedAt = tablesAt + 2 * bitsCount(model) + ActionGroups.tableWords(model);
    this.refused = new RefusedActions(model, this.boundNames, memory.tables, refusedAt);
    this.#placesAt = refusedAt + RefusedActions.tableWords(model);
    this.#bitsOfBounds = bitsOf(model.bounds) & ~bitsOf(budgets);
    const others = budgets.filter(({ fault }) => !fault);
    this.#bitsOfFaults = bitsOf(budgets) & ~bitsOf([...model.bounds, ...others]);
    this.layout = layoutFor(model, this.bits);
    this.#scratchBase = worker * SCRATCH_WORDS;
    this.#arenaBase = workers * SCRATCH_WORDS;
  }

  readonly #placesAt: number;
  readonly #scratchBase: number;
  readonly #arenaBase: number;

  /** See layout.ts. */
  get bits(): Int32Array {
    return this.#memory.tables.subarray(this.#bitsAt, this.#bitsAt + bitsCount(this.model));
  }

  /** 1 for the numbers of bits that are needed at all. */
  get bitsUsed(): Int32Array {
    const start = this.#bitsAt + bitsCount(this.model);
    return this.#memory.tables.subarray(start, start + bitsCount(this.model));
  }

  /** The layout as words, for a thread without the model; see placesOf. */
  get places(): Int32Array {
    return this.#memory.tables.subarray(this.#placesAt, this.#placesAt + placesWords(this.#slotCount));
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
    this.#memory.control[CONTROL.layoutOverflow] = 1;
  }

  /** Serial, before the search and whenever remembered transitions are forgotten. */
  reset(slots = this.#header[HEADER.slots] || 2 ** 14): void {
    const { effectIndex } = this.#memory;
    effectIndex.fill(0, 0, Math.max(slots, this.#header[HEADER.slots]));
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.entries] = 0;
    this.#header[HEADER.top] = this.#arenaBase;
    this.#header[HEADER.needsResizing] = 0;
  }

  resetOperations(): void {
    // A fifth of the slots is left for all workers that remember something at the same moment.
    this.operations.reset(2 ** 13);
  }

  /** After a barrier. */
  refresh(): void {
    const { control } = this.#memory;
    this.#indexMask = this.#header[HEADER.slots] - 1;
    this.operations.refresh();
    this.#next = this.#end = 0;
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
    const { control } = this.#memory;
    return (
      this.#header[HEADER.needsResizing] === 1 ||
      this.operations.needsResizing ||
      this.#runs.needsResizing ||
      control[CONTROL.groupsGrew] === 1 ||
      control[CONTROL.layoutOverflow] === 1
    );
  }

  /** Serial: makes room for more entries, or forgets them all. */
  makeRoom(): void {
    const { effectIndex, effects } = this.#memory;
    if (this.operations.needsResizing) this.operations.makeRoom();
    const slots = this.#header[HEADER.slots];
    const arenaFull = this.#header[HEADER.top] > effects.length * 0.9;
    if (arenaFull || (this.#header[HEADER.entries] > slots * 0.5 && slots * 4 > effectIndex.length)) {
      this.reset(slots);
      return;
    }
    this.#header[HEADER.needsResizing] = 0;
    if (this.#header[HEADER.entries] > slots * 0.4) this.#reindex(slots * 4, this.groups.all);
  }

  /** Serial: forms groups anew if that is due. A group that stays the same keeps its entries. */
  regroup(): void {
    if (this.#memory.control[CONTROL.groupsGrew] === 0) return;
    this.refresh();
    const before = this.groups.all;
    this.groups.publish();
    this.refresh();
    this.#reindex(this.#header[HEADER.slots], this.groups.sameAs(before));
  }

  /** Makes the index anew. `groups`: by the ordinal that an entry has, its group from now on; null to forget it. */
  #reindex(slots: number, groups: readonly (ActionGroup | null)[]): void {
    const { effectIndex, effects } = this.#memory;
    const kept = effectIndex.slice(0, this.#header[HEADER.slots]);
    effectIndex.fill(0, 0, slots);
    const mask = slots - 1;
    let count = 0;
    for (let slot = 0; slot < kept.length; slot++) {
      const entry = kept[slot];
      const group = entry === 0 ? null : groups[effects[entry + ENTRY_GROUP]]!;
      if (group === null) continue;
      effects[entry + ENTRY_GROUP] = group.ordinal;
      let hash = group.ordinal + 1;
      for (let n = 0; n < group.key.length; n++) hash = mix(hash, effects[entry + ENTRY_KEY + n]);
      let at = finish(hash) & mask;
      while (effectIndex[at] !== 0) at = (at + 1) & mask;
      effectIndex[at] = entry;
      count++;
    }
    this.#header[HEADER.slots] = slots;
    this.#header[HEADER.entries] = count;
  }

  /** The entry under construction depends on what its key does not hold. That has been noted: keys will, after a barrier. */
  #noteIncomplete(): void {
    this.#incomplete = true;
    this.#memory.control[CONTROL.groupsGrew] = 1;
  }

  // --- entries ---------------------------------------------------------------------------------------

  /**
   * The id of what was read: `at` is a location; beyond the locations, the head of the channel at one; beyond those, a
   * field of the record at one. What the audit read counts from BEYOND on.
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

  /** Returns word `n` of a group's key for a state whose parts are `ids`. */
  #keyAt({ key, views }: ActionGroup, n: number, ids: Int32Array): number {
    const at = key[n];
    if (at >= this.#slotCount) return this.idAt(at, ids);
    const view = views[n]!;
    return view === null ? ids[at] : view.of(ids[at]);
  }

  /** A read as `idAt` takes it. */
  #numberOf({ slot, field }: Read, ids: Int32Array): number {
    const position = this.parts.positionOf(this.parts.kindAt[slot], ids[slot], field);
    const at = slot + (position + 2) * this.#slotCount;
    // From BEYOND on numbers mean something else; the whole part says more than a field.
    return position < 0 || at >= BEYOND - 1 ? slot : at;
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
    const { effectIndex } = this.#memory;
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
        this.#addRun(group, instance, this.#run(instance, message, ids), ids);
    }
    if (words[ENTRY_EFFECTS] === 0 && words[ENTRY_BOUNDS_HIT] === 0)
      words[ENTRY_DISABLED_BY] = this.#onlyRead + 1;
    return this.overflow ? 0 : this.#memoize(group, hash);
  }

  #noteOnlyRead(slot: number): void {
    if (this.#onlyRead === NOTHING_READ) this.#onlyRead = slot;
    else if (this.#onlyRead !== slot) this.#onlyRead = SEVERAL_READ;
  }

  /** Appends the effects of a run, whose record was found or made last, to the entry under construction. */
  #addRun(group: ActionGroup, instance: Instance, run: number, ids: Int32Array): void {
    const words = this.#words;
    const { record } = this.#runs;
    let at = run + RUN.reads;
    const readsEnd = at + record[run + RUN.readCount];
    // Whether an outcome is possible depends on what it changes, too.
    if (record[run + RUN.outcomes] !== 0) this.#onlyRead = SEVERAL_READ;
    for (let read = at; read < readsEnd && this.#onlyRead !== SEVERAL_READ; read++)
      this.#noteOnlyRead((record[read] & (BEYOND - 1)) % this.#slotCount);
    if (record[run + RUN.knownAt] !== this.#groupVersion + 1) {
      while (at < readsEnd && this.groups.isKnown(group, record[at])) at++;
      // Every worker writes the same word here.
      if (at === readsEnd) record[run + RUN.knownAt] = this.#groupVersion + 1;
      else this.#noteIncomplete();
    }
    words[ENTRY_BOUNDS_HIT] |= record[run + RUN.boundsHit];
    if (record[run + RUN.error] === 1) {
      this.#writeWithoutSuccessor(instance.action.ordinal | ERROR_FLAG, []);
      return;
    }
    at = readsEnd;
    for (let n = record[run + RUN.outcomes]; n > 0; n--) {
      const stepsEnd = at + 2 + 2 * record[at + 1];
      this.#addEffect(group, instance, record, at, stepsEnd, ids);
      at = stepsEnd;
    }
  }

  /** The messages that an instance may receive in a state, or the entries of its bucket; -1 for other instances. */
  messagesFor(instance: Instance, ids: Int32Array): readonly number[] {
    const { receive } = instance.action;
    const { slot } = instance;
    if (slot < 0) return NO_MESSAGE;
    const kind = this.parts.kindAt[slot];
    const messages = this.#messagesAt(slot, kind, ids[slot], receive?.delivered ?? false);
    const type = receive?.type ?? null;
    return type === null ? messages : messages.filter((message) => this.#messageType(kind, message) === type);
  }

  // The instances of one group ask for the messages of the same mailbox one after the other.
  #asked: { slot: number; part: number; delivered: boolean; messages: readonly number[] } = {
    slot: -1,
    part: -1,
    delivered: false,
    messages: [],
  };

  #messagesAt(slot: number, kind: number, part: number, delivered: boolean): readonly number[] {
    const asked = this.#asked;
    if (asked.slot === slot && asked.part === part && asked.delivered === delivered) return asked.messages;
    const messages = this.parts.messagesIn(kind, part, delivered);
    this.#asked = { slot, part, delivered, messages };
    return messages;
  }

  /** Returns the place that a delivery reads of the network: the mailbox, or the head of the channel; -1 for other actions. */
  #queueOf(instance: Instance): number {
    const { receive } = instance.action;
    if (receive === null) return instance.slot;
    return receive.network.role === "channel" ? instance.slot + this.#slotCount : instance.slot;
  }

  #messageType(kind: number, message: number): string {
    const known = this.#types.get(kind, message);
    if (known !== undefined) return known;
    const { type } = this.parts.message(kind, message) as { type?: unknown };
    const text = typeof type === "string" ? type : "";
    this.#types.put(kind, message, text, 1);
    return text;
  }

  /** The position of a run in the record of #runs. */
  #run(instance: Instance, message: number, ids: Int32Array): number {
    const known = this.#runs.find(instance.ordinal, message, ids, this.#idAt);
    if (known !== 0) return known;
    try {
      return this.#runPlainly(instance, ids) ?? this.#runAnew(instance, message, ids);
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      this.onSpecError(instance.action.ordinal, error);
      return this.#runs.keepApart(recordOf({ outcomes: [], boundsHit: 0, error }, []));
    }
  }

  #runPlainly(instance: Instance, ids: Int32Array): number | null {
    const reads: number[] = [];
    const outcomes = this.plain?.action(instance, ids, reads) ?? null;
    if (outcomes === null) return null;
    this.refused.note(instance.action.ordinal, outcomes, 0, false);
    this.groups.noteReads(instance, reads);
    const record = [outcomes.length, 0, 0, 0, reads.length];
    for (const read of reads) record.push(read);
    for (const steps of outcomes) {
      // Read when the search is over.
      if (steps.length === 0) Atomics.store(this.#memory.control, CONTROL.returnedSame, 1);
      record.push(0, steps.length / 2);
      for (const word of steps) record.push(word);
    }
    return this.#runs.add(instance.ordinal, -1, (at) => ids[at], record);
  }

  #runAnew(instance: Instance, message: number, ids: Int32Array): number {
    const run = this.observe(instance, message, ids);
    const steps = mapped(run.outcomes, (outcome) => outcome.steps);
    const limits = run.boundsHit | this.#spentBy(run);
    this.refused.note(instance.action.ordinal, steps, limits, run.missesMessage);
    this.onReads?.(instance.action.ordinal, run);
    const beyond = this.onEvaluation?.(instance, message, ids, run) ?? [];
    const reads = [
      ...mapped(this.plain === null ? run.reads : wholeReads(run.reads), (read) => this.#numberOf(read, ids)),
      ...mapped(beyond, (read) => BEYOND + this.#numberOf(read, ids)),
    ];
    this.groups.noteReads(instance, reads);
    if (steps.length === 1) this.groups.noteAssignment(instance, reads, steps[0]);
    try {
      return this.#runs.add(instance.ordinal, message, (at) => this.idAt(at, ids), recordOf(run, reads));
    } catch (error) {
      if (error instanceof NotDeterministicError)
        throw new RuleError(
          `action ${instance.action.name} reads different parts of equal states; actions must not read time, Math.random or module variables`,
          instance.action.name,
        );
      throw error;
    }
  }

  /** The budgets that a run spends, as bits, whether they have enough left or not. */
  #spentBy({ outcomes }: Run): number {
    let spent = 0;
    for (const { steps } of outcomes)
      for (let n = 0; n < steps.length; n += 2)
        if (this.isBudget[steps[n]] === 1) spent |= this.bitOfBudget[this.parts.kindAt[steps[n]]];
    return spent;
  }

  /** Runs the spec's function, observing it. */
  observe(instance: Instance, message: number, ids: Int32Array, values: ObservedValues = "observed"): Run {
    const isReversed = values !== "observed";
    const observed =
      values === "whole, reversed" ? this.values.whole(ids, true) : this.values.observed(ids, isReversed);
    return this.observeGiven(instance, message, ids, observed, isReversed);
  }

  /** The same where the function is given other values than those of the state. */
  observeGiven(
    instance: Instance,
    message: number,
    ids: Int32Array,
    observed: ObservedParts | PartAt,
    isReversed = false,
  ): Run {
    const recorder = new Recorder();
    const { parts } = this;
    const network = message < 0 ? -1 : parts.kindAt[instance.slot];
    const received =
      message < 0
        ? null
        : isReversed
          ? parts.messageReversed(network, message)
          : parts.message(network, message);
    const run = runAction(instance, received, observed, recorder, (outcome, source) =>
      this.#compile(instance, outcome, source, ids),
    );
    let boundsHit = 0;
    for (const bound of run.boundsHit) boundsHit |= this.boundBit(bound.name);
    // The result of several events may depend on their order, and on the variable's value before them.
    if (run.readsOrder)
      for (const { steps } of run.outcomes)
        for (const slot of this.recordedOften(steps)) recorder.note(0, slot, null);
    // Spreading `run` would take a tenth of the time of the whole call.
    const { outcomes, bounded, isRangeBounded, error, argument, readsOrder, missesMessage } = run;
    const { reads } = recorder;
    return {
      outcomes,
      boundsHit,
      bounded,
      isRangeBounded,
      error,
      argument,
      reads,
      readsOrder,
      missesMessage,
    };
  }

  /** Where an outcome records several different events. */
  recordedOften(steps: Int32Array): Set<number> {
    const first = new Map<number, number>();
    const often = new Set<number>();
    for (let n = 0; n < steps.length; n += 2) {
      const slot = steps[n];
      const code = steps[n + 1];
      if (code < 0 || !this.parts.isRecording(code)) continue;
      const known = first.get(slot);
      if (known === undefined) first.set(slot, code);
      else if (known !== code) often.add(slot);
    }
    return often;
  }

  #compile(
    { action }: Instance,
    { operations: all, fault, argument }: RunOutcome,
    source: ObservedSource,
    ids: Int32Array,
  ): CompiledOutcome {
    const operations = storing(
      () => `action ${action.name}:`,
      action.name,
      () => this.values.writesOf(withoutOverwritten(all), source),
    );
    // Read when the search is over.
    if (all.length === 0 && action.receive === null)
      Atomics.store(this.#memory.control, CONTROL.returnedSame, 1);
    // A change of each member of a split collection is one change of the whole value, and that search decides.
    if (operations.length > OPERATIONS_MAX && this.values.isSplit)
      throw new RuleError(
        `action ${action.name} changes more than ${OPERATIONS_MAX} members in one step`,
        action.name,
      );
    if (operations.length > OPERATIONS_MAX)
      throw new EvaluationError(
        "action",
        `action ${action.name} makes ${operations.length} changes in one step, more than ${OPERATIONS_MAX}; make it several steps`,
      );
    const steps = new Int32Array(operations.length * 2);
    operations.forEach(({ slot, code, operand, kind }, n) => {
      steps[2 * n] = slot;
      steps[2 * n + 1] = storing(
        () => `action ${action.name}: ${kind.describe(slot)}`,
        action.name,
        () => {
          if (code !== "assign") return this.parts.internOperation(slot, code, operand);
          const changed = source.changesOf(operand, slot);
          return changed === null
            ? -1 - this.parts.intern(kind.ordinal, operand)
            : this.parts.internChange(slot, ids[slot], changed);
        },
      );
    });
    return { steps, fault, argument: this.values.persisted(action, argument) };
  }

  /** Appends the effect of the outcome that stands in `record` from `at` on to the entry under construction. */
  #addEffect(
    group: ActionGroup,
    instance: Instance,
    record: Int32Array,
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
      const slot = record[n];
      const code = record[n + 1];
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
      (record[at] === 1 ? FAULT_FLAG : 0) |
      (budgets.length === 2 ? ONE_BUDGET_FLAG : 0);
    for (const pair of others) budgets.push(pair);
    const { linksAt } = this.#ignored;
    for (let n = at + 2; n < end; n += 2)
      if (linksAt[record[n]].length > 0 && (n === at + 2 || record[n] !== record[n - 2]))
        budgets.push(record[n], DROP_IGNORED);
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
      checks |= this.#checks.maskOfChange(kindAt[at], ids[at], to);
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
    const arena = this.#memory.arena;
    const from = parts.rowsOf(kind, before, slot);
    const to = parts.rowsOf(kind, after, slot);
    for (let name = 0; name < this.#nameCount; name++)
      sums[base + name] = (sums[base + name] + arena[to + name] - arena[from + name]) | 0;
  }

  /** Writes the entry under construction where it will be found, or in scratch memory when it may not be. */
  #memoize(group: ActionGroup, hash: number): number {
    const { control, effectIndex, effects } = this.#memory;
    const words = this.#words;
    const entries = this.#header[HEADER.entries];
    const slots = this.#indexMask + 1;
    if (entries > slots * 0.6) this.#header[HEADER.needsResizing] = 1;
    const storable =
      !this.#incomplete &&
      !group.direct &&
      entries < slots * 0.8 &&
      this.#groupVersion === control[CONTROL.groupVersion] &&
      this.#allocate(words.length);
    if (!storable) {
      if (words.length > SCRATCH_WORDS) return this.#placeApart();
      effects.set(words, this.#scratchBase);
      return this.#scratchBase;
    }
    const entry = this.#write();
    for (let at = hash & this.#indexMask; ; at = (at + 1) & this.#indexMask)
      if (Atomics.compareExchange(effectIndex, at, 0, entry) === 0) {
        // A second worker may have stored the same entry before; both are right.
        Atomics.add(this.#header, HEADER.entries, 1);
        return entry;
      }
  }

  /** An entry that is too large for scratch memory takes room among the remembered ones, and is not entered in the index. */
  #placeApart(): number {
    const words = this.#words;
    if (words.length > (this.effects.length - this.#arenaBase) / 2)
      throw new EvaluationError(
        "action",
        `one state has ${words[ENTRY_EFFECTS]} successors by actions that read the same variables, more than there is room for; raise --max-memory, or make the choice in several steps`,
      );
    if (this.#allocate(words.length)) return this.#write();
    // At a barrier everything else is forgotten, and then the state is expanded again.
    this.overflow = true;
    return 0;
  }

  /** Writes the entry under construction where room was allocated for it. */
  #write(): number {
    const entry = this.#next;
    this.#next += this.#words.length;
    this.effects.set(this.#words, entry);
    return entry;
  }

  #allocate(count: number): boolean {
    if (this.#next + count <= this.#end) return true;
    const { effects } = this.#memory;
    if (this.#header[HEADER.top] > effects.length * 0.9) {
      this.#header[HEADER.needsResizing] = 1;
      if (this.#header[HEADER.top] + 2 * SCRATCH_WORDS > effects.length) return false;
    }
    const size = Math.max(8192, count);
    this.#next = Atomics.add(this.#header, HEADER.top, size);
    this.#end = this.#next + size;
    if (this.#end <= effects.length) return true;
    this.#next = this.#end = 0;
    return false;
  }

  // --- operations ------------------------------------------------------------------------------------

  /** Computes and remembers what an operation makes of a part; the values as in the memo's entry. */
  operate(operation: number, slot: number, part: number): Int32Array {
    const values = this.#operationValues;
    const kind = this.parts.kindAt[slot];
    const result = this.#applied(operation, slot, part);
    values.fill(0);
    values[OPERATION_RESULT] = result;
    if (result >= 0) {
      this.onChange?.(slot, part, result, this.#lastIds, null);
      values[OPERATION_CHECKS] = this.#checks.maskOfChange(kind, part, result);
      if (this.#nameCount > 0) this.#addDelta(slot, part, result, values, OPERATION_DELTAS);
    }
    this.operations.put(operation, part, values);
    return values;
  }

  /** Returns the part after an operation. The audit is told if a function of the spec made it. */
  #applied(operation: number, slot: number, part: number): number {
    const result = this.parts.apply(operation, part);
    if (this.onAppend !== null && this.parts.isRecording(operation))
      this.onAppend(operation, slot, part, result);
    return result;
  }

  /** As `operate`: what is left of a link when its receiver, whose variable has this part, ignores messages. */
  dropIgnored(link: number, part: number, receiver: number): Int32Array {
    const values = this.#operationValues;
    const kind = this.parts.kindAt[link];
    const result = this.#ignored.without(link, part, receiver);
    values.fill(0);
    values[OPERATION_RESULT] = result;
    if (result !== part) {
      values[OPERATION_CHECKS] = this.#checks.maskOfChange(kind, part, result);
      if (this.#nameCount > 0) this.#addDelta(link, part, result, values, OPERATION_DELTAS);
    }
    this.operations.put(this.#ignored.operationFor(link, receiver), part, values);
    return values;
  }

  // --- for traces and the audit: the spec's functions are run anew -------------------------------------

  /** All runs of an instance in a state: one, or one for each message that it may receive. */
  runsOf(instance: Instance, ids: Int32Array): Run[] {
    return this.messagesFor(instance, ids).map((message) => this.observe(instance, message, ids));
  }

  /** The same, observed once where they are remembered: by one worker, for long. */
  knownRunsOf(instance: Instance, ids: Int32Array): Run[] {
    const version = this.#runs.version;
    if (version !== this.#observedVersion || this.#observed.size > OBSERVED_MAX) this.#observed.clear();
    this.#observedVersion = version;
    return this.messagesFor(instance, ids).map((message) => {
      const at = this.#run(instance, message, ids);
      const known = this.#observed.get(at) ?? this.observe(instance, message, ids);
      if (at !== 0) this.#observed.set(at, known);
      return known;
    });
  }

  /** The successors by an instance that receives nothing, from its remembered run; null if it throws. */
  knownSuccessors(instance: Instance, ids: Int32Array): Int32Array[] | null {
    const run = this.#run(instance, -1, ids);
    const { record } = this.#runs;
    if (record[run + RUN.error] !== 0) return null;
    const found: Int32Array[] = [];
    let at = run + RUN.reads + record[run + RUN.readCount];
    for (let left = record[run + RUN.outcomes]; left > 0; left--) {
      const end = at + 2 + 2 * record[at + 1];
      const to = this.applyTo(record.subarray(at + 2, end), ids);
      if (to !== null) found.push(to);
      at = end;
    }
    return found;
  }

  /** Every successor of a state with what made it, in no particular order. */
  successors(ids: Int32Array): { instance: Instance; outcome: CompiledOutcome; to: Int32Array }[] {
    const found: { instance: Instance; outcome: CompiledOutcome; to: Int32Array }[] = [];
    for (const instance of this.instances)
      for (const run of this.runsOf(instance, ids))
        for (const outcome of run.outcomes) {
          const to = this.applyTo(outcome.steps, ids);
          if (to !== null) found.push({ instance, outcome, to });
        }
    return found;
  }

  /** The state after the steps of an outcome, or null if one is disabled. */
  applyTo(steps: Int32Array, ids: Int32Array): Int32Array | null {
    const to = ids.slice();
    for (let n = 0; n < steps.length; n += 2) {
      const slot = steps[n];
      const code = steps[n + 1];
      const result = code < 0 ? -1 - code : this.parts.apply(code, to[slot]);
      if (result < 0) return null;
      to[slot] = result;
    }
    this.#ignored.settle(to);
    return to;
  }

  /** The instances that may receive a message from its link, all but the losses and duplications of the network. */
  receiversOf(link: number, message: number): readonly Instance[] {
    const kind = this.parts.kindAt[link];
    return this.instances.filter(({ slot, action: { receive, transport } }) => {
      const isOfLink = slot === link && transport === null;
      return isOfLink && (receive!.type === null || receive!.type === this.#messageType(kind, message));
    });
  }

  /**
   * Returns the limit that alone keeps a state from having a successor: with more of it there would be one. A bound or a budget, if any does;
   * else budgets of faults; else nothing. `boundsHit`: which bounds and budgets its successors ran into, where that is known.
   */
  cutBy(ids: Int32Array, boundsHit = ~this.#bitsOfBounds): "nothing" | "faults" | "bounds" {
    if ((boundsHit & this.#bitsOfBounds) !== 0) return "bounds";
    const isByFaultsAtMost = (boundsHit & ~this.#bitsOfFaults) === 0;
    let byFaults = false;
    const count = this.instances.length;
    for (let asked = 0, at = this.#lastCut; asked < count; asked++, at = (at + 1) % count) {
      this.#lastCut = at;
      const instance = this.instances[at];
      for (const message of this.messagesFor(instance, ids)) {
        const run = this.#run(instance, message, ids);
        const { record } = this.#runs;
        if (record[run + RUN.boundsHit] !== 0) return "bounds";
        let next = run + RUN.reads + record[run + RUN.readCount];
        for (let n = record[run + RUN.outcomes]; n > 0; n--) {
          const stepsEnd = next + 2 + 2 * record[next + 1];
          const short = this.#budgetsShort(record, next + 2, stepsEnd, ids);
          if (short === "bounds") return short;
          byFaults ||= short === "faults";
          if (byFaults && isByFaultsAtMost) return "faults";
          next = stepsEnd;
        }
      }
    }
    return byFaults ? "faults" : "nothing";
  }

  /** The bits of the budgets that alone keep an outcome from being possible. */
  refusalOf(steps: Int32Array, ids: Int32Array): number {
    const to = ids.slice();
    let refused = 0;
    for (let n = 0; n < steps.length; n += 2) {
      const slot = steps[n];
      const code = steps[n + 1];
      const result = code < 0 ? -1 - code : this.parts.apply(code, to[slot]);
      if (result >= 0) to[slot] = result;
      else if (result === NOT_POSSIBLE) return 0;
      else refused |= this.bitOfBudget[-2 - result];
    }
    return refused;
  }

  /** Which budgets an outcome needs more of, if it is possible but for them; faults, if any of them is one of faults. */
  #budgetsShort(
    record: Int32Array,
    start: number,
    end: number,
    ids: Int32Array,
  ): "nothing" | "faults" | "bounds" {
    const to = this.#after;
    let short: "nothing" | "faults" | "bounds" = "nothing";
    let mayRefuse = false;
    for (let n = start; n < end; n += 2) to[record[n]] = ids[record[n]];
    for (let n = start; n < end; n += 2) {
      const slot = record[n];
      const code = record[n + 1];
      if (this.isBudget[slot] === 0) {
        mayRefuse ||= code >= 0 && this.parts.mayRefuse(code);
        continue;
      }
      const result = this.parts.apply(code, to[slot]);
      if (result >= 0) to[slot] = result;
      else if (short !== "faults")
        short = this.model.variables[this.parts.kindAt[slot]].fault ? "faults" : "bounds";
    }
    if (short === "nothing" || !mayRefuse) return short;
    for (let n = start; n < end; n += 2) {
      const slot = record[n];
      if (this.isBudget[slot] === 1) continue;
      const code = record[n + 1];
      const result = code < 0 ? -1 - code : this.parts.apply(code, to[slot]);
      if (result === NOT_POSSIBLE) return "nothing";
      to[slot] = result;
    }
    return short;
  }
}

/**
 * The operations without what a later assignment to the same variable replaces: what an action made of a record is told
 * by the fields that it changed of the record in the state.
 */
function withoutOverwritten(operations: readonly Operation[]): readonly Operation[] {
  const assigned = new Set<number>();
  const kept: Operation[] = [];
  for (const operation of [...operations].reverse()) {
    if (assigned.has(operation.slot)) continue;
    if (operation.code === "assign") assigned.add(operation.slot);
    kept.push(operation);
  }
  return kept.reverse();
}

function recordOf(
  { outcomes, boundsHit, error }: Pick<Run, "outcomes" | "boundsHit" | "error">,
  reads: readonly number[],
): number[] {
  const record = [outcomes.length, boundsHit, error === null ? 0 : 1, 0, reads.length, ...reads];
  for (const { steps, fault } of outcomes) {
    record.push(fault === null ? 0 : 1, steps.length / 2);
    for (const word of steps) record.push(word);
  }
  return record;
}
