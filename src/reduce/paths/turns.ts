/**
 * Decides when a large search of sets gives way to the search by paths, and how much work that one gets. Neither search is
 * always the faster one, so they take turns. The search by paths continues where it has stopped; that of sets starts again.
 *
 * A search of sets that ends must lose little time by this. So the share depends on how fast its queue grows, which shows how
 * far it is from its end. Only counts decide, and never the clock.
 */
import type { Engine } from "../../engine/engine.ts";
import { STATS, statsOf } from "../../engine/store/memory.ts";
import { ObjectionError } from "../../plan/objection-error.ts";
import type { SearchOptions } from "../../search/options.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import { whyNoPaths } from "./accepted.ts";

/** The next turn comes when the search of sets has grown by this factor. */
const TURN_FACTOR = 8;

/** A search that stores fewer sets for each one that it has expanded may end soon, so it keeps its turn. */
const GROWTH_MIN = 2;

/** The cheapest sets take about as long as this many units of work.ts. */
const WORK_PER_SET = 200;

/** A turn gets this share of the work that the whole search of sets is expected to need. */
const SHARE = 0.25;

/** A lower `--max-states` marks a trial, or a search that is meant to be short. */
const STATES_MIN = 20_000;

/** Returns a function for `Watchers.onSize`. */
export function watchForPaths(
  { model, findings, memory }: Engine,
  options: SearchOptions,
): (setCount: number) => void {
  const { paths } = options.plan;
  // The ordinary search may still take over, and would check a temporal property.
  const isTemporalChecked = model.checkedProperties(options.properties).some(({ kind }) => isTemporal(kind));
  const isShort = (options.statesMax ?? Number.POSITIVE_INFINITY) < STATES_MIN;
  if (
    paths.setsMin === null ||
    isShort ||
    isTemporalChecked ||
    whyNoPaths(model, options.properties) !== null
  )
    return () => {};
  let setsMin = paths.setsMin;
  return (setCount) => {
    if (setCount < setsMin) return;
    const growth = setCount / statsOf(memory, 0)[STATS.expanded];
    setsMin *= 2;
    if (growth < GROWTH_MIN || findings.violations().length > 0) return;
    const turn = {
      workMax: paths.workMax + SHARE * expectedSets(setCount, growth) * WORK_PER_SET,
      setsMin: TURN_FACTOR * setCount,
    };
    throw new ObjectionError({
      reason: "large-search",
      because: "the search of sets is large, and still grows fast",
      turn,
    });
  };
}

/**
 * A search ends when its growth has fallen to 1. In the measured searches of Raft and Zab, the growth fell by less than 0.2
 * whenever the sets doubled. So this estimate is on the low side.
 */
function expectedSets(setCount: number, growth: number): number {
  return setCount * 2 ** ((Math.min(growth, 6) - 1.2) / 0.2);
}
