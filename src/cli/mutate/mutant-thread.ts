/**
 * The thread in which mutants are checked. It loads the spec with all mutants once, and then searches with one after
 * another. A mutant changes only the rules of the protocol: properties that use the same helpers run them as they are
 * written.
 */

import { type BundleFile, openBundle } from "../../check/load/bundle.ts";
import { type LoadedFile, openSpec } from "../../check/load/load-spec.ts";
import { type FunctionKind, watchCalls } from "../../engine/evaluation/call-frame.ts";
import { IgnoreOffWanted } from "../../engine/ignore/ignore-off.ts";
import { CapacityError } from "../../engine/parts/capacity-error.ts";
import { STOP } from "../../engine/stop.ts";
import type { SharedMemory } from "../../engine/store/memory.ts";
import { StepsHash } from "../../search/bfs/steps-hash.ts";
import { reserve } from "../../search/reserve.ts";
import type { SearchOptions } from "../../search/result.ts";
import { callBegins, callEnds } from "../../search/spec-calls.ts";
import { memoryNeeds, type Outcomes, WorkerProgram, wipeMemory } from "../../search/worker.ts";
import { EvaluationError, messageOf, RuleError, SpecError } from "../../spec/errors.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { Violation } from "../../walk/trace.ts";
import { SWITCH } from "./switched-source.ts";

export interface MutantSpec {
  /** The spec's path as a user reads it. */
  readonly file: string;
  /** The spec with all mutants in it. */
  readonly bundle: BundleFile;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly options: SearchOptions;
  /** The region of control words, with which a search is ended. */
  readonly control: SharedArrayBuffer;
  readonly mutantCount: number;
}

/** The result of a search. */
export interface Searched {
  readonly states: { readonly generated: number; readonly distinct: number; readonly depth: number };
  readonly levels: readonly number[];
  readonly actions: Outcomes["actions"];
  readonly properties: Outcomes["properties"];
  readonly reached: Outcomes["reached"];
  /** See StepsHash. */
  readonly steps: string;
  /** The property, action or deadlock that has the shortest trace. */
  readonly violated: string | null;
  /** The error that the spec threw, or the rule that it broke. */
  readonly error: string | null;
  /** Whether the search came to its end. */
  readonly isComplete: boolean;
}

/** Which functions have run the text of a mutant, as bits. */
export const RUN = { byRules: 1, elsewhere: 2 } as const;

/** Memory for a search; it is cleared for the next one. */
const MEMORY_BYTES = 2 ** 30;

let spec: LoadedFile;
let setup: MutantSpec;
let memory: SharedMemory;
let ran: Uint8Array;
/** The mutant of the present search; -1 for none. */
let current = -1;

/** Functions of a spec that are rules of the protocol. */
const RULES: ReadonlySet<FunctionKind | undefined> = new Set(["action", "change"] as const);

/** The functions of the spec that are running, the outermost first. */
const running: FunctionKind[] = [];

export async function load(given: MutantSpec): Promise<void> {
  setup = given;
  ran = new Uint8Array(given.mutantCount);
  watchCalls({
    begins: (kind, name) => {
      running.push(kind);
      callBegins(`${kind} ${name}`);
    },
    ends: () => {
      running.pop();
      callEnds();
    },
  });
  Object.assign(globalThis, {
    [SWITCH]: (mutant: number): boolean => {
      const kind = running.at(-1);
      const isRule = RULES.has(kind);
      ran[mutant] |= isRule ? RUN.byRules : RUN.elsewhere;
      // Which messages a receiver ignores depends on its rules, so `ignore` runs the mutant, too.
      return mutant === current && (isRule || kind === "ignore");
    },
  });
  spec = await openSpec(
    given.file,
    openBundle(given.bundle, () => {}),
  );
}

/** Returns for each mutant which functions have run its text so far. */
export function placesRun(): Uint8Array {
  return ran;
}

/** Searches with a mutant, or with the spec as it is written. */
export function search(mutant: number | null, audit: boolean): Searched {
  current = mutant ?? -1;
  return searchWith([], audit);
}

function searchWith(ignoreOff: readonly IgnoreOff[], audit: boolean): Searched {
  const model = spec.instantiate(setup.parameters);
  if (memory === undefined) {
    const { options, control } = setup;
    const bytesMax = Math.min(MEMORY_BYTES, options.memoryBytesMax);
    const reserved = reserve(bytesMax, 1, memoryNeeds(model));
    memory = { ...reserved, control: new Int32Array(control) };
  } else wipeMemory(memory);
  model.switchIgnoreOff(ignoreOff);
  running.length = 0;
  const steps = new StepsHash();
  let outcomes: Outcomes | null = null;
  let violation: Violation | null = null;
  let error: unknown = null;
  try {
    new WorkerProgram(
      model,
      {
        memory,
        worker: 0,
        options: { ...setup.options, audit },
        onSteps: (space, parts) => steps.add(space, parts),
      },
      {
        growing: () => {},
        causes: () => {},
        outcomes: (told) => {
          outcomes = told;
        },
        violation: (_, found) => {
          violation ??= found;
        },
        refusal: (refusal) => {
          error = refusal.error;
        },
      },
    ).run();
  } catch (thrown) {
    error = thrown;
  }
  if (error instanceof IgnoreOffWanted) return searchWith([...ignoreOff, ...error.wanted], audit);
  return searched(outcomes, violation, error, steps.toString());
}

function searched(
  outcomes: Outcomes | null,
  violation: Violation | null,
  error: unknown,
  steps: string,
): Searched {
  const isSpecs = [RuleError, EvaluationError, SpecError].some((type) => error instanceof type);
  if (error !== null && !isSpecs && !(error instanceof CapacityError)) throw error;
  return {
    states: {
      generated: outcomes?.generated ?? 0,
      distinct: outcomes?.distinct ?? 0,
      depth: outcomes?.depth ?? 0,
    },
    levels: outcomes?.levels ?? [],
    actions: outcomes?.actions ?? {},
    properties: outcomes?.properties ?? [],
    reached: outcomes?.reached ?? [],
    steps,
    violated: violation?.property ?? null,
    error: isSpecs ? messageOf(error) : null,
    isComplete: outcomes?.stop === STOP.none,
  };
}
