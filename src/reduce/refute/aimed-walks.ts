/** Takes short walks with the schedules of a simulation. Most continue an earlier walk, and so the rounds grow. */
import type { Ids } from "../../walks/model-steps.ts";
import type { ModelSystem } from "../../walks/model-system.ts";
import { Random } from "../../walks/random.ts";
import { drawSchedule, UniformSchedule } from "../../walks/schedule.ts";
import type { Path } from "../../walks/system.ts";
import { type Schedule, walk } from "../../walks/walk.ts";
import { RealRounds } from "../rounds/confirm/real-rounds.ts";
import { AimedSystem } from "./aimed-system.ts";
import { Outlines } from "./outlines.ts";
import { Prefixes } from "./prefixes.ts";

const SEED = 1;

/** The steps of one walk, for each node. */
const STEPS_PER_NODE = 6;

/** No walk continues a path with more steps for each node, or more rounds. Its evaluations would seldom be memoized. */
const PREFIX_STEPS_PER_NODE = 30;
const PREFIX_ROUNDS = 5;

/** The share of the walks that start in an initial state. */
const FRESH_SHARE = 0.05;

/** The share of the walks that are aimed at an obstacle. The others are aimed at any handler. */
const AIMED_SHARE = 0.7;

/** The share of the walks that take all steps with the same probability. */
const UNIFORM_SHARE = 0.5;

/** Each new outline allows so many more walks. So the walks on a small spec end soon. */
const WALKS_PER_OUTLINE = 2;
const WALKS_MIN = 30;

export class AimedWalks {
  readonly #system: ModelSystem;
  readonly #obstacles: readonly string[];
  readonly #rounds: RealRounds;
  readonly #outlines: Outlines;
  readonly #prefixes = new Prefixes();
  readonly #nodeCount: number;

  /** `obstacles`: the names of the actions to aim at. */
  constructor(system: ModelSystem, obstacles: readonly string[]) {
    this.#system = system;
    this.#obstacles = obstacles;
    this.#rounds = new RealRounds(system);
    this.#outlines = new Outlines(system.engine);
    this.#nodeCount = Math.max(2, system.nodes.length);
  }

  /** Returns a real path that ends with a failure, or null. */
  failure(mustStop: () => boolean): Path<Ids> | null {
    const prefixes = this.#prefixes;
    for (let count = 0; count < WALKS_MIN + WALKS_PER_OUTLINE * prefixes.count && !mustStop(); count++) {
      const random = new Random(SEED, count);
      const prefix =
        prefixes.count === 0 || random.chance(FRESH_SHARE)
          ? { start: random.below(this.#system.starts.length), steps: [], failure: null }
          : prefixes.draw(random);
      const path = this.#continued(prefix, random, mustStop);
      if (path.failure !== null) return path;
      this.#keepPrefixes(path, prefix.steps.length);
    }
    return null;
  }

  #continued(prefix: Path<Ids>, random: Random, mustStop: () => boolean): Path<Ids> {
    const aim = {
      handler: drawHandler(this.#system, this.#obstacles, random),
      newRoundsMax: random.pick([0, 1, 1, 2]),
    };
    const schedule = random.chance(UNIFORM_SHARE) ? new UniformSchedule(random) : drawSchedule(random);
    const untilStopped: Schedule = {
      next: (system, state) => (mustStop() ? null : schedule.next(system, state)),
    };
    const aimed = new AimedSystem(this.#system, this.#rounds, aim, random);
    return walk(aimed, untilStopped, prefix, prefix.steps.length + STEPS_PER_NODE * this.#nodeCount);
  }

  /** Keeps the prefixes that end with the step at `first`, or with a later one. */
  #keepPrefixes(path: Path<Ids>, first: number): void {
    const start = this.#system.starts[path.start];
    const seen = new Set(path.steps.slice(0, first).map(({ to }) => this.#rounds.latestIn(to)));
    seen.add(this.#rounds.latestIn(start));
    const end = Math.min(path.steps.length, PREFIX_STEPS_PER_NODE * this.#nodeCount);
    for (let at = first; at < end; at++) {
      const { to } = path.steps[at];
      const round = this.#rounds.latestIn(to);
      const roundCount = seen.add(round).size - 1;
      if (roundCount > PREFIX_ROUNDS || !this.#outlines.differ(path.steps[at - 1]?.to ?? start, to)) continue;
      const deliveries = this.#system.offers(to).filter(({ message }) => message >= 0);
      const deliveryCount = new Set(deliveries.map(({ move }) => move)).size;
      this.#prefixes.add(this.#outlines.of(to, round), { path, length: at + 1, roundCount, deliveryCount });
    }
  }
}

/** Returns the ordinal of an action that receives messages; -1 if the spec has none. */
function drawHandler({ engine }: ModelSystem, obstacles: readonly string[], random: Random): number {
  const handlers = engine.model.actions.filter(({ receive, fault }) => receive !== null && fault === null);
  const aimed = handlers.filter(({ name }) => obstacles.includes(name));
  if (handlers.length === 0) return -1;
  return random.pick(aimed.length > 0 && random.chance(AIMED_SHARE) ? aimed : handlers).ordinal;
}
