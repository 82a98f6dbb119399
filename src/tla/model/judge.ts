/**
 * Estimates from sampled states whether dividing a formula into pieces saves time. A piece that reads nearly as much of
 * the state as the whole formula gets as few cache hits, so it only adds cost.
 */

import { Frame, KEPT, LEVEL_INDEX } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import type { Program } from "../program.ts";
import { addWrites, type NumberedShape, type PartAssignment, viewOf } from "../split/views.ts";
import { codeOf } from "../values/code.ts";
import type { Judge, Piece } from "./pieces.ts";
import type { VariableValues } from "./sample.ts";

/** To estimate the cost of a piece, evaluate it in at most this many states, with at most ROWS_MAX of its rows. */
const STATES_MAX = 8;
const ROWS_MAX = 8;

/** A piece with n distinct inputs in the sample is assumed to need n ** GROWTH evaluations in the search. */
const GROWTH = 3;

/** The cost, in evaluations, of one more instance of a formula. Each instance needs a cache lookup in every state. */
const INSTANCE_COST = 100;

type Kind = "action" | "predicate";

/** Leaves out the sampled states that do not fit `splits`. */
export function judgesOf(
  { compiler }: Program,
  splits: readonly NumberedShape[],
  sample: readonly VariableValues[],
): (kind: Kind) => Judge {
  const all = sample.flatMap((state) => {
    const writes: PartAssignment[] = [];
    return splits.every((split, index) => addWrites(split, state[index], null, writes)) ? [writes] : [];
  });
  const known = new Map<string, number>();
  /** `ids[state][part]` is an id for the value of that part in that sampled state. */
  const ids = all.map((writes) =>
    writes.map((write) => known.getOrInsertComputed(codeOf(write[1]), () => known.size)),
  );
  /** A few sampled states, each as a map from part to value. */
  const states = spread(all, STATES_MAX).map((writes) => new Map(writes));
  const inputCounts = new Map<string, number>();
  const costs = new WeakMap<Piece, number>();
  return (kind) => {
    const costOf = (piece: Piece): number => costs.getOrInsertComputed(piece, () => runs(piece, kind));
    return (whole, pieces) => pieces.reduce((sum, piece) => sum + costOf(piece), 0) < costOf(whole);
  };

  /** Counts the distinct combinations of values that `parts` have in the sample, by their hashes. */
  function inputCount(parts: readonly number[]): number {
    const hashes = new Set<number>();
    for (const numbers of ids) {
      let hash = 0;
      for (let at = 0; at < parts.length; at++)
        hash = (Math.imul(hash, 1000003) + numbers[parts[at]]) & 0x3fffffff;
      hashes.add(hash);
    }
    return hashes.size;
  }

  function runs({ term, locals, rows }: Piece, kind: Kind): number {
    const run = kind === "action" ? compiler.solver(term, locals, "next") : compiler.predicate(term, locals);
    const tried = spread(rows, ROWS_MAX);
    let sum = 0;
    for (const row of tried) {
      const read = new Set<number>();
      for (const state of states) {
        const parts = { read: (part: number) => read.add(part) && state.get(part)! };
        const write = ({ values }: Frame): boolean =>
          !splits.every(
            (split, index) => values[index] === KEPT || addWrites(split, values[index]!, parts, []),
          );
        const frame = new Frame((index) => (index === LEVEL_INDEX ? 1 : viewOf(splits[index], parts)));
        attempt(() => run(frame, row, write), false);
      }
      const inputs = inputCounts.getOrInsertComputed([...read].join(), () => inputCount([...read]));
      // If nearly every sampled state is a distinct input, the search has far more inputs than the sample shows.
      sum += INSTANCE_COST + inputs ** GROWTH * Math.sqrt(ids.length / (ids.length - inputs + 1));
    }
    return (sum * rows.length) / tried.length;
  }
}

function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from({ length: count }, (_, at) => items[Math.floor(((at + 0.5) * items.length) / count)]!);
}
