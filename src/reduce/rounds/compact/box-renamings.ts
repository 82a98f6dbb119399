/** Renames the nodes in local states and boxes. All nodes must be interchangeable. */

import { assert } from "../../../base/assert.ts";
import { Renaming } from "../../../engine/symmetry/renamings.ts";
import type { BoxSpace } from "../../sets/box-space.ts";
import { FIRST_NODE } from "../../sets/components.ts";
import type { Box, LocalFunction } from "../../sets/local-sets.ts";
import { ABSENT, PairMap } from "../../sets/tables.ts";

export function hasInterchangeableNodes({ engine, sets }: BoxSpace): boolean {
  return engine.parts.names.sets.some(({ name }) => sets.components.nodes.every(({ set }) => set === name));
}

export class BoxRenamings {
  readonly #space: BoxSpace;
  /** By node: its number among the scalarset members. */
  readonly #names: readonly number[];
  /** By the set of the first node. */
  readonly #sortings = new Map<number, Renaming>();
  // These three are keyed by the rank of a renaming.
  readonly #renamings = new Map<number, Renaming>();
  readonly #mappings = new Map<number, readonly LocalFunction[]>();
  readonly #locals = new PairMap();

  constructor(space: BoxSpace) {
    assert(hasInterchangeableNodes(space), "the nodes form one scalarset");
    this.#space = space;
    this.#names = space.sets.components.nodes.map((id) => space.engine.parts.names.nameOf(id));
  }

  /** Returns the renaming that puts the nodes in this order. It lists them by their positions, from 0. */
  ordering(nodes: readonly number[]): Renaming {
    const { model, parts } = this.#space.engine;
    const to = parts.names.positionOf.slice();
    for (const [position, node] of nodes.entries()) to[this.#names[node]] = position;
    const rank = parts.names.rank(to);
    return this.#renamings.getOrInsertComputed(rank, () => new Renaming(model, parts.names, { to, rank }));
  }

  swap(one: number, other: number): Renaming {
    return this.ordering([...this.#names.keys()].with(one, other).with(other, one));
  }

  /**
   * Returns a renaming that sorts the other nodes by what the first node knows of them. A leader's handlers are then
   * evaluated for one order of its followers, not for all.
   */
  sortingOf(box: Box): Renaming {
    return this.#sortings.getOrInsertComputed(box[FIRST_NODE], () => {
      const keys = this.#keysIn(box[FIRST_NODE]);
      const [first, ...others] = keys.keys();
      return this.ordering([first, ...others.sort((a, b) => keys[a] - keys[b])]);
    });
  }

  local(local: number, renaming: Renaming): number {
    const known = renaming.rank === 0 ? local : this.#locals.get(renaming.rank, local);
    if (known !== ABSENT) return known;
    const { sets } = this.#space;
    return this.#locals.set(renaming.rank, local, sets.locals.intern(sets.renamedRow(local, renaming)));
  }

  box(box: Box, renaming: Renaming): Box {
    if (renaming.rank === 0) return box;
    const { sets } = this.#space;
    const mappings = this.#mappings.getOrInsertComputed(renaming.rank, () =>
      box.map((_, component) => sets.mapping(component, (local) => this.local(local, renaming))),
    );
    const renamed = box.slice();
    for (const mapping of mappings) {
      const set = sets.image(box[mapping.component], mapping);
      renamed[sets.componentOf(sets.firstOf(set))] = set;
    }
    return renamed;
  }

  /** Returns a signature for each node, from the value in a set of the first node that tells most nodes apart. */
  #keysIn(set: number): number[] {
    const { sets, engine } = this.#space;
    const cells = sets.components.cellsOf[FIRST_NODE].filter(({ variable }) => variable.role === "perNode");
    let best = this.#names.map(() => 0);
    for (const cell of cells)
      for (const local of sets.sets.list(set)) {
        const start = engine.parts.signaturesAt(cell.variable.ordinal, sets.partIn(local, cell), cell.slot);
        const keys = this.#names.map((name) => engine.memory.arena[start + name]);
        if (new Set(keys).size > new Set(best).size) best = keys;
      }
    return best;
  }
}
