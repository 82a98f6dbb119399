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
import { resultOf } from "./summary.ts";
import { Watch } from "./watch.ts";
import type { FirstLoaded, WorkerData, WorkerMessage } from "./worker-thread.ts";

/** How long to wait for terminated threads to exit. */
const END_MS = 1000;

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

/** The first worker could not load the spec. `why` is the reason that `prepare` returned. */
export class RefusedSpec extends Error {
  override readonly name = "RefusedSpec";
  readonly why: unknown;
  constructor(why: unknown) {
    super("a worker thread could not load the spec");
    this.why = why;
  }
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
  options: SearchOptions,
  hooks: SearchHooks = {},
): Promise<SearchResult> {
  return new Search(spec, options, hooks).run();
}

class Search {
  readonly #spec: LoadedSpec | UnloadedSpec;
  #options: SearchOptions;
  readonly #hooks: SearchHooks;
  readonly #control = new Int32Array(new SharedArrayBuffer(4 * CONTROL_WORDS));
  readonly #calls: SharedArrayBuffer;
  readonly #pool: Pool;
  readonly #workers: Worker[] = [];
  #started = 0;
  readonly #finished = new Set<Worker>();
  /** The workers that have reported all their results except the causes of violations. */
  readonly #reported = new Set<number>();
  #loaded: (FirstLoaded & { readonly memory: SharedMemory }) | null = null;
  #outcomes: Outcomes | null = null;
  /** The module variables that the spec has changed. Each worker reports its own, so there may be duplicates. */
  readonly #changes: OuterChange[] = [];
  /** Ordered by length, kind and name. */
  readonly #violations: Violation[] = [];
  #failure: SearchFailure | null = null;
  readonly #refusals: PlacedRefusal[] = [];
  /** Set if the workers had to be terminated. `unended`: the spec's function that did not return, if any. */
  #givenUp: { readonly unended: string | null } | null = null;
  readonly #ended: Promise<void>;
  #isOver = false;
  #end: (error?: unknown) => void = () => {};
  readonly #watch: Watch;
  #checkpoints: CheckpointWriter | null = null;

