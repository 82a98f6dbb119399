/**
 * The thread program for one version of a spec. The command calls `load`, `declare`, `explore` and `trace`, in this
 * order. Each version needs its own thread, because Record types are registered by name and the names would clash.
 * With `--reductions`, the calls after `declare` are `reductions`, `prepareSearches` and `searchWithout`.
 * For the check of a repair, they are `growable`, and then the functions from `fit` on, which take their own parameters.
 */

import { orElse } from "../../base/errors.ts";
import { specScope } from "../../base/spec-scope.ts";
import { type Counterexample, type FailingModel, sameFailureWith } from "../../check/compare/same-failure.ts";
import { codeHash } from "../../check/load/content-hash.ts";
import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { givenParameters } from "../../check/options/options-for-spec.ts";
import { keysText } from "../../check/options/repeat-keys.ts";
import { type Profile, profileOf } from "../../check/questions/profile.ts";
import { dismissSpecError } from "../../engine/evaluation/evaluate-spec.ts";
import { offForObserved } from "../../engine/ignore/ignore-off.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { FirstDifference, TraceStep, Violation } from "../../engine/step/trace.ts";
import { traceStep } from "../../engine/step/trace-step.ts";
import { suitsReduce } from "../../reduce/reduce-off.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import { FOR_MESSAGES, followPlanHere } from "../../search/attempt/in-thread.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { canStart, declaredWith, type SizedModel } from "../../search/bounds/declare.ts";
import { firstPlan } from "../../search/plan/plan.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";
import { unlimitedRoundsOf } from "../../spec/rounds.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import { behavioursOf, ENDED, replay, type TransitionSystem } from "./behaviours.ts";
import { type DeclarationTexts, declaredTexts } from "./declared-texts.ts";
import { modelObserver, type ObservedItems } from "./observation.ts";
import type { Outline } from "./outline/change.ts";
import type { ComparedSearches, ComparisonSettings } from "./reductions/comparisons.ts";
import type { ComparedSearch, Reductions } from "./reductions/reductions-report.ts";
import type { CutStep } from "./repair/cut-trace.ts";
import { type Growable, growableOf } from "./repair/growable.ts";
import type { LoweringRequest, SmallerModel } from "./repair/smaller-models.ts";

export type GivenParameters = CheckedOptions["parameters"];

export interface ExploredVersion {
  readonly system: TransitionSystem;
  /** The fields and message types that `--observe` names but that never occur in this version. */
  readonly unseen: readonly string[];
}

/** The results of the command's earlier calls to this thread. */
interface Version {
  loaded: LoadedFile | null;
  values: Record<string, ParameterValue> | null;
  model: Model | null;
  stepper: Stepper | null;
  system: TransitionSystem | null;
  searches: ComparedSearches | null;
}

const version = specScope.object<Version>(() => ({
  loaded: null,
  values: null,
  model: null,
  stepper: null,
  system: null,
  searches: null,
}));

export async function load(file: string): Promise<Record<string, Parameter>> {
  version.loaded = await loadSpec(file);
  return { ...version.loaded!.spec.parameters };
}

export async function declare(
  given: GivenParameters,
): Promise<{ values: Record<string, ParameterValue>; code: DeclarationTexts }> {
  const { spec, bundle, resolve, instantiate } = version.loaded!;
  version.values = resolve(givenParameters(spec, { parameters: given, caller: "command" }));
  version.model = instantiate(version.values!);
  const texts = declaredTexts(bundle.file, readPrinted(bundle.file), version.model!);
  return { values: version.values!, code: { hash: await codeHash(bundle), texts } };
}

export function explore(
  observation: ObservedItems,
  namesNetworks: boolean,
  statesMax: number,
): ExploredVersion {
  const observed = observation.variables.map(({ name }) => name);
  version.model!.switchIgnoreOff(offForObserved(version.model!, observed));
  const first = firstPlan({ method: "levels", symmetry: false, skipsIdle: false });
  return followPlanHere(first, FOR_MESSAGES, ({ ignoreOff }) => {
    version.stepper = new Stepper(version.model!.switchIgnoreOff(ignoreOff));
    const observer = modelObserver(version.model!, observation, namesNetworks);
    version.system = behavioursOf(version.stepper!, observer, statesMax);
    return { system: version.system!, unseen: observer.unseen() };
  });
}

/** Converts a path of step indexes into a trace, and marks the observed steps as relevant. */
export function trace(path: readonly number[]): TraceStep[] {
  const { initial, successors } = replay(version.stepper!, version.system!, path);
  return [null, ...successors].map((made, at) => ({
    ...traceStep(version.stepper!, at, made, made?.parts ?? initial),
    // Omit the location: it points into the bundle, not into a source file.
    location: null,
    relevant: version.system!.label[path[at]] !== 0 && version.system!.target[path[at]] !== ENDED,
  }));
}

export function reductions(): Reductions {
  return {
    on: [...version.model!.shortcutsOn].map(([name, howToSwitchOff]) => ({ name, howToSwitchOff })),
    preserved: version.model!.preserved.map(({ name }) => name),
  };
}

