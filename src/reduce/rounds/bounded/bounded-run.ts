/**
 * A relaxed search of a bounded model whose rounds are inferred. It gives the result of an exact search, or throws an
 * objection, and the search without rounds then runs. docs/internals/bounded-rounds.md has the argument.
 */

import { CapacityError } from "../../../engine/parts/capacity-error.ts";
import { stopTraits } from "../../../engine/stop.ts";
import { CONTROL } from "../../../engine/store/memory.ts";
import { ObjectionError } from "../../../plan/objection-error.ts";
import { BFS } from "../../../search/bfs/control.ts";
import type { WorkerContext } from "../../../search/context.ts";
import type { SearchOptions } from "../../../search/options.ts";
import { sharedNow } from "../../../search/options.ts";
import type { Model } from "../../../spec/model/model.ts";
import { holdingObservations, type Observation, observe } from "../../../spec/notes.ts";
import type { BoxSearch } from "../../box-search.ts";
import { breaksRounds } from "../../reduce-off.ts";
import { systemFor } from "../../traces.ts";
import { RelaxedRun } from "../relaxed/relaxed-run.ts";
import type { Remarks } from "../remarks.ts";
import { guessBoundedRounds } from "./guess.ts";
import { unrepeatedIn } from "./real-coverage.ts";

/** Lasting messages can make a finite model infinite. These limits end such a search, whether it is broad or deep. */
const BOXES_MAX = { first: 200_000, second: 4_000_000 };
const LEVELS_MAX = 500;

/** This attempt's share of the time that is left. The search without rounds gets the rest. */
const TIME_SHARE = 0.5;

export class BoundedRun {
  readonly relaxed: RelaxedRun;

  /** Changes the model, so call it before the engine exists. */
  constructor(model: Model, options: SearchOptions) {
    const guess = guessBoundedRounds(model);
    if (guess === null) throw breaksRounds("random walks showed no rounds that suit the search");
    model.roundsDefinition = guess.inferred.definition;
    this.relaxed = new RelaxedRun(model, options, guess.inferred);
    const { rules, keptFields } = this.relaxed.relaxation;
    rules.add("lasting-messages");
    for (const name of guess.keptFields) keptFields.add(name);
  }

  /** Returns a function for `Watchers.onSize`. */
  limits({ control, options }: WorkerContext): (boxCount: number) => void {
    const boxesMax = Math.min(BOXES_MAX[options.plan.turn], options.statesMax ?? Infinity);
    const endsAt = sharedNow() + TIME_SHARE * ((options.endsAt ?? Infinity) - sharedNow());
    return (boxCount) => {
      if (boxCount >= boxesMax)
        throw new ObjectionError({
          reason: "many-sets",
          because: `the search reached ${boxesMax.toLocaleString("en-US")} sets`,
        });
      if (control[CONTROL.depth] >= LEVELS_MAX)
        throw breaksRounds("a value may grow forever if messages arrive repeatedly");
      if (sharedNow() > endsAt) throw breaksRounds("the search used half of the time that was left");
    };
  }

  /** Runs the whole attempt. If it fails, it leaves no note. */
  during(attempt: () => void): void {
    const held = new Map<string, Observation>();
    try {
      holdingObservations(
        { known: new Set(), hold: (key, observation) => held.set(key, observation) },
        attempt,
      );
    } catch (error) {
      throw error instanceof CapacityError ? breaksRounds(`the search had too many ${error.full}`) : error;
    }
    for (const [key, observation] of held) observe(key, observation);
  }

  /** Call this after a complete search. Returns false if a limit or an interrupt has ended the walks. */
  confirmCoverage(context: WorkerContext, { space, paths }: BoxSearch, remarks: Remarks): boolean {
    const { control, engine } = context;
    const { amounts } = this.relaxed;
    this.#correctBudgets(context);
    const coverage = {
      actions: new Set([...engine.model.actions.keys()].filter((action) => space.hasStep(action))),
      limits: control[BFS.boundsHit],
      observations: new Set(remarks.observedKeys),
    };
    const newSystem = () => systemFor(context, (name) => !paths.has(name));
    const fact = amounts.without(() => unrepeatedIn(coverage, newSystem, () => context.mustStop));
    if (fact === null || context.mustStop) return fact === null;
    throw breaksRounds(`the search ${fact}, but dscheck found no real trace for that`);
  }

  /**
   * Corrects which budgets count as reached. The search tries a step that calls `s.left` with every amount of that budget,
   * also with amounts that the state lacks. So the budget counts only if a step has spent more than it read, or if a step
   * that read nothing found it empty.
   */
  #correctBudgets({ control, engine }: WorkerContext): void {
    const { overspent, spentUnread } = this.relaxed.amounts;
    for (const budget of engine.model.variables.filter(({ role }) => role === "budget"))
      if (!overspent.has(budget) && !spentUnread.has(budget))
        control[BFS.boundsHit] &= ~engine.transitions.bitOfBudget[budget.ordinal];
  }

  /** Throws an objection if the search without rounds could decide more. `traced`: the failures that have a trace. */
  expectWholeResult(
    { control, options }: WorkerContext,
    traced: ReadonlySet<string>,
    hasDecidedAll: boolean,
  ): void {
    const { keepGoing, expectedFailure } = options;
    const isOver = [CONTROL.interrupt, CONTROL.stoppedBy].some((word) => stopTraits(control[word]).isFinal);
    const hasWantedTrace = expectedFailure === undefined ? traced.size > 0 : traced.has(expectedFailure);
    if (hasDecidedAll || isOver || (hasWantedTrace && !keepGoing)) return;
    throw breaksRounds("the search left a property undecided");
  }
}
