/**
 * Uses the symmetry within one box, so that a property that counts nodes does not take exponential time.
 *
 * Two nodes are peers if swapping them maps the box to itself. Each local state gets a key that no renaming changes. Any
 * state of the box has a renaming in the box whose keys ascend in each class of peers. A property has the same result in
 * both states, taken over all its instances. So a walk may skip each part of the box that has no such sorted state.
 */

import type { Check } from "../../../engine/properties/check.ts";
import { Renaming } from "../../../engine/symmetry/renamings.ts";
import { membersOf } from "../../../spec/values/ids.ts";
import type { BoxSpace } from "../box-space.ts";
import { CENTRE } from "../components.ts";
import { type Box, type LocalFunction, NONE } from "../local-sets.ts";
import { ABSENT, Rows } from "../tables.ts";

/** Stands in a key for any value that a renaming may change. */
const HAS_IDS = -1;

/** By variable: the positions of the fields that form a key; null for all. */
type KeyFields = readonly (readonly number[] | null)[];

/** A node that renamings move: its component, and its number among the scalarset members. */
interface Member {
  readonly component: number;
  readonly name: number;
}

export class EqualSets {
  readonly #space: BoxSpace;
  /** The nodes of each scalarset. */
  readonly #scalarsets: readonly (readonly Member[])[];
  /** By pair of members, and then by component: the mapping that swaps the two in a local state. */
  readonly #swaps = new Map<number, readonly LocalFunction[]>();
  readonly #keys = new Rows();
  /** By the text of KeyFields, and then by set: the keys of its members in ascending order. */
  readonly #keysOfSets = new Map<string, Map<number, readonly number[]>>();

  constructor(space: BoxSpace) {
    const { names } = space.engine.parts;
    const { nodes } = space.sets.components;
    this.#space = space;
    this.#scalarsets = names.sets.map((set) =>
      membersOf(set)
        .map((id) => ({ component: nodes.indexOf(id) + 1, name: names.nameOf(id) }))
        .filter(({ component }) => component !== CENTRE),
    );
  }

  /** Returns a test of whether a part of `whole` has a sorted state. All instances of the check must use the same test. */
  sortedTest(check: Check, whole: Box): (part: Box) => boolean {
    const classes = this.#scalarsets.flatMap((members) => this.#peersAmong(members, whole));
    if (classes.length === 0) return () => true;
    const { model, checks } = this.#space.engine;
    const fields = model.variables.map((variable) =>
      variable.role === "perNode" ? checks.reads.projectionOf([check], variable.firstSlot).positions : [],
    );
    const known = this.#keysOfSets.getOrInsertComputed(JSON.stringify(fields), () => new Map());
    const keysOf = (set: number): readonly number[] =>
      known.getOrInsertComputed(set, () => this.#keysIn(set, fields));
    return (part) => classes.every((peers) => canAscend(peers, part, keysOf));
  }

  /** Returns the classes of two or more peers. Swaps with the first member generate all permutations of a class. */
  #peersAmong(members: readonly Member[], box: Box): Member[][] {
    const classes: Member[][] = [];
    for (const member of members) {
      const peers = classes.find(([first]) => this.#arePeers(first, member, box));
      if (peers === undefined) classes.push([member]);
      else peers.push(member);
    }
    return classes.filter(({ length }) => length > 1);
  }

  #arePeers(one: Member, other: Member, box: Box): boolean {
    const { sets, engine } = this.#space;
    const [ours, theirs] = [box[one.component], box[other.component]];
    if (sets.sets.lengthOf(ours) !== sets.sets.lengthOf(theirs)) return false;
    const pair = one.name * engine.parts.names.nameCount + other.name;
    const swap = this.#swaps.getOrInsertComputed(pair, () => this.#swapOf(one, other));
    const swapped = box.with(one.component, theirs).with(other.component, ours);
    return box.every((set, component) => sets.image(set, swap[component]) === swapped[component]);
  }

  /** A mapping omits a local state whose image the search has not met. No set has that image. */
  #swapOf(one: Member, other: Member): LocalFunction[] {
    const { sets, engine } = this.#space;
    const { model, parts } = engine;
    const swap = new Renaming(model, parts.names, parts.names.swap(one.name, other.name));
    const renamed = (local: number): number => {
      const found = sets.locals.find(sets.renamedRow(local, swap));
      return found === ABSENT ? NONE : found;
    };
    return sets.components.cellsOf.map((_, component) => sets.mapping(component, renamed));
  }

  #keysIn(set: number, fields: KeyFields): number[] {
    const keys = this.#space.sets.sets.list(set).map((local) => this.#keyOf(local, fields));
    return [...new Set(keys)].sort((a, b) => a - b);
  }

  /** A key omits the links and the variables of two nodes, because a renaming reorders their cells. */
  #keyOf(local: number, fields: KeyFields): number {
    const { sets, engine } = this.#space;
    const words: number[] = [];
    for (const cell of sets.components.cellsOf[sets.componentOf(local)]) {
      const { role, owners, ordinal } = cell.variable;
      if (role !== "perNode" || owners.length > 1) continue;
      const kind = engine.parts.kinds[ordinal];
      for (const [position, value] of engine.parts.content(kind, sets.partIn(local, cell)).entries())
        if (fields[ordinal]?.includes(position) !== false)
          words.push(engine.parts.namesOf(kind.members, value) === 0 ? value : HAS_IDS);
    }
    return this.#keys.intern(words);
  }
}

/** Whether each peer has a local state in the box such that their keys ascend. */
function canAscend(peers: readonly Member[], box: Box, keysOf: (set: number) => readonly number[]): boolean {
  let least = 0;
  for (const { component } of peers) {
    const next = keysOf(box[component]).find((key) => key >= least);
    if (next === undefined) return false;
    least = next;
  }
  return true;
}
