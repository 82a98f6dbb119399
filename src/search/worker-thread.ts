/**
 * The entry point of a worker thread: loads the spec, runs the WorkerProgram and posts its results. The first worker
 * also reserves the shared memory, because the sizes depend on the loaded model.
 */

import { once } from "node:events";
import { parentPort, workerData } from "node:worker_threads";
import { CapacityError } from "../engine/parts/capacity-error.ts";
import { splitModel } from "../engine/split/split-model.ts";
import type { Full } from "../engine/stop.ts";
import {
  buffersOf,
  CONTROL,
  type MemoryBuffers,
  memoryOf,
  type SharedMemory,
} from "../engine/store/memory.ts";
import { type OuterChange, outerChanges } from "../guard/outer-changes.ts";
import { watchEnvironment } from "../guard/patches/environment-reads.ts";
import { mute } from "../guard/patches/spec-console.ts";
import { COPY } from "../spec/call-site.ts";
import type { Spec } from "../spec/define-spec.ts";
import { refuseEqualDefaults } from "../spec/equal-defaults.ts";
import type { Model } from "../spec/model/model.ts";
import { listenToNotes, type Observation } from "../spec/notes.ts";
import { bundlePath } from "../spec/source-facts.ts";
import { copyingTypes } from "../spec/values/record-types.ts";
import type { Cause, Violation } from "../step/trace.ts";
import { beginSpecThread } from "./begin-spec-thread.ts";
import type { CheckpointSchema } from "./checkpoint/checkpoint.ts";
import { openCheckpoint } from "./checkpoint/checkpoint-file.ts";
import type { Reporter } from "./context.ts";
import { DirectoryStorage } from "./disk/directory-storage.ts";
import { failureOf } from "./failure-of.ts";
import { traitsOf, type WalksKind } from "./kind/search-kind.ts";
import { orderOf } from "./ordered/ordered-program.ts";
import { prepareWalker, type WalkerReport, type WalkLink } from "./ordered/walk-program.ts";
import { reserve } from "./reserve.ts";
import type { Halt } from "./restart/restart.ts";
import type { LoadedSpec, SearchOptions, UnloadedSpec } from "./result.ts";
import type { Outcomes } from "./result-data.ts";
import { asSpecCall, declarationName } from "./spec-calls.ts";
import type { WalkReport } from "./walks/round.ts";
import { memoryNeeds, WorkerProgram } from "./worker.ts";

export type WorkerMessage =
  | { readonly type: "loaded"; readonly loaded: FirstLoaded }
  | { readonly type: "refused"; readonly why: unknown }
  /** For the checkpoint writer; sent after "loaded". */
  | { readonly type: "schema"; readonly schema: CheckpointSchema }
  /** The search restarts instead of resuming its checkpoint. */
  | { readonly type: "restart"; readonly why: string }
  | { readonly type: "growing"; readonly growing: string }
  | { readonly type: "observed"; readonly observation: Observation }
  | { readonly type: "found"; readonly names: readonly string[] }
  | { readonly type: "outcomes"; readonly outcomes: Outcomes }
  | { readonly type: "violation"; readonly place: number; readonly violation: Violation }
  /** This worker has reported everything that the verdict depends on. Causes may follow. */
  | { readonly type: "reported"; readonly worker: number; readonly changes: readonly OuterChange[] }
  | { readonly type: "causes"; readonly place: number; readonly causes: readonly Cause[] }
  /** The first spec error that this worker found. Of all workers' errors, the one with the least `place` is shown. */
  | { readonly type: "refusal"; readonly place: number; readonly failure: Halt }
  | { readonly type: "walks"; readonly report: WalkReport }
  /** The lasso or stall that the path of a guided search shows. */
  | { readonly type: "stuck"; readonly violation: Violation }
  /** A worker of `dscheck tlc -simulate` has ended its walks. */
  | { readonly type: "walked"; readonly report: WalkerReport }
  | { readonly type: "finished" }
  | { readonly type: "capacity"; readonly full: Full }
  | { readonly type: "failed"; readonly failure: Halt };

/** The data that the first worker sends after loading, for the main thread and the other workers. */
export interface FirstLoaded {
  readonly spec: LoadedSpec;
  readonly buffers: MemoryBuffers;
  /** Names of the actions, in the order in which workers count them. */
  readonly actions: readonly string[];
  readonly loadInfo: unknown;
  /** Whether the spec needs the ordered search, which has only one worker, or the walks of `dscheck tlc -simulate`. */
  readonly isOrdered: boolean;
  /** The memory of this thread alone, with one copy of the spec. */
  readonly threadBytes: number;
}

