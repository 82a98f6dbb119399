/** The third stage of the loop: applies the effects of each state's entries, and appends the successors to the batch. */

import {
  ACTION_MASK,
  DROP_IGNORED,
  EFFECT_CHANGES,
  EFFECT_CHECKS,
  EFFECT_COUNTS,
  EFFECT_FLAGS,
  ENTRY_BOUNDS_HIT,
  ENTRY_EFFECTS,
  ENTRY_KEY,
  ERROR_FLAG,
  FAULT_FLAG,
  ONE_BUDGET_FLAG,
  OPERATION_CHECKS,
  OPERATION_DELTAS,
  OPERATION_RESULT,
  REFUSED_FLAG,
} from "../entry-layout.ts";
import type { IgnoredMessages } from "../ignored.ts";
import { EMPTY_LINK, NOT_POSSIBLE } from "../part-store.ts";
import type { StateTable } from "../state-table.ts";
import type { Transitions } from "../transitions.ts";
import { fixedCopy, fixedWords, type OpenBatch } from "./batch.ts";
import type { Block } from "./block.ts";
import type { Entries } from "./entries.ts";
import type { Results } from "./results.ts";

/** In place of checks, which are 31 bits: there is no successor. */
const DISABLED = -1;

/** The loop tells these to the pass that it runs for; see Pass. */
export interface LoopEvents {
  readonly skipsIdle?: boolean;
  readonly onEnd: (slot: number, ids: Int32Array, boundsHit: number) => void;
  readonly onFaultsAlone?: (ids: Int32Array, boundsHit: number) => void;
  readonly onIdle?: (ids: Int32Array) => void;
  readonly onError: (slot: number, action: number) => void;
}

export interface Successors {
  /** Expands state `n` of the block, whose slot in the batch is `slot`. Ends early if it sets `Transitions.overflow`. */
  readonly expand: (slot: number, n: number, events: LoopEvents) => void;
  /** Called when a batch begins. */
  readonly clear: () => void;
}

