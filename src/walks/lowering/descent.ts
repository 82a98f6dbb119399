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
  #best: SizedModel;
  readonly #space: VariedModels;
  readonly #probes: Probes;
  readonly #lowestFor: (sized: SizedModel, violation: Violation) => SizedModel;
  /** The models that a complete search has cleared. Lower budgets only remove behaviours, so they need no search. */
  readonly #cleared: SizedModel[] = [];
  /** The models whose search has reached its limit. A search with higher budgets would probably do so too. */
  readonly #tooLarge: SizedModel[] = [];
  #searchCount = 0;
  #walksCount = 0;

  /** `lowestFor` lowers the budgets and bounds of a model as far as a trace allows. */
  constructor(
    from: SizedModel,
    space: VariedModels,
    probes: Probes,
    lowestFor: (sized: SizedModel, violation: Violation) => SizedModel,
  ) {
    this.#best = from;
    this.#space = space;
    this.#probes = probes;
    this.#lowestFor = lowestFor;
  }

  /** Returns the lowest model in which a probe has found the failure. */
  lowest(fewest: FewestNodes | null): SizedModel {
    if (fewest !== null) this.#lowerNodes(fewest);
    this.#capAllLimits();
    // The largest budget comes first, because it is the most likely to be larger than necessary.
    const names = this.#space.limiting.toSorted((a, b) => this.#valueOf(b) - this.#valueOf(a));
    for (const name of names) this.#lowerLimit(name);
    return this.#best;
  }

  /** Tries every count, because a bug may need an even or an odd one. Other quorums may need the larger budgets. */
  #lowerNodes({ name, lowest }: FewestNodes): void {
    const space = this.#space;
    for (let count = lowest; count < this.#valueOf(name); count++) {
      this.#probe(space.with(space.given, name, count));
    }
  }

  /** Caps all budgets at 1, 2, 4 and so on, while searches are complete. Small models cost little. */
  #capAllLimits(): void {
    const { limiting } = this.#space;
    for (let cap = 1; limiting.some((name) => this.#valueOf(name) > cap + 1); cap *= 2) {
      const capped = limiting.reduce(
        (sized, name) => (this.#valueOf(name) > cap && this.#space.with(sized, name, cap)) || sized,
        this.#best,
      );
      const answer = capped === this.#best ? "absent" : this.#search(capped);
      if (answer !== "absent") return;
    }
  }

  #lowerLimit(name: string): void {
    while (this.#probe(this.#nextLower(name)));
  }

  /** The spec may refuse some values, for example all odd ones. */
  #nextLower(name: string): SizedModel | null {
    const value = this.#valueOf(name);
    const lowerBy = (count: number) =>
      value < count ? null : this.#space.with(this.#best, name, value - count);
    return lowerBy(1) ?? lowerBy(2);
  }

  /** Returns whether the failure is found in a model, and then keeps that model. */
  #probe(sized: SizedModel | null): boolean {
    if (sized === null) return false;
    const answer = this.#search(sized);
    if (answer !== "unknown") return answer === "found";
    const found = this.#mayProbe(this.#walksCount++, WALKS_MAX) ? this.#probes.walk(sized) : null;
    this.#best = found ?? this.#best;
    return found !== null;
  }

  #search(sized: SizedModel): "found" | "absent" | "unknown" {
    if (this.#cleared.some((cleared) => this.#isWithin(sized, cleared))) return "absent";
    if (this.#tooLarge.some((large) => this.#isWithin(large, sized))) return "unknown";
    const answer = this.#mayProbe(this.#searchCount++, SEARCHES_MAX) ? this.#probes.search(sized) : "unknown";
    if (answer === "absent") this.#cleared.push(sized);
    if (answer === "too large") this.#tooLarge.push(sized);
    if (typeof answer === "string") return answer === "absent" ? answer : "unknown";
    this.#best = this.#lowestFor(sized, answer);
    return "found";
  }

  #mayProbe(count: number, countMax: number): boolean {
    return count < countMax && !this.#probes.allowance.isSpent;
  }

  #isWithin({ parameters }: SizedModel, { parameters: others }: SizedModel): boolean {
    return Object.keys({ ...parameters, ...others }).every((name) =>
      this.#space.limiting.includes(name)
        ? parameters[name] <= others[name]
        : parameters[name] === others[name],
    );
  }

  #valueOf(name: string): number {
    return Number(this.#best.parameters[name]);
  }
}
