/**
 * Lowers the parameters of a failure below those that its trace needs. Another trace may need fewer nodes or smaller
 * budgets, so each step looks for the failure anew (probes.ts).
 */

import type { Violation } from "../../engine/step/trace.ts";
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { VariedModels } from "../varied-models.ts";
import type { Probes } from "./probes.ts";

/** The descent ends after this many searches, and after this many series of walks. */
const SEARCHES_MAX = 24;
const WALKS_MAX = 16;

/** A parameter that sets a number of nodes, and the lowest value to try. */
export interface FewestNodes {
  readonly name: string;
  readonly lowest: number;
}

export class Descent {
  /** The lowest model that is known to fail. */
  best: SizedModel;
  readonly #space: VariedModels;
  readonly #probes: Probes;
  readonly #lowestFor: (sized: SizedModel, violation: Violation) => SizedModel;
  /** The models that a complete search has cleared. Lower budgets only remove behaviours, so they need no search. */
  readonly #cleared: SizedModel[] = [];
  /** The models whose search has reached its limit. A search with higher budgets would probably do so too. */
  readonly #tooLarge: SizedModel[] = [];
  /** Whether a probe was omitted because of the limits on their number and their work. */
  isOutOfProbes = false;
  #searchCount = 0;
  #walksCount = 0;

  /** `lowestFor` lowers the budgets and bounds of a model as far as a trace allows. */
  constructor(
    from: SizedModel,
    space: VariedModels,
    probes: Probes,
    lowestFor: (sized: SizedModel, violation: Violation) => SizedModel,
  ) {
    this.best = from;
    this.#space = space;
    this.#probes = probes;
    this.#lowestFor = lowestFor;
  }

  /**
   * Yields after each probe, so that the caller can report `best`, or give up. See neighbours.ts for `neighbours`.
   * By default, the nodes do not fall below `nodesForRepair`.
   */
  *steps(neighbours: readonly SizedModel[] = [], fewest = this.#usualFewest()): Generator<void> {
    yield* this.#searchNeighbours(neighbours);
    if (fewest !== null) yield* this.#lowerNodes(fewest);
    yield* this.#capAllLimits();
    // The largest budget comes first, because it is the most likely to be larger than necessary.
    const names = this.#space.limiting.toSorted((a, b) => this.#valueOf(b) - this.#valueOf(a));
    for (const name of names) yield* this.#lowerLimit(name);
  }

  /** Whether a search has ended without the failure that contains `best` with a lower value of this parameter. */
  isNecessary(name: string): boolean {
    const lower = { parameters: { ...this.best.parameters, [name]: this.#valueOf(name) - 1 } };
    return this.#valueOf(name) > 0 && this.#cleared.some((cleared) => this.#isWithin(lower, cleared));
  }

  *#searchNeighbours(neighbours: readonly SizedModel[]): Generator<void> {
    for (const neighbour of neighbours) {
      const answer = this.#search(neighbour);
      yield;
      if (answer === "found") return;
    }
  }

  #usualFewest(): FewestNodes | null {
    return this.#space.hasNodes ? { name: "nodes", lowest: this.#space.nodesForRepair } : null;
  }

  /** Tries every count, because a bug may need an even or an odd one. Other quorums may need the larger budgets. */
  *#lowerNodes({ name, lowest }: FewestNodes): Generator<void> {
    const space = this.#space;
    for (let count = lowest; count < this.#valueOf(name); count++) {
      this.#probe(space.with(space.given, name, count));
      yield;
    }
  }

  /** Caps all budgets at 1, 2, 4 and so on, while searches are complete. Small models cost little. */
  *#capAllLimits(): Generator<void> {
    const { limiting } = this.#space;
    for (let cap = 1; limiting.some((name) => this.#valueOf(name) > cap + 1); cap *= 2) {
      const capped = limiting.reduce(
        (sized, name) => (this.#valueOf(name) > cap && this.#space.with(sized, name, cap)) || sized,
        this.best,
      );
      const answer = capped === this.best ? "absent" : this.#search(capped);
      yield;
      if (answer !== "absent") return;
    }
  }

  *#lowerLimit(name: string): Generator<void> {
    for (let isLowered = true; isLowered;) {
      isLowered = this.#probe(this.#nextLower(name));
      yield;
    }
  }

  /** The spec may refuse some values, for example all odd ones. */
  #nextLower(name: string): SizedModel | null {
    const value = this.#valueOf(name);
    const lowerBy = (count: number) =>
      value < count ? null : this.#space.with(this.best, name, value - count);
    return lowerBy(1) ?? lowerBy(2);
  }

  /** Returns whether the failure is found in a model, and then updates `best`. */
  #probe(sized: SizedModel | null): boolean {
    if (sized === null) return false;
    const answer = this.#search(sized);
    if (answer !== "unknown") return answer === "found";
    const found = this.#mayProbe(this.#walksCount++, WALKS_MAX) ? this.#probes.walk(sized) : null;
    this.best = found ?? this.best;
    return found !== null;
  }

  #search(sized: SizedModel): "found" | "absent" | "unknown" {
    if (this.#cleared.some((cleared) => this.#isWithin(sized, cleared))) return "absent";
    if (this.#tooLarge.some((large) => this.#isWithin(large, sized))) return "unknown";
    const answer = this.#mayProbe(this.#searchCount++, SEARCHES_MAX) ? this.#probes.search(sized) : "unknown";
    if (answer === "absent") this.#cleared.push(sized);
    if (answer === "too large") this.#tooLarge.push(sized);
    if (typeof answer === "string") return answer === "absent" ? answer : "unknown";
    this.best = this.#lowestFor(sized, answer);
    return "found";
  }

  #mayProbe(count: number, countMax: number): boolean {
    const isAllowed = count < countMax && !this.#probes.allowance.isSpent;
    this.isOutOfProbes ||= !isAllowed;
    return isAllowed;
  }

  #isWithin({ parameters }: Pick<SizedModel, "parameters">, { parameters: others }: SizedModel): boolean {
    return Object.keys({ ...parameters, ...others }).every((name) =>
      this.#space.limiting.includes(name)
        ? parameters[name] <= others[name]
        : parameters[name] === others[name],
    );
  }

  #valueOf(name: string): number {
    return Number(this.best.parameters[name]);
  }
}