export async function prepareSearches(settings: ComparisonSettings): Promise<void> {
  // A comparison of two versions does not need the search in this thread.
  const { ComparedSearches } = await import("./reductions/comparisons.ts");
  version.searches = new ComparedSearches(
    (off) => version.loaded!.instantiate(version.values!, off),
    settings,
  );
}

export function searchWithout(off: readonly string[]): ComparedSearch {
  return version.searches!.without(off);
}

export function parameters(): Readonly<Record<string, Parameter>> {
  return version.loaded!.spec.parameters;
}

export function growable(asked: readonly string[]): Growable {
  return growableOf(version.loaded!.spec, { parameters: version.values!, model: version.model! }, asked);
}

/** Says whether the spec accepts these parameters, and if so, which search suits the model. An "unlimited" one has any number of rounds. */
export function fit(
  given: GivenParameters,
  properties: PropertySelection,
): "refused" | "ordinary" | "reduced" | "unlimited" {
  const sized = sizedModelOf(given);
  if (sized === null || !canStart(sized)) return "refused";
  if (unlimitedRoundsOf(sized.model) !== null) return "unlimited";
  return suitsReduce(sized.model, { properties }) ? "reduced" : "ordinary";
}

/**
 * Returns a parameter for which "any" gives a model that contains this one. Null if there is none, or if the spec declares
 * rounds that a bounded search uses.
 */
export async function parameterOfRounds(
  given: GivenParameters,
  properties: PropertySelection,
): Promise<string | null> {
  const { model, parameters } = sizedModelOf(given)!;
  if (model.roundsDefinition !== null) return null;
  const { parameterOfRoundsIn } = await import("./parameter-of-rounds.ts");
  const { codeOf } = await import("../../check/load/spec-code.ts");
  // A repair must pass the very properties of the bug, so packaged code gets no exception.
  const code = { ...codeOf(version.loaded!.bundle), isTrusted: () => false };
  const name = parameterOfRoundsIn(version.loaded!, { parameters, properties }, code);
  dismissSpecError();
  return name;
}

export async function outline(given: GivenParameters, properties: PropertySelection): Promise<Outline> {
  const { outlineOf } = await import("./outline/outline.ts");
  return outlineOf(version.loaded!, sizedModelOf(given)!.parameters, properties);
}

export async function program(): Promise<string> {
  const { programOf } = await import("./outline/declarations.ts");
  return programOf(version.loaded!.bundle);
}

/** Returns the step of another version's failure that only a budget or bound blocks here, or null. */
export async function cutStep(
  given: GivenParameters,
  failure: Violation,
  oldActions: readonly string[],
): Promise<CutStep | null> {
  const { cutStepOf } = await import("./repair/cut-trace.ts");
  return cutStepOf(sizedModelOf(given)!.model, failure, oldActions);
}

/** Returns the first step of another version's trace that differs here, or null. */
export async function differingStep(
  given: GivenParameters,
  { trace }: Violation,
  checked: readonly string[],
): Promise<FirstDifference | null> {
  const { firstDifference } = await import("../../check/compare/first-difference.ts");
  return firstDifference(sizedModelOf(given)!.model, trace, checked);
}

export function profile(given: GivenParameters): Profile {
  return profileOf({
    loaded: version.loaded!,
    parameters: sizedModelOf(given)!.parameters,
  });
}

/** Returns the key of `--repeat` for the steps of another model's failure; null if they do not fail with these parameters. */
export async function repeatKey(
  given: GivenParameters,
  failure: Violation,
  hadIgnored: boolean,
): Promise<string | null> {
  const { guideAlong } = await import("../../check/questions/trace-guide.ts");
  // Without a key a search follows, which reports any error of the spec.
  const key = orElse(() => guideAlong(sizedModelOf(given)!.model, failure, hadIgnored), null);
  return key && keysText([key]);
}

export async function smallerModels(
  given: GivenParameters,
  request: LoweringRequest,
): Promise<SmallerModel[]> {
  const { smallerModelsOf } = await import("./repair/smaller-models.ts");
  return muted(() => smallerModelsOf(version.loaded!.spec, sizedModelOf(given)!, request));
}

export function sameFailure(
  switches: ParameterAssignment,
  model: FailingModel,
  failure: Counterexample,
): ParameterAssignment | null {
  return sameFailureWith(switches, version.loaded!, model, failure);
}

/** Whether the spec accepts these parameters, and then has these properties. */
export function declares(given: GivenParameters, properties: readonly string[]): boolean {
  const names = sizedModelOf(given)?.model.properties.map(({ name }) => name);
  return names !== undefined && properties.every((name) => names.includes(name));
}

function sizedModelOf(given: GivenParameters): SizedModel | null {
  const loaded = version.loaded!;
  // An option may name a parameter that only the other version has.
  const values = orElse(() => givenParameters(loaded.spec, { parameters: given, caller: "command" }), null);
  return values && declaredWith(loaded, values);
}
