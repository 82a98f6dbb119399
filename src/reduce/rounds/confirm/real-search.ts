/**
 * Looks for a real path to a failure or a goal that a relaxed search has met. It takes the steps of the unchanged model, with
 * real numbers and all old messages. It may miss a path, but never invents one. Its limits count states, so every run agrees.
 */
import { CapacityError } from "../../../engine/parts/capacity-error.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import type { WalkStep, WalkTrace } from "../../../walks/system.ts";
import { RealRounds } from "./real-rounds.ts";
import { type OpenState, Stage } from "./stage.ts";
import type { Waypoint } from "./waypoint.ts";

/** The states that a stage expands in the first and in the second attempt. */
const EXPANSIONS = [600, 6000];

/**
 * The searches without waypoints get this many more rounds, because an earlier round must supply the stale messages,
 * and the messages and values with which a node opens a round.
 */
const EXTRA_ROUNDS = [1, 2];

export interface Quest {
  readonly system: ModelSystem;
  /** Whether a state ends the search, although nothing fails in it. */
  readonly isGoal: (state: Ids) => boolean;
  readonly mustStop: () => boolean;
}

export class RealSearch {
  readonly #quest: Quest;
  readonly #rounds: RealRounds;
  readonly #starts: readonly OpenState[];

  constructor(quest: Quest) {
    this.#quest = quest;
    this.#rounds = new RealRounds(quest.system);
    this.#starts = quest.system.starts.map((state, start) => ({
      state,
      round: this.#rounds.latestIn(state),
      start,
      last: null,
    }));
  }

  /** Returns a path that ends with a failure of the system, or in a goal; null if it finds none. */
  along(waypoints: readonly Waypoint[]): WalkTrace<Ids> | null {
    const { round } = waypoints.at(-1) ?? this.#starts[0];
    const ways = [waypoints, ...EXTRA_ROUNDS.map((extra) => [{ round: round + extra, wishes: new Map() }])];
    const { system, isGoal } = this.#quest;
    const first = this.#starts.find(
      ({ state, start }) => system.startFailures[start] !== null || isGoal(state),
    );
    if (first !== undefined) return pathTo(first, system.startFailures[first.start]);
    try {
      for (const expansions of EXPANSIONS)
        for (const way of ways) {
          const path = this.#attempt(way, expansions);
          if (path !== null) return path;
        }
    } catch (error) {
      if (!(error instanceof CapacityError)) throw error;
    }
    return null;
  }

  #attempt(waypoints: readonly Waypoint[], expansions: number): WalkTrace<Ids> | null {
    let starts = this.#starts;
    for (const waypoint of waypoints) {
      const stage = new Stage(this.#quest.system.engine, waypoint);
      const isDone = (): boolean => stage.leastLack === 0 && waypoint !== waypoints.at(-1);
      for (const start of starts) stage.add(start, null);
      for (let count = 0; count < expansions && !isDone() && !this.#quest.mustStop(); count++) {
        const from = stage.take();
        if (from === null) break;
        const path = this.#expand(from, stage, waypoint.round);
        if (path !== null) return path;
      }
      starts = [...stage.nearest.values()];
    }
    return null;
  }

  #expand(from: OpenState, stage: Stage, roundMax: number): WalkTrace<Ids> | null {
    const { system, isGoal } = this.#quest;
    for (const step of this.#stepsFrom(from.state)) {
      const reached = {
        state: step.to,
        round: this.#rounds.latestIn(step.to),
        start: from.start,
        last: { from, step },
      };
      const checked = system.check(from.state, step);
      if (typeof checked === "object") return pathTo(reached, checked.failure);
      if (checked === "outside" || reached.round > roundMax) continue;
      if (isGoal(step.to)) return pathTo(reached, null);
      const made = stage.madeBy(from.state, step.to);
      // A step without a message may have sent a second copy.
      if (made.length > 0 || step.choice.message < 0) stage.add(reached, made);
    }
    return null;
  }

  /** Omits crashes, pauses and partitions, because they only disable steps. */
  #stepsFrom(state: Ids): WalkStep<Ids>[] {
    const { system } = this.#quest;
    const outages = system.engine.model.outages?.actions ?? [];
    return system.choices(state).flatMap((choice) => {
      system.makeRoom();
      return outages.includes(choice.instance.kind) ? [] : system.steps(state, choice);
    });
  }
}

function pathTo(end: OpenState, failure: string | null): WalkTrace<Ids> {
  const steps: WalkStep<Ids>[] = [];
  for (let { last } = end; last !== null; last = last.from.last) steps.unshift(last.step);
  return { start: end.start, steps, failure };
}
