/**
 * The numbers that stand for rounds in a search for any number of rounds. The initial round and all lower numbers are
 * constants, and are never renumbered.
 */

import { assert } from "../../../base/assert.ts";
import { ObjectionError } from "../../../engine/objections/objection-error.ts";

/** The open round. */
export const OPEN = 1000;

/** The round of each node that lags. It stands for an unknown number below the open round. */
export const LAGGING = OPEN - 1;

/**
 * The number of a closed round is a multiple of one of these. No two are adjacent, so `round + 1` is never mistaken for
 * another round. All exceed the small numbers of the tests.
 */
const SPACING = { data: 60, history: 10, own: 2 } as const;

/** Every closed round has a higher number. */
export const CLOSED_BASE: number = SPACING.data;

export const INITIAL_MAX = 9;

/** A box with more closed rounds probably collects them forever. */
export const CLOSED_MAX = 14;

/** The new number of each round. A round without an entry keeps its number. */
export type Numbering = ReadonlyMap<number, number>;

export function ascending(rounds: Iterable<number>): number[] {
  return [...new Set(rounds)].sort((a, b) => a - b);
}

/**
 * Numbers closed rounds in their order. The number of a round in the nodes' data depends only on the other such rounds,
 * and that of a round in a history does not depend on the nodes' own rounds. So logs and histories keep their values while
 * deposed leaders come and go. That saves evaluations, and lets more boxes dominate each other.
 */
export function closedNumbering(
  all: readonly number[],
  inData: readonly number[],
  inHistories: readonly number[],
): Numbering {
  if (all.length > CLOSED_MAX)
    throw new ObjectionError({
      reason: "too-many-rounds",
      because: `the records and histories store more than ${CLOSED_MAX} different rounds, so they may grow forever`,
    });
  const numbering = new Map<number, number>();
  let last = CLOSED_BASE;
  for (const round of all) {
    const spacing =
      SPACING[inData.includes(round) ? "data" : inHistories.includes(round) ? "history" : "own"];
    last += spacing - (last % spacing);
    numbering.set(round, last);
  }
  assert(last < LAGGING, "each closed round has a number below that of a lagging node", last);
  return numbering;
}

export const LAGGING_REMEDY = "let `keepsRound` be true for such a node, or do not read its round";

/** The part of ONLY_ORDER that concerns only a written declaration. */
export const NAMED_FIELDS = ", and `renumber.fields` must name each field that holds one";

/** Ends the sentence of a failed test. */
export const ONLY_ORDER = `a spec may only copy and compare rounds${NAMED_FIELDS}`;