  constructor(spec: LoadedSpec | UnloadedSpec, options: SearchOptions, hooks: SearchHooks) {
    this.#spec = spec;
    this.#options = options;
    this.#hooks = hooks;
    this.#calls = callMemory(options.workers);
    this.#pool = new Pool({ max: options.workers });
    this.#ended = new Promise((resolve, reject) => {
      this.#end = (error) => {
        this.#isOver = true;
        if (error === undefined) resolve();
        else reject(error);
      };
    });
    const giveUp = (unended: string | null): void => {
      this.#givenUp = { unended };
      this.#cutShort();
      this.#end();
    };
    const useWorkers = (count: number): void => this.#startUntil(count);
    const conclude = (atLimit: boolean): void => this.#conclude(atLimit);
    const watched = { control: this.#control, calls: this.#calls, giveUp, useWorkers, conclude };
    this.#watch = new Watch(watched, options, hooks);
  }

  run(): Promise<SearchResult> {
    const { checkpoint } = this.#options;
    return checkpoint === undefined ? this.#searched() : this.#searchedWith(checkpoint);
  }

  async #searchedWith(checkpoint: CheckpointOptions): Promise<SearchResult> {
    // These modules are imported lazily, because they load much of the engine.
    const { isResumable } = await import("./checkpoint/checkpoint.ts");
    const { readManifest } = await import("./checkpoint/checkpoint-file.ts");
    const { CheckpointWriter } = await import("./checkpoint/checkpoint-writer.ts");
    if (checkpoint.resume) this.#watch.secondsBefore = readManifest(checkpoint.directory)?.seconds ?? 0;
    this.#checkpoints = new CheckpointWriter(checkpoint, {
      about: this.#hooks.aboutCheckpoint ?? null,
      onFailed: this.#hooks.onCheckpointFailed ?? (() => {}),
      seconds: () => this.#watch.seconds,
    });
    let result: SearchResult | null = null;
    try {
      result = await this.#searched();
      return result;
    } finally {
      // The shared memory outlives the workers, so a last checkpoint can be written even if they were terminated.
      await this.#checkpoints.end(result !== null && isResumable(result, this.#options.keepGoing));
    }
  }

  async #searched(): Promise<SearchResult> {
    try {
      this.#start(0);
      await this.#ended;
      this.#watch.look();
      return resultOf(
        {
          control: this.#control,
          memory: this.#loaded?.memory ?? null,
          actions: this.#loaded?.actions ?? [],
          outcomes: this.#outcomes && {
            ...this.#outcomes,
            specWarnings: [...this.#outcomes.specWarnings, ...distinctChanges(this.#changes)],
          },
          violations: this.#violations,
          failure: this.#failure,
          givenUp: this.#givenUp,
        },
        this.#options,
        this.#watch,
      );
    } finally {
      this.#watch.end();
      // A thread that is blocked in a system call, as in execSync(), exits only when the call returns.
      await Promise.race([
        Promise.all(this.#workers.map((worker) => worker.terminate())),
        timeout(this.#watch.isHurried ? END_MS / 10 : END_MS, null, { ref: false }),
      ]);
    }
  }

  /**
   * The heap limit of a worker. Node.js kills a thread that exceeds it (about 4 GiB by default), and the results are
   * lost. The limit is therefore at least --max-memory, so that the search first stops in an orderly way.
   */
  get #heapMiB(): number {
    return Math.ceil(Math.max(this.#options.memoryBytesMax, getHeapStatistics().heap_size_limit) / 2 ** 20);
  }

  #start(worker: number): void {
    this.#started++;
    const spec = this.#loaded?.spec ?? this.#spec;
    const workerData: WorkerData = {
      spec: "moduleUrl" in spec ? spec : { preparedBy: spec.preparedBy },
      options: this.#options,
      worker,
      control: this.#control.buffer as SharedArrayBuffer,
      calls: this.#calls,
      buffers: this.#loaded?.buffers ?? null,
    };
    this.#pool.acquire(
      new URL("./worker-thread.js", import.meta.url),
      { workerData, ...threadOptions(), resourceLimits: { maxOldGenerationSizeMb: this.#heapMiB } },
      (error, thread) => {
        if (error !== null) return this.#fail(`a worker thread did not start: ${error.message}`);
        this.#workers.push(thread);
        if ("ask" in spec) spec.ask.then((ask) => thread.postMessage(ask), this.#end);
        thread.on("message", (message: WorkerMessage) => this.#receive(message, thread));
        thread.on("error", (thrown: unknown) => {
          if ((thrown as { code?: unknown } | null)?.code === "ERR_WORKER_OUT_OF_MEMORY") this.#fail(NO_HEAP);
          else this.#end(thrown);
        });
        thread.on("exit", (code) => {
          // A spec may end its own thread with any exit code. Fail, or the other workers would wait forever.
          if (this.#finished.has(thread)) return;
          if (code === NEVER_LOADED && this.#loaded === null) this.#end(new NeverLoaded());
          else this.#fail(`a worker thread exited unexpectedly with code ${code}`);
        });
      },
    );
  }

  /** Starts workers until there are `count`, or as many as the options allow. */
  #startUntil(count: number): void {
    if (this.#isOver) return;
    while (this.#started < Math.min(count, this.#options.workers)) this.#start(this.#started);
  }

  get #taking(): number {
    return (this.#options.others === "together" ? this.#options.workers : 1) + this.#control[CONTROL.joined];
  }

  #receive(message: WorkerMessage, from: Worker): void {
    switch (message.type) {
      case "loaded": {
        const { loaded } = message;
        const memory = memoryOf(loaded.buffers);
        this.#loaded = { ...loaded, memory };
        if (loaded.isOrdered) this.#options = { ...this.#options, workers: 1 };
        this.#hooks.onLoaded?.(loaded.loadInfo);
        this.#watch.begin(memory);
        if (!loaded.isOrdered) this.#checkpoints?.begin(memory);
        if ((this.#options.others ?? "needed") !== "needed") this.#startUntil(this.#options.workers);
        return;
      }
      case "schema":
        if (this.#checkpoints !== null) this.#checkpoints.schema = message.schema;
        return;
      case "restart":
        this.#watch.secondsBefore = 0;
        this.#hooks.onRestart?.(message.why);
        return;
      case "growing":
        this.#watch.growing = message.growing;
        return;
      case "refused":
        return this.#end(new RefusedSpec(message.why));
      case "split":
        return this.#end(new SplitWanted(message.plans));
      case "outcomes":
        this.#outcomes = message.outcomes;
        return;
      case "reported":
        this.#changes.push(...message.changes);
        // Wait for all workers before ending early: a worker that has not reported may still send a spec error.
        if (this.#reported.add(message.worker).size >= this.#taking) this.#watch.explaining = this.#reported;
        return;
      case "violation":
        this.#violations[message.place] = message.violation;
        return;
      case "causes":
        this.#violations[message.place] = withCauses(this.#violations[message.place], message.causes);
        return;
      case "refusal":
        this.#refusals.push(message);
        return;
      case "failed":
        this.#failure ??= message.failure;
        return this.#end();
      case "capacity":
        this.#control[CONTROL.full] = FULL.indexOf(message.full);
        this.#control[CONTROL.interrupt] = STOP.capacity;
        return this.#end();
      case "finished":
        if (this.#finished.add(from).size < this.#taking) return;
        this.#conclude();
    }
  }

  /** Ends the search after the verdict is reported. `atLimit` is true if a limit cut the analysis of causes short. */
  #conclude(atLimit = false): void {
    if (atLimit) this.#cutShort();
    // Report the first spec error in a fixed order. All workers saw the same levels, so every run picks the same error.
    this.#failure ??= this.#refusals.sort(byPlace)[0]?.failure ?? null;
    this.#end();
  }

  /** Sets `isCutShort` on each violation whose causes the workers have not reported yet. */
  #cutShort(): void {
    for (const [at, violation] of this.#violations.entries())
      if (violation !== undefined && mayHaveCauses(violation))
        this.#violations[at] = { ...violation, isCutShort: true };
  }

  #fail(message: string): void {
    if (this.#isOver) return;
    this.#failure ??= { kind: "system", message, action: null, location: null };
    this.#end();
  }
}

function mayHaveCauses({ kind, causes, ending }: Violation): boolean {
  return causes === undefined && ending === undefined && kind !== "deadlock";
}
