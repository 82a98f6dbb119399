/** A worker's cache of the successors that meet the constraints, keyed by the bits that the constraints read. */
import { CheckGroups } from "../../engine/properties/check-groups.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { StateSpace } from "../../engine/state-space.ts";
import { RecentAnswers } from "./recent-answers.ts";

export class KnownInside {
  readonly #groups: CheckGroups;
  readonly #recent: RecentAnswers;

  constructor(space: StateSpace, checks: Checks) {
    this.#groups = new CheckGroups(checks, ["constraint"]);
    this.#recent = new RecentAnswers(space);
  }

  refresh(): void {
    this.#groups.refresh();
    this.#recent.refresh(this.#groups.all, []);
  }

  has(k: number): boolean {
    for (const { packed } of this.#groups.all)
      if (packed === null || !this.#recent.holds(packed, k, false, false)) return false;
    return true;
  }

  add(k: number): void {
    // If a constraint has read a new slot since `refresh`, its key is too small to decide the answer.
    if (!this.#groups.isCurrent) return;
    for (const { packed } of this.#groups.all)
      if (packed !== null) this.#recent.holds(packed, k, false, true);
  }
}
