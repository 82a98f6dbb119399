/**
 * Starts a search in worker threads and builds its result. This main thread never loads or evaluates the spec, so it
 * can enforce the limits and react to signals whatever the spec does (see watch.ts).
 */

import { setTimeout as timeout } from "node:timers/promises";
import { getHeapStatistics } from "node:v8";
import type { Worker } from "node:worker_threads";
import Pool from "worker-threads-pool";
import { SplitWanted } from "../engine/split/split-wanted.ts";
import { FULL, STOP } from "../engine/stop.ts";
import { CONTROL, CONTROL_WORDS, memoryOf, type SharedMemory } from "../engine/store/memory.ts";
import { distinctChanges, type OuterChange } from "../guard/outer-changes.ts";
import { withCauses } from "../walk/ranking.ts";
import type { Violation } from "../walk/trace.ts";
import type { CheckpointWriter } from "./checkpoint/checkpoint-writer.ts";
import { threadOptions } from "./node-options.ts";
import type {
  CheckpointOptions,
  LoadedSpec,
  SearchFailure,
  SearchHooks,
  SearchOptions,
  SearchResult,
  UnloadedSpec,
} from "./result.ts";
import type { Outcomes } from "./result-data.ts";
import { callMemory } from "./spec-calls.ts";
import { type Ended, resultOf } from "./summary.ts";
import { Watch } from "./watch.ts";
import type { FirstLoaded, WorkerData, WorkerMessage } from "./worker-thread.ts";

/** How long to wait for terminated threads to exit. */
const END_MS = 1000;

const UNREADABLE = "a trace could not be reported, probably because a value in it is nested too deeply";

/** This advice works although we set `resourceLimits`: --max-old-space-size overrides it (see worker_threads docs). */
const NO_HEAP =
  "a worker thread exceeded the Node.js heap limit; set NODE_OPTIONS=--max-old-space-size=8000 (in MiB) or higher, or lower the bounds";

/** The exit code of a thread whose top-level `await` never settles. */
const NEVER_LOADED = 13;

/** The first spec error that one worker found. `place` orders the errors of all workers. */
interface PlacedRefusal {
  readonly place: number;
  readonly failure: SearchFailure;
}

function byPlace(a: PlacedRefusal, b: PlacedRefusal): number {
  return a.place - b.place || (a.failure.message < b.failure.message ? -1 : 1);
}

/** The first worker could not load the spec. The `cause` is the reason that `prepare` returned. */
export class RefusedSpec extends Error {
  override readonly name = "RefusedSpec";
}

/** The spec's module awaits a promise that never settles. */
export class NeverLoaded extends Error {
  override readonly name = "NeverLoaded";
}

/**
 * Runs a search. Rejects if there is no result. The error is a RefusedSpec, a NeverLoaded, the error of `spec.ask`, or
 * an error that the spec threw outside its actions and properties.
 */
