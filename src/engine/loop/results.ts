/**
 * A worker's cache of operation results, in front of the shared memo. It needs no `Atomics` and fits the processor's
 * cache. It holds only results that the memo has, and is emptied whenever the memo is.
 */
import type { FilteredLink, IgnoredMessages } from "../ignore/ignored.ts";
import type { Transitions } from "../transitions/transitions.ts";
import { fixedWords } from "./batch.ts";

const SLOT_BITS = 14;

/** Words of the key at the start of a cache slot: the operation id + 1, and the id of the part it is applied to. */
const KEY_WORDS = 2;

export interface Results {
  readonly words: Int32Array;
  /** Returns the offset in `words` of the result of `Transitions.operate`. It is valid until the next call. */
  readonly of: (operation: number, slot: number, part: number) => number;
  /** Like `of`, for `Transitions.dropIgnored`. */
  readonly ofIgnoring: (link: FilteredLink, part: number, receiver: number) => number;
  /** Called after a barrier. Empties the cache if the memo was emptied. */
  readonly refresh: () => void;
}

export function createResults(transitions: Transitions, ignored: IgnoredMessages): Results {
  const memo = transitions.operations;
  const { stride, words: shared } = memo;
  const words = fixedWords(stride << SLOT_BITS);
  let version = memo.version;

  const slotOf = (operation: number, part: number): number =>
    (((Math.imul(operation, 0x9e3779b1) >>> (32 - SLOT_BITS)) + part) & ((1 << SLOT_BITS) - 1)) * stride;

  /** Copies a result from the memo into its cache slot. Returns false if the memo has none. */
  function fetch(slot: number, operation: number, part: number): boolean {
    const found = memo.find(operation, part);
    if (found < 0) return false;
    words[slot] = operation + 1;
    words[slot + 1] = part;
    for (let n = KEY_WORDS; n < stride; n++) words[slot + n] = shared[found + n - KEY_WORDS];
    return true;
  }

  /**
   * Puts a new result into a cache slot, only so that the caller can read it there. The slot gets no key, because
   * computing a result of `dropIgnored` may read new fields, and that changes the operation's id.
   */
  function lend(slot: number, values: Int32Array): void {
    words[slot] = 0;
    words.set(values, slot + KEY_WORDS);
  }

  function load(slot: number, operation: number, location: number, part: number): void {
    if (!fetch(slot, operation, part)) lend(slot, transitions.operate(operation, location, part));
  }

  return {
    words,
    of(operation, location, part): number {
      const slot = slotOf(operation, part);
      if (words[slot] !== operation + 1 || words[slot + 1] !== part) load(slot, operation, location, part);
      return slot + KEY_WORDS;
    },
    ofIgnoring(link, part, receiver): number {
      const operation = ignored.operationFor(link, receiver);
      const slot = slotOf(operation, part);
      if ((words[slot] !== operation + 1 || words[slot + 1] !== part) && !fetch(slot, operation, part))
        lend(slot, transitions.dropIgnored(link, part, receiver));
      return slot + KEY_WORDS;
    },
    refresh(): void {
      if (version === memo.version) return;
      version = memo.version;
      words.fill(0);
    },
  };
}
