/**
 * The numbers that stand for rounds in a search for any number of rounds, and the small numbers with which the tests
 * repeat its evaluations. The initial round and all lower numbers are constants, and are never renumbered.
 */
import { TESTED_ROUNDS } from "../../../../spec/rounds.ts";
import { cached } from "../../../../util/maps.ts";
import { RoundsOffWanted } from "../../reduce-off.ts";

/** The open round. */
export const OPEN = 1000;

/** The round of each node that lags, unless it keeps its round. It stands for an unknown number below the open round. */
export const LAGGING = OPEN - 1;

/**
 * The number of a closed round is a multiple of one of these. No two are adjacent, so `round + 1` is never mistaken for
 * another round. All exceed the numbers of the tests.
 */
const SPACING = { data: 60, history: 10, own: 2 } as const;

export const INITIAL_MAX = 9;

/** A box with more closed rounds probably collects them forever. */
const CLOSED_MAX = 14;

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
    throw new RoundsOffWanted(
      `the records and histories store more than ${CLOSED_MAX} different rounds, so they may grow forever`,
    );
  const numbering = new Map<number, number>();
  let last = SPACING.data;
  for (const round of all) {
    const spacing =
      SPACING[inData.includes(round) ? "data" : inHistories.includes(round) ? "history" : "own"];
    last += spacing - (last % spacing);
    numbering.set(round, last);
  }
  return numbering;
}

type Choice = readonly number[];

/** Chooses small numbers for the tests. All lists of rounds must be ascending. */
export class SmallNumbers {
  readonly initial: number;
  readonly #choices = new Map<string, readonly Choice[]>();
  readonly #pairs = new Map<string, readonly (readonly [Choice, Choice])[]>();

  constructor(initial: number) {
    this.initial = initial;
  }

  /** Returns the numbering without gaps. */
  dense(rounds: readonly number[]): Numbering {
    return new Map(rounds.map((round, at) => [round, this.initial + 1 + at]));
  }

  /** Returns the numberings that keep the order. Each possible gap occurs in one of them. */
  numberings(rounds: readonly number[]): Numbering[] {
    const limit = Math.max(TESTED_ROUNDS, rounds.length + 1);
    return this.#choose(rounds.length, limit).map((choice) => this.#numbering(rounds, choice));
  }

  /** Adds to a numbering each round that a lagging node may have. `stored`: rounds in its record, which are no later. */
  withLagging(numbering: Numbering, stored: readonly number[]): Numbering[] {
    const lowest = Math.max(this.initial, ...stored.map((round) => numbering.get(round) ?? this.initial));
    const length = numbering.get(OPEN)! - lowest;
    return Array.from({ length }, (_, at) => new Map(numbering).set(LAGGING, lowest + at));
  }

  /** Numbers the rounds of two values that the search has met at different times, in all orders in which `later` ends last. */
  interleavings(earlier: readonly number[], later: readonly number[]): [Numbering, Numbering][] {
    return this.#choosePairs(earlier.length, later.length).map(([first, second]) => [
      this.#numbering(earlier, first),
      this.#numbering(later, second),
    ]);
  }

  #numbering(rounds: readonly number[], choice: Choice): Numbering {
    return new Map(rounds.map((round, at) => [round, this.initial + choice[at]]));
  }

  #choosePairs(firstCount: number, secondCount: number): readonly (readonly [Choice, Choice])[] {
    return cached(this.#pairs, `${firstCount} ${secondCount}`, () => {
      const pairs: [Choice, Choice][] = [];
      for (const second of this.#choose(secondCount, Math.max(TESTED_ROUNDS, firstCount + secondCount))) {
        const last = second.at(-1) ?? 0;
        for (const first of this.#choose(firstCount, last - 1))
          if (last <= TESTED_ROUNDS || new Set([...first, ...second]).size === last)
            pairs.push([first, second]);
      }
      return pairs;
    });
  }

  /** Returns all ascending lists of `count` numbers from 1 to `limit`. */
  #choose(count: number, limit: number): readonly Choice[] {
    if (count > limit) return [];
    if (count === 0) return [[]];
    return cached(this.#choices, `${count} ${limit}`, () => [
      ...this.#choose(count, limit - 1),
      ...this.#choose(count - 1, limit - 1).map((choice) => [...choice, limit]),
    ]);
  }
}

/** Ends the sentence of a failed test. */
export const ONLY_ORDER =
  "a spec may only copy and compare rounds, and `renumber.fields` must name each field that holds one";