export async function search(
  spec: LoadedSpec | UnloadedSpec,
  given: SearchOptions,
  hooks: SearchHooks = {},
): Promise<SearchResult> {
  let options = given;
  const control = new Int32Array(new SharedArrayBuffer(4 * CONTROL_WORDS));
  const calls = callMemory(options.workers);
  const pool = new Pool({ max: options.workers });
  const workers: Worker[] = [];
  let started = 0;
  const finished = new Set<Worker>();
  /** The workers that have reported all their results except the causes of violations. */
  const reported = new Set<number>();
  let loaded: (FirstLoaded & { readonly memory: SharedMemory }) | null = null;
  let outcomes: Outcomes | null = null;
  /** The module variables that the spec has changed. Each worker reports its own, so there may be duplicates. */
  const changes: OuterChange[] = [];
  /** Ordered by length, kind and name. */
  const violations: Violation[] = [];
  let failure: SearchFailure | null = null;
  const refusals: PlacedRefusal[] = [];
  let givenUp: Ended["givenUp"] = null;
  let checkpoints: CheckpointWriter | null = null;
  let isOver = false;
  let end: (error?: unknown) => void;
  const ended = new Promise<void>((resolve, reject) => {
    end = (error) => {
      isOver = true;
      if (error === undefined) resolve();
      else reject(error);
    };
  });
  const watch = new Watch({ control, calls, giveUp, useWorkers: startUntil, conclude }, options, hooks);
  return options.checkpoint === undefined ? searched() : searchedWith(options.checkpoint);

  async function searchedWith(checkpoint: CheckpointOptions): Promise<SearchResult> {
    // These modules are imported lazily, because they load much of the engine.
    const { isResumable } = await import("./checkpoint/checkpoint.ts");
    const { readManifest } = await import("./checkpoint/checkpoint-file.ts");
    const { CheckpointWriter } = await import("./checkpoint/checkpoint-writer.ts");
    if (checkpoint.resume) watch.secondsBefore = readManifest(checkpoint.directory)?.seconds ?? 0;
    checkpoints = new CheckpointWriter(checkpoint, {
      about: hooks.aboutCheckpoint ?? null,
      onFailed: hooks.onCheckpointFailed ?? (() => {}),
      seconds: () => watch.seconds,
    });
    let result: SearchResult | null = null;
    try {
      result = await searched();
      return result;
    } finally {
      // The shared memory outlives the workers, so a last checkpoint can be written even if they were terminated.
      await checkpoints.end(result !== null && isResumable(result, options.keepGoing));
    }
  }

  async function searched(): Promise<SearchResult> {
    try {
      start(0);
      await ended;
      watch.look();
      if (outcomes !== null)
        outcomes = { ...outcomes, specWarnings: [...outcomes.specWarnings, ...distinctChanges(changes)] };
      const { memory = null, actions = [] } = loaded ?? {};
      return resultOf({ control, memory, actions, outcomes, violations, failure, givenUp }, options, watch);
    } finally {
      watch.end();
      // A thread that is blocked in a system call, as in execSync(), exits only when the call returns.
      await Promise.race([
        Promise.all(workers.map((worker) => worker.terminate())),
        timeout(watch.isHurried ? END_MS / 10 : END_MS, null, { ref: false }),
      ]);
    }
  }

  /**
   * The heap limit of a worker. Node.js kills a thread that exceeds it (about 4 GiB by default), and the results are
   * lost. The limit is therefore at least --max-memory, so that the search first stops in an orderly way.
   */
  function heapMiB(): number {
    return Math.ceil(Math.max(options.memoryBytesMax, getHeapStatistics().heap_size_limit) / 2 ** 20);
  }

  function start(worker: number): void {
    started++;
    const toLoad = loaded?.spec ?? spec;
    const workerData: WorkerData = {
      spec: "moduleUrl" in toLoad ? toLoad : { preparedBy: toLoad.preparedBy },
      options,
      worker,
      control: control.buffer as SharedArrayBuffer,
      calls,
      buffers: loaded?.buffers ?? null,
    };
    pool.acquire(
      new URL("./worker-thread.js", import.meta.url),
      { workerData, ...threadOptions(), resourceLimits: { maxOldGenerationSizeMb: heapMiB() } },
      (error, thread) => {
        if (error !== null) return fail(`a worker thread did not start: ${error.message}`);
        workers.push(thread);
        if ("ask" in toLoad) toLoad.ask.then((ask) => thread.postMessage(ask), end);
        thread.on("message", (message: WorkerMessage) => receive(message, thread));
        // Without this handler, Node.js drops a message that it cannot decode. The message may be a violation.
        thread.on("messageerror", ({ message }) => fail(`${UNREADABLE} (${message})`));
        thread.on("error", (thrown: unknown) => {
          if ((thrown as { code?: unknown } | null)?.code === "ERR_WORKER_OUT_OF_MEMORY") fail(NO_HEAP);
          else end(thrown);
        });
        thread.on("exit", (code) => {
          // A spec may end its own thread with any exit code. Fail, or the other workers would wait forever.
          if (finished.has(thread)) return;
          if (code === NEVER_LOADED && loaded === null) end(new NeverLoaded());
          else fail(`a worker thread exited unexpectedly with code ${code}`);
        });
      },
    );
  }

  /** Starts workers until there are `count`, or as many as the options allow. */
  function startUntil(count: number): void {
    if (isOver) return;
    while (started < Math.min(count, options.workers)) start(started);
  }

  function taking(): number {
    return (options.others === "together" ? options.workers : 1) + control[CONTROL.joined];
  }

  function receive(message: WorkerMessage, from: Worker): void {
    switch (message.type) {
      case "loaded": {
        const memory = memoryOf(message.loaded.buffers);
        loaded = { ...message.loaded, memory };
        if (loaded.isOrdered) options = { ...options, workers: 1 };
        hooks.onLoaded?.(loaded.loadInfo);
        watch.begin(memory);
        if (!loaded.isOrdered) checkpoints?.begin(memory);
        if ((options.others ?? "needed") !== "needed") startUntil(options.workers);
        return;
      }
      case "schema":
        if (checkpoints !== null) checkpoints.schema = message.schema;
        return;
      case "restart":
        watch.secondsBefore = 0;
        hooks.onRestart?.(message.why);
        return;
      case "growing":
        watch.growing = message.growing;
        return;
      case "refused":
        return end(new RefusedSpec("a worker thread could not load the spec", { cause: message.why }));
      case "split":
        return end(new SplitWanted(message.plans));
      case "outcomes":
        outcomes = message.outcomes;
        return;
      case "reported":
        changes.push(...message.changes);
        // Wait for all workers before ending early: a worker that has not reported may still send a spec error.
        if (reported.add(message.worker).size >= taking()) watch.explaining = reported;
        return;
      case "violation":
        violations[message.place] = message.violation;
        return;
      case "causes":
        violations[message.place] &&= withCauses(violations[message.place], message.causes);
        return;
      case "refusal":
        refusals.push(message);
        return;
      case "failed":
        failure ??= message.failure;
        return end();
      case "capacity":
        control[CONTROL.full] = FULL.indexOf(message.full);
        control[CONTROL.interrupt] = STOP.capacity;
        return end();
      case "finished":
        if (finished.add(from).size < taking()) return;
        conclude();
    }
  }

  /** Ends the search after the verdict is reported. `atLimit` is true if a limit cut the analysis of causes short. */
  function conclude(atLimit = false): void {
    if (atLimit) cutShort();
    // Report the first spec error in a fixed order. All workers saw the same levels, so every run picks the same error.
    failure ??= refusals.sort(byPlace)[0]?.failure ?? null;
    end();
  }

  function giveUp(unended: string | null): void {
    givenUp = { unended };
    cutShort();
    end();
  }

  /** Sets `isCutShort` on each violation whose causes the workers have not reported yet. */
  function cutShort(): void {
    for (const [at, violation] of violations.entries())
      if (violation !== undefined && mayHaveCauses(violation))
        violations[at] = { ...violation, isCutShort: true };
  }

  function fail(message: string): void {
    if (isOver) return;
    failure ??= { kind: "system", message, action: null, location: null };
    end();
  }
}

function mayHaveCauses({ kind, causes, ending }: Violation): boolean {
  return causes === undefined && ending === undefined && kind !== "deadlock";
}
