import { CapacityError } from "./capacity-error.ts";
import { avalanche } from "./words.ts";

/**
 * The number of index slots to probe in one table before moving to the next overflow table. An index slot is never
 * emptied between barriers. So if one worker has to move on for a hash, every later probe for that hash moves on too.
 */
const PROBES_MAX = 64;

/** The probe sequence of a hash through the part index and its overflow tables. */
export class Probe {
  at = 0;
  /** One past the last index slot of the current table. */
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