export function createSuccessors(
  batch: OpenBatch,
  {
    block,
    entries,
    results,
  }: { readonly block: Block; readonly entries: Entries; readonly results: Results },
  {
    transitions,
    ignored,
    table,
  }: { readonly transitions: Transitions; readonly ignored: IgnoredMessages; readonly table: StateTable },
): Successors {
  const { capacity } = batch;
  const { idsOf } = block;
  const { of: resultOf, ofIgnoring } = results;
  const { groups } = transitions;
  const { nameCount } = transitions.parts.names;
  const locationCount = batch.wordOf.length;
  const { linksAt } = ignored;
  const own = {
    effects: transitions.effects,
    isBudget: fixedCopy(transitions.isBudget),
    bitOfBudget: fixedCopy(transitions.bitOfBudget),
    receiverAt: fixedCopy(ignored.receiverAt),
    /** By action: the slot, plus 1, of the last state in which it was enabled. */
    enabledAt: fixedWords(batch.enabled.length),
    /** Of the state that is being expanded: the budgets that have refused an operation, as bits. */
    short: 0,
  };

  function expand(slot: number, n: number, events: LoopEvents): void {
    const { found, stride, ends } = entries;
    const { effects } = own;
    const first = batch.count;
    let short = 0;
    let hasFailed = false;
    let skipsIdle = 0;
    own.short = 0;
    for (let next = n * stride, end = ends[n]!; next < end; next += 2) {
      if (found[next]! < 0 && !compute(next, n)) return;
      let left = effects[found[next]! + ENTRY_EFFECTS]!;
      short |= effects[found[next]! + ENTRY_BOUNDS_HIT]!;
      if (!hasRoomFor(left)) return;
      for (let at = found[next + 1]!; left > 0; left--) {
        const effect = at;
        const flags = effects[effect + EFFECT_FLAGS]!;
        const counts = effects[effect + EFFECT_COUNTS]!;
        const operations = effect + EFFECT_CHANGES + 2 * (counts & 0xffff);
        at = operations + 2 * (counts >>> 16) + nameCount;
        if (flags > ACTION_MASK) {
          if ((flags & ONE_BUDGET_FLAG) !== 0 && isSpent(operations, n)) continue;
          if ((flags & ERROR_FLAG) !== 0) {
            hasFailed = true;
            events.onError(slot, flags & ACTION_MASK);
            continue;
          }
        } else if (counts === 0) {
          if (skipsIdle === 1) {
            count(flags, slot);
            continue;
          }
          // The first step that changes nothing stays in the batch, so that the state is known to have one.
          skipsIdle = events.skipsIdle === true ? 1 : 0;
        }
        if (apply(effect, slot, n)) count(flags & ACTION_MASK, slot);
        else if (transitions.overflow) return;
      }
    }
    short |= own.short;
    batch.boundsHit |= short;
    if (!hasFailed) tellEnd(slot, n, first, short, events);
  }

  /** If the batch has no room, it is put off until after a barrier; see StateSpace.refresh. */
  function hasRoomFor(more: number): boolean {
    if (batch.count + more <= capacity) return true;
    batch.capacityWanted = 2 * (batch.count + more);
    transitions.overflow = true;
    return false;
  }

  /** Has an entry made that was not found; it may stand in scratch memory, until the next one is made. False on overflow. */
  function compute(next: number, n: number): boolean {
    const { found } = entries;
    const group = groups.all[~found[next]!]!;
    const entry = transitions.entryFor(group, idsOf[n]!, found[next + 1]!);
    if (transitions.overflow) return false;
    transitions.noteEmpty(group, entry, idsOf[n]!);
    found[next] = entry;
    found[next + 1] = entry + ENTRY_KEY + group.key.length;
    return true;
  }

  /** Appends the successor that an effect gives. False if an operation is not possible, and on overflow. */
  function apply(effect: number, slot: number, n: number): boolean {
    const { words, parentValues, sums, parentOf, flags: flagsOf, concerned: checksOf, count: k } = batch;
    const { sums: parentSums } = block;
    const { effects } = own;
    const { wordCount, valueCount } = table;
    const flags = effects[effect + EFFECT_FLAGS]!;
    const counts = effects[effect + EFFECT_COUNTS]!;
    const operations = effect + EFFECT_CHANGES + 2 * (counts & 0xffff);
    const deltas = operations + 2 * (counts >>> 16);
    const base = Math.imul(k, wordCount);
    const from = Math.imul(slot, valueCount);
    for (let w = 0; w < wordCount; w++) words[base + w] = parentValues[from + w]!;
    for (let c = effect + EFFECT_CHANGES; c < operations; c += 2)
      words[base + effects[c]!]! ^= effects[c + 1]!;
    for (let name = 0; name < nameCount; name++)
      sums[k * nameCount + name] = (parentSums[n * nameCount + name]! + effects[deltas + name]!) | 0;
    const concerned = operations === deltas ? 0 : operate(operations, deltas, base, k * nameCount);
    // A refused effect has no operations but those on budgets.
    if (concerned === DISABLED || (flags & REFUSED_FLAG) !== 0) return false;
    parentOf[k] = slot;
    flagsOf[k] = flags;
    checksOf[k] = effects[effect + EFFECT_CHECKS]! | concerned;
    batch.count = k + 1;
    return true;
  }

  function count(action: number, slot: number): void {
    const { generated, enabled } = batch;
    const { enabledAt } = own;
    generated[action]!++;
    enabled[action]! += Number(enabledAt[action] !== slot + 1);
    enabledAt[action] = slot + 1;
  }

  /** Whether too little is left of the budget that an operation spends. That is often so, and then nothing is written. */
  function isSpent(pending: number, n: number): boolean {
    const { effects, bitOfBudget } = own;
    const { ids } = block;
    const { words: resultWords } = results;
    const location = effects[pending]!;
    const at = resultOf(effects[pending + 1]!, location, ids[n * locationCount + location]!);
    const result = resultWords[at + OPERATION_RESULT]!;
    if (result < NOT_POSSIBLE) own.short |= bitOfBudget[-2 - result]!;
    return result < 0;
  }

  /** Applies operations to the successor whose words begin at `base`. Returns the checks that they concern, or DISABLED. */
  function operate(first: number, end: number, base: number, ownSums: number): number {
    const { effects, isBudget, bitOfBudget } = own;
    const { words: resultWords } = results;
    let concerned = 0;
    for (let next = first; next < end; next += 2) {
      const location = effects[next]!;
      const operation = effects[next + 1]!;
      // Budgets come first and are all asked, so that which of them are short does not depend on grouping.
      if (concerned === DISABLED && (isBudget[location] === 0 || transitions.overflow)) break;
      if (operation === DROP_IGNORED) {
        concerned |= dropIgnored(location, base, ownSums);
        continue;
      }
      const at = resultOf(operation, location, partAt(location, base));
      const result = resultWords[at + OPERATION_RESULT]!;
      if (result >= 0) concerned |= put(location, at, base, ownSums);
      else if (result === NOT_POSSIBLE) return DISABLED;
      else {
        concerned = DISABLED;
        own.short |= bitOfBudget[-2 - result]!;
      }
    }
    return concerned;
  }

  function partAt(location: number, base: number): number {
    const { words, wordOf, shiftOf, maskOf } = batch;
    return (words[base + wordOf[location]!]! >> shiftOf[location]!) & maskOf[location]!;
  }

  /**
   * Writes the result at `at` into a successor, and returns the checks that it concerns. Returns DISABLED, with `overflow`
   * set, if the id of the part does not fit the layout.
   */
  function put(location: number, at: number, base: number, ownSums: number): number {
    const { words, sums, wordOf, shiftOf, maskOf } = batch;
    const { words: resultWords } = results;
    const part = resultWords[at + OPERATION_RESULT]!;
    const mask = maskOf[location]!;
    if (part > mask) return overflow(location);
    const word = base + wordOf[location]!;
    const shift = shiftOf[location]!;
    words[word] = (words[word]! & ~(mask << shift)) | (part << shift);
    for (let name = 0; name < nameCount; name++)
      sums[ownSums + name] = (sums[ownSums + name]! + resultWords[at + OPERATION_DELTAS + name]!) | 0;
    return resultWords[at + OPERATION_CHECKS]!;
  }

  function overflow(location: number): number {
    transitions.overflow = true;
    transitions.noteOverflow(location);
    return DISABLED;
  }

  /** Takes off the links of a location the messages that their receivers ignore. Returns checks as `put` does. */
  function dropIgnored(location: number, base: number, ownSums: number): number {
    const { receiverAt } = own;
    const { words: resultWords } = results;
    let concerned = 0;
    const links = linksAt[location]!;
    for (let n = 0; n < links.length; n++) {
      const link = links[n]!;
      const part = partAt(link, base);
      if (part === EMPTY_LINK) continue;
      const at = ofIgnoring(link, part, partAt(receiverAt[link]!, base));
      if (resultWords[at + OPERATION_RESULT] !== part) concerned |= put(link, at, base, ownSums);
    }
    return concerned;
  }

  /** Tells the pass of a state from which nothing leads on, faults alone do, or all steps lead to the state itself. */
  function tellEnd(slot: number, n: number, first: number, short: number, events: LoopEvents): void {
    const { flags: flagsOf } = batch;
    if (batch.count === first) events.onEnd(slot, idsOf[n]!, short);
    else if ((flagsOf[first]! & FAULT_FLAG) !== 0 && events.onFaultsAlone !== undefined && areFaults(first))
      events.onFaultsAlone(idsOf[n]!, short);
    else if (short === 0 && events.onIdle !== undefined && isIdle(first, slot * table.valueCount))
      events.onIdle(idsOf[n]!);
  }

  /** Whether all successors from `first` on are made by faults. */
  function areFaults(first: number): boolean {
    const { flags: flagsOf } = batch;
    for (let k = first; k < batch.count; k++) if ((flagsOf[k]! & FAULT_FLAG) === 0) return false;
    return true;
  }

  /** Whether all successors from `first` on are the state whose values begin at `from`; mostly the first is not. */
  function isIdle(first: number, from: number): boolean {
    const { words, parentValues } = batch;
    const { wordCount } = table;
    for (let k = first; k < batch.count; k++)
      for (let w = 0; w < wordCount; w++)
        if (words[k * wordCount + w] !== parentValues[from + w]) return false;
    return true;
  }

  return {
    expand,
    clear(): void {
      const { enabled, generated } = batch;
      const { enabledAt } = own;
      for (let action = 0; action < enabled.length; action++)
        enabled[action] = generated[action] = enabledAt[action] = 0;
    },
  };
}
