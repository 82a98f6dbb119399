/**
 * The functions of the thread of one version. They load its spec, declare its model, explore its behaviours, and return
 * paths as traces, in this order. Each version has a thread of its own, because record types are known by name in a
 * thread, and two versions of one spec have types of the same name.
 */

import { codeHash } from "../../check/load/content-hash.ts";
import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { givenParameters } from "../../check/options/options-for-spec.ts";
import { IgnoreOffWanted, offForObserved } from "../../engine/ignore/ignore-off.ts";
import { readPrinted } from "../../guard/printed.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";
import { Stepper } from "../../walk/stepper.ts";
import type { TraceStep } from "../../walk/trace.ts";
import { traceStep } from "../../walk/trace-step.ts";
import { behavioursOf, ENDED, replay, type TransitionSystem } from "./behaviours.ts";
import { type DeclaredText, declaredTexts } from "./declared-texts.ts";
import { ModelObserver, type Observation } from "./observation.ts";

export type GivenParameters = CheckedOptions["parameters"];

export interface LoadedVersion {
  readonly spec: string;
  readonly parameters: Readonly<Record<string, Parameter>>;
}

export interface ExploreRequest {
  readonly observation: Observation;
  readonly namesNetworks: boolean;
  readonly statesMax: number;
}

export interface ExploredVersion {
  readonly system: TransitionSystem;
  /** Fields and message types that the observation names, and that never occur in this version. */
  readonly unseen: readonly string[];
}

let loaded: LoadedFile;
let model: Model;
let stepper: Stepper;
let system: TransitionSystem;

export async function load(file: string): Promise<LoadedVersion> {
  loaded = await loadSpec(file);
  return { spec: loaded.spec.name, parameters: { ...loaded.spec.parameters } };
}

export interface DeclaredVersion {
  /** The values of all parameters. */
  readonly values: Readonly<Record<string, ParameterValue>>;
  readonly code: SpecCode;
}

export interface SpecCode {
  /** See codeHash. */
  readonly hash: string;
  readonly texts: readonly DeclaredText[];
}

/** Declares the model. */
export async function declare(given: GivenParameters): Promise<DeclaredVersion> {
  const { spec, bundle, resolve, instantiate } = loaded;
  const values = resolve(givenParameters(spec, { parameters: given, caller: "command" }));
  model = instantiate(values);
  const texts = declaredTexts(bundle.file, readPrinted(bundle.file), model);
  return { values, code: { hash: await codeHash(bundle), texts } };
}

export function explore(request: ExploreRequest): ExploredVersion {
  const { observation, namesNetworks, statesMax } = request;
  const observed = observation.variables.map(({ name }) => name);
  stepper = new Stepper(model.switchIgnoreOff(offForObserved(model, observed)));
  const observer = new ModelObserver(model, observation, namesNetworks);
  try {
    system = behavioursOf(stepper, observer, statesMax);
  } catch (error) {
    if (!(error instanceof IgnoreOffWanted)) throw error;
    model.switchIgnoreOff(error.wanted);
    return explore(request);
  }
  return { system, unseen: observer.unseen() };
}

/** Returns a path from the beginning as a trace. Steps of which something is observed are marked. */
export function trace(path: readonly number[]): TraceStep[] {
  const { initial, successors } = replay(stepper, system, path);
  const steps = [traceStep(stepper, 0, null, initial)];
  for (const [at, successor] of successors.entries())
    steps.push(traceStep(stepper, at + 1, successor, successor.parts));
  return steps.map((step, at) => ({
    ...step,
    // It is a place in the bundle, which means nothing to a reader.
    location: null,
    relevant: system.label[path[at]] !== 0 && system.target[path[at]] !== ENDED,
  }));
}
