/**
 * Applies the skip rule to a batch: finds the groups of properties that read a field which a step changes, and reports
 * those whose answer is not among the recent answers.
 *
 * The innermost loops handle one word, slot or projection for many successors, so their branches are predictable.
 * The groups that a step affects form a bit mask, so groups are handled in "sections" of 32. This is a closure, so that
 * V8 compiles its arrays as constants; see engine/loop/loop.ts.
 */

import { type Batch, fixedWords } from "../../engine/loop/batch.ts";
import type { CheckGroup } from "../../engine/properties/check-groups.ts";
import type { StateTable } from "../../engine/state-table.ts";
import type { ProjectedParts } from "./projected-parts.ts";
import { ASKED_MAX, createRecentAnswers } from "./recent-answers.ts";

/** Groups that read the same fields of a slot. `groups` is a mask of the 32 groups from `32 * section` on. */
interface Readers {
  readonly column: number;
  readonly section: number;
  groups: number;
}

/** A word of a packed state, the bits that any group reads in it, and the slots to which these bits belong. */
interface WordRead {
  readonly word: number;
  readonly bits: number;
  readonly slots: readonly SlotRead[];
}

interface SlotRead {
  readonly shift: number;
  readonly mask: number;
  readonly readers: readonly Readers[];
}

/** The groups of state properties, or those of step properties. They have the numbers from `first` on. */
interface Family {
  readonly first: number;
  readonly sections: number;
  readonly read: readonly WordRead[];
}

export interface AffectedGroups {
  /** The caller lists successors here before it calls `ask`. */
  readonly listed: Int32Array;
  /** Numbers the groups in this order. Call it whenever they or the bit layout have changed. */
  readonly describe: (ofStates: readonly CheckGroup[], ofSteps: readonly CheckGroup[]) => void;
  /** Calls `onUnknown` for the first `count` listed successors, or for the steps to them. */
  readonly ask: (count: number, isOfSteps: boolean) => void;
  /** Caches that a group holds for successor `k`. */
  readonly confirm: (group: number, k: number) => void;
}

/** The number of successors that are handled together. */
const TOGETHER = 512;

