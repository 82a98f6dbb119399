/**
 * The open states of a search towards one waypoint. A state is *novel* if a value that its step has made, together with some
 * record, is new among the states at the same distance. Few states are novel, and they suffice to collect a quorum.
 */

import type { Engine } from "../../../engine/engine.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep } from "../../../walks/system.ts";
import { ABSENT, hashOfPair, PairMap, Rows } from "../../sets/tables.ts";
import { leavesOf, missingOf, type Waypoint } from "./waypoint.ts";

/** A needed leaf counts as this many hints. */
const NEEDED_WEIGHT = 3;

/** The next stage starts from this many of the nearest states. */
const NEAREST_MAX = 8;

/** The queues take turns, so a misleading waypoint only delays a path. */
const TURNS = ["near", "near", "novel", "near", "near", "novel", "near", "other"] as const;

export interface OpenState {
  readonly state: Ids;
  /** The highest round of a node. */
  readonly round: number;
  /** An index into the initial states. */
  readonly start: number;
  readonly last: { readonly from: OpenState; readonly step: WalkStep<Ids> } | null;
}

interface Queue {
  readonly items: OpenState[];
  next: number;
}

export class Stage {
  /** The lowest number of needed leaves and rounds that a state has lacked. */
  leastLack = Number.POSITIVE_INFINITY;
  /** The first states with that lack, by the slots in which they lack something. */
  readonly nearest = new Map<string, OpenState>();
  readonly #engine: Engine;
  readonly #waypoint: Waypoint;
  /** The slots outside the network. */
  readonly #slots: readonly number[];
  readonly #seen = new Rows();
  readonly #pairs = new PairMap();
  /** By slot and part: how many needed leaves and hints it lacks. */
  readonly #lacks: Map<number, readonly [number, number]>[] = [];
  readonly #queues: Record<(typeof TURNS)[number], Queue[]> = { near: [], novel: [], other: [] };
  readonly #taken = new Set<OpenState>();

  constructor(engine: Engine, waypoint: Waypoint) {
    this.#engine = engine;
    this.#waypoint = waypoint;
    this.#slots = engine.model.variables.flatMap(({ network, slots }) => (network === null ? slots : []));
  }

  /** Returns hashes of the records and messages that a step has made. Without one, it has only removed a message. */
  madeBy(from: Ids, to: Ids): number[] {
    const { model, parts } = this.#engine;
    const made: number[] = [];
    for (let slot = 0; slot < to.length; slot++) {
      if (from[slot] === to[slot]) continue;
      const kind = parts.kindAt[slot];
      if (model.variables[kind].network === null) made.push(hashOfPair(slot, to[slot]));
      else {
        const old = parts.messagesIn(kind, from[slot], false);
        for (const message of parts.messagesIn(kind, to[slot], false))
          if (!old.includes(message)) made.push(hashOfPair(slot, message));
      }
    }
    return made;
  }

  /** `made`: see `madeBy`; null for a state from which the stage starts. */
  add(reached: OpenState, made: readonly number[] | null): void {
    const { count } = this.#seen;
    if (this.#seen.intern([...reached.state]) < count) return;
    const distance = this.#measure(reached);
    if (made !== null && !this.#isNovel(reached.state, made, distance))
      return this.#push("other", 0, reached);
    this.#push("near", distance, reached);
    this.#push("novel", 0, reached);
  }

  /** Returns the next state to expand; null if there is none. */
  take(): OpenState | null {
    for (const name of [TURNS[this.#taken.size % TURNS.length], "near", "other"] as const)
      for (const queue of this.#queues[name])
        while (queue !== undefined && queue.next < queue.items.length) {
          const reached = queue.items[queue.next++];
          if (this.#taken.has(reached)) continue;
          this.#taken.add(reached);
          return reached;
        }
    return null;
  }

  #push(name: (typeof TURNS)[number], rank: number, reached: OpenState): void {
    this.#queues[name][rank] ??= { items: [], next: 0 };
    this.#queues[name][rank].items.push(reached);
  }

  /** Returns the distance of a state, and notes the state if it is among the nearest. */
  #measure(reached: OpenState): number {
    const { wishes, round } = this.#waypoint;
    if (wishes.size === 0) return 0;
    const lacks = [...wishes.keys()].map((slot) => this.#lackOf(slot, reached.state[slot]));
    const lack = lacks.reduce((sum, [needed]) => sum + needed, round - reached.round);
    if (lack < this.leastLack) this.nearest.clear();
    this.leastLack = Math.min(this.leastLack, lack);
    if (lack === this.leastLack && this.nearest.size < NEAREST_MAX)
      this.nearest.getOrInsert(lacks.map(([needed]) => needed).join(), reached);
    return lacks.reduce((sum, [, hints]) => sum + hints, NEEDED_WEIGHT * lack);
  }

  #lackOf(slot: number, part: number): readonly [number, number] {
    this.#lacks[slot] ??= new Map();
    return this.#lacks[slot].getOrInsertComputed(part, () => {
      const { parts } = this.#engine;
      const { needed, hints } = this.#waypoint.wishes.get(slot)!;
      const found = leavesOf(parts.value(parts.kindAt[slot], part));
      return [missingOf(needed, found), missingOf(hints, found)];
    });
  }

  #isNovel(state: Ids, made: readonly number[], distance: number): boolean {
    let isNovel = false;
    for (const hash of made)
      for (const slot of this.#slots) {
        const [one, other] = [hashOfPair(distance, hash), hashOfPair(slot, state[slot])];
        isNovel ||= this.#pairs.get(one, other) === ABSENT;
        this.#pairs.set(one, other, 1);
      }
    return isNovel;
  }
}
