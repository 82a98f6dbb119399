/**
 * Searches a spec with one mutant at a time. This module keeps global state, so it needs a thread of its own. The
 * thread loads the spec once, with all mutants compiled in.
 */

import { specScope } from "../../base/spec-scope.ts";
import { type BundleFile, openBundle } from "../../check/load/bundle.ts";
import { type LoadedFile, openSpec } from "../../check/load/load-spec.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { STOP } from "../../engine/stop.ts";
import type { SharedMemory } from "../../engine/store/memory.ts";
import { StepsHash } from "../../search/bfs/steps-hash.ts";
import type { SearchOptions } from "../../search/options.ts";
import { reserve } from "../../search/reserve.ts";
import type { StateCounts } from "../../search/result.ts";
import { type AttemptSetup, searchHere } from "../../search/search-here.ts";
import { memoryNeeds, type SearchData, wipeMemory } from "../../search/worker.ts";
import { EvaluationError, messageOf, RuleError, SpecError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { MutantSwitches } from "./switches.ts";

export interface MutantSpec {
  /** The spec's path as shown to the user. */
  readonly file: string;
  /** The bundle that contains all mutants (switched-source.ts). */
  readonly bundle: BundleFile;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly options: SearchOptions;
  readonly mutantCount: number;
}

export type SearchedCounts = Pick<StateCounts, "generated" | "distinct" | "depth">;

export interface MutantSearchResult
  extends Pick<SearchData, "levels" | "actions" | "properties" | "reached"> {
  readonly states: SearchedCounts;
  /** The StepsHash of all steps. */
  readonly steps: string;
  /** The failure with the shortest trace: the name of a property or action, or "deadlock". Null if nothing failed. */
  readonly violated: string | null;
  /** The message of an exception in the spec or of a spec error; null if there was none. */
  readonly error: string | null;
  /** False if a limit or an exception cut the search short. */
  readonly isComplete: boolean;
}

/** The maximum memory for a search. The same memory is wiped and reused for each mutant. */
const MEMORY_BYTES = 2 ** 30;

// The switch of the mutants is a global.
specScope.retireThread();

let spec: LoadedFile;
let setup: MutantSpec;
let control: Int32Array;
let memory: SharedMemory;
let switches: MutantSwitches;

/** Loads the spec. The parent thread can stop a search by writing to `controlWords`. */
export async function load(given: MutantSpec, controlWords: SharedArrayBuffer): Promise<void> {
  setup = given;
  control = new Int32Array(controlWords);
  switches = new MutantSwitches(given.mutantCount);
  spec = await openSpec(given.file, openBundle(given.bundle));
}

/** Returns the EXECUTED flags of each mutant, accumulated over all searches so far. */
export function placesRun(): Uint8Array {
  return switches.executed;
}

/** Searches with a mutant, or with the original spec if `mutant` is null. */
export function search(mutant: number | null, audit: boolean): MutantSearchResult {
  let steps = new StepsHash();
  const attempt = (): AttemptSetup => {
    const model = spec.instantiate(setup.parameters);
    switches.activate({ inRules: mutant });
    steps = new StepsHash();
    return {
      model,
      memory: emptyMemory(model),
      onSteps: (space, parts) => steps.add(space, parts),
    };
  };
  try {
    const searched = searchHere(attempt, { ...setup.options, audit });
    const { generated, distinct, depth, levels, actions, properties, reached } = searched;
    return {
      states: { generated, distinct, depth },
      levels,
      actions,
      properties,
      reached,
      steps: steps.toString(),
      violated: searched.violations[0]?.property ?? null,
      error: null,
      isComplete: searched.stop === STOP.none,
    };
  } catch (error) {
    if (error instanceof CapacityError) return CUT_SHORT;
    if (![RuleError, EvaluationError, SpecError].some((type) => error instanceof type)) throw error;
    return { ...CUT_SHORT, error: messageOf(error) };
  }
}

const CUT_SHORT: MutantSearchResult = {
  states: { generated: 0, distinct: 0, depth: 0 },
  levels: [],
  actions: {},
  properties: [],
  reached: [],
  steps: "",
  violated: null,
  error: null,
  isComplete: false,
};

function emptyMemory(model: Model): SharedMemory {
  if (memory === undefined) {
    const bytesMax = Math.min(MEMORY_BYTES, setup.options.memoryBytesMax);
    memory = { ...reserve(bytesMax, 1, memoryNeeds(model)), control };
  } else wipeMemory(memory);
  return memory;
}