export function createAffectedGroups(
  { batch, table }: { readonly batch: Batch; readonly table: StateTable },
  projected: ProjectedParts,
  groupsMax: number,
  onUnknown: (group: number, k: number) => void,
): AffectedGroups {
  const { project, columnOf } = projected;
  const recent = createRecentAnswers(batch, table, projected, groupsMax);
  const own = {
    listed: fixedWords(batch.parentOf.length),
    /** By group: its `bits`. */
    checkBits: fixedWords(groupsMax),
    /** By section, then by successor: a mask of the affected groups. */
    affected: fixedWords(TOGETHER * Math.ceil(groupsMax / 32)),
    /** For each step that changes the current word: its index, and the word before and after it. */
    wordChanges: fixedWords(3 * TOGETHER),
    /** The same for the current slot, with part ids in place of words. */
    partChanges: fixedWords(3 * TOGETHER),
  };
  let families: readonly Family[] = [];

  function describe(ofStates: readonly CheckGroup[], ofSteps: readonly CheckGroup[]): void {
    for (const [number, group] of [...ofStates, ...ofSteps].entries()) {
      own.checkBits[number] = group.bits;
      recent.describe(number, group, number >= ofStates.length);
    }
    families = [ofStates, ofSteps].map((groups, n) => ({
      first: n * ofStates.length,
      sections: Math.ceil(groups.length / 32),
      read: wordsRead(table, readersBySlot(groups, columnOf)),
    }));
  }

  function ask(count: number, isOfSteps: boolean): void {
    const { first, sections, read } = families[Number(isOfSteps)];
    for (let from = 0; from < count; from += TOGETHER) {
      const size = Math.min(TOGETHER, count - from);
      for (const { word, bits, slots } of read) {
        const wordsEnd = listWordChanges(word, bits, from, size);
        if (wordsEnd === 0) continue;
        for (const { shift, mask, readers } of slots) {
          const partsEnd = listPartChanges(shift, mask, wordsEnd);
          if (partsEnd > 0) for (const some of readers) mark(some, partsEnd);
        }
      }
      for (let section = 0; section < sections; section++) lookUp(first, section, from, size);
    }
  }

  function listWordChanges(word: number, bits: number, from: number, size: number): number {
    const { words, parentValues, parentOf } = batch;
    const { listed, wordChanges } = own;
    const { wordCount, valueCount } = table;
    let end = 0;
    for (let n = 0; n < size; n++) {
      const k = listed[from + n];
      const before = parentValues[Math.imul(parentOf[k], valueCount) + word];
      const after = words[Math.imul(k, wordCount) + word];
      wordChanges[end] = n;
      wordChanges[end + 1] = before;
      wordChanges[end + 2] = after;
      end += ((0 - ((before ^ after) & bits)) >> 31) & 3;
    }
    return end;
  }

  function listPartChanges(shift: number, mask: number, wordsEnd: number): number {
    const { wordChanges, partChanges } = own;
    let end = 0;
    for (let at = 0; at < wordsEnd; at += 3) {
      const before = (wordChanges[at + 1] >> shift) & mask;
      const after = (wordChanges[at + 2] >> shift) & mask;
      partChanges[end] = wordChanges[at];
      partChanges[end + 1] = before;
      partChanges[end + 2] = after;
      end += ((0 - (before ^ after)) >> 31) & 3;
    }
    return end;
  }

  function mark({ column, section, groups }: Readers, partsEnd: number): void {
    const { partChanges, affected } = own;
    const projectionOf = project;
    const row = section * TOGETHER;
    for (let at = 0; at < partsEnd; at += 3) {
      const difference =
        projectionOf(column, partChanges[at + 1]) ^ projectionOf(column, partChanges[at + 2]);
      affected[row + partChanges[at]] |= groups & ((0 - difference) >> 31);
    }
  }

  /** Looks up the marked groups of a section, and clears the marks. */
  function lookUp(first: number, section: number, from: number, size: number): void {
    const { concerned } = batch;
    const { listed, affected, checkBits } = own;
    const { asked } = recent;
    let count = 0;
    const row = section * TOGETHER;
    for (let n = 0; n < size; n++) {
      const k = listed[from + n];
      for (let left = affected[row + n]; left !== 0; left &= (left - 1) | 0) {
        const group = first + 32 * section + 31 - Math.clz32(left & ((0 - left) | 0));
        asked[2 * count] = group;
        asked[2 * count + 1] = k;
        if ((checkBits[group] & concerned[k]) !== 0) count++;
      }
      affected[row + n] = 0;
      if (count + 32 <= ASKED_MAX && n + 1 < size) continue;
      const unknown = recent.keepUnknown(count);
      for (let u = 0; u < unknown; u++) onUnknown(asked[2 * u], asked[2 * u + 1]);
      count = 0;
    }
  }

  return { listed: own.listed, describe, ask, confirm: recent.confirm };
}

function readersBySlot(
  groups: readonly CheckGroup[],
  columnOf: ProjectedParts["columnOf"],
): Map<number, Readers[]> {
  const bySlot = new Map<number, Readers[]>();
  for (const [number, { slots, projections }] of groups.entries())
    for (const [n, slot] of slots.entries()) {
      const all = bySlot.getOrInsert(slot, []);
      const column = columnOf(projections[n]);
      const section = number >>> 5;
      const readers = all.find((some) => some.column === column && some.section === section);
      if (readers === undefined) all.push({ column, section, groups: 1 << (number & 31) });
      else readers.groups |= 1 << (number & 31);
    }
  return bySlot;
}

function wordsRead(table: StateTable, bySlot: ReadonlyMap<number, readonly Readers[]>): WordRead[] {
  const { wordOf, shiftOf, maskOf } = table;
  const byWord = new Map<number, SlotRead[]>();
  for (const [at, readers] of bySlot)
    if (maskOf[at] !== 0)
      byWord.getOrInsert(wordOf[at], []).push({ shift: shiftOf[at], mask: maskOf[at], readers });
  return table.bitsOf(bySlot.keys()).map(([word, bits]) => ({ word, bits, slots: byWord.get(word)! }));
}
