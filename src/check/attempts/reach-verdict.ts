/**
 * Runs the attempts of one check. This file follows the objections that change the check's options: it selects `--reduce`,
 * switches shortcuts off, or starts a simulation again. run-attempts.ts follows all others. search/plan/next-plan.ts decides both.
 */

import { effortOf, joinedEffort, NO_EFFORT, withEffort } from "../../search/attempt/effort.ts";
import { type Attempted, followPlan } from "../../search/plan/follow-plan.ts";
import { attemptsOf } from "../../search/plan/next-plan.ts";
import type { Attempt, Plan } from "../../search/plan/plan.ts";
import type { Bundle } from "../load/bundle.ts";
import { UNLIMITED_ROUNDS, withReduce } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { SpecToCheck } from "../prepare/unloaded-spec.ts";
import { asInCheckpoint, switchOff } from "../shortcuts/switch-off.ts";
import { ShortcutTester } from "../shortcuts/testing-search.ts";
import {
  hasUnlimitedRounds,
  type ModelSearched,
  type Surroundings,
  searchOrSimulate,
} from "./search-or-simulate.ts";

export interface LastSearch extends ModelSearched {
  readonly options: CheckedOptions;
}

export async function reachVerdict(spec: SpecToCheck, surroundings: Surroundings): Promise<LastSearch> {
  const tester = new ShortcutTester({ ...spec, signal: surroundings.hooks.signal });
  const asked = await asInCheckpoint(spec.options);
  let seconds = 0;
  let effort = NO_EFFORT;
  const { plan, result, objection } = await followPlan<LastSearch | null>(
    { ...asked.search.plan, shortcutsOff: asked.switchedOff?.shortcuts ?? [] },
    async (plan, before) => {
      const options = optionsFor(plan, asked, secondsLeft(asked, before));
      try {
        const early = tester.begin(options);
        const last = await searchOrSimulate({ ...spec, options }, plan, surroundings, early.watch).catch(
          early.cancel,
        );
        const { searched, objection } = await tester.finish(options, last, early);
        seconds += searched.found.seconds;
        effort = joinedEffort(effort, effortOf(searched.found));
        return {
          plan: searched.plan,
          result: { ...searched, options },
          objection: objection ?? searched.objection,
        };
      } catch (error) {
        if (!hasUnlimitedRounds(error)) throw error;
        return { plan, result: null, objection: UNLIMITED_ROUNDS };
      }
    },
  );
  // Only a failed result may stand for a refusal. A pass that has an objection would be a wrong verdict.
  if (result === null || (objection !== null && result.found.failure === null))
    throw new Error(`no plan follows the objection that ${objection?.because}`);
  const bundled = await spec.bundling;
  const attempts = attemptsOf(plan, objection).map((one) => inSource(one, bundled));
  return { ...result, found: withEffort({ ...result.found, seconds, attempts }, effort) };
}

function optionsFor(plan: Plan, asked: CheckedOptions, secondsMax: number | null): CheckedOptions {
  const selected = plan.asked.method === asked.search.plan.method ? asked : withReduce(asked);
  const newlyOff = plan.shortcutsOff.slice(asked.switchedOff?.shortcuts.length ?? 0);
  const { checkpoint, secondsGiven = asked.search.secondsMax } = selected.search;
  const search = {
    ...selected.search,
    ...(secondsMax !== asked.search.secondsMax && { secondsMax, secondsGiven }),
    ...(checkpoint && newlyOff.length > 0 && { checkpoint: { ...checkpoint, resume: false } }),
  };
  return newlyOff.reduce(switchOff, { ...selected, search });
}

/**
 * An attempt gets the rest of the time, and at least a second. But a simulation that finds nothing spends all its time before
 * its shortcuts are tested. So it gets that time again, or it would miss the failure that the test has shown.
 */
function secondsLeft(
  { search, seed }: CheckedOptions,
  before: Attempted<LastSearch | null> | null,
): number | null {
  if (search.secondsMax === null || before?.result == null) return search.secondsMax;
  if (seed !== null && before.objection?.reason === "hiding-shortcuts") return search.secondsMax;
  return Math.max(1, before.result.options.search.secondsMax! - before.result.found.seconds);
}

function inSource({ method, objection, specError }: Attempt, bundled: Bundle): Attempt {
  return {
    method,
    ...(objection && { objection: { ...objection, because: bundled.rewrite(objection.because) } }),
    ...(specError && { specError: bundled.rewrite(specError) }),
  };
}
