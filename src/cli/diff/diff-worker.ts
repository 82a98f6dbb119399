/**
 * The thread program for one version of a spec. The command calls `load`, `declare`, `explore` and `trace`, in this
 * order. Each version needs its own thread, because Record types are registered by name and the names would clash.
 * With `--reductions`, the calls after `declare` are `reductions`, `prepareTrials` and `trial`.
 */

import { codeHash } from "../../check/load/content-hash.ts";
import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { givenParameters } from "../../check/options/options-for-spec.ts";
import { behavioursOf, ENDED, replay, type TransitionSystem } from "../../diff/behaviours.ts";
import { declaredTexts, type SpecCode } from "../../diff/declared-texts.ts";
import { modelObserver, type Observation } from "../../diff/observation.ts";
import type { Reductions, Trial } from "../../diff/reductions/reductions-report.ts";
import { offForObserved } from "../../engine/ignore/ignore-off.ts";
import { readPrinted } from "../../guard/printed.ts";
import { FOR_MESSAGES, withRestarts } from "../../search/restart/in-thread.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";
import { Stepper } from "../../step/stepper.ts";
import type { TraceStep } from "../../step/trace.ts";
import { traceStep } from "../../step/trace-step.ts";
import type { TrialSettings, Trials } from "./reductions/trials.ts";

export type GivenParameters = CheckedOptions["parameters"];

export interface ExploredVersion {
  readonly system: TransitionSystem;
  /** The fields and message types that `--observe` names but that never occur in this version. */
  readonly unseen: readonly string[];
}

let loaded: LoadedFile;
let values: Record<string, ParameterValue>;
let model: Model;
let stepper: Stepper;
let system: TransitionSystem;
let trials: Trials;

export async function load(file: string): Promise<Record<string, Parameter>> {
  loaded = await loadSpec(file);
  return { ...loaded.spec.parameters };
}

export async function declare(
  given: GivenParameters,
): Promise<{ values: Record<string, ParameterValue>; code: SpecCode }> {
  const { spec, bundle, resolve, instantiate } = loaded;
  values = resolve(givenParameters(spec, { parameters: given, caller: "command" }));
  model = instantiate(values);
  const texts = declaredTexts(bundle.file, readPrinted(bundle.file), model);
  return { values, code: { hash: await codeHash(bundle), texts } };
}

export function explore(
  observation: Observation,
  namesNetworks: boolean,
  statesMax: number,
): ExploredVersion {
  const observed = observation.variables.map(({ name }) => name);
  model.switchIgnoreOff(offForObserved(model, observed));
  return withRestarts(FOR_MESSAGES, ({ ignoreOff }) => {
    stepper = new Stepper(model.switchIgnoreOff(ignoreOff));
    const observer = modelObserver(model, observation, namesNetworks);
    system = behavioursOf(stepper, observer, statesMax);
    return { system, unseen: observer.unseen() };
  });
}

/** Converts a path of step indexes into a trace, and marks the observed steps as relevant. */
export function trace(path: readonly number[]): TraceStep[] {
  const { initial, successors } = replay(stepper, system, path);
  return [null, ...successors].map((made, at) => ({
    ...traceStep(stepper, at, made, made?.parts ?? initial),
    // Omit the location: it points into the bundle, not into a source file.
    location: null,
    relevant: system.label[path[at]] !== 0 && system.target[path[at]] !== ENDED,
  }));
}

export function reductions(): Reductions {
  return {
    on: [...model.reductionsOn].map(([name, howToSwitchOff]) => ({ name, howToSwitchOff })),
    preserved: model.preserved.map(({ name }) => name),
  };
}

export async function prepareTrials(settings: TrialSettings): Promise<void> {
  // A comparison of two versions does not need the search in this thread.
  const { Trials } = await import("./reductions/trials.ts");
  trials = new Trials((off) => loaded.instantiate(values, off), settings);
}

export function trial(off: readonly string[]): Trial {
  return trials.without(off);
}
