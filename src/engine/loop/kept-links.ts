/**
 * Part of stage 3 of the loop. Most steps make no message ignored, so a worker caches the combinations of a link's
 * content and a receiver's fields for which `m.ignore` keeps all messages. The cache is emptied whenever the memo of
 * operations is.
 */
import type { IgnoredMessages } from "../ignore/ignored.ts";
import type { StateTable } from "../state-table.ts";
import type { Memo } from "../store/memo.ts";
import { fixedWords } from "./batch.ts";

const SLOT_BITS = 12;

/** A cache slot holds 1 + the result of `IgnoredMessages.operationFor`, and the id of the link's content. */
const SLOT_WORDS = 2;

/** Words of a link in `places`: its word, shift and mask in a packed state; those of its receiver; its ordinal. */
export const LINK_WORDS = 7;

export interface KeptLinks {
  /** The links that a change of a slot affects are in `places`, from `starts[slot]` up to `starts[slot + 1]`. */
  readonly starts: Int32Array;
  readonly places: Int32Array;
  readonly isKept: (link: number, part: number, receiver: number) => boolean;
  readonly note: (link: number, part: number, receiver: number) => void;
  /** Called after a barrier. */
  readonly refresh: () => void;
}

export function createKeptLinks(ignored: IgnoredMessages, table: StateTable, memo: Memo): KeptLinks {
  const { links, linksAt } = ignored;
  const starts = fixedWords(linksAt.length + 1);
  const places = fixedWords(2 * links.length * LINK_WORDS);
  const slots = fixedWords(links.length === 0 ? 0 : SLOT_WORDS << SLOT_BITS);
  let version = memo.version;
  let described: Int32Array | null = null;

  const slotOf = (operation: number, part: number): number =>
    (((Math.imul(operation, 0x9e3779b1) >>> (32 - SLOT_BITS)) + part) & ((1 << SLOT_BITS) - 1)) * SLOT_WORDS;

  function describe({ wordOf, shiftOf, maskOf }: StateTable): void {
    const placeOf = (slot: number): number[] => [wordOf[slot], shiftOf[slot], maskOf[slot]];
    for (const [changed, affected] of linksAt.entries()) {
      const words = affected
        .filter(({ slot }) => maskOf[slot] !== 0)
        .flatMap(({ slot, receiver, ordinal }) => [...placeOf(slot), ...placeOf(receiver), ordinal]);
      places.set(words, starts[changed]);
      starts[changed + 1] = starts[changed] + words.length;
    }
    described = wordOf;
  }

  return {
    starts,
    places,
    isKept(link, part, receiver): boolean {
      const operation = ignored.operationFor(links[link], receiver);
      const at = slotOf(operation, part);
      return slots[at] === operation + 1 && slots[at + 1] === part;
    },
    note(link, part, receiver): void {
      const operation = ignored.operationFor(links[link], receiver);
      const at = slotOf(operation, part);
      slots[at] = operation + 1;
      slots[at + 1] = part;
    },
    refresh(): void {
      if (described !== table.wordOf) describe(table);
      if (version !== memo.version) slots.fill(0);
      version = memo.version;
    },
  };
}
