/**
 * A map whose keys are equal if SYMMETRY permutes one into the other. It stores one key for each orbit, and no permuted
 * value. Hashes and colours only select the candidates: two keys are merged only after an exact comparison.
 */
import { same } from "../values/order.ts";
import { isImage, type Symmetry } from "../values/symmetry.ts";
import type { Atom, TlaValue } from "../values/value.ts";
import { Colourer, type Colouring } from "./colouring.ts";

interface ColouredState extends Pick<Colouring, "colours"> {
  readonly key: TlaValue;
}

interface Entry<Item> extends ColouredState {
  readonly item: Item;
  /** The next entry with the same hash. */
  readonly next: Entry<Item> | undefined;
}

export class Orbits<Item> {
  readonly #atoms: readonly Atom[];
  readonly #colourer: Colourer;
  readonly #entries = new Map<number, Entry<Item>>();

  constructor({ orbits }: Symmetry) {
    this.#atoms = orbits.flat();
    this.#colourer = new Colourer(this.#atoms);
  }

  /** Returns the item of the orbit of `key`. For a new orbit, stores the result of `create`: an equal key, and an item. */
  itemOf(key: TlaValue, create: () => readonly [key: TlaValue, item: Item]): Item {
    const { hash, colours } = this.#colourer.colouringOf(key);
    const first = this.#entries.get(hash);
    for (let entry = first; entry !== undefined; entry = entry.next)
      if (same(key, entry.key) || this.#canPermute({ key, colours }, entry)) return entry.item;
    const [storedKey, item] = create();
    this.#entries.set(hash, { key: storedKey, colours, item, next: first });
    return item;
  }

  /** Tries the permutations that preserve the colours. Usually the first one succeeds. */
  #canPermute(from: ColouredState, to: ColouredState): boolean {
    const atoms = this.#atoms;
    const permutation = new Map<Atom, Atom>();
    const isTaken = atoms.map(() => false);
    const canAssign = (at: number): boolean => {
      if (at === atoms.length) return isImage(from.key, permutation, to.key);
      for (let target = 0; target < atoms.length; target++) {
        if (isTaken[target] || from.colours[at] !== to.colours[target]) continue;
        // The colours of two symmetry sets may collide.
        if (atoms[at].orbit !== atoms[target].orbit) continue;
        permutation.set(atoms[at], atoms[target]);
        isTaken[target] = true;
        if (canAssign(at + 1)) return true;
        isTaken[target] = false;
      }
      return false;
    };
    return canAssign(0);
  }
}
