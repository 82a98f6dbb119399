/** The third stage of the loop: applies the effects of each state's entries, and appends the successors to the batch. */
import type { IgnoredMessages } from "../ignored.ts";
import { EMPTY_LINK, NOT_POSSIBLE } from "../part-store.ts";
import type { StateTable } from "../state-table.ts";
import {
  ACTION_MASK,
  DROP_IGNORED,
  EFFECT,
  ENTRY,
  ERROR_FLAG,
  FAULT_FLAG,
  OPERATION_CHECKS,
  OPERATION_DELTAS,
  OPERATION_RESULT,
  REFUSED_FLAG,
  type Transitions,
} from "../transitions.ts";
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
  const { parentValues, words, sums, parentOf, enabled, generated, capacity, wordOf, shiftOf, maskOf } =
    batch;
  const { flags: flagsOf, concerned: concernedBy } = batch;
  const { ids, idsOf, sums: blockSums } = block;
  const { found, stride, ends } = entries;
  const { words: resultWords, of: resultOf, ofIgnoring } = results;
  const { effects, groups } = transitions;
  const { nameCount } = transitions.parts.names;
  const locationCount = wordOf.length;
  const isBudget = fixedCopy(transitions.isBudget);
  const bitOfBudget = fixedCopy(transitions.bitOfBudget);
  const receiverAt = fixedCopy(ignored.receiverAt);
  const { linksAt } = ignored;
  /** By action: the slot, plus 1, of the last state in which it was enabled. */
  const enabledAt = fixedWords(enabled.length);
  /** Of the state that is being expanded: bounds and budgets that are short of something, as bits; whether an action threw. */
  const state = { short: 0, hasFailed: false, skipsIdle: false };

  function expand(slot: number, n: number, events: LoopEvents): void {
    const first = batch.count;
    state.short = 0;
    state.hasFailed = state.skipsIdle = false;
    for (let next = n * stride, end = ends[n]!; next < end; next += 2) {
      if (found[next]! < 0 && !compute(next, n)) return;
      if (!applyEntry(next, slot, n, events)) return;
    }
    batch.boundsHit |= state.short;
    if (!state.hasFailed) tellEnd(slot, n, first, events);
  }

  /** Has an entry made that was not found; it may stand in scratch memory, until the next one is made. False on overflow. */
  function compute(next: number, n: number): boolean {
    const group = groups.all[~found[next]!]!;
    const entry = transitions.entryFor(group, idsOf[n]!, found[next + 1]!);
    if (transitions.overflow) return false;
    transitions.noteEmpty(group, entry, idsOf[n]!);
    found[next] = entry;
    found[next + 1] = entry + ENTRY.key + group.key.length;
    return true;
  }

  /** Appends the successors that the entry at `found[next]` gives. False on overflow. */
  function applyEntry(next: number, slot: number, n: number, events: LoopEvents): boolean {
    const entry = found[next]!;
    let left = effects[entry + ENTRY.effectCount]!;
    state.short |= effects[entry + ENTRY.boundsHit]!;
    if (batch.count + left > capacity) {
      // The batch is put off until after a barrier; see StateSpace.refresh.
      batch.capacityWanted = 2 * (batch.count + left);
      transitions.overflow = true;
      return false;
    }
    for (let at = found[next + 1]!; left > 0; left--) {
      const effect = at;
      const flags = effects[effect + EFFECT.flags]!;
      if ((flags & ERROR_FLAG) !== 0) {
        state.hasFailed = true;
        events.onError(slot, flags & ACTION_MASK);
        at += EFFECT.first;
        continue;
      }
      const counts = effects[effect + EFFECT.counts]!;
      const partial = effect + EFFECT.first + 2 * (counts & 0xff);
      const pending = partial + 3 * ((counts >>> 8) & 0xff);
      const deltas = pending + 2 * (counts >>> 16);
      at = deltas + nameCount;
      if (counts === 0 && flags <= ACTION_MASK) {
        if (state.skipsIdle) {
          count(flags, slot);
          continue;
        }
        // The first step that changes nothing stays in the batch, so that the state is known to have one.
        state.skipsIdle = events.skipsIdle === true;
      }
      if (pending < deltas && isBudget[effects[pending]!] === 1 && isSpent(pending, deltas, n)) continue;

      const k = batch.count;
      const { wordCount } = table;
      const base = k * wordCount;
      const from = slot * table.valueCount;
      for (let w = 0; w < wordCount; w++) words[base + w] = parentValues[from + w]!;
      for (let c = effect + EFFECT.first; c < partial; c += 2) words[base + effects[c]!] = effects[c + 1]!;
      for (let c = partial; c < pending; c += 3) {
        const word = base + effects[c]!;
        words[word] = (words[word]! & ~effects[c + 1]!) | effects[c + 2]!;
      }
      for (let name = 0; name < nameCount; name++)
        sums[k * nameCount + name] = (blockSums[n * nameCount + name]! + effects[deltas + name]!) | 0;
      const concerned = pending === deltas ? 0 : operate(pending, deltas, base, k * nameCount);
      if (transitions.overflow) return false;
      // A refused effect has no operations but those on budgets.
      if (concerned === DISABLED || (flags & REFUSED_FLAG) !== 0) continue;

      count(flags & ACTION_MASK, slot);
      parentOf[k] = slot;
      flagsOf[k] = flags;
      concernedBy[k] = effects[effect + EFFECT.checks]! | concerned;
      batch.count = k + 1;
    }
    return true;
  }

  function count(action: number, slot: number): void {
    generated[action]!++;
    enabled[action]! += Number(enabledAt[action] !== slot + 1);
    enabledAt[action] = slot + 1;
  }

  /** Whether an effect asks one budget alone, and too little of it is left. That is often so, and then nothing is written. */
  function isSpent(pending: number, end: number, n: number): boolean {
    if (pending + 2 < end && isBudget[effects[pending + 2]!] === 1) return false;
    const location = effects[pending]!;
    const at = resultOf(effects[pending + 1]!, location, ids[n * locationCount + location]!);
    const result = resultWords[at + OPERATION_RESULT]!;
    if (result < NOT_POSSIBLE) state.short |= bitOfBudget[-2 - result]!;
    return result < 0;
  }

  /** Applies operations to the successor whose words begin at `base`. Returns the checks that they concern, or DISABLED. */
  function operate(first: number, end: number, base: number, ownSums: number): number {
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
        state.short |= bitOfBudget[-2 - result]!;
      }
    }
    return concerned;
  }

  function partAt(location: number, base: number): number {
    return (words[base + wordOf[location]!]! >> shiftOf[location]!) & maskOf[location]!;
  }

  /**
   * Writes the result at `at` into a successor, and returns the checks that it concerns. Returns DISABLED, with `overflow`
   * set, if the id of the part does not fit the layout.
   */
  function put(location: number, at: number, base: number, ownSums: number): number {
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
  function tellEnd(slot: number, n: number, first: number, events: LoopEvents): void {
    const { short } = state;
    if (batch.count === first) events.onEnd(slot, idsOf[n]!, short);
    else if ((flagsOf[first]! & FAULT_FLAG) !== 0 && events.onFaultsAlone !== undefined && areFaults(first))
      events.onFaultsAlone(idsOf[n]!, short);
    else if (short === 0 && events.onIdle !== undefined && isIdle(first, slot * table.valueCount))
      events.onIdle(idsOf[n]!);
  }

  /** Whether all successors from `first` on are made by faults. */
  function areFaults(first: number): boolean {
    for (let k = first; k < batch.count; k++) if ((flagsOf[k]! & FAULT_FLAG) === 0) return false;
    return true;
  }

  /** Whether all successors from `first` on are the state whose values begin at `from`; mostly the first is not. */
  function isIdle(first: number, from: number): boolean {
    const { wordCount } = table;
    for (let k = first; k < batch.count; k++)
      for (let w = 0; w < wordCount; w++)
        if (words[k * wordCount + w] !== parentValues[from + w]) return false;
    return true;
  }

  return {
    expand,
    clear(): void {
      for (let action = 0; action < enabled.length; action++)
        enabled[action] = generated[action] = enabledAt[action] = 0;
    },
  };
}
