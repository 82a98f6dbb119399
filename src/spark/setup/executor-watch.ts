/**
 * Follows the executors of a search. It records the lost ones, and tests that each new one sees the storage. An executor
 * with its own directory at that path would write a part of a level where no other machine finds it.
 */

import { EXIT, oneLine, UserError } from "../../base/errors.ts";
import { lossInWords } from "../../report/text/spark-text.ts";
import type { LostExecutor } from "../../search/result.ts";
import type { Notify, SparkRequester } from "./executors.ts";

export interface ListedExecutor {
  readonly id: string;
  readonly host: string;
  /** Why Spark has removed the executor; null while it runs. */
  readonly reason: string | null;
}

/** The failure of an executor to read a file that the driver has written. */
export interface ReadFailure {
  readonly host: string;
  readonly why: string;
}

/** Spark's reason for an executor that it no longer needs, as with dynamic allocation. */
const RELEASED = "Executor killed by driver.";

export class ExecutorWatch {
  readonly lost: LostExecutor[] = [];
  readonly #driver: SparkRequester;
  readonly #url: string;
  readonly #notify: Notify;
  /** The ids of the executors that ran during a test of the storage. */
  readonly #tested = new Set<string>();
  readonly #removed = new Set<string>();

  constructor(driver: SparkRequester, url: string, notify: Notify) {
    this.#driver = driver;
    this.#url = url;
    this.#notify = notify;
  }

  /** Call it once an executor runs. Throws a UserError if the storage is not shared. */
  async begin(): Promise<void> {
    const executors = await this.#list();
    // A user's session may have lost executors before the search.
    for (const { id, reason } of executors) if (reason !== null) this.#removed.add(id);
    await this.#expectShared(executors);
  }

  /** Call it after each job, and before its level is committed. Throws a UserError if the storage is not shared. */
  async update(): Promise<void> {
    const executors = await this.#list();
    for (const executor of executors) this.#addIfLost(executor);
    if (executors.some(({ id, reason }) => reason === null && !this.#tested.has(id)))
      await this.#expectShared(executors);
  }

  /** Call it after a job has failed. Throws a UserError only if the storage is not shared. */
  async explainFailure(): Promise<void> {
    // If Spark has stopped, this request fails too, and the job's own error says more.
    await this.update().catch((error) => {
      if (error instanceof UnsharedStorage) throw error;
    });
  }

  async #list(): Promise<readonly ListedExecutor[]> {
    return (await this.#driver.ask<{ executors: ListedExecutor[] }>({ do: "list-executors" })).head.executors;
  }

  #addIfLost({ id, host, reason }: ListedExecutor): void {
    if (reason === null || reason === RELEASED || this.#removed.has(id)) return;
    this.#removed.add(id);
    const loss = { id, host, reason: oneLine(reason) };
    this.lost.push(loss);
    this.#notify(`Spark has lost ${lossInWords(loss)}`);
  }

  async #expectShared(executors: readonly ListedExecutor[]): Promise<void> {
    const { head } = await this.#driver.ask<{ failures: ReadFailure[] }>({ do: "test-storage" });
    const [failure] = head.failures;
    if (failure !== undefined) throw new UnsharedStorage(this.#url, failure);
    for (const { id } of executors) this.#tested.add(id);
  }
}

class UnsharedStorage extends UserError {
  constructor(url: string, { host, why }: ReadFailure) {
    super(
      EXIT.system,
      `--storage ${url} is not shared: an executor on ${host} cannot read a file that the driver has written there (${why}); use a directory that every machine mounts at this path, or a URL such as hdfs:///dscheck`,
    );
  }
}