export interface WorkerData {
  /** Only the first worker may get an unloaded spec. It then waits for a message with the argument for `prepare`. */
  readonly spec: LoadedSpec | Pick<UnloadedSpec, "preparedBy">;
  readonly options: SearchOptions;
  readonly worker: number;
  /** The shared control words. The main thread creates them before the rest of the shared memory exists. */
  readonly control: SharedArrayBuffer;
  /** The shared memory of spec-calls.ts. */
  readonly calls: SharedArrayBuffer;
  /** The shared memory of ordered/walk-team.ts. */
  readonly board: SharedArrayBuffer;
  /** Null for the first worker. */
  readonly buffers: MemoryBuffers | null;
}

/** The result of the function `prepare` of an UnloadedSpec. */
export type Prepared =
  | { readonly spec: LoadedSpec; readonly model: Model; readonly loadInfo: unknown }
  | { readonly refused: unknown };

const setup = workerData as WorkerData;
const post = (message: WorkerMessage): void => parentPort!.postMessage(message);

/** Null until the spec is loaded. */
let model: Model | null = null;
/** A second instance of the model, from a copy of the module. Only the first worker has one. */
let copy: Model | null = null;

const reporter: Reporter = {
  restart: (why) => post({ type: "restart", why }),
  growing: (growing) => post({ type: "growing", growing }),
  found: (names) => post({ type: "found", names }),
  outcomes: (outcomes) => post({ type: "outcomes", outcomes }),
  violation: (place, violation) => post({ type: "violation", place, violation }),
  causes: (place, causes) => post({ type: "causes", place, causes }),
  refusal: ({ place, error }) => post({ type: "refusal", place, failure: failureOf(error, model) }),
};

/** The first worker has shown that loading ends. A later worker that still loads at a limit is only slow, not stuck. */
const asLoading: typeof asSpecCall = (name, run) => (setup.worker === 0 ? asSpecCall(name, run) : run());

async function load(spec: LoadedSpec): Promise<Model> {
  watchEnvironment(bundlePath(spec.moduleUrl));
  const { default: loaded } = await asLoading(
    "the top level of the spec",
    () => import(spec.moduleUrl) as Promise<{ default: Spec }>,
  );
  return asLoading(declarationName(loaded), () => loaded.instantiate(spec.parameters)).switchIgnoreOff(
    setup.options.ignoreOff,
  );
}

/** Loads a second copy of the spec's module, so that the cross-check starts with unchanged module variables. */
async function loadCopy(spec: LoadedSpec): Promise<Model> {
  mute(true);
  try {
    return await copyingTypes(() => load({ ...spec, moduleUrl: spec.moduleUrl + COPY }));
  } finally {
    mute(false);
  }
}

async function prepare(spec: WorkerData["spec"]): Promise<Prepared> {
  if ("moduleUrl" in spec) return { spec, model: await load(spec), loadInfo: null };
  const asked = once(parentPort!, "message");
  const { prepare } = (await import(spec.preparedBy)) as {
    readonly prepare: (ask: unknown) => Promise<Prepared>;
  };
  const [ask] = await asked;
  const prepared = await prepare(ask);
  if ("model" in prepared) prepared.model.switchIgnoreOff(setup.options.ignoreOff);
  return prepared;
}

interface Begun {
  readonly spec: LoadedSpec;
  readonly memory: SharedMemory;
}

/** Connects a model's library to this search. The trace of a walk shows the warnings on its way, even if none is checked. */
function beginLibrary(of: Model, isFirst: boolean): void {
  const { checkpoint, kind, properties } = setup.options;
  of.driverHooks?.beginSearch(checkpoint, isFirst);
  const isOfWalks = kind.name === "walks" || kind.name === "guided";
  if (!isOfWalks && !of.checkedProperties(properties).some(({ isWarning }) => isWarning))
    of.driverHooks?.stopWatching();
}

