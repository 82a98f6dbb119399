/** Computes what the VIEW of a TLA+ spec shows of a state. Each worker has its own caches. */

import type { Engine } from "../../engine/engine.ts";
import { PartCache } from "../../engine/parts/part-cache.ts";
import { avalanche, hashOfText } from "../../engine/parts/words.ts";
import { EvaluationError, messageOf } from "../../spec/errors.ts";
import type { TlaView } from "../../spec/model/front-end.ts";

/** The size of each of the two generations of the cache of items, in characters. */
const CACHED_MAX = 2 ** 24;
const ENTRY_SIZE = 64;

/** The value of one item of a VIEW. */
export interface Item {
  readonly text: string;
  readonly hash: number;
}

/** An item, with the ids in the slots that it was computed from. */
interface Known extends Item {
  readonly ids: readonly number[];
}

export function viewKeys({ parts, checks }: Pick<Engine, "parts" | "checks">, view: TlaView) {
  const { hidden, shared, items } = view;
  /** By item, then by a hash of the ids in the slots that the item reads. */
  const known = new PartCache<Known>(CACHED_MAX);
  const shownOfShared = new Map<number, number>();
  /** For each slot that the VIEW hides: the id of a placeholder value that contains no scalarset member. */
  let blanks: readonly number[] | null = null;
  return { blank, itemsIn, textOf };

  /** Overwrites the hidden variables in `ids`, and returns it. The VIEW must do no more than hide variables. */
  function blank(ids: Int32Array): Int32Array {
    blanks ??= hidden!.map((slot) => parts.intern(parts.kindAt[slot], 0));
    for (let at = 0; at < blanks.length; at++) ids[hidden![at]] = blanks[at];
    if (shared === undefined) return ids;
    const { slot, shown } = shared;
    const kind = parts.kindAt[slot];
    ids[slot] = shownOfShared.getOrInsertComputed(ids[slot], () =>
      parts.intern(kind, shown(parts.value(kind, ids[slot]))),
    );
    return ids;
  }

  function itemsIn(ids: Int32Array): Item[] {
    return items.map(({ slots }, at) => {
      if (slots === null) return evaluated(at, ids);
      const key = hashOf(slots, ids);
      let item = known.get(at, key);
      if (item === undefined || !isFor(item, slots, ids)) {
        const { text, hash } = evaluated(at, ids);
        item = { text, hash, ids: slots.map((slot) => ids[slot]) };
        known.put(at, key, item, item.text.length + 4 * slots.length + ENTRY_SIZE);
      }
      return item;
    });
  }

  function evaluated(item: number, ids: Int32Array): Item {
    try {
      const text = items[item].textIn(checks.plain!.stateOf(ids));
      return { text, hash: hashOfText(text) };
    } catch (error) {
      throw new EvaluationError("property", `VIEW ${view.name} threw: ${messageOf(error)}`, error as Error);
    }
  }

  /** Returns a text that is equal only for states with equal views. */
  function textOf(ids: Int32Array): string {
    return hidden === null
      ? itemsIn(ids).reduce((all, { text }) => all + text, "")
      : blank(ids.slice()).join();
  }
}

/** Hashes the ids in `slots` to 30 bits, which V8 stores as a small integer. */
function hashOf(slots: readonly number[], ids: Int32Array): number {
  let hash = 1;
  for (let at = 0; at < slots.length; at++) hash = avalanche(hash ^ ids[slots[at]]);
  return hash >>> 2;
}

function isFor(known: Known, slots: readonly number[], ids: Int32Array): boolean {
  for (let at = 0; at < slots.length; at++) if (known.ids[at] !== ids[slots[at]]) return false;
  return true;
}
