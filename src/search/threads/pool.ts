/**
 * Runs jobs in worker threads, and keeps a thread that comes clean out of its job for the next one. Such a thread has
 * already loaded and compiled the engine, which takes longer than a small search. An idle thread keeps no process alive.
 */
import { setTimeout as timeout } from "node:timers/promises";
import type { Worker } from "node:worker_threads";
import Pool from "worker-threads-pool";
import { EXIT, UserError } from "../../base/errors.ts";
import { ADDRESS_BYTES_MAX, hasRoomForThread, lackOfAddressSpace } from "../../base/os/address-space.ts";
import { environmentKey, threadOptions } from "../node-options.ts";
import { IdleList } from "./idle-list.ts";
import type { FromHost, HostData, ThreadCondition, ToHost } from "./protocol.ts";

/** A thread that has not cleaned up this long after its job counts as stuck. */
const CLEAN_UP_MS = 900;

/** Under a lower memory limit, what earlier jobs have left could decide where a search stops. */
const ROOMY_BYTES_MIN = 2 ** 30;

export interface JobRequest {
  /** The module in dist whose function `run` does the job. */
  readonly program: URL;
  readonly data: unknown;
  /** The least heap limit, if the default of Node.js is not enough. */
  readonly heapMiB?: number;
}

export interface JobListener<Message> {
  readonly onMessage: (message: Message) => void;
  /** A message could not be decoded. */
  readonly onUnreadable: (error: Error) => void;
  /** The job threw an error that nothing caught. */
  readonly onError: (thrown: unknown) => void;
  /** The thread has exited. */
  readonly onExit: (code: number) => void;
}

export interface ThreadJob {
  post(message: unknown): void;
  /** Sets whether the thread keeps the process alive, as it does at first. */
  keepAlive(isKept: boolean): void;
  /** Call this if the job's `run` has returned, or is about to. The thread becomes idle if it is clean, and ends otherwise. */
  release(): Promise<void>;
  /** Lets the thread end after the job, even if it is clean. */
  discard(): Promise<void>;
  /** Ends the job's thread, whatever it is doing. */
  terminate(): Promise<void>;
}

interface PoolState {
  /** Starts the threads, and counts those that are alive. The callers limit their number. */
  readonly all: Pool;
  readonly idle: IdleList<Thread>;
  hasRetired: boolean;
}

const pool: PoolState = {
  all: new Pool({ max: Number.POSITIVE_INFINITY }),
  idle: new IdleList(),
  hasRetired: false,
};

export function startJob<Message>(request: JobRequest, listener: JobListener<Message>): ThreadJob {
  const { program, data, heapMiB = 0 } = request;
  const environment = environmentKey(process.env);
  const suitable = pool.idle.take((one) => one.environment === environment && one.heapMiB >= heapMiB);
  // Otherwise a program that changes its environment for each check would pile threads up.
  if (suitable === undefined) void pool.idle.take(() => true)?.end();
  const thread = suitable ?? new Thread(environment, heapMiB);
  const job = new RunningJob(thread, listener as JobListener<unknown>);
  thread.assign(job);
  thread.send({ order: { program: program.href, data } });
  return job;
}

/** Whether a search with this memory limit may use threads and processes that have run other jobs. */
export function hasRoomForReuse(memoryBytesMax: number): boolean {
  return memoryBytesMax >= ROOMY_BYTES_MIN;
}

export function hasIdleThreads(): boolean {
  return pool.idle.size > 0;
}

export function endIdleThreads(): Promise<void> {
  return pool.idle.endAll();
}

/** Whether all threads are idle, and no job so far may have changed the process. */
export function isPoolClean(): boolean {
  return !pool.hasRetired && pool.all.size === pool.idle.size;
}

class Thread {
  /** A thread copies the environment variables at its start. */
  readonly environment: string;
  readonly heapMiB: number;
  readonly #worker: Promise<Worker>;
  #job: RunningJob | null = null;

  constructor(environment: string, heapMiB: number) {
    // V8 would abort the process.
    if (!hasRoomForThread()) throw new UserError(EXIT.system, lackOfAddressSpace());
    this.environment = environment;
    this.heapMiB = heapMiB;
    const options = {
      ...threadOptions(),
      workerData: { job: null } satisfies HostData,
      resourceLimits: {
        ...(heapMiB > 0 && { maxOldGenerationSizeMb: heapMiB }),
        // By default, each thread reserves 512 MiB for its compiled code.
        ...(Number.isFinite(ADDRESS_BYTES_MAX) && { codeRangeSizeMb: 64 }),
      },
    };
    this.#worker = new Promise((resolve, reject) =>
      pool.all.acquire(new URL("./thread-main.js", import.meta.url), options, (error, worker) =>
        error === null ? resolve(worker) : reject(error),
      ),
    );
    void this.#withWorker((worker) => this.#listenTo(worker));
  }

  assign(job: RunningJob | null): void {
    this.#job = job;
    this.keepAlive(job !== null);
  }

  keepAlive(isKept: boolean): void {
    void this.#withWorker((worker) => (isKept ? worker.ref() : worker.unref()));
  }

  send(sent: ToHost): void {
    void this.#withWorker((worker) => worker.postMessage(sent));
  }

  async end(): Promise<void> {
    await this.#withWorker((worker) => worker.terminate());
  }

  #withWorker(use: (worker: Worker) => unknown): Promise<unknown> {
    return this.#worker.then(use).catch((error: unknown) => this.#job?.listener.onError(error));
  }

  #listenTo(worker: Worker): void {
    worker.on("message", (sent: FromHost) => {
      if ("message" in sent) this.#job?.listener.onMessage(sent.message);
      else this.#job?.cleanedUp(sent.condition);
    });
    worker.on("messageerror", (error) => this.#job?.listener.onUnreadable(error));
    worker.on("error", (thrown) => {
      pool.hasRetired = true;
      this.#job?.listener.onError(thrown);
    });
    worker.on("exit", (code) => {
      pool.idle.remove(this);
      this.#job?.exited(code);
      this.#job = null;
    });
  }
}

class RunningJob implements ThreadJob {
  readonly listener: JobListener<unknown>;
  /** Null once the thread is back in the pool, where it may belong to another job. */
  #thread: Thread | null;
  #isClean = false;
  #isTerminated = false;
  readonly #settled = Promise.withResolvers<void>();

  constructor(thread: Thread, listener: JobListener<unknown>) {
    this.#thread = thread;
    this.listener = listener;
  }

  post(message: unknown): void {
    this.#thread?.send({ message });
  }

  keepAlive(isKept: boolean): void {
    this.#thread?.keepAlive(isKept);
  }

  async release(): Promise<void> {
    await Promise.race([this.#settled.promise, timeout(CLEAN_UP_MS, null, { ref: false })]);
    if (this.#thread === null || !this.#isClean || this.#isTerminated) return this.terminate();
    this.#thread.assign(null);
    pool.idle.add(this.#thread);
    this.#thread = null;
  }

  async discard(): Promise<void> {
    await this.#settled.promise;
    // Any other thread exits by itself.
    if (this.#isClean) await this.terminate();
  }

  async terminate(): Promise<void> {
    this.#isTerminated = true;
    await this.#thread?.end();
  }

  cleanedUp(condition: ThreadCondition): void {
    this.#isClean = condition === "clean";
    pool.hasRetired ||= condition === "retired";
    this.#settled.resolve();
  }

  exited(code: number): void {
    this.#isClean = false;
    this.#settled.resolve();
    this.listener.onExit(code);
  }
}
