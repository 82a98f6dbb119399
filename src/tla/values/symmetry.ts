/** The sets of model values that SYMMETRY makes interchangeable. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { misconfigured } from "../errors.ts";
import { entriesOf, fromEntries } from "./functions.ts";
import { areSame, compare, same, setOf } from "./order.ts";
import { brief, textOf } from "./text.ts";
import { Atom, FiniteSet, hasSymmetric, isModelValue, keysOf, Mapping, type TlaValue } from "./value.ts";

type Permutation = ReadonlyMap<Atom, Atom>;

/** `generatesAll` enumerates at most this many permutations to verify that SYMMETRY generates the full group. */
const LISTED_MAX = 100_000;

export class Symmetry {
  readonly orbits: readonly (readonly Atom[])[];
  /** The swaps of adjacent model values in each symmetry set. Together they generate all permutations. */
  readonly #swaps: readonly Permutation[];

  /**
   * Builds the symmetry, and marks its model values as symmetric. Returns null unless the permutations in `given`
   * generate every permutation of each set of model values.
   */
  static of(given: TlaValue, place: SourceLocation): Symmetry | null {
    const permutations = (given instanceof FiniteSet ? given.members : [false]).map((one) => {
      const isPermutation =
        one instanceof Mapping &&
        one.values.every(isModelValue) &&
        areSame(keysOf(one), one.values.toSorted(compare));
      if (isPermutation) return new Map(entriesOf(one).filter(([from, to]) => from !== to) as [Atom, Atom][]);
      throw misconfigured(
        place,
        `SYMMETRY requires a set of permutations of model values, found ${brief(given)}`,
      );
    });
    const orbits = orbitsOf(permutations);
    return generatesAll(permutations, orbits) ? new Symmetry(orbits) : null;
  }

  private constructor(orbits: readonly (readonly Atom[])[]) {
    this.orbits = orbits;
    for (const [at, orbit] of this.orbits.entries()) for (const atom of orbit) atom.orbit = at;
    this.#swaps = this.orbits.flatMap((orbit) =>
      orbit.slice(1).map((atom, at) => new Map<Atom, Atom>().set(atom, orbit[at]).set(orbit[at], atom)),
    );
  }

  /** Returns the images of a value under each adjacent transposition; none if it contains no symmetric model value. */
  neighbours(value: TlaValue): TlaValue[] {
    return hasSymmetric(value) ? this.#swaps.map((swap) => renamed(value, swap)) : [];
  }

  /** Whether permuting the symmetric model values in any of `values` always gives another one of `values`. */
  preservesAll(values: readonly TlaValue[]): boolean {
    const texts = new Set(values.map(textOf));
    return values.every((value) => this.neighbours(value).every((other) => texts.has(textOf(other))));
  }

  preserves(value: TlaValue): boolean {
    return this.neighbours(value).every((other) => same(other, value));
  }
}

/** Whether the permutation `by` turns `value` into `image`. Most functions are compared without being rebuilt. */
export function isImage(value: TlaValue, by: Permutation, image: TlaValue): boolean {
  if (!(value instanceof Mapping)) return same(hasSymmetric(value) ? renamed(value, by) : value, image);
  if (!(image instanceof Mapping) || value.values.length !== image.values.length) return false;
  const { keys, values } = value;
  if (keys === null || !keys.some(hasSymmetric))
    return areSame(keys, image.keys) && values.every((item, at) => isImage(item, by, image.values[at]));
  if (!keys.every(isModelValue)) return same(renamed(value, by), image);
  return keys.every((key, at) => {
    const target = image.keys?.indexOf(by.get(key) ?? key) ?? -1;
    return target >= 0 && isImage(values[at], by, image.values[target]);
  });
}

function renamed(value: TlaValue, by: Permutation): TlaValue {
  if (typeof value !== "object") return value;
  if (value instanceof Atom) return by.get(value) ?? value;
  if (value instanceof FiniteSet) return setOf(value.members.map((member) => renamed(member, by)));
  return fromEntries(entriesOf(value).map(([key, item]) => [renamed(key, by), renamed(item, by)]));
}

function orbitsOf(permutations: readonly Permutation[]): Atom[][] {
  const left = new Set(permutations.flatMap((one) => [...one.keys()]));
  const orbits: Atom[][] = [];
  for (const first of left) {
    const orbit = new Set([first]);
    for (const atom of orbit) {
      left.delete(atom);
      for (const one of permutations) orbit.add(one.get(atom) ?? atom);
    }
    orbits.push([...orbit].sort(compare));
  }
  return orbits;
}

function generatesAll(permutations: readonly Permutation[], orbits: readonly (readonly Atom[])[]): boolean {
  const atoms = orbits.flat();
  // Transpositions that connect a set generate all its permutations.
  const exchanged = orbitsOf(permutations.filter(({ size }) => size === 2));
  if (exchanged.length === orbits.length && exchanged.flat().length === atoms.length) return true;
  const order = orbits.flatMap((orbit) => orbit.map((_, at) => at + 1)).reduce((a, b) => a * b, 1);
  if (order > LISTED_MAX) return false;
  const keyOf = (images: readonly Atom[]): string => images.map(({ text }) => text).join();
  const group = new Map([[keyOf(atoms), atoms]]);
  for (const images of group.values())
    for (const one of permutations) {
      const next = images.map((atom) => one.get(atom) ?? atom);
      group.set(keyOf(next), next);
    }
  return group.size === order;
}
