/**
 * Checks: properties, premises and constraints as functions of integers.
 *
 * Every check has a decision tree for each of its instances, over fields of parts. A check need not be
 * evaluated in a successor when no part that the step changed differs in a field that the check ever read
 * in any part of that kind, and the state before satisfied it. What was read is noted in shared memory:
 * for each check and part kind the fields, for each instance the locations. By the time a level is
 * expanded, all that was read in its states has been noted, which is what the rule needs: a check that
 * would read the same values in the same order gives the same answer.
 *
 * A step property is also evaluated on (s, s) in new states, so that the reads of a step that changes
 * nothing are known in every state; only then may steps be skipped by the same rule.
 */

import { rangesNotClosed } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import type { PartStore } from "../parts/part-store.ts";
import { fieldBit, PartViews, WHOLE } from "../parts/projection.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { type Renaming, swapsOf } from "../symmetry/renamings.ts";
import type { Check, CheckInstance, CheckMember } from "./check.ts";

/** The low bits of the stamp count the workers that are noting a read; the others count the reads that were noted. */
const NOTING_MAX = 2 ** 11 - 1;

/** A node of a decision tree reads a part, or a field of it, before or after a step. */
export interface NodeRead {
  readonly slot: number;
  readonly kind: number;
  readonly side: 0 | 1;
  /** Of the field among the part's members; -1 for the whole part. */
  readonly position: number;
}

export class ReadSets {
  readonly #checks: readonly Check[];
  readonly #parts: PartStore;
  readonly #memory: SharedMemory;
  readonly #kindCount: number;
  readonly #slotWords: number;
  /** Where the bits of the irreflexive step properties stand, and after them a word for each check that is one. */
  readonly #irreflexiveAt: number;
  readonly #fieldsAt: number;
  /** By part kind: checks that read whole parts, checks that read anything, and those that read the field at a position. */
  readonly #wholeMasks: Int32Array;
  readonly #allMasks: Int32Array;
  readonly #fieldMasks: { position: number; mask: number }[][] = [];
  #masksStamp = -1;
  /** They generate all renamings. */
  readonly #swaps: readonly Renaming[];

