/**
 * Stage 3 of the loop: applies the effects of cached transitions ("entries"), and adds successors to the batch.
 *
 * The stage is one long closure, so that V8 compiles its arrays as constants; see loop.ts.
 */

import type { IgnoredMessages } from "../ignore/ignored.ts";
import { NOT_POSSIBLE } from "../parts/operations.ts";
import { EMPTY_LINK } from "../parts/part-values.ts";
import type { StateTable } from "../state-table.ts";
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
} from "../transitions/entry-layout.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { fixedCopy, fixedWords, type OpenBatch } from "./batch.ts";
import type { DecodedBlock } from "./block.ts";
import type { TransitionLookup } from "./entries.ts";
import { type KeptLinks, LINK_WORDS } from "./kept-links.ts";
import type { Results } from "./results.ts";

/** Returned instead of a bit mask of properties to recheck if the step is disabled. */
const DISABLED = -1;

/** Like DROP_IGNORED, it is negative, and so is not the id of an operation. */
const NO_OPERATION = -2;

/** Flags for a state's steps that add no successor to the batch: the action threw, or the step stutters. */
const MET_ERROR = 1;
const MET_STUTTERING = 2;

/** The steps of a stuck state. With "stuttering", it may have faults too. */
export type StuckSteps = "none" | "faults" | "stuttering";

/**
 * The events that the loop reports to a pass. `slot` is the index of a state in the batch's `parents`.
 * The array `ids` is valid only during the call.
 */
export interface LoopEvents {
  /**
   * Whether stuttering steps may be left out of the batch, and also a step with the same parent, action and successor as
   * another one. `generated` and `enabled` still count them.
   */
  readonly skipsStuttering?: boolean;
  /** If set, the loop calls no action. It does not expand a state that would need one, and appends its slot here. */
  readonly unevaluated?: number[] | null;
  /**
   * Called for a state whose steps, if it has any, are all faults or change nothing. `boundsHit` is a bit mask of the
   * bounds and budgets that blocked steps.
   */
  readonly onStuck?: (slot: number, ids: Int32Array, steps: StuckSteps, boundsHit: number) => void;
  readonly onError: (slot: number, action: number) => void;
}

export interface Successors {
  /** Expands the `size` states of the block, from parent index `firstSlot` on. Stops early on overflow. */
  readonly expand: (firstSlot: number, size: number, events: LoopEvents) => void;
  readonly clear: () => void;
}

