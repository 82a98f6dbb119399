/**
 * Looks for the failures of the active mutant with a fixed amount of work, so that every machine gets the same result.
 * A small model gets an ordinary search. A large one gets a search with few delays, and paced walks.
 */

import type { Violation } from "../../../engine/step/trace.ts";
import { stopTraits } from "../../../engine/stop.ts";
import { planFor } from "../../../search/plan/plan.ts";
import { type InThreadResult, searchHere } from "../../../search/search-here.ts";
import { DelaySearch } from "../../../walks/delays/delay-search.ts";
import { pathOf } from "../../../walks/lowering/similar-paths.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import { takePacedWalk } from "../../../walks/paced/paced-walk.ts";
import { Random } from "../../../walks/random.ts";
import { Shrinker } from "../../../walks/shrink.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import { stepsOfPath, stepsOfTrace } from "./follow.ts";
import { failureOf, type ProbedModel } from "./probed-model.ts";
import {
  failureOfViolation,
  isWanted,
  type QuickSearchResult,
  type Wanted,
  type Witness,
} from "./witness.ts";

const WALK_DEPTH = 200;
const SHRINK_WORK_MAX = 3000;

/** The share of the steps that walks get. They are slower, but also find deadlocks and reorder messages. */
const WALK_SHARE = 0.2;

/** A search ends when the parts fill this share of their table. The rest is room for the shrinker. */
const FILL_MAX = 0.45;

const FEW_DELAYS = { hasCuts: false, hasLateArrivals: true } as const;

export function searchStates(probed: ProbedModel, wanted: Wanted, statesMax: number): InThreadResult {
  const { symmetry, depthMax } = probed.settings;
  return searchHere(() => probed.fresh(), {
    plan: planFor("levels", { symmetry }),
    ...probed.checksFor(wanted),
    statesMax,
    depthMax,
    memoryBytesMax: Number.POSITIVE_INFINITY,
    // A failed assertion must not hide the wanted failure.
    keepGoing: wanted !== "first",
    checksAtLimit: false,
  });
}

export function hasSeenAll({ stop, queued }: InThreadResult): boolean {
  return queued === 0 && stopTraits(stop).saw === "all";
}

export function soughtByStates(probed: ProbedModel, wanted: Wanted, statesMax: number): QuickSearchResult {
  const searched = searchStates(probed, wanted, statesMax);
  const isComplete = hasSeenAll(searched);
  const goals = isComplete ? searched.properties.filter(({ verdict }) => verdict === "unreached") : [];
  const witnesses = [
    ...searched.violations.flatMap((violation) => witnessOf(probed, violation) ?? []),
    ...goals.map(({ name }): Witness => ({ kind: "property", name, steps: null, isGoal: true })),
  ];
  return { witnesses: witnesses.filter((one) => isWanted(wanted, one)), isComplete };
}

function witnessOf(probed: ProbedModel, violation: Violation): Witness | null {
  const failure = failureOfViolation(violation);
  if (failure === null) return null;
  if (violation.kind === "temporal") return { ...failure, steps: null };
  // A path knows the messages, which makes it easier to follow. It lacks the step that fails an assertion.
  const path = pathOf(probed.system(failure, []), violation);
  const known = path === null ? [] : stepsOfPath(path);
  return { ...failure, steps: [...known, ...stepsOfTrace(violation).slice(known.length)] };
}

/** A failure ends a run and may hide a later one, so each further failure gets a new search. */
export function soughtBySteps(probed: ProbedModel, wanted: Wanted, stepsMax: number): QuickSearchResult {
  const witnesses: Witness[] = [];
  const known: string[] = [];
  const depthMax = Math.min(probed.settings.depthMax ?? WALK_DEPTH, WALK_DEPTH);
  while (wanted === "all" || witnesses.length === 0) {
    const system = probed.system(wanted, [...known]);
    const path = failingPath(system, stepsMax, depthMax);
    if (path === null || known.includes(path.failure!)) break;
    known.push(path.failure!);
    const failure = failureOf(system, path);
    if (failure === null || !isWanted(wanted, failure)) continue;
    const shrinker = new Shrinker(system, new Random(1, 0), () => false, SHRINK_WORK_MAX);
    witnesses.push({ ...failure, steps: stepsOfPath(shrinker.shrunk(path)) });
  }
  return { witnesses, isComplete: false };
}

function failingPath(system: ModelSystem, stepsMax: number, depthMax: number): WalkTrace<Ids> | null {
  if (system.starts.length === 0) return null;
  const isFull = (): boolean => system.engine.parts.fill > FILL_MAX;
  const search = new DelaySearch(system, FEW_DELAYS, depthMax);
  for (let expanded = 0; !search.hasEnded && !isFull(); expanded++) {
    if (search.stepping.stepCount + expanded > (1 - WALK_SHARE) * stepsMax) break;
    const path = search.advance();
    if (path !== null) return path;
  }
  for (let walk = 0, stepCount = 0; stepCount < WALK_SHARE * stepsMax && !isFull(); walk++) {
    const path = takePacedWalk(system, new Random(1, walk), depthMax, isFull);
    if (path.failure !== null) return path;
    stepCount += path.steps.length + 1;
  }
  return null;
}
