/**
 * Records in shared memory which fields of each state variable a check has read, and which slots each instance read.
 *
 * This allows the skip rule. Suppose that a check held in a state, and a step changes no field that the check has ever
 * read. The successor then skips the check, which would read the same values and give the same answer. The rule is
 * sound because all reads in the states of a level are recorded before that level is expanded.
 *
 * For the rule to cover step properties, they are also evaluated on the stuttering step (s, s) of every new state.
 */

import { rangesNotClosed } from "../../spec/errors.ts";
import { noteExemptFaults } from "../../spec/faults/unlimited.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Basis } from "../basis.ts";
import type { PartStore } from "../parts/part-store.ts";
import { fieldBit, Projection, WHOLE } from "../parts/projection.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { type Renaming, swapsOf } from "../symmetry/renamings.ts";
import type { Check, CheckInstance, CheckMember } from "./check.ts";

/** Mask of the low bits of `readsStamp`, which count the workers now recording a read. Higher bits count the reads. */
const NOTING_MAX = 2 ** 11 - 1;

/** The name in a checkpoint of the table that holds a bitmap of slots for each instance. */
export const SLOTS_READ = "check reads locations";

/** The read at a node of a decision tree: a part or one of its fields, before (0) or after (1) a step. */
export interface NodeRead {
  readonly slot: number;
  readonly kind: number;
  readonly side: 0 | 1;
  /** The position of the field among the part's members; -1 for the whole part. */
  readonly position: number;
}

export class ReadSets {
  readonly #checks: readonly Check[];
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #memory: SharedMemory;
  readonly #kindCount: number;
  readonly #slotWords: number;
  /** Offset in `memory.tables` of `irreflexiveBits`. It is followed by one flag word for each check. */
  readonly #irreflexiveAt: number;
  readonly #fieldsAt: number;
  /** By state variable: a mask of the checks that read its whole value. */
  readonly #wholeMasks: Int32Array;
  /** By state variable: a mask of the checks that read it at all. `#fieldMasks` has such a mask for each field. */
  readonly #allMasks: Int32Array;
  readonly #fieldMasks: { position: number; mask: number }[][] = [];
  #masksStamp = -1;
  /** Swaps of scalarset members that generate all permutations. */
  readonly #swaps: readonly Renaming[];

  /** `room`: the number of checks for which the tables have room. */
  constructor({ model, parts, memory }: Basis, checks: readonly Check[], tablesAt: number, room: number) {
    this.#checks = checks;
    this.#model = model;
    this.#parts = parts;
    this.#memory = memory;
    this.#kindCount = model.variables.length;
    this.#slotWords = slotWordsOf(model);
    this.#irreflexiveAt = tablesAt;
    this.#fieldsAt = tablesAt + 1 + room;
    this.#wholeMasks = new Int32Array(this.#kindCount);
    this.#allMasks = new Int32Array(this.#kindCount);
    for (let kind = 0; kind < this.#kindCount; kind++) this.#fieldMasks.push([]);
    this.#swaps = swapsOf(model, parts.names, true);
  }

  get persisted(): NamedWords[] {
    const instances = this.#checks.flatMap((check) => check.instances);
    const places = { at: instances[0]?.slotsAt ?? 0, length: instances.length * this.#slotWords };
    return [
      { name: "check fails where nothing changes", at: this.#irreflexiveAt + 1, length: this.#checks.length },
      { name: "check reads fields", at: this.#fieldsAt, length: this.#checks.length * this.#kindCount },
      { name: SLOTS_READ, ...places },
    ];
  }

  /** Recomputes `irreflexiveBits` after a checkpoint has restored `persisted`. Runs in the serial section. */
  restore(): void {
    const { tables } = this.#memory;
    tables[this.#irreflexiveAt] = this.irreflexive.reduce((bits, { bit }) => bits | bit, 0);
  }

  /** Returns a mask of the checks whose result may differ when a variable changes from part `before` to `after`. */
  maskOfChange(kind: number, before: number, after: number): number {
    if (before === after) return 0;
    if (this.#masksStamp !== this.#memory.control[CONTROL.readsNoted]) this.#refreshMasks();
    // Every change affects a check that reads whole parts. Other checks are affected only through their fields.
    let mask = this.#wholeMasks[kind];
    const all = this.#allMasks[kind];
    if (mask === all) return mask;
    const parts = this.#parts;
    // Member 0 is the shape. If it changed, field positions do not correspond, so every reader is affected.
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

  /** Changes whenever a check reads a new slot or field. Null while a worker is recording such a read. */
  get readsStamp(): number | null {
    // Pairs with the additions in `#noting`.
    const stamp = Atomics.load(this.#memory.control, CONTROL.readsNoted);
    return (stamp & NOTING_MAX) === 0 ? stamp : null;
  }

  /** Returns the slots that a property instance has ever read, including the slots implied by symmetry. */
  slotsOf({ slotsAt }: CheckInstance): number[] {
    const { tables } = this.#memory;
    const slots: number[] = [];
    for (let at = 0; at < this.#parts.kindAt.length; at++)
      if ((tables[slotsAt + (at >>> 5)] & (1 << (at & 31))) !== 0) slots.push(at);
    return slots;
  }

  /** Whether the instances are closed under renaming. Then they hold in all states of an orbit or in none. */
  isClosed(members: readonly CheckMember[]): boolean {
    const keys = new Set(members.map(({ check, instance }) => `${check.ordinal} ${instance.ordinal}`));
    return this.#swaps.every((swap) =>
      members.every(({ check, instance }) =>
        keys.has(`${check.ordinal} ${renamedInstance(check, instance, swap).ordinal}`),
      ),
    );
  }

  /** Returns the projection of a slot onto the fields that any of the checks has ever read in its variable. */
  projectionOf(checks: readonly Check[], slot: number): Projection {
    const { tables } = this.#memory;
    const kind = this.#parts.kindAt[slot];
    let read = 0;
    for (const { ordinal } of checks) read |= tables[this.#fieldsAt + ordinal * this.#kindCount + kind];
    return Projection.seenBy(this.#parts, kind, read);
  }

  /** Records that a step property fails or throws on a stuttering step. No step may skip it from then on. */
  noteIrreflexive(check: Check): void {
    Atomics.or(this.#memory.tables, this.#irreflexiveAt, check.bit);
    Atomics.store(this.#memory.tables, this.#irreflexiveAt + 1 + check.ordinal, 1);
    if (this.#model.unlimitedBudgets.length > 0) noteExemptFaults(this.#model, check.property!);
  }

  /** The step properties that fail or throw on the stuttering step of some state. */
  get irreflexive(): Check[] {
    return this.#checks.filter(({ ordinal }) => this.#memory.tables[this.#irreflexiveAt + 1 + ordinal] !== 0);
  }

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

  /** Records a read of a slot and all its symmetric images, because a state is renamed after it has been checked. */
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
   * Calls `note`, which sets bits in the read sets. Changes `readsStamp` before and after the call. The first change
   * is needed because another worker may see a new bit at once, and skip recording that read. That worker must not see
   * the old stamp afterwards.
   */
  #noting(note: () => void): void {
    const { control } = this.#memory;
    // Both additions pair with the load in `readsStamp`.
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
export function slotWordsOf({ slotCount }: Pick<Model, "slotCount">): number {
  return Math.floor(slotCount / 32) + 1;
}