/** Loads the model and gets the shared memory. Returns null if the spec is refused. */
async function begin(): Promise<Begun | null> {
  if (setup.buffers !== null) {
    model = splitModel(await load(setup.spec as LoadedSpec), setup.options.plans);
    beginLibrary(model, false);
    return { spec: setup.spec as LoadedSpec, memory: memoryOf(setup.buffers) };
  }
  const prepared = await prepare(setup.spec);
  if ("refused" in prepared) {
    post({ type: "refused", why: prepared.refused });
    return null;
  }
  model = splitModel(prepared.model, setup.options.plans);
  const { actions } = model;
  const { heapUsed, external } = process.memoryUsage();
  const { memoryBytesMax, workers, checkpoint } = setup.options;
  const needs = memoryNeeds(model, checkpoint?.isDisk === true ? workers : 0);
  const reserved = reserve(memoryBytesMax, workers, needs);
  const memory = { ...reserved, control: new Int32Array(setup.control) };
  const { spec, loadInfo } = prepared;
  const isOrdered = orderOf(model, setup.options.kind) !== null;
  if (!isOrdered && traitsOf(setup.options.kind).loadsCopy) copy = await loadCopy(spec);
  for (const one of [model, copy]) if (one) beginLibrary(one, one === model);
  post({
    type: "loaded",
    loaded: {
      spec,
      buffers: buffersOf(memory),
      actions: actions.map(({ name }) => name),
      loadInfo,
      isOrdered,
      threadBytes: heapUsed + external,
    },
  });
  return { spec, memory };
}

async function work(begun: Begun): Promise<void> {
  const { kind } = setup.options;
  switch (kind.name) {
    case "levels":
    case "sample":
    case "ordered":
      return runProgram(begun, (program) => program.run());
    case "reduced":
      return searchReduced(begun);
    case "guided": {
      const { followGuide } = await import("./walks/guide.ts");
      const { hashes, violation } = followGuide(model!, kind, setup.options);
      if (violation !== null) post({ type: "stuck", violation });
      return runProgram(begun, (program) => program.run(), hashes);
    }
    case "tlc-walks":
      return runProgram(begun, (program) => program.walk(kind.walks, walkLink()));
    case "walks":
      return takeWalks(begun, kind);
    default:
      return kind satisfies never;
  }
}

/** Creates this worker's program, lets `run` run it, and reports its results. `guided`: see WorkerSetup. */
async function runProgram(
  { memory }: Begun,
  run: (program: WorkerProgram) => void | Promise<void>,
  guided: ReadonlySet<number> | null = null,
): Promise<void> {
  const { options, worker } = setup;
  const { checkpoint } = options;
  const storage = checkpoint?.isDisk === true ? new DirectoryStorage(checkpoint.directory) : null;
  const open = checkpoint?.resume === true ? () => openCheckpoint(checkpoint.directory) : null;
  const program = new WorkerProgram(
    model!,
    { memory, options, worker, storage, openCheckpoint: open, copy, guided },
    reporter,
  );
  if (worker === 0 && checkpoint !== undefined) post({ type: "schema", schema: program.schema });
  if (options.plans !== undefined) refuseEqualDefaults(() => true);
  await run(program);
  post({ type: "reported", worker, changes: outerChanges() });
  model!.driverHooks?.confineTo(null);
  program.reportCauses();
}

async function searchReduced({ memory }: Begun): Promise<void> {
  const { options, worker } = setup;
  const { ReducedProgram } = await import("./reduce/program.ts");
  const program = new ReducedProgram(model!, { memory, options, worker }, reporter);
  program.run();
  post({ type: "reported", worker, changes: outerChanges() });
  program.reportCauses();
}

function walkLink(): WalkLink {
  return {
    worker: setup.worker,
    board: setup.board,
    send: (report) => post({ type: "walked", report }),
    receive: async () => (await once(parentPort!, "message"))[0],
  };
}

async function takeWalks(
  { memory, spec: { moduleUrl, parameters } }: Begun,
  { round, keepsIgnored }: WalksKind,
): Promise<void> {
  const { options, worker } = setup;
  const { walkRound } = await import("./walks/walker.ts");
  const { default: spec } = (await import(moduleUrl)) as { default: Spec };
  const given = { parameters, model: model! };
  // Pairs with the load in search.ts. If the main thread has missed this, the round is closed, and no walk follows.
  if (worker > 0) Atomics.add(memory.control, CONTROL.joined, 1);
  walkRound(
    { spec, given, memory, worker, options, keepsIgnored, post: (report) => post({ type: "walks", report }) },
    round,
  );
}

beginSpecThread(setup.calls, setup.worker);
listenToNotes((observation) => post({ type: "observed", observation }));
if (setup.options.kind.name === "tlc-walks") prepareWalker(setup.options, setup.worker);
try {
  const begun = await begin();
  if (begun !== null) {
    await work(begun);
    // Yield to the event loop, so that an unhandled rejection or a due timer of the spec always fails the thread before
    // it reports "finished".
    await new Promise((resume) => setTimeout(resume));
    post({ type: "finished" });
  }
} catch (error) {
  if (error instanceof CapacityError) post({ type: "capacity", full: error.full });
  else post({ type: "failed", failure: failureOf(error, model) });
}
