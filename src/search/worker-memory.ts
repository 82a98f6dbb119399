/**
 * Decides how many workers fit in `--max-memory`. Each worker has its own heap, with a copy of the spec.
 *
 * A worker of a search cannot leave, because it keeps the observations that its audit tests at the end. So the workers
 * beside the first get only a small share of the memory, and the states get the rest. A worker that takes random walks
 * can leave after any walk, so these workers get more, and leave again if memory becomes scarce. A worker that solves
 * cases keeps graphs of its own, which take far more memory than its spec.
 */

/** A busy worker's memory beyond its heap after loading: the young generation, compiled code and the engine's buffers. */
const WORKING_BYTES = 32 * 2 ** 20;

export type WorkloadKind = "search" | "walks" | "cases";

/** The share of the free memory that the workers beside the first may use. */
const FREE_SHARES: Readonly<Record<WorkloadKind, number>> = { search: 1 / 8, walks: 1 / 2, cases: 1 / 16 };

/** Above this share of the limit, workers stop taking walks. */
const SCARCE_SHARE = 0.8;

/** Fewer workers are worth a try if those beside the first have used this share of the limit. */
const NOTABLE_SHARE = 1 / 32;

export class WorkerMemory {
  readonly #bytesMax: number;
  readonly #workerBytes: number;

  /** `loadedBytes`: the memory of the first worker's thread after it has loaded the spec. */
  constructor(bytesMax: number, loadedBytes: number) {
    this.#bytesMax = bytesMax;
    this.#workerBytes = loadedBytes + WORKING_BYTES;
  }

  /** Returns the number of workers that fit, at least 1. */
  fitting(work: WorkloadKind, residentBytes: number): number {
    const freeBytes = Math.max(0, this.#bytesMax - residentBytes);
    return 1 + Math.floor((FREE_SHARES[work] * freeBytes) / this.#workerBytes);
  }

  isScarce(residentBytes: number): boolean {
    return residentBytes > SCARCE_SHARE * this.#bytesMax;
  }

  /** Whether a search with this many workers would have had notably more room with one. */
  isCrowded(workers: number): boolean {
    return (workers - 1) * this.#workerBytes >= NOTABLE_SHARE * this.#bytesMax;
  }
}
