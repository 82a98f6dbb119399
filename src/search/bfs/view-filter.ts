/**
 * Applies the VIEW of a TLA+ spec. When a level is complete, one worker removes each new state that has the same view
 * as another state. Among such states of one level, the one whose content sorts first is kept, so the result does not
 * depend on the workers. A removed state has already been checked. It becomes a hole in the table, like an unused id.
 */
import type { Engine } from "../../engine/engine.ts";
import { avalanche, equalWords, hashWords } from "../../engine/parts/words.ts";
import { UntestedSymmetryError } from "../../spec/errors.ts";
import type { TlaView } from "../../spec/model/front-end.ts";
import { takeOrderRead } from "../../spec/values/order-reads.ts";
import { HashIndex } from "../hash-index.ts";
import { compareByContent } from "../trace/counterexample.ts";
import { type Item, viewKeys } from "./view-keys.ts";

/** The items of a VIEW or, if the VIEW only hides slots, the part ids of the other slots. */
type Key = Item[] | Int32Array;

function hashOf(key: Key): number {
  return Array.isArray(key)
    ? key.reduce((all, { hash }) => avalanche(all ^ hash), 1)
    : hashWords(key, key.length);
}

function areEqual(a: Key, b: Key): boolean {
  if (Array.isArray(a)) return a.every(({ text }, at) => text === (b as Item[])[at].text);
  return equalWords(a, 0, b as Int32Array, b.length);
}

export type ViewFilter = (first: number) => number;

export function viewFilter(engine: Engine, view: TlaView, isAudited: boolean): ViewFilter {
  const { model, memory, parts, space } = engine;
  const { blank, itemsIn } = viewKeys(engine, view);
  const index = new HashIndex();
  /** All states with ids below this one have been added to `index`. */
  let next = 0;
  // The part ids of a new state and of a stored one, and their keys. A key is valid until its array is used again.
  const [own, others] = [new Int32Array(model.slotCount), new Int32Array(model.slotCount)];
  return thin;

  /** Removes duplicates from the level that starts at `first`, and returns their number. Other workers must wait. */
  function thin(first: number): number {
    const { table } = space;
    const count = table.roots.idCount;
    let removed = 0;
    for (; next < count; next++) {
      const state = next;
      if (!table.has(state)) continue;
      const key = keyOf(state, own);
      const other = index.add(hashOf(key), state, (known) => areEqual(keyOf(known, others), key));
      if (other === state) continue;
      const stays = other >= first && compareByContent(engine, load(state, own), load(other, others)) < 0;
      if (stays) index.replace(state);
      const hole = stays ? other : state;
      table.roots.pairs.fill(-1, 2 * hole, 2 * hole + 2);
      removed++;
    }
    return removed;
  }

  function load(state: number, ids: Int32Array): Int32Array {
    space.table.load(state, ids);
    return ids;
  }

  function keyOf(state: number, ids: Int32Array): Key {
    load(state, ids);
    if (view.hidden === null) return symmetricItemsIn(ids);
    blank(ids);
    if (space.canonicalizer.nameCount === 0) return ids;
    // The stored representative depends on the hidden slots, so canonicalize again now that they are blank.
    parts.resizeIfNeeded();
    return space.canonicalizer.representative(ids, memory.arena);
  }

  /** A stored state is permuted, so a VIEW that singles out a model value would look at the wrong part of it. */
  function symmetricItemsIn(ids: Int32Array): Item[] {
    takeOrderRead();
    const items = itemsIn(ids);
    if (!takeOrderRead() || !isAudited || space.canonicalizer.nameCount === 0) return items;
    const site = { construct: view.name, place: view.location };
    throw new UntestedSymmetryError("the VIEW may not be symmetric", "", null, [site]);
  }
}
