/**
 * Rebuilds a path of states to a failure in a box. It narrows the box to one failing state. Then it goes back from box to
 * parent, and narrows each parent to one state from which a global step and local steps lead to the state found last.
 */

import { assert } from "../../base/assert.ts";
import type { Check } from "../../engine/properties/check.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import type { ClosedUnion } from "../rounds/compact/closed-union.ts";
import type { BoxSpace } from "./box-space.ts";
import { type BoxStore, MANY_BOXES, NO_BOX } from "./box-store.ts";
import { CENTRE } from "./components.ts";
import type { Box, LocalSets } from "./local-sets.ts";

/**
 * Begins with an initial state. The failure is in the last state, or in a step from it. The path is empty if the failure
 * is found in an initial state before it is stored.
 */
export type StateTrace = readonly Int32Array[];

/** A state of a parent, and the states after it up to a state of its child. */
export interface RebuiltTrace {
  readonly source: Box;
  readonly route: readonly Box[];
}

/** Finds single states in the boxes of one kind of expansion. */
export interface Retracer {
  /** Returns a state of a box whose expansion has just made this finding. */
  stateWith(finding: string | Check, box: Box): Box;
  fromStart(starts: readonly Box[], target: Box): readonly Box[] | null;
  /** `target` is a state of `child`, which has the names of its parent. */
  back(parent: Box, target: Box, child: Box): RebuiltTrace | null;
}

export class Witnesses {
  /** The initial states, as boxes. */
  readonly starts: Box[] = [];
  readonly #space: BoxSpace;
  readonly #store: BoxStore;
  readonly #retracer: Retracer;
  readonly #union: ClosedUnion | null;

  constructor(space: BoxSpace, store: BoxStore, retracer: Retracer, union: ClosedUnion | null) {
    this.#union = union;
    this.#space = space;
    this.#store = store;
    this.#retracer = retracer;
  }

  /** Returns the path to a failure that the expansion of a box has found. Only a wrong `m.ignore` can make it null. */
  pathTo(finding: string | Check, index: number): StateTrace | null {
    const { stats } = this.#space;
    const counts = stats.slice();
    const path = this.#pathTo(finding, index);
    stats.set(counts);
    return path;
  }

  #pathTo(finding: string | Check, index: number): StateTrace | null {
    const store = this.#store;
    let path: Box[] = [];
    let target = this.#retracer.stateWith(finding, store.boxAt(index));
    for (let child = index; ;) {
      const { parent, renaming } = this.#originOf(child, target);
      const renamed = (box: Box): Box =>
        renaming === null ? box : this.#union!.renamings.box(box, renaming);
      [target, ...path] = [target, ...path].map(renamed);
      if (parent === NO_BOX) {
        const route = this.#retracer.fromStart(this.starts, target);
        return route && [...route, ...path].map((box) => this.#space.outboxes.stateOf(box));
      }
      const retraced = this.#retracer.back(store.boxAt(parent), target, renamed(store.boxAt(child)));
      if (retraced === null) return null;
      path.unshift(...retraced.route);
      target = retraced.source;
      child = parent;
    }
  }

  /** Returns the box whose step leads to one state of a stored box, after the renaming of that state. */
  #originOf(index: number, single: Box): { parent: number; renaming: Renaming | null } {
    const store = this.#store;
    const parent = store.parentOf(index);
    if (parent !== MANY_BOXES) return { parent, renaming: store.renamingOf(index)?.inverse ?? null };
    // The oldest box with the state is not widened, and closed boxes are stored without a renaming.
    for (let source = 0; ; source++) {
      assert(source < index, "each state of a widened box is in an older box", index);
      const renaming = this.#union!.renamingInto(store.boxAt(source), single);
      if (renaming !== null) return { parent: store.parentOf(source), renaming };
    }
  }
}

/** Returns one state of a box, by bisection. `hasWanted` says whether a box has a wanted state. */
export function narrowed(sets: LocalSets, whole: Box, hasWanted: (box: Box) => boolean): Box {
  const box = whole.slice();
  for (let component = CENTRE + 1; component < box.length; component++)
    for (let members = sets.sets.list(box[component]); members.length > 1;) {
      const half = members.slice(0, members.length >> 1);
      members = hasWanted(box.with(component, sets.setOf(half))) ? half : members.slice(half.length);
      box[component] = sets.setOf(members);
    }
  return box;
}
