/** Notes which goals one fair run has met, and derives the run's answer for each property. */
import { groups } from "../../base/maps.ts";
import type { FairRunVerdict } from "./answers.ts";
import type { Goal, TracePoint } from "./goals.ts";

export class RunGoals {
  readonly #all: readonly Goal[];
  readonly #met = new Set<Goal>();
  #since: Int32Array;

  constructor(all: readonly Goal[], from: TracePoint) {
    this.#all = all;
    this.#since = from.since;
  }

  advance({ since }: TracePoint): void {
    // Points share this array until a goal opens or closes.
    if (since === this.#since) return;
    for (const goal of this.#all)
      if (this.#since[goal.ordinal] >= 0 && since[goal.ordinal] < 0) this.#met.add(goal);
    this.#since = since;
  }

  /** `cutBy`: what has ended the run before it could tell, or null. */
  answers(cutBy: FairRunVerdict | null): Map<string, FairRunVerdict> {
    const byProperty = groups(this.#all, ({ check }) => check.name);
    return new Map(byProperty.map((goals) => [goals[0].check.name, this.#answerFor(goals, cutBy)]));
  }

  #answerFor(goals: readonly Goal[], cutBy: FairRunVerdict | null): FairRunVerdict {
    const isWaiting = goals.some((goal) => this.#since[goal.ordinal] >= 0 && !this.#met.has(goal));
    if (isWaiting && cutBy !== null) return cutBy;
    if (goals.some((goal) => this.#met.has(goal))) return "decided";
    return isWaiting ? "open" : "idle";
  }
}
