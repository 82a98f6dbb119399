import { CapacityError } from "./capacity-error.ts";
import { avalanche } from "./words.ts";

/**
 * Slots that are looked at in one table of the index before the next table is tried. Slots are never emptied
 * between barriers, so a table that was full there for one worker is full there for all.
 */
const PROBES_MAX = 64;

/** The slots of the index at which a hash is looked for, one after the other. */
export class Probe {
  at = 0;
  /** One past the last slot of the table that is looked at. */
  tableEnd = 0;
  #hash = 0;
  #start = 0;
  #mask = 0;
  #left = 0;
  #slotsMax = 0;

  begin(hash: number, slots: number, slotsMax: number): void {
    this.at = hash & (slots - 1);
    this.tableEnd = slots;
    this.#hash = hash;
    this.#start = 0;
    this.#mask = slots - 1;
    this.#left = PROBES_MAX;
    this.#slotsMax = slotsMax;
  }

  next(): void {
    if (--this.#left > 0) {
      this.at = this.#start + ((this.at + 1) & this.#mask);
      return;
    }
    const start = this.tableEnd;
    if (start * 2 > this.#slotsMax) throw new CapacityError("values");
    this.at = start + (avalanche(this.#hash ^ start) & (start - 1));
    this.tableEnd = start * 2;
    this.#start = start;
    this.#mask = start - 1;
    this.#left = PROBES_MAX;
  }
}