  /** `checkCount`: the number of checks for which the tables have room. */
  constructor(
    model: Model,
    parts: PartStore,
    checks: readonly Check[],
    memory: SharedMemory,
    tablesAt: number,
    checkCount: number,
  ) {
    this.#checks = checks;
    this.#parts = parts;
    this.#memory = memory;
    this.#kindCount = model.variables.length;
    this.#slotWords = slotWordsOf(model);
    this.#irreflexiveAt = tablesAt;
    this.#fieldsAt = tablesAt + 1 + checkCount;
    this.#wholeMasks = new Int32Array(this.#kindCount);
    this.#allMasks = new Int32Array(this.#kindCount);
    for (let kind = 0; kind < this.#kindCount; kind++) this.#fieldMasks.push([]);
    this.#swaps = swapsOf(model, parts.names, true);
  }

  /** Returns the words that a process needs to resume the search; by check, and by check and part kind. */
  get persisted(): NamedWords[] {
    const instances = this.#checks.flatMap((check) => check.instances);
    const places = { at: instances[0]?.slotsAt ?? 0, length: instances.length * this.#slotWords };
    return [
      { name: "check fails where nothing changes", at: this.#irreflexiveAt + 1, length: this.#checks.length },
      { name: "check reads fields", at: this.#fieldsAt, length: this.#checks.length * this.#kindCount },
      { name: "check reads locations", ...places },
    ];
  }

  /** Serial: `persisted` is there, from another process. */
  restore(): void {
    const { tables } = this.#memory;
    tables[this.#irreflexiveAt] = this.irreflexive.reduce((bits, { bit }) => bits | bit, 0);
  }

  /** The checks (as bits) that may answer differently when a part of a kind changes from one id to another. */
  maskOfChange(kind: number, before: number, after: number): number {
    if (before === after) return 0;
    if (this.#masksStamp !== this.#memory.control[CONTROL.readsNoted]) this.#refreshMasks();
    // A check that reads whole parts concerns every change; others only changes of their fields.
    let mask = this.#wholeMasks[kind];
    const all = this.#allMasks[kind];
    if (mask === all) return mask;
    const parts = this.#parts;
    // Parts of different shapes have nothing in common.
    if (parts.member(kind, before, 0) !== parts.member(kind, after, 0)) return all;
    for (const { position, mask: readers } of this.#fieldMasks[kind])
      if (
        (readers & ~mask) !== 0 &&
        parts.member(kind, before, position) !== parts.member(kind, after, position)
      )
        mask |= readers;
    return mask;
  }

  #refreshMasks(): void {
    const { tables, control } = this.#memory;
    this.#masksStamp = control[CONTROL.readsNoted];
    for (let kind = 0; kind < this.#kindCount; kind++) {
      const readers = (bit: number): number => {
        let mask = 0;
        for (const check of this.#checks)
          if ((tables[this.#fieldsAt + check.ordinal * this.#kindCount + kind] & (1 << bit)) !== 0)
            mask |= check.bit;
        return mask;
      };
      this.#wholeMasks[kind] = readers(WHOLE);
      this.#fieldMasks[kind] = Array.from({ length: WHOLE }, (_, position) => ({
        position,
        mask: readers(position),
      })).filter(({ mask }) => mask !== 0);
      this.#allMasks[kind] = this.#fieldMasks[kind].reduce(
        (mask, field) => mask | field.mask,
        this.#wholeMasks[kind],
      );
    }
  }

  /** Changes when a check is seen to read more than before. Null while some worker notes a read. */
  get readsStamp(): number | null {
    // Pairs with the additions in `#noting`.
    const stamp = Atomics.load(this.#memory.control, CONTROL.readsNoted);
    return (stamp & NOTING_MAX) === 0 ? stamp : null;
  }

  /** The locations that an instance, under any naming, has ever read. */
  slotsOf({ slotsAt }: CheckInstance): number[] {
    const { tables } = this.#memory;
    const slots: number[] = [];
    for (let at = 0; at < this.#parts.kindAt.length; at++)
      if ((tables[slotsAt + (at >>> 5)] & (1 << (at & 31))) !== 0) slots.push(at);
    return slots;
  }

  /** Whether instances are, under all names, the same instances: then they hold in a state if they do in its orbit. */
  isClosed(members: readonly CheckMember[]): boolean {
    const keys = new Set(members.map(({ check, instance }) => `${check.ordinal} ${instance.ordinal}`));
    return this.#swaps.every((swap) =>
      members.every(({ check, instance }) =>
        keys.has(`${check.ordinal} ${renamedInstance(check, instance, swap).ordinal}`),
      ),
    );
  }

  /** Returns what checks see of the part at a location: the fields that any of them has ever read in a part of that kind. */
  projectionOf(checks: readonly Check[], slot: number): PartViews {
    const { tables } = this.#memory;
    const kind = this.#parts.kindAt[slot];
    let read = 0;
    for (const { ordinal } of checks) read |= tables[this.#fieldsAt + ordinal * this.#kindCount + kind];
    return PartViews.seenBy(this.#parts, kind, read);
  }

  /** Notes that a step property fails, or throws, where nothing that it reads changes: it concerns every step. */
  noteIrreflexive(check: Check): void {
    Atomics.or(this.#memory.tables, this.#irreflexiveAt, check.bit);
    Atomics.store(this.#memory.tables, this.#irreflexiveAt + 1 + check.ordinal, 1);
  }

  /** The step properties that fail, or throw, in some state where nothing that they read changes. */
  get irreflexive(): Check[] {
    return this.#checks.filter(({ ordinal }) => this.#memory.tables[this.#irreflexiveAt + 1 + ordinal] !== 0);
  }

  /** The bits of step properties that concern every step. A state's are noted before it is expanded. */
  get irreflexiveBits(): number {
    return this.#memory.tables[this.#irreflexiveAt];
  }

  note(check: Check, instance: CheckInstance, reads: readonly NodeRead[]): void {
    const { tables, control } = this.#memory;
    for (const { slot, kind, position } of reads) {
      const bit = fieldBit(position);
      const at = this.#fieldsAt + check.ordinal * this.#kindCount + kind;
      if ((tables[at] & bit) === 0) {
        control[CONTROL.readsGrew] = 1;
        this.#noting(() => Atomics.or(tables, at, bit));
      }
      if ((tables[instance.slotsAt + (slot >>> 5)] & (1 << (slot & 31))) === 0)
        this.#noting(() => this.#noteSlot(check, instance, slot));
    }
  }

  /**
   * Notes that an instance reads a location, and the same for all renamings of both: a state is checked as it
   * is and then stored under other names.
   */
  #noteSlot(check: Check, instance: CheckInstance, slot: number): void {
    const { tables } = this.#memory;
    const left = [{ instance, slot }];
    for (let next = left.pop(); next !== undefined; next = left.pop()) {
      const { instance, slot } = next;
      const bit = 1 << (slot & 31);
      const at = instance.slotsAt + (slot >>> 5);
      if ((tables[at] & bit) !== 0) continue;
      Atomics.or(tables, at, bit);
      for (const swap of this.#swaps)
        left.push({ instance: renamedInstance(check, instance, swap), slot: swap.slots[slot] });
    }
  }

  /**
   * Has `note` set bits of the notes. The stamp changes before and after it: a worker that finds a bit set, and so notes nothing
   * itself, must not find the stamp that it had without the bit.
   */
  #noting(note: () => void): void {
    const { control } = this.#memory;
    // Both pair with the load in `readsStamp`.
    Atomics.add(control, CONTROL.readsNoted, 1);
    try {
      note();
    } finally {
      Atomics.add(control, CONTROL.readsNoted, NOTING_MAX);
    }
  }
}

function renamedInstance(check: Check, instance: CheckInstance, renaming: Renaming): CheckInstance {
  const renamed = check.renamed.of(instance, renaming);
  if (renamed !== null) return renamed;
  throw rangesNotClosed(check.name, check.name);
}

/** Returns the length in words of a bitmap of slots. */
export function slotWordsOf({ slotCount }: Model): number {
  return Math.floor(slotCount / 32) + 1;
}
