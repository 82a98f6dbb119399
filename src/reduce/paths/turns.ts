/**
 * Decides when a large search of sets gives way to the search by paths, and how much work that one gets. Neither search is
 * always the faster one, so they take turns. The search by paths continues where it has stopped; that of sets starts again.
 *
 * A search of sets that ends must lose little time by this. So all turns together, with the sets that they make it repeat,
 * get a small share of the work that it is expected to need. Only counts decide, and never the clock.
 *
 * No estimate foresees a violation, which may end the search of sets at any time.
 */

import { ObjectionError } from "../../engine/objections/objection-error.ts";
import type { PathsTurn } from "../../engine/objections/paths.ts";
import { STATS } from "../../engine/store/memory.ts";
import type { WorkerContext } from "../../search/context.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import { whyNoPaths } from "./accepted.ts";
import { sampleBranching } from "./branching.ts";
import { Forecast, setsByGrowth } from "./forecast.ts";

/** The next turn comes when the search of sets has grown by this factor. */
const TURN_FACTOR = 8;

/** The cheapest sets take about as long as this many units of work.ts. */
const WORK_PER_SET = 200;

/** A turn starts two attempts. Each loads the spec, and evaluates it anew. Together they take about two seconds. */
const START_WORK = 20_000_000;

/** The turns may take this share of the work that the whole search of sets is expected to need. */
const SHARE = 0.25;

/** A lower `--max-states` marks a trial, or a search that is meant to be short. */
const STATES_MIN = 20_000;

/** Returns a function for `Watchers.onSize`. `advise` learns why the search by paths does not fit, if it would get a turn. */
export function watchForPaths(
  context: WorkerContext,
  advise: (advice: string) => void,
): (setCount: number, level: number) => void {
  const { engine, options, stats } = context;
  const { paths } = options.plan;
  if (paths.advice !== undefined) advise(paths.advice);
  if (paths.setsMin === null || !mayUsePaths(context)) return () => {};
  const forecast = new Forecast((isEnough) => sampleBranching(context, isEnough));
  const unfit = whyNoPaths(engine.model, options.properties);
  let setsMin = paths.setsMin;
  return (stored, level) => {
    if (stored < setsMin) return;
    setsMin *= 2;
    if (engine.findings.violations().length > 0) return;
    const size = { stored, expanded: stats[STATS.expanded], level };
    // The sample takes time, so the growth alone must justify a turn first.
    if (turnAfter(paths, stored, setsByGrowth(size)) === null) return;
    if (unfit !== null) return advise(unfit.advice);
    const turn = turnAfter(paths, stored, forecast.finalSets(size));
    if (turn === null) return;
    throw new ObjectionError({
      reason: "large-search",
      because: "the search of sets is large, and still grows fast",
      turn,
    });
  };
}

function mayUsePaths({ engine: { model }, options }: WorkerContext): boolean {
  if ((options.statesMax ?? Number.POSITIVE_INFINITY) < STATES_MIN) return false;
  // The ordinary search may still take over, and would check a temporal property.
  return !model.checkedProperties(options.properties).some(({ kind }) => isTemporal(kind));
}

/** Returns null if the share leaves the search by paths less further work than it costs to give way. */
export function turnAfter(last: PathsTurn, storedSets: number, finalSets: number): PathsTurn | null {
  const cost = START_WORK + storedSets * WORK_PER_SET;
  const lostWork = last.lostWork + cost;
  const workMax = SHARE * finalSets * WORK_PER_SET - lostWork;
  return workMax - last.workMax < cost ? null : { workMax, lostWork, setsMin: TURN_FACTOR * storedSets };
}
