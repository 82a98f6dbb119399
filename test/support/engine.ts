/**
 * The search as tests run it: with one worker in this thread, so that a spec can be written in the test; and
 * as users run it, with worker threads that import a bundled spec file.
 */

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runAttempts } from "../../src/check/attempts/run-attempts.ts";
import { splittingOf } from "../../src/engine/split/split-model.ts";
import { reserveMemory, type SharedMemory, STATS, savepointWords } from "../../src/engine/store/memory.ts";
import type { SearchOutcome } from "../../src/search/attempt/outcome.ts";
import type { Checkpoint } from "../../src/search/checkpoint/checkpoint.ts";
import { PARTITIONS } from "../../src/search/disk/state-bytes.ts";
import { StateFiles } from "../../src/search/disk/state-files.ts";
import type { Storage } from "../../src/search/disk/storage.ts";
import type { SearchHooks, SearchOptions } from "../../src/search/options.ts";
import { planFor, type RequestedPlan } from "../../src/search/plan/plan.ts";
import type { SearchResult } from "../../src/search/result.ts";
import { type AttemptSetup, type InThreadResult, searchHere } from "../../src/search/search-here.ts";
import { memoryNeeds, wipeMemory } from "../../src/search/worker.ts";
import { defineSpec } from "../../src/spec/define-spec.ts";
import { takeSpecError } from "../../src/spec/errors.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { ParameterValue } from "../../src/spec/parameters.ts";

const MIB = 2 ** 20;

export const DEFAULTS: SearchOptions = {
  plan: planFor("levels"),
  workers: 1,
  deadlock: true,
  properties: null,
  statesMax: null,
  depthMax: null,
  secondsMax: null,
  memoryBytesMax: 4096 * MIB,
  keepGoing: false,
  audit: true,
  others: "together",
};

/** A test may give the fields of a first plan instead of a plan. A task implies its method. */
export type TestOptions = Partial<SearchOptions & RequestedPlan>;

export function searchOptions({ method, symmetry, skipsIdle, ...given }: TestOptions): SearchOptions {
  if (given.plan && (method ?? symmetry ?? skipsIdle) !== undefined)
    throw new Error("give a plan or its fields, but not both");
  const ofTask = given.task?.name === "ordered" ? "ordered" : "simulation";
  const asked = { symmetry: symmetry ?? true, skipsIdle: skipsIdle ?? false };
  return { ...DEFAULTS, plan: planFor(method ?? (given.task ? ofTask : "levels"), asked), ...given };
}

/** The model that a function declares. */
export function modelOf(declare: (m: Model) => void): Model {
  return defineSpec({ name: "test", parameters: {}, model: declare }).instantiate({});
}

/** Shared memory of its own for a model. */
export function memoryFor(model: Model, bytesMax = SMALL_BYTES): SharedMemory {
  return reserveMemory(bytesMax, 1, memoryNeeds(model));
}

/** Enough for every small model; see `reusedMemory`. */
const SMALL_BYTES = 32 * MIB;
const KINDS_MAX = 64;
const LOCATIONS_MAX = 256;
const NODE_WORDS_MAX = 16;

function smallMemory(isOnDisk: boolean): SharedMemory {
  return reserveMemory(SMALL_BYTES, 1, {
    statsPerWorker: 0,
    stateVariables: KINDS_MAX,
    tableWords: 1,
    rootWords: 0,
    nodeWords: NODE_WORDS_MAX,
    requestWords: 0,
    fileWords: isOnDisk ? StateFiles.words(LOCATIONS_MAX) : 0,
    groupWords: isOnDisk ? PARTITIONS + 1 : 0,
  });
}

const reused = new Map<string, SharedMemory>();

/** Shared memory that is used by one search after another. `which`: for searches that need that of others. */
export function reusedMemory(model: Model, which = 0, isOnDisk = false): SharedMemory {
  const key = `${which} ${isOnDisk}`;
  const memory = reused.get(key) ?? smallMemory(isOnDisk);
  reused.set(key, memory);
  wipeMemory(memory);
  const statsStride = STATS.first + 2 * model.actions.length;
  const regions = {
    ...memory,
    stats: new Float64Array(statsStride),
    statsStride,
    tables: new Int32Array(memoryNeeds(model).tableWords),
  };
  return { ...regions, saved: new Int32Array(savepointWords(regions)) };
}

/**
 * Searches with one worker in this thread. Throws what a worker would report: a RuleError when the spec
 * breaks a rule, an EvaluationError, an internal error. Switches `m.ignore` off in the model where a check would. `memory`: more than small models need. `kept`: what it goes on from.
 */
export function explore(
  model: Model,
  options: TestOptions = {},
  memory = reusedMemory(model),
  storage: Storage | null = null,
  kept: (() => Checkpoint) | null = null,
): Explored {
  let isFirst = true;
  const attempt = (): AttemptSetup => {
    if (!isFirst) wipeMemory(memory);
    const openCheckpoint = isFirst ? kept : null;
    isFirst = false;
    takeSpecError();
    return { model, memory, storage, openCheckpoint, copy: splittingOf(model).declared };
  };
  return searchHere(attempt, searchOptions({ crossCheck: true, ...options }));
}

/** What a search in this thread found. */
export type Explored = InThreadResult;

// The built package, past the test runner's own module loader: its threads import it as users do.
const require = createRequire(import.meta.url);
type SearchModule = typeof import("../../src/search/search.ts");
type BundleModule = typeof import("../../src/check/load/bundle.ts");
const built = {
  search: (require("../../dist/search/search.js") as SearchModule).searchInThreads,
  bundle: (require("../../dist/check/load/bundle.js") as BundleModule).bundle,
};

type Search<Outcome> = (
  options?: TestOptions,
  parameters?: Readonly<Record<string, ParameterValue>>,
  hooks?: SearchHooks,
) => Promise<Outcome>;

/** A spec file that was bundled once and can be searched with many parameter values. */
export interface BundledSpec {
  /** Restarts as a check does, but splits no variable. */
  readonly search: Search<SearchResult>;
  readonly searchOnce: Search<SearchOutcome>;
  dispose(): void;
}

/** Bundles a fixture by its name, or another spec file by its path. */
export async function bundled(file: string): Promise<BundledSpec> {
  const path = /[\\/]/.test(file) ? file : fileURLToPath(new URL(`../fixtures/${file}.ts`, import.meta.url));
  const { url, [Symbol.dispose]: dispose } = await built.bundle(path);
  const complete = (options: TestOptions) => searchOptions({ memoryBytesMax: 8192 * MIB, ...options });
  const searchOnce: Search<SearchOutcome> = (options = {}, parameters = {}, hooks = {}) =>
    built.search({ moduleUrl: url, parameters }, complete(options), hooks);
  const search: Search<SearchResult> = async (options = {}, parameters = {}, hooks = {}) =>
    (await runAttempts({ moduleUrl: url, parameters }, complete(options), hooks, built.search)).result;
  return { search, searchOnce, dispose };
}

/** A bundled spec from its text. */
export async function bundledText(text: string): Promise<BundledSpec> {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), "dscheck-spec-")));
  try {
    const file = join(directory, "spec.ts");
    writeFileSync(file, text);
    return await bundled(file);
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
