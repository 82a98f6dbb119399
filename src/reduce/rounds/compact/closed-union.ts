/**
 * The union of the closed boxes, under all renamings. They overlap much, and each one starts a whole round. So a closed
 * box is dropped if the others together have all its states. Before its expansion it is *widened*: each set grows as far
 * as the union allows.
 *
 * The union has only *anonymous* boxes: no local state tells two other nodes apart, and the centre tells no nodes apart.
 * Up to symmetry, a state is then a centre and a multiset of local states, each written as one of the first node.
 */

import { assert } from "../../../base/assert.ts";
import type { Renaming } from "../../../engine/symmetry/renamings.ts";
import type { BoxSpace } from "../../sets/box-space.ts";
import { CENTRE, FIRST_NODE } from "../../sets/components.ts";
import { type Box, type LocalSets, NONE } from "../../sets/local-sets.ts";
import { ABSENT, PairMap } from "../../sets/tables.ts";
import type { Closing } from "../renumbering/closing.ts";
import { BoxRenamings } from "./box-renamings.ts";
import { Diagrams } from "./diagrams.ts";

/**
 * Widening may give a set further rounds only while the box has at most this many. Otherwise it would mix the numberings of
 * different boxes, and the next closing could drop no round. That multiplies the boxes if each node stores its own round.
 */
const MIXED_ROUNDS_MAX = 2;

export class ClosedUnion {
  readonly renamings: BoxRenamings;
  readonly #sets: LocalSets;
  readonly #closing: Closing;
  readonly #diagrams = new Diagrams();
  // By centre: the diagram of the states that were stored, and of those that were expanded.
  readonly #stored = new Map<number, number>();
  readonly #expanded = new Map<number, number>();
  /** By set: its choice in the diagrams; NONE if it is not anonymous. */
  readonly #choices = new Map<number, number>();
  /** By choice and node. */
  readonly #setsOfChoices = new PairMap();
  /** By node: its swap with the first node. */
  readonly #firstSwaps: readonly Renaming[];
  /** The swaps of neighbours, which generate all renamings. Only the first one moves the first node. */
  readonly #neighbourSwaps: readonly Renaming[];

  constructor(space: BoxSpace, closing: Closing) {
    const { nodes } = space.sets.components;
    this.#sets = space.sets;
    this.#closing = closing;
    this.renamings = new BoxRenamings(space);
    this.#firstSwaps = nodes.map((_, node) => this.renamings.swap(0, node));
    this.#neighbourSwaps = nodes.slice(1).map((_, node) => this.renamings.swap(node, node + 1));
  }

  covers(box: Box): boolean {
    const choices = this.#choicesOf(box);
    return choices !== null && this.#diagrams.covers(this.#stored.get(box[CENTRE]) ?? NONE, choices);
  }

  add(box: Box): void {
    const choices = this.#choicesOf(box);
    if (choices !== null) this.#enter(this.#stored, box[CENTRE], choices);
  }

  /**
   * Returns the boxes to expand in place of a stored one; null if it is not anonymous. They are renamings of one widened
   * box, and the first node has each of its sets in one of them. So only the first node needs to open a round.
   */
  takeWidened(box: Box): Box[] | null {
    const centre = box[CENTRE];
    const choices = this.#choicesOf(box);
    if (choices === null) return null;
    const diagrams = this.#diagrams;
    if (diagrams.covers(this.#expanded.get(centre) ?? NONE, choices)) return [];
    const stored = this.#stored.get(centre) ?? NONE;
    const wide = choices.slice();
    for (const node of wide.keys()) wide[node] = this.#widened(stored, wide, node);
    assert(diagrams.covers(stored, wide), "widening invents no state", box);
    assert(diagrams.covers(diagrams.product(wide), choices), "widening loses no state", box);
    this.#enter(this.#expanded, centre, wide);
    wide.sort((a, b) => a - b);
    return [...new Set(wide)].map((first) => {
      const arranged = [first, ...wide.toSpliced(wide.indexOf(first), 1)];
      return [centre, ...arranged.map((choice, node) => this.#setOf(choice, node))];
    });
  }

  /** Returns a renaming that moves `single`, which is one state of a widened box, into `box`; null if there is none. */
  renamingInto(box: Box, single: Box): Renaming | null {
    const diagrams = this.#diagrams;
    const choices = box[CENTRE] === single[CENTRE] ? this.#choicesOf(box) : null;
    const wanted = this.#choicesOf(single);
    assert(wanted !== null, "a widened box is anonymous", single);
    const canFill = (nodes: readonly number[], places: readonly number[]): boolean =>
      diagrams.covers(
        diagrams.product(places),
        nodes.map((node) => wanted[node]),
      );
    const left = [...wanted.keys()];
    if (choices === null || !canFill(left, choices)) return null;
    const order: number[] = [];
    for (const [place, choice] of choices.entries()) {
      const later = choices.slice(place + 1);
      const next = left.findIndex(
        (node, at) => canFill([node], [choice]) && canFill(left.toSpliced(at, 1), later),
      );
      order.push(...left.splice(next, 1));
    }
    return this.renamings.ordering(order);
  }

  #widened(stored: number, choices: readonly number[], node: number): number {
    const diagrams = this.#diagrams;
    const roundsOf = (some: readonly number[]): number[] =>
      this.#closing.roundsOfFirstNode(some.flatMap((choice) => diagrams.choices.list(choice)));
    const widest = diagrams.widest(stored, choices.toSpliced(node, 1));
    if (widest === choices[node] || roundsOf(choices.with(node, widest)).length <= MIXED_ROUNDS_MAX)
      return widest;
    const own = roundsOf([choices[node]]);
    const hasOwnRounds = (local: number): boolean =>
      this.#closing.roundsOfFirstNode([local]).every((round) => own.includes(round));
    return diagrams.choices.intern(diagrams.choices.list(widest).filter(hasOwnRounds));
  }

  #enter(byCentre: Map<number, number>, centre: number, choices: readonly number[]): void {
    byCentre.set(centre, this.#diagrams.union(byCentre.get(centre) ?? NONE, this.#diagrams.product(choices)));
  }

  /** Returns a choice for each node; null if the box is not anonymous. */
  #choicesOf(box: Box): number[] | null {
    const choices = box.map((set, component) =>
      this.#choices.getOrInsertComputed(set, () => this.#choiceOf(set, component)),
    );
    return choices.includes(NONE) ? null : choices.slice(FIRST_NODE);
  }

  #choiceOf(set: number, component: number): number {
    const { renamings } = this;
    const members = this.#sets.sets.list(set);
    const isCentre = component === CENTRE;
    const values = isCentre
      ? members
      : members.map((local) => renamings.local(local, this.#firstSwaps[component - FIRST_NODE]));
    const swaps = isCentre ? this.#neighbourSwaps : this.#neighbourSwaps.slice(1);
    const isAnonymous = values.every((local) =>
      swaps.every((swap) => renamings.local(local, swap) === local),
    );
    return isAnonymous ? this.#diagrams.choices.intern(values.sort((a, b) => a - b)) : NONE;
  }

  #setOf(choice: number, node: number): number {
    const known = this.#setsOfChoices.get(choice, node);
    if (known !== ABSENT) return known;
    const members = this.#diagrams.choices
      .list(choice)
      .map((local) => this.renamings.local(local, this.#firstSwaps[node]));
    return this.#setsOfChoices.set(choice, node, this.#sets.setOf(members));
  }
}
