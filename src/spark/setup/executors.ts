/** Waits for Spark's executors. They register one by one after the driver has started, or only when tasks wait. */
import { setTimeout } from "node:timers/promises";
import { isDynamic, isLocal, type SparkSettings } from "./settings.ts";

/** Sends requests to driver.py. */
export interface SparkRequester {
  ask<Head>(request: object): Promise<{ readonly head: Head }>;
}

/** Prints a line for the user while the command runs. */
export type Notify = (line: string) => void;

/** Counting makes dynamic allocation start executors for at most this many tasks, since they may cost money. */
export const DEMANDED_TASKS_MAX = 256;

const POLL_MS = 250;

/** The count is final once no executor has registered for this long. */
const STEADY_MS = 10_000;

/** Counting ends this long after the first executor has registered, even if the cluster still grows. */
const COUNTING_MS_MAX = 60_000;

/** Spark waits forever for an executor that fits on no machine. After this time, the user gets a hint. */
const HINT_MS = 30_000;

const HINT =
  "waiting for Spark to start an executor; the cluster may be busy, or no machine may have room for spark.executor.memory and spark.executor.cores";

export class Executors {
  readonly settings: SparkSettings;
  readonly #driver: SparkRequester;
  readonly #notify: Notify;
  readonly #sleep: (ms: number) => Promise<void>;
  #tasksPeak = 0;

  constructor(
    driver: SparkRequester,
    settings: SparkSettings,
    notify: Notify,
    sleep: (ms: number) => Promise<void> = setTimeout,
  ) {
    this.settings = settings;
    this.#driver = driver;
    this.#notify = notify;
    this.#sleep = sleep;
  }

  /** The highest result of `poll` so far. */
  get tasksPeak(): number {
    return this.#tasksPeak;
  }

  /** Returns how many tasks the registered executors can run at a time. */
  async poll(): Promise<number> {
    const { head } = await this.#driver.ask<{ readonly tasks: number }>({ do: "count-tasks" });
    this.#tasksPeak = Math.max(this.#tasksPeak, head.tasks);
    return head.tasks;
  }

  async waitForOne(): Promise<void> {
    if ((await this.poll()) > 0) return;
    await this.#demand(1);
    await this.#untilFirst();
    await this.#demand(0);
  }

  /** Waits until no more executors register, and returns how many tasks they can run at a time. */
  async waitForAll(): Promise<number> {
    if (isLocal(this.settings)) return this.poll();
    await this.#demand(DEMANDED_TASKS_MAX);
    await this.#untilFirst();
    await this.#untilSteady();
    await this.#demand(0);
    return this.#tasksPeak;
  }

  async #demand(tasks: number): Promise<void> {
    if (isDynamic(this.settings)) await this.#driver.ask({ do: "demand", tasks });
  }

  async #untilFirst(): Promise<void> {
    for (let waitedMs = 0; (await this.poll()) === 0; waitedMs += POLL_MS) {
      if (waitedMs === HINT_MS) this.#notify(HINT);
      await this.#sleep(POLL_MS);
    }
  }

  async #untilSteady(): Promise<void> {
    let steadyMs = 0;
    for (let waitedMs = 0; steadyMs < STEADY_MS && waitedMs < COUNTING_MS_MAX; waitedMs += POLL_MS) {
      const before = this.#tasksPeak;
      await this.#sleep(POLL_MS);
      steadyMs = (await this.poll()) > before ? 0 : steadyMs + POLL_MS;
    }
  }
}
