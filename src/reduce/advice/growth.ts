/**
 * Ends a search for any number of rounds that cannot pass, because a value such as a log collects rounds.
 *
 * The search itself refuses a box with more than CLOSED_MAX rounds, but a breadth-first search may need days to reach one.
 * A single walk reaches such a state at once. The state is reachable, so a complete search would meet it, and this refusal
 * never replaces a pass. Any other growth may stop at a bound, and only gets advice.
 */

import { grouped } from "../../base/text/layout.ts";
import { ObjectionError } from "../../engine/objections/objection-error.ts";
import type { SearchOptions } from "../../search/options.ts";
import type { Model } from "../../spec/model/model.ts";
import { unlimitedRoundsOf } from "../../spec/rounds.ts";
import { REMEDIES } from "../rounds/infer/remedies.ts";
import { unnoticed } from "../rounds/infer/sample-walk.ts";
import { CLOSED_MAX } from "../rounds/renumbering/numbers.ts";
import { findGrowingValue, GROWING_ROUNDS, type GrowingValue } from "./growing-value.ts";
import { atPlace } from "./place.ts";

/** A search with fewer boxes takes no walk. */
const WALK_BOXES = 500;

/** A search that cannot pass can still find a violation. It looks for one until it has this many boxes. */
export const REFUSAL_BOXES = 10_000;

/** The boxes of a relaxed search are larger, and each takes longer. */
const RELAXED_REFUSAL_BOXES = 1000;

type Asked = Pick<SearchOptions, "statesMax" | "secondsMax" | "expectedFailure">;

export class EndlessGrowth {
  readonly #model: Model;
  /** Whether the user has chosen how long the search runs, or expects a violation. */
  readonly #runsOn: boolean;
  readonly #boxesMax: number;
  #needsWalk: boolean;
  #growing: GrowingValue | null = null;

  constructor(model: Model, { statesMax, secondsMax, expectedFailure }: Asked, isRelaxed = false) {
    this.#boxesMax = isRelaxed ? RELAXED_REFUSAL_BOXES : REFUSAL_BOXES;
    this.#model = model;
    this.#runsOn = statesMax !== null || secondsMax !== null || expectedFailure !== undefined;
    this.#needsWalk = unlimitedRoundsOf(model) !== null;
  }

  /** Throws an objection if the search should give up. It never does after a violation, which would be lost. */
  expectEnd(boxCount: number, hasViolation: boolean): void {
    if (boxCount < WALK_BOXES) return;
    const growing = this.#find();
    if (!growing?.hasTooManyRounds || boxCount < this.#boxesMax || hasViolation || this.#runsOn) return;
    const searched = `The first ${grouped(this.#boxesMax)} sets showed no violation`;
    throw this.#refusal(
      `${collecting(growing)}. ${searched}; --max-seconds continues the search up to that limit. ${REMEDIES[growing.kind]}`,
    );
  }

  /** Adds the name and the place of the value to the search's own refusal, if the walk finds them. */
  placed(refusal: ObjectionError): ObjectionError {
    const growing = this.#find();
    return growing?.hasTooManyRounds
      ? this.#refusal(`${collecting(growing)}. ${REMEDIES[growing.kind]}`)
      : refusal;
  }

  /** Returns one explanation, or none. */
  explain(): string[] {
    const growing = this.#growing;
    if (growing === null) return [];
    if (growing.hasTooManyRounds)
      return [
        `This search can find a violation, but cannot pass, because ${collecting(growing)}. ${REMEDIES[growing.kind]}.`,
      ];
    const { name, action } = growing;
    return [
      `Action ${action.name}${atPlace(action.location)} lets ${name} grow for at least ${GROWING_ROUNDS} rounds. If it has no bound, the search never ends. ${REMEDIES[growing.kind]}.`,
    ];
  }

  #refusal(because: string): ObjectionError {
    const { network, isInferred } = this.#model.roundsDefinition!;
    const bounded = { hasRounds: network.network === "bag" && isInferred !== true };
    return new ObjectionError({ reason: "endless-growth", because, bounded });
  }

  #find(): GrowingValue | null {
    if (this.#needsWalk) this.#growing = this.#walk();
    this.#needsWalk = false;
    return this.#growing;
  }

  /** The walk must leave no note, no error and no remark on outages. The search reports those that it meets itself. */
  #walk(): GrowingValue | null {
    const model = this.#model;
    return unnoticed(model, () => findGrowingValue(model, model.roundsDefinition!));
  }
}

function collecting({ name, action }: GrowingValue): string {
  return `${name} may grow forever: action ${action.name}${atPlace(action.location)} extends it beyond the ${CLOSED_MAX} different rounds that a set of states can store`;
}
