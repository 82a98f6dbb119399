/**
 * Estimates from sampled states whether dividing a formula into pieces saves time. A piece that reads nearly as much of
 * the state as the whole formula gets as few cache hits, so it only adds cost.
 */
import { Frame, KEPT, LEVEL_INDEX } from "../compile/frame.ts";
import { attempt } from "../compile/runtime.ts";
import type { Program } from "../program.ts";
import { addWrites, type Split, viewOf, type Write } from "../split/views.ts";
import { codeOf } from "../values/code.ts";
import type { Value } from "../values/value.ts";
import type { Judge, Piece } from "./pieces.ts";
import type { Values } from "./sample.ts";

/** To estimate the cost of a piece, evaluate it in at most this many states, with at most ROWS_MAX of its rows. */
const STATES_MAX = 8;
const ROWS_MAX = 8;

/** A piece with n distinct inputs in the sample is assumed to need n ** GROWTH evaluations in the search. */
const GROWTH = 3;

/** The cost, in evaluations, of one more instance of a formula. Each instance needs a cache lookup in every state. */
const INSTANCE_COST = 100;

export class Estimates {
  readonly #program: Program;
  readonly #splits: readonly Split[];
  /** A few sampled states, each as a map from part to value. */
  readonly #states: ReadonlyMap<number, Value>[];
  /** `#numbers[state][part]` is an id for the value of that part in that sampled state. */
  readonly #numbers: readonly (readonly number[])[];
  readonly #costs = new WeakMap<Piece, number>();

  constructor(program: Program, splits: readonly Split[], sample: readonly Values[]) {
    this.#program = program;
    this.#splits = splits;
    const all = sample.map((state) => {
      const writes: Write[] = [];
      for (const [index, split] of splits.entries()) addWrites(split, state[index], null, writes);

      return writes;
    });
    const known = new Map<string, number>();
    const numberOf = (code: string): number => known.get(code) ?? known.set(code, known.size).size - 1;
    this.#numbers = all.map((writes) => writes.map((write) => numberOf(codeOf(write[1]))));
    this.#states = spread(all, STATES_MAX).map((writes) => new Map(writes));
  }

  judge(kind: "action" | "predicate"): Judge {
    const costOf = (piece: Piece): number => {
      if (!this.#costs.has(piece)) this.#costs.set(piece, this.#runs(piece, kind));
      return this.#costs.get(piece)!;
    };
    return (whole, pieces) => pieces.reduce((sum, piece) => sum + costOf(piece), 0) < costOf(whole);
  }

  /** Counts the distinct combinations of values that `parts` have in the sample, by their hashes. */
  #inputs(parts: readonly number[]): number {
    const hashes = new Set<number>();
    for (const numbers of this.#numbers) {
      let hash = 0;
      for (let at = 0; at < parts.length; at++)
        hash = (Math.imul(hash, 1000003) + numbers[parts[at]]) & 0x3fffffff;
      hashes.add(hash);
    }
    return hashes.size;
  }

  #runs({ term, locals, rows }: Piece, kind: "action" | "predicate"): number {
    const { compiler } = this.#program;
    const run = kind === "action" ? compiler.solver(term, locals, "next") : compiler.predicate(term, locals);
    const tried = spread(rows, ROWS_MAX);
    let sum = 0;
    for (const row of tried) {
      const read = new Set<number>();
      for (const state of this.#states) {
        const parts = { read: (part: number) => read.add(part) && state.get(part)! };
        const write = ({ values }: Frame): boolean =>
          !this.#splits.every(
            (split, index) => values[index] === KEPT || addWrites(split, values[index]!, parts, []),
          );
        const frame = new Frame((index) => (index === LEVEL_INDEX ? 1 : viewOf(this.#splits[index], parts)));
        attempt(() => run(frame, row, write), false);
      }
      const inputs = this.#inputs([...read]);
      // If nearly every sampled state is a distinct input, the search has far more inputs than the sample shows.
      sum +=
        INSTANCE_COST +
        inputs ** GROWTH * Math.sqrt(this.#numbers.length / (this.#numbers.length - inputs + 1));
    }
    return (sum * rows.length) / tried.length;
  }
}

function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from({ length: count }, (_, at) => items[Math.floor(((at + 0.5) * items.length) / count)]!);
}
