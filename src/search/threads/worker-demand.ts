/**
 * Decides how many workers the rest of a breadth-first search pays for. Each worker loads the spec, compiles the engine
 * and fills its own caches, which costs a few CPU seconds. The forecast only affects speed, so it may be rough.
 */

import type { SearchOptions } from "../options.ts";

/** A search gets one more worker for each of these amounts of remaining work. The second also suits a fast machine. */
const WORKER_SECONDS = 10;
const WORKER_STATES = 1_000_000;

/** About this much CPU time of each worker goes into its warm-up, and says nothing about the size of the search. */
const WARM_SECONDS = 4;

/** Growing levels are expected to peak after as many levels as the search has had, but at most after this many. */
const LEVELS_TO_PEAK_MAX = 12;

/** While the caches fill, states get cheaper: the time of a search rises with about this power of its states. */
const TIME_EXPONENT = 0.4;

/** While levels of this width still grow, the search is expected to need a multiple of its time so far. */
const WIDE = 1000;
const GROWING_MULTIPLE = 2;

export interface SearchSoFar {
  /** The number of the level that is being expanded. */
  readonly depth: number;
  /** Returns the number of states in that level or an earlier one. */
  readonly widthAt: (depth: number) => number;
  /** At least 1. */
  readonly expanded: number;
  readonly queued: number;
  /** The CPU time of all threads. Unlike wall time, it does not depend on the load on the machine. */
  readonly seconds: number;
  /** The number of workers that take part. */
  readonly workers: number;
}

type Limits = Pick<SearchOptions, "task" | "workers" | "others" | "depthMax" | "statesMax">;

/** Returns the number of workers that the search should have now. Workers never leave, so a lower number has no effect. */
export function workersWanted(search: SearchSoFar, limits: Limits): number {
  const states = statesLeft(search, limits);
  const further = Math.floor(Math.max(states / WORKER_STATES, secondsLeft(search, states) / WORKER_SECONDS));
  if (further > 0 && limits.others === "large") return limits.workers;
  return Math.min(1 + further, limits.workers);
}

/** Forecasts the states that are still to expand. The growth rate of the levels is expected to fall evenly. */
function statesLeft({ depth, widthAt, expanded, queued }: SearchSoFar, limits: Limits): number {
  const { task, depthMax, statesMax } = limits;
  const toPeak = depth < 2 ? 0 : Math.min(depth, LEVELS_TO_PEAK_MAX);
  const levelCount = Math.min(2 * toPeak, (depthMax ?? Number.POSITIVE_INFINITY) - depth - 1);
  const widthMax = task?.name === "sample" ? task.width : Number.POSITIVE_INFINITY;
  let width = widthAt(depth);
  let later = 0;
  for (let level = 1; level <= levelCount; level++) {
    // The rate is measured over two levels, because the widths of some models alternate.
    const rate = Math.log(widthAt(depth) / widthAt(depth - 2)) / 2;
    width *= Math.exp(rate - (Math.abs(rate) * level) / toPeak);
    later += Math.min(width, widthMax);
  }
  const allowed = Math.max(0, (statesMax ?? Number.POSITIVE_INFINITY) - expanded);
  return Math.min(Math.max(queued, later), allowed);
}

/** Forecasts the CPU time that one worker would need for `states` more states. */
function secondsLeft(search: SearchSoFar, states: number): number {
  const { depth, widthAt, expanded, queued, workers } = search;
  // If the warm-up of the further workers counted, each new worker would ask for the next one.
  const seconds = Math.max(search.seconds / workers, search.seconds - (workers - 1) * WARM_SECONDS);
  const warmSeconds = Math.max(0, seconds - WARM_SECONDS);
  const isGrowing = queued >= Math.max(WIDE, widthAt(depth));
  const whileCachesFill = seconds * ((1 + states / expanded) ** TIME_EXPONENT - 1);
  const atSteadySpeed =
    warmSeconds * (Math.min(queued, states) / expanded + (isGrowing ? GROWING_MULTIPLE : 0));
  return Math.max(whileCachesFill, atSteadySpeed);
}
