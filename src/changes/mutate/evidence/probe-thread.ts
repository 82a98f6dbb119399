/** The thread program that tries the mutants of one version of a spec. It loads the spec once, with all mutants compiled in. */

import { specScope } from "../../../base/spec-scope.ts";
import { type BundleFile, openBundle } from "../../../check/load/bundle.ts";
import { openSpec } from "../../../check/load/load-spec.ts";
import type { CheckedOptions } from "../../../check/options/options.ts";
import { callsSoFar } from "../../../engine/evaluation/call-frame.ts";
import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import { CapacityError } from "../../../engine/parts/capacity-error.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { mute } from "../../../sanitizer/patches/spec-console.ts";
import { EvaluationError, RuleError, SpecError } from "../../../spec/errors.ts";
import { pathOf } from "../../../walks/lowering/similar-paths.ts";
import { type ActiveMutants, MutantSwitches } from "../switches.ts";
import { type Answers, answersOf, type StateSample, sampleOf } from "./answers.ts";
import { follow } from "./follow.ts";
import type { FormerNames } from "./former-names.ts";
import { type ModelSettings, ProbedModel, settingsOf } from "./probed-model.ts";
import { hasSeenAll, searchStates, soughtByStates, soughtBySteps } from "./quick-search.ts";
import type { QuickSearchResult, TakenSteps, Wanted, WitnessStep } from "./witness.ts";

export interface SwitchedSpec {
  /** The spec's path as shown to the user. */
  readonly file: string;
  readonly bundle: BundleFile;
  readonly mutantCount: number;
  /** The options of each check. */
  readonly checks: readonly CheckedOptions[];
}

/** A model is named by the index of its check. */
export interface MutatedModel extends ActiveMutants {
  readonly model: number;
}

export type Limit = { readonly statesMax: number } | { readonly stepsMax: number };

export interface ModelSize {
  readonly stateCount: number;
  /** The work of a whole search, in calls of the spec. */
  readonly work: number;
}

/** A call of the spec takes about as long as this many memoized steps. */
const STEPS_PER_CALL = 30;

export interface PropertyAnswers {
  readonly answers: Answers;
  /** The mutants whose code the property has run so far. */
  readonly executed: ReadonlySet<number>;
}

// The switch of the mutants is a global.
specScope.retireThread();

let switches: MutantSwitches;
let models: readonly (ProbedModel | null)[];

/** Returns the model of each check; null if mutants cannot be tried in it. */
export async function load(spec: SwitchedSpec): Promise<(ModelSettings | null)[]> {
  mute(true);
  switches = new MutantSwitches(spec.mutantCount);
  const loaded = await openSpec(spec.file, openBundle(spec.bundle));
  const all = spec.checks.map((options) => settingsOf(loaded, options));
  models = all.map((settings) => settings && new ProbedModel(loaded, settings));
  return all;
}

/** Searches a model without a mutant. Returns null if it has more than `statesMax` states. */
export function measure(model: number, statesMax: number): ModelSize | null {
  return probing({ model, inRules: null }, (probed) => {
    const callsBefore = callsSoFar();
    const searched = searchStates(probed, "all", statesMax);
    const work = callsSoFar() - callsBefore + searched.generated / STEPS_PER_CALL;
    return hasSeenAll(searched) ? { stateCount: searched.distinct, work } : null;
  });
}

/** Returns the EXECUTED flags of each mutant, after all probes so far. */
export function usage(): Uint8Array {
  return switches.executed;
}

export function statesOf(
  probe: MutatedModel,
  witnesses: readonly (readonly WitnessStep[])[],
  statesMax: number,
): StateSample | null {
  // No property may end a path before the state in which another one fails.
  return probing(probe, (probed) =>
    sampleOf(probed.system({ kind: "assertion", name: "" }, []), witnesses, statesMax),
  );
}

export function answers(
  probe: MutatedModel,
  name: string,
  sample: StateSample,
  former: FormerNames,
): PropertyAnswers | null {
  return probing(probe, (probed) => ({
    answers: answersOf(probed.fresh().model, name, sample, former),
    executed: switches.executedBy.get(name) ?? new Set(),
  }));
}

export function seek(probe: MutatedModel, wanted: Wanted, limit: Limit): QuickSearchResult | null {
  return probing(probe, (probed) =>
    "statesMax" in limit
      ? soughtByStates(probed, wanted, limit.statesMax)
      : soughtBySteps(probed, wanted, limit.stepsMax),
  );
}

export function take(probe: MutatedModel, wanted: Wanted, steps: readonly WitnessStep[]): TakenSteps | null {
  return probing(probe, (probed) => follow(probed.system(wanted, []), wanted, steps));
}

/** Whether all steps are possible, and the mutant runs in them without changing any state. */
export function isInert(probe: MutatedModel, steps: readonly WitnessStep[]): boolean {
  const original = take({ ...probe, inRules: null }, "first", steps);
  const mutated = take(probe, "first", steps);
  return switches.hasMutantRun && original?.isWhole === true && original.hash === mutated?.hash;
}

/** Whether the spec without a mutant passes through exactly the states of another version's trace. */
export function hasStatesOf(model: number, violation: Violation): boolean | null {
  return probing({ model, inRules: null }, (probed) => pathOf(probed.system("all", []), violation) !== null);
}

/** Returns null if the mutant breaks a rule of the language, or makes a value grow without limit. */
function probing<Result>(probe: MutatedModel, work: (probed: ProbedModel) => Result): Result | null {
  switches.activate(probe);
  try {
    return work(models[probe.model]!);
  } catch (error) {
    if (![SpecError, RuleError, EvaluationError, CapacityError].some((type) => error instanceof type))
      throw error;
    dismissSpecError();
    return null;
  }
}
