/**
 * The numbers with which the tests repeat an evaluation: all choices of small numbers, and some with wide gaps. The wide
 * gaps find a threshold on the distance of two rounds, such as `term - me.term > 100`.
 */

import { assert } from "../../../base/assert.ts";
import { firstByKey } from "../../../base/maps.ts";
import { TESTED_ROUNDS } from "../../../spec/rounds.ts";
import { ascending, LAGGING, type Numbering, OPEN } from "./numbers.ts";

/** This gap is also tried beside adjacent rounds. */
const MIXED_GAP = 1300;

/** Only one numbering has this gap, because a spec may loop over all earlier rounds. A short counter wraps to 0 in it. */
export const WIDEST_GAP = 2 ** 21;

export const LEAST_WIDE_GAP = 13;

/** The lesser gaps find a rule for a range of distances, such as 10 to 100. No round gets the number LAGGING or OPEN. */
const WIDE_GAPS = [LEAST_WIDE_GAP, 130, MIXED_GAP, WIDEST_GAP];

/** Ascending distances from the initial round. */
type Choice = readonly number[];

/** All lists of rounds must be ascending. */
export class TestNumbers {
  readonly initial: number;
  readonly #choices = new Map<string, readonly Choice[]>();
  readonly #wideChoices = new Map<number, readonly Choice[]>();
  readonly #pairs = new Map<string, readonly (readonly [Choice, Choice])[]>();

  constructor(initial: number) {
    this.initial = initial;
  }

  /** Returns the numbering without gaps. */
  dense(rounds: readonly number[]): Numbering {
    return new Map(rounds.map((round, at) => [round, this.initial + 1 + at]));
  }

  /** Returns numberings that keep the order. The small ones come first, because they give the clearest messages. */
  numberings(rounds: readonly number[]): Numbering[] {
    assert(
      rounds.every((round, at) => round > (rounds[at - 1] ?? this.initial)),
      "the rounds ascend",
      rounds,
    );
    const limit = Math.max(TESTED_ROUNDS, rounds.length + 1);
    const choices = [...this.#choose(rounds.length, limit), ...this.#chooseWide(rounds.length)];
    return choices.map((choice) => this.#numbering(rounds, choice));
  }

  /** Adds to a numbering the rounds that a lagging node may have. `stored`: rounds in its record, which are no later. */
  withLagging(numbering: Numbering, stored: readonly number[]): Numbering[] {
    const lowest = Math.max(this.initial, ...stored.map((round) => numbering.get(round) ?? this.initial));
    const open = numbering.get(OPEN);
    assert(open !== undefined, "a numbering for a lagging node has the open round");
    const ends = ascending(numbering.values()).filter((round) => round > lowest && round <= open);
    return ends
      .flatMap((end, at) => numbersInGap(at === 0 ? lowest : ends[at - 1], end))
      .map((round) => new Map(numbering).set(LAGGING, round));
  }

  /** Numbers the rounds of two values that the search has met at different times, in all orders in which `later` ends last. */
  interleavings(earlier: readonly number[], later: readonly number[]): [Numbering, Numbering][] {
    return this.#choosePairs(earlier.length, later.length).map(([first, second]) => [
      this.#numbering(earlier, first),
      this.#numbering(later, second),
    ]);
  }

  #numbering(rounds: readonly number[], choice: Choice): Numbering {
    assert(rounds.length === choice.length, "each round gets a number", rounds, choice);
    return new Map(rounds.map((round, at) => [round, this.initial + choice[at]]));
  }

  #choosePairs(firstCount: number, secondCount: number): readonly (readonly [Choice, Choice])[] {
    return this.#pairs.getOrInsertComputed(`${firstCount} ${secondCount}`, () => {
      const pairs: [Choice, Choice][] = [];
      const widePairs: [Choice, Choice][] = [];
      for (const second of this.#choose(secondCount, Math.max(TESTED_ROUNDS, firstCount + secondCount))) {
        const last = second.at(-1) ?? 0;
        for (const first of this.#choose(firstCount, last - 1)) {
          const isDense = new Set([...first, ...second]).size === last;
          if (last <= TESTED_ROUNDS || isDense) pairs.push([first, second]);
          if (!isDense) continue;
          for (const wide of this.#chooseWide(last))
            widePairs.push([first.map((rank) => wide[rank - 1]), second.map((rank) => wide[rank - 1])]);
        }
      }
      return [...pairs, ...widePairs];
    });
  }

  #chooseWide(count: number): readonly Choice[] {
    return this.#wideChoices.getOrInsertComputed(count, () => wideChoices(count));
  }

  /** Returns all ascending lists of `count` numbers from 1 to `limit`. */
  #choose(count: number, limit: number): readonly Choice[] {
    if (count > limit) return [];
    if (count === 0) return [[]];
    return this.#choices.getOrInsertComputed(`${count} ${limit}`, () => [
      ...this.#choose(count, limit - 1),
      ...this.#choose(count - 1, limit - 1).map((choice) => [...choice, limit]),
    ]);
  }
}

/** Returns choices in which all gaps are wide, only one is, or all but one are. */
function wideChoices(count: number): Choice[] {
  if (count === 0) return [];
  const positions = Array.from({ length: count }, (_, at) => at);
  const even = WIDE_GAPS.map((gap) => positions.map(() => gap));
  const mixed = positions.flatMap((odd) => [
    positions.map((at) => (at === odd ? MIXED_GAP : 1)),
    positions.map((at) => (at === odd ? 1 : MIXED_GAP)),
  ]);
  const wide = [...even, ...mixed].filter((gaps) => gaps.some((gap) => gap > 1));
  return firstByKey(wide, String).map(choiceWith);
}

function choiceWith(gaps: readonly number[]): Choice {
  const choice: number[] = [];
  for (const gap of gaps) choice.push((choice.at(-1) ?? 0) + gap);
  return choice;
}

/** Returns the numbers from `start` to before `end`. Of a wide gap, it returns only the ends and the middle. */
function numbersInGap(start: number, end: number): number[] {
  if (end - start > TESTED_ROUNDS) return [start, start + 1, Math.floor((start + end) / 2), end - 1];
  return Array.from({ length: end - start }, (_, at) => start + at);
}