export function createSuccessors(
  batch: OpenBatch,
  {
    block,
    entries,
    results,
    kept,
  }: {
    readonly block: DecodedBlock;
    readonly entries: TransitionLookup;
    readonly results: Results;
    readonly kept: KeptLinks;
  },
  {
    transitions,
    ignored,
    table,
  }: { readonly transitions: Transitions; readonly ignored: IgnoredMessages; readonly table: StateTable },
): Successors {
  const { capacity } = batch;
  const { idsOf } = block;
  const { of: resultOf, ofIgnoring } = results;
  const { isKept } = kept;
  const { groups } = transitions;
  const { nameCount } = transitions.parts.names;
  const { linksAt } = ignored;
  const own = {
    effects: transitions.effects,
    isBudget: fixedCopy(transitions.isBudget),
    bitOfBudget: fixedCopy(transitions.bitOfBudget),
    /** By slot: 1 for a receiver's variable whose changes a learned `m.ignore` needs. */
    isLearnedFrom: fixedCopy(
      Uint8Array.from(
        linksAt,
        (links, slot) => +links.some((link) => link.isLearned && link.receiver === slot),
      ),
    ),
    /** By action: the index, plus 1, of the last parent in which it was enabled. */
    enabledAt: fixedWords(batch.enabled.length),
    /** A bit mask of the budgets that were too low for some step of the current parent, as found by `operate`. */
    short: 0,
  };

  // Keep this as one function: a call for each effect would cost as much as applying the effect.
  function expand(firstSlot: number, size: number, events: LoopEvents): void {
    const { words, parentValues, sums, parentOf, flags: flagsOf, concerned: checksOf } = batch;
    const { generated, enabled } = batch;
    const { found, stride, ends } = entries;
    const { sums: parentSums } = block;
    const { effects, enabledAt } = own;
    const { wordCount, valueCount } = table;
    const skipsStuttering = events.skipsStuttering === true;
    const unevaluated = events.unevaluated ?? null;
    for (let n = 0; n < size; n++) {
      const slot = firstSlot + n;
      if (unevaluated !== null && !isEvaluated(n)) {
        unevaluated.push(slot);
        continue;
      }
      const from = Math.imul(slot, valueCount);
      const first = batch.count;
      let k = first;
      let short = 0;
      let met = 0;
      // The last counted step of this state: its action, and its operation if it consists of nothing else.
      let lastAction = -1;
      let lastOperation = NO_OPERATION;
      own.short = 0;
      for (let next = Math.imul(n, stride), end = ends[n]; next < end; next += 2) {
        if (found[next] < 0 && !compute(next, n)) return;
        let left = effects[found[next] + ENTRY_EFFECTS];
        short |= effects[found[next] + ENTRY_BOUNDS_HIT];
        if (k + left > capacity) return askForRoom(k + left);
        for (let at = found[next + 1]; left > 0; left--) {
          const effect = at;
          const flags = effects[effect + EFFECT_FLAGS];
          const counts = effects[effect + EFFECT_COUNTS];
          const flips = effect + EFFECT_CHANGES;
          const operations = flips + 2 * (counts & 0xffff);
          const deltas = operations + 2 * (counts >>> 16);
          const action = flags & ACTION_MASK;
          at = deltas + nameCount;
          if (flags !== action) {
            const refusal = (flags & ONE_BUDGET_FLAG) === 0 ? 0 : refusalOf(operations, from);
            short |= refusal;
            if (refusal !== 0) continue;
            if ((flags & ERROR_FLAG) !== 0) {
              met |= MET_ERROR;
              events.onError(slot, action);
              continue;
            }
          }
          const mayBeLeftOut = skipsStuttering && flags === action && operations === flips;
          const operation = mayBeLeftOut && deltas === flips + 2 ? effects[flips + 1] : NO_OPERATION;
          // An operation's id includes its slot, so this step equals the last one. Each quorum often gives such a step.
          if (operation >= 0 && operation === lastOperation && action === lastAction) {
            generated[action]++;
            continue;
          }
          if (mayBeLeftOut && (operations === deltas || changeNothing(operations, deltas, from)))
            met |= MET_STUTTERING;
          else {
            const base = Math.imul(k, wordCount);
            let concerned = effects[effect + EFFECT_CHECKS];
            for (let w = 0; w < wordCount; w++) words[base + w] = parentValues[from + w];
            for (let c = flips; c < operations; c += 2) words[base + effects[c]] ^= effects[c + 1];
            for (let name = 0; name < nameCount; name++)
              sums[k * nameCount + name] = (parentSums[n * nameCount + name] + effects[deltas + name]) | 0;
            if (operations !== deltas) {
              concerned |= operate(operations, deltas, base, k * nameCount, from);
              if (concerned === DISABLED && transitions.overflow) return;
              // An effect with REFUSED_FLAG always has operations, and all of them are on budgets.
              if (concerned === DISABLED || (flags & REFUSED_FLAG) !== 0) continue;
            }
            // Several operations may undo each other. For a single one, `changeNothing` has already decided.
            if (mayBeLeftOut && operation < 0 && isParent(base, from)) met |= MET_STUTTERING;
            else {
              parentOf[k] = slot;
              flagsOf[k] = flags;
              checksOf[k++] = concerned;
            }
          }
          generated[action]++;
          lastOperation = operation;
          if (action === lastAction) continue;
          lastAction = action;
          enabled[action] += Number(enabledAt[action] !== slot + 1);
          enabledAt[action] = slot + 1;
        }
      }
      short |= own.short;
      batch.count = k;
      batch.boundsHit |= short;
      if ((met & MET_ERROR) !== 0 || hasProgress(first, from)) continue;
      events.onStuck?.(slot, idsOf(n), met === 0 ? stepsFrom(first) : "stuttering", short);
    }
  }

  /** Whether each transition of state `n` is cached, or can be built from memoized evaluations. */
  function isEvaluated(n: number): boolean {
    const { found, stride, ends } = entries;
    for (let next = Math.imul(n, stride), end = ends[n]; next < end; next += 2)
      if (found[next] < 0 && !transitions.areMemoized(groups.all[~found[next]].instances, idsOf(n)))
        return false;
    return true;
  }

  /** Defers the batch until after a barrier, where StateSpace.refresh creates a larger loop. */
  function askForRoom(count: number): void {
    batch.capacityWanted = 2 * count;
    transitions.overflow = true;
  }

  /** Computes a transition that was not cached. It may be valid only until the next call. Returns false on overflow. */
  function compute(next: number, n: number): boolean {
    const { found } = entries;
    const group = groups.all[~found[next]];
    const entry = transitions.entryFor(group, idsOf(n), found[next + 1]);
    if (transitions.overflow) return false;
    transitions.noteEmpty(group, entry, idsOf(n));
    found[next] = entry;
    found[next + 1] = entry + ENTRY_KEY + group.key.length;
    return true;
  }

  /**
   * Tries a step's budget operation early, to avoid building the successor of a disabled step.
   * Returns the budget's bit if too little of the budget is left, else 0.
   */
  function refusalOf(pending: number, from: number): number {
    const { effects, bitOfBudget } = own;
    const { words: resultWords } = results;
    const slot = effects[pending];
    const at = resultOf(effects[pending + 1], slot, parentPartAt(slot, from));
    const result = resultWords[at + OPERATION_RESULT];
    return result < NOT_POSSIBLE ? bitOfBudget[-2 - result] : 0;
  }

  /** Whether each operation leaves its part of the parent at `from` unchanged. If so, the step need not be built. */
  function changeNothing(first: number, end: number, from: number): boolean {
    const { effects } = own;
    const { words: resultWords } = results;
    if (effects[end - 1] === DROP_IGNORED) return false;
    for (let next = first; next < end; next += 2) {
      const slot = effects[next];
      const part = parentPartAt(slot, from);
      if (resultWords[resultOf(effects[next + 1], slot, part) + OPERATION_RESULT] !== part) return false;
    }
    return true;
  }

  /** Applies operations to the successor at `base`. Returns the mask of properties to recheck, or DISABLED. */
  function operate(first: number, end: number, base: number, ownSums: number, from: number): number {
    const { effects, isBudget, bitOfBudget } = own;
    const { words: resultWords } = results;
    let concerned = 0;
    for (let next = first; next < end; next += 2) {
      const slot = effects[next];
      const operation = effects[next + 1];
      // Budget operations come first. Try all of them even if the step is already disabled.
      // Otherwise the list of exhausted budgets in the report would depend on how actions are grouped.
      if (concerned === DISABLED && (isBudget[slot] === 0 || transitions.overflow)) break;
      if (operation === DROP_IGNORED) {
        // DROP_IGNORED follows all operations that can disable the step, so the search really makes this change.
        if (own.isLearnedFrom[slot] === 1)
          ignored.learned?.noteChange(slot, parentPartAt(slot, from), partAt(slot, base));
        concerned |= dropIgnored(slot, base, ownSums);
        continue;
      }
      const at = resultOf(operation, slot, partAt(slot, base));
      const result = resultWords[at + OPERATION_RESULT];
      if (result >= 0) concerned |= put(slot, at, base, ownSums);
      else if (result === NOT_POSSIBLE) return DISABLED;
      else {
        concerned = DISABLED;
        own.short |= bitOfBudget[-2 - result];
      }
    }
    return concerned;
  }

  function parentPartAt(slot: number, from: number): number {
    const { parentValues, wordOf, shiftOf, maskOf } = batch;
    return (parentValues[from + wordOf[slot]] >> shiftOf[slot]) & maskOf[slot];
  }

  function partAt(slot: number, base: number): number {
    const { words, wordOf, shiftOf, maskOf } = batch;
    return (words[base + wordOf[slot]] >> shiftOf[slot]) & maskOf[slot];
  }

  /** Writes an operation's result into a successor. Returns the mask of properties to recheck; DISABLED on overflow. */
  function put(slot: number, at: number, base: number, ownSums: number): number {
    const { words, sums, wordOf, shiftOf, maskOf } = batch;
    const { words: resultWords } = results;
    const part = resultWords[at + OPERATION_RESULT];
    const mask = maskOf[slot];
    if (part > mask) return overflow(slot);
    const word = base + wordOf[slot];
    const shift = shiftOf[slot];
    words[word] = (words[word] & ~(mask << shift)) | (part << shift);
    for (let name = 0; name < nameCount; name++)
      sums[ownSums + name] = (sums[ownSums + name] + resultWords[at + OPERATION_DELTAS + name]) | 0;
    return resultWords[at + OPERATION_CHECKS];
  }

  function overflow(slot: number): number {
    transitions.overflow = true;
    transitions.noteOverflow(slot);
    return DISABLED;
  }

  /** Removes ignored messages from the links that a change of `slot` affects. The result is as for `put`. */
  function dropIgnored(slot: number, base: number, ownSums: number): number {
    const { words } = batch;
    const { starts, places } = kept;
    let concerned = 0;
    for (let at = starts[slot], end = starts[slot + 1]; at < end; at += LINK_WORDS) {
      const part = (words[base + places[at]] >> places[at + 1]) & places[at + 2];
      if (part === EMPTY_LINK) continue;
      const receiver = (words[base + places[at + 3]] >> places[at + 4]) & places[at + 5];
      if (!isKept(places[at + 6], part, receiver)) concerned |= dropFrom(places[at + 6], base, ownSums);
    }
    return concerned;
  }

  function dropFrom(ordinal: number, base: number, ownSums: number): number {
    const link = ignored.links[ordinal];
    const part = partAt(link.slot, base);
    const receiver = partAt(link.receiver, base);
    const at = ofIgnoring(link, part, receiver);
    if (results.words[at + OPERATION_RESULT] !== part) return put(link.slot, at, base, ownSums);
    kept.note(ordinal, part, receiver);
    return 0;
  }

  /** Whether a successor from `first` on is no fault, and differs from the parent whose values begin at `from`. */
  function hasProgress(first: number, from: number): boolean {
    const { flags: flagsOf } = batch;
    for (let k = first; k < batch.count; k++)
      if ((flagsOf[k] & FAULT_FLAG) === 0 && !isParent(k * table.wordCount, from)) return true;
    return false;
  }

  /** Describes the successors from `first` on, none of which is progress. */
  function stepsFrom(first: number): StuckSteps {
    const { flags: flagsOf } = batch;
    for (let k = first; k < batch.count; k++) if ((flagsOf[k] & FAULT_FLAG) === 0) return "stuttering";
    return batch.count === first ? "none" : "faults";
  }

  /** Whether the successor whose words begin at `base` equals the parent whose values begin at `from`. */
  function isParent(base: number, from: number): boolean {
    const { words, parentValues } = batch;
    const { wordCount } = table;
    for (let w = 0; w < wordCount; w++) if (words[base + w] !== parentValues[from + w]) return false;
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
