/**
 * Applies the VIEW of a TLA+ spec. When a level is complete, one worker removes each new state that has the same view
 * as another state. Among such states of one level, the one whose content sorts first is kept, so the result does not
 * depend on the workers. A removed state has already been checked. It becomes a hole in the table, like an unused id.
 */
import type { Engine } from "../../engine/engine.ts";
import { equalWords, hashOfText, hashWords } from "../../engine/parts/words.ts";
import { EvaluationError, messageOf } from "../../spec/errors.ts";
import type { View } from "../../spec/model/front-end.ts";
import { HashIndex } from "../hash-index.ts";
import { compareByContent } from "../trace/counterexample.ts";

/** Returns a key that is equal for states with equal views. */
export function viewKey({ checks }: Pick<Engine, "checks">, view: View, ids: Int32Array): string {
  const { hidden } = view;
  if (hidden !== null) return ids.filter((_, slot) => !hidden.includes(slot)).join();
  try {
    return view.keyOf(checks.plain!.stateOf(ids));
  } catch (error) {
    throw new EvaluationError("property", `VIEW ${view.name} threw: ${messageOf(error)}`, error as Error);
  }
}

/** A VIEW's value as text or, if the VIEW only hides slots, the part ids of the other slots. */
type Key = string | Int32Array;

function hashOf(key: Key): number {
  return typeof key === "string" ? hashOfText(key) : hashWords(key, key.length);
}

function areEqual(a: Key, b: Key): boolean {
  return typeof a === "string" || typeof b === "string" ? a === b : equalWords(a, 0, b, b.length);
}

export function viewFilter(engine: Engine, view: View): (first: number) => number {
  const { model, memory, parts, space } = engine;
  const { hidden } = view;
  const index = new HashIndex();
  /** All states with ids below this one have been added to `index`. */
  let next = 0;
  /** For each slot that the VIEW hides: the id of a placeholder value that contains no scalarset member. */
  let blanks: readonly number[] | null = null;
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
    if (hidden === null) return viewKey(engine, view, ids);
    blanks ??= hidden.map((slot) => parts.intern(parts.kindAt[slot], 0));
    for (let at = 0; at < hidden.length; at++) ids[hidden[at]] = blanks[at];
    if (space.canonicalizer.nameCount === 0) return ids;
    // The stored representative depends on the hidden slots, so canonicalize again now that they are blank.
    parts.resizeIfNeeded();
    return space.canonicalizer.representative(ids, memory.arena);
  }
}
