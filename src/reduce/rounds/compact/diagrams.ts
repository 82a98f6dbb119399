/**
 * Sets of tuples that are closed under permutations, as decision diagrams. A diagram is a row with pairs of a value and
 * the diagram of the other positions, ordered by value. Equal sets have the same row, and NONE is the empty set.
 */

import { assert } from "../../../base/assert.ts";
import { NONE } from "../../sets/local-sets.ts";
import { ABSENT, IdMap, PairMap, Rows } from "../../sets/tables.ts";

export class Diagrams {
  /** A *choice* has the values that one position may take, in ascending order. */
  readonly choices = new Rows();
  readonly #rows = new Rows();
  /** Has only the empty tuple. */
  readonly #unit = this.#rows.intern([]);
  readonly #unions = new PairMap();
  readonly #intersections = new PairMap();
  readonly #completions = new PairMap();
  readonly #productKeys = new Rows();
  readonly #products = new IdMap();

  /** Returns all permutations of the tuples that have one value of each choice. */
  product(choices: readonly number[]): number {
    if (choices.length === 0) return this.#unit;
    const key = this.#productKeys.intern(choices.toSorted((a, b) => a - b));
    const known = this.#products.get(key);
    if (known !== ABSENT) return known;
    let all = NONE;
    for (const [at, choice] of choices.entries()) {
      const rest = this.product(choices.toSpliced(at, 1));
      const pairs: number[] = [];
      for (const value of this.choices.list(choice)) pairs.push(value, rest);
      all = this.union(all, this.#rows.intern(pairs));
    }
    return this.#products.set(key, all);
  }

  union(one: number, other: number): number {
    if (one === other || other === NONE) return one;
    return one === NONE ? other : this.#merged(one, other, "union");
  }

  /** Whether a diagram has the whole product of these choices. */
  covers(diagram: number, choices: readonly number[]): boolean {
    return this.#completing(diagram, choices) === this.#unit;
  }

  /** Given the choices of all positions but one, returns the largest last choice whose product the diagram covers. */
  widest(diagram: number, others: readonly number[]): number {
    const last = this.#completing(diagram, others);
    assert(last !== NONE, "some value completes the choices");
    return this.choices.intern(this.#rows.list(last).filter((_, at) => at % 2 === 0));
  }

  /** Returns the tuples that complete each tuple of these choices to one of the diagram. */
  #completing(diagram: number, choices: readonly number[]): number {
    let rest = diagram;
    for (let at = 0; at < choices.length && rest !== NONE; at++) rest = this.#after(rest, choices[at]);
    return rest;
  }

  #after(diagram: number, choice: number): number {
    const known = this.#completions.get(diagram, choice);
    if (known !== ABSENT) return known;
    const rows = this.#rows;
    const children: number[] = [];
    for (let at = 0; at < rows.lengthOf(diagram); at += 2)
      if (this.choices.has(choice, rows.at(diagram, at))) children.push(rows.at(diagram, at + 1));
    const hasAll = children.length === this.choices.lengthOf(choice);
    const common = hasAll ? children.reduce((one, other) => this.#intersection(one, other)) : NONE;
    return this.#completions.set(diagram, choice, common);
  }

  #intersection(one: number, other: number): number {
    if (one === NONE || other === NONE) return NONE;
    return one === other ? one : this.#merged(one, other, "intersection");
  }

  #merged(one: number, other: number, operation: "union" | "intersection"): number {
    const results = operation === "union" ? this.#unions : this.#intersections;
    const known = results.get(one, other);
    if (known !== ABSENT) return known;
    assert(one !== this.#unit && other !== this.#unit, "all tuples have the same length");
    const ours = this.#rows.list(one);
    const theirs = this.#rows.list(other);
    const pairs: number[] = [];
    for (let ourAt = 0, theirAt = 0; ourAt < ours.length || theirAt < theirs.length;) {
      const value = Math.min(ours[ourAt] ?? Infinity, theirs[theirAt] ?? Infinity);
      const left = ours[ourAt] === value ? ours[ourAt + 1] : NONE;
      const right = theirs[theirAt] === value ? theirs[theirAt + 1] : NONE;
      if (left !== NONE) ourAt += 2;
      if (right !== NONE) theirAt += 2;
      const child = operation === "union" ? this.union(left, right) : this.#intersection(left, right);
      if (child !== NONE) pairs.push(value, child);
    }
    return results.set(one, other, pairs.length === 0 ? NONE : this.#rows.intern(pairs));
  }
}
