/** Finds the actions that a stalled run could have taken if they were fair. A missing `m.fair` is a common cause of a stall. */
import { lacksFairness } from "../../../step/lasso-check.ts";
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import { beyondBounds } from "./beyond-bounds.ts";
import { FairMoves } from "./fair-moves.ts";
import { FairRun } from "./fair-run.ts";
import { stallStyles } from "./run-styles.ts";

/** Only the beginning of the run is examined, because no run has tested the speed of these actions far beyond the bounds. */
const STEPS_MAX = 200;

/** Repeats the long run of a stall from `start`, and returns the names of the unfair actions that are enabled in it. */
export function unfairActionsFrom(system: ModelSystem, start: Ids): string[] {
  const { model } = system.engine;
  const moves = new FairMoves(system);
  const run = new FairRun(moves, start, stallStyles(moves)[0]);
  const unfair = model.actions.filter((action) => lacksFairness(model, action));
  const disabled = new Set(unfair.map(({ ordinal }) => ordinal));
  const examine = (ids: Ids): void => {
    for (const offer of system.offers(ids))
      if (disabled.has(offer.move.kind) && moves.liftedSteps(ids, offer, run.stepsBeyond + 2)?.length)
        disabled.delete(offer.move.kind);
  };
  examine(start);
  let stepCount = 0;
  for (const { to, threw } of run.steps()) {
    if (threw || disabled.size === 0 || ++stepCount > STEPS_MAX) break;
    beyondBounds(system.engine, () => examine(to));
  }
  return unfair.filter(({ ordinal }) => !disabled.has(ordinal)).map(({ name }) => name);
}
