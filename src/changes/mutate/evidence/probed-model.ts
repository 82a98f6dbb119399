/** The finite model of one check, in which mutants are tried. A failure in it is one that the check can report. */

import type { LoadedFile } from "../../../check/load/load-spec.ts";
import type { CheckedOptions } from "../../../check/options/options.ts";
import { givenParameters } from "../../../check/options/options-for-spec.ts";
import { evaluateAction } from "../../../engine/evaluation/evaluate-spec.ts";
import { messagesFor } from "../../../engine/evaluation/instances.ts";
import { readerOf } from "../../../engine/step/stepper.ts";
import type { SharedMemory } from "../../../engine/store/memory.ts";
import { type ParameterAssignment, startableWith } from "../../../search/bounds/declare.ts";
import { finiteValue } from "../../../search/bounds/sizes.ts";
import { reserve } from "../../../search/reserve.ts";
import { memoryNeeds, wipeMemory } from "../../../search/worker.ts";
import { AssertionFailure } from "../../../spec/errors.ts";
import { ANY } from "../../../spec/faults/amounts.ts";
import { isTemporal } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { filterOf } from "../../../spec/selection.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import { DEADLOCK, keepMessages, ModelSystem } from "../../../walks/model-system.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { FailureName, Wanted } from "./witness.ts";

const MEMORY_BYTES = 2 ** 28;

export interface ModelSettings {
  readonly parameters: ParameterAssignment;
  /** The properties that the check decides in a way that a search of this model can repeat. */
  readonly properties: readonly string[];
  readonly deadlock: boolean;
  readonly depthMax: number | null;
  readonly symmetry: boolean;
}

/** Returns null if mutants cannot be tried in the check's model, as with a real library. */
export function settingsOf(loaded: LoadedFile, options: CheckedOptions): ModelSettings | null {
  const { search, seed } = options;
  const given = loaded.resolve(givenParameters(loaded.spec, options));
  const unlimited = Object.keys(given).flatMap((name) => {
    const declared = loaded.spec.parameterNamed(name);
    return declared?.type === "integer" && given[name] === ANY ? { name, declared } : [];
  });
  const finite = Object.fromEntries(unlimited.map(({ name, declared }) => [name, finiteValue(declared)]));
  const sized = startableWith(loaded, { ...given, ...finite });
  const simulates = seed !== null;
  if (sized === null || sized.model.driverHooks !== null) return null;
  if (simulates && filterOf(search.properties)?.only === "temporal") return null;
  const isReduced = search.plan.method === "reduce" || unlimited.some(({ declared }) => !declared.fault);
  const isPartial = simulates || unlimited.length > 0 || search.depthMax !== null;
  const properties = sized.model
    .checkedProperties(search.properties)
    .filter(({ kind }) => (isTemporal(kind) ? !isPartial && !isReduced : kind !== "reachable" || !isPartial));
  return {
    parameters: sized.parameters,
    properties: [...new Set(properties.map(({ name }) => name))],
    deadlock: search.deadlock && !isReduced,
    depthMax: search.depthMax,
    symmetry: search.plan.symmetry,
  };
}

export class ProbedModel {
  readonly settings: ModelSettings;
  readonly #loaded: LoadedFile;
  #memory: SharedMemory | null = null;

  constructor(loaded: LoadedFile, settings: ModelSettings) {
    this.#loaded = loaded;
    this.settings = settings;
  }

  /** Returns a new instance with empty memory, because evaluations differ between mutants. The last instance becomes invalid. */
  fresh(): { readonly model: Model; readonly memory: SharedMemory } {
    const model = this.#loaded.instantiate(this.settings.parameters);
    if (this.#memory === null) this.#memory = reserve(MEMORY_BYTES, 1, memoryNeeds(model));
    else wipeMemory(this.#memory);
    return { model, memory: this.#memory };
  }

  /** Returns a new system, which passes the `known` failures. */
  system(wanted: Wanted, known: readonly string[]): ModelSystem {
    const { model, memory } = this.fresh();
    keepMessages(model, false);
    return new ModelSystem(model, memory, { ...this.checksFor(wanted), known, isOnlyWalked: true });
  }

  /** Returns the options that select the wanted failures. Assertions are always checked. */
  checksFor(wanted: Wanted): Pick<ModelSettings, "properties" | "deadlock"> {
    const { properties, deadlock } = this.settings;
    if (typeof wanted === "string") return { properties, deadlock };
    return {
      properties: properties.filter((name) => wanted.kind === "property" && name === wanted.name),
      deadlock: deadlock && wanted.kind === "deadlock",
    };
  }
}

/** Returns the failure of a path; null if an action has only crashed, which shows nothing about the checks. */
export function failureOf(
  system: ModelSystem,
  { start, steps, failure }: WalkTrace<Ids>,
): FailureName | null {
  const last = steps.at(-1);
  if (failure === null) return null;
  if (last?.threw !== true) return { kind: failure === DEADLOCK ? "deadlock" : "property", name: failure };
  const { transitions, values } = system.engine;
  const instance = transitions.instances[last.choice.instance.ordinal];
  const read = readerOf(values.all(steps.at(-2)?.to ?? system.starts[start]));
  const isAssertion = messagesFor(instance, read).some(
    (message) => evaluateAction(instance, message, read).error instanceof AssertionFailure,
  );
  return isAssertion ? { kind: "assertion", name: instance.action.name } : null;
}
