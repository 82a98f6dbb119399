/** Shares the workers of a command among its rows. Rows begin in the order in which they ask. */

import { isAddressSpaceLimited } from "../../base/os/address-space.ts";
import type { SearchOptions } from "../../search/options.ts";

/** Each row that runs beside others gets at least this much of `--max-memory`. */
const BYTES_OF_ROW = 2 ** 30;

/** Further threads would mostly compile the engine. A limited address space has room for only two searches. */
const LANES_MAX = isAddressSpaceLimited() ? 2 : 8;

export interface WorkerShare {
  /** Lets the next row begin, although this one still runs. */
  readonly giveWay: () => void;
  readonly end: () => void;
}

export class Lanes {
  readonly count: number;
  readonly #workers: number;
  readonly #waiting: (() => void)[] = [];
  #taken = 0;
  #running = 0;

  constructor({ workers, memoryBytesMax }: SearchOptions) {
    this.#workers = workers;
    this.count = Math.max(1, Math.min(workers, LANES_MAX, Math.floor(memoryBytesMax / BYTES_OF_ROW)));
  }

  /** The number of workers that a running row may have now. */
  get workersOfRow(): number {
    return Math.max(1, Math.floor(this.#workers / Math.max(1, this.#running)));
  }

  /** Returns the lane at once if one is free, so that the first search begins without delay. */
  take(): WorkerShare | Promise<WorkerShare> {
    if (this.#taken < this.count) return this.#enter();
    return new Promise((resolve) => this.#waiting.push(() => resolve(this.#enter())));
  }

  #enter(): WorkerShare {
    let isHeld = true;
    this.#taken++;
    this.#running++;
    const giveWay = (): void => {
      if (!isHeld) return;
      isHeld = false;
      this.#taken--;
      this.#waiting.shift()?.();
    };
    const end = (): void => {
      this.#running--;
      giveWay();
    };
    return { giveWay, end };
  }
}
