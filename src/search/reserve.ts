/**
 * Reserves the regions of a search. They are as large as they may ever get, and only what is touched takes memory; where the
 * system limits addresses as well, as `ulimit -v` does, that can be too much.
 */
import { type MemoryNeeds, reserveMemory, type SharedMemory } from "../engine/store/memory.ts";

export class AddressSpaceError extends Error {
  override readonly name = "AddressSpaceError";
}

/** Throws an AddressSpaceError. */
export function reserve(bytesMax: number, workers: number, needs: MemoryNeeds): SharedMemory {
  try {
    return reserveMemory(bytesMax, workers, needs);
  } catch (error) {
    // So Node.js says that a SharedArrayBuffer cannot be made.
    if (!(error instanceof RangeError)) throw error;
    const limits = process.platform === "win32" ? "the page file" : "ulimit -v, vm.overcommit_memory";
    throw new AddressSpaceError(
      `cannot reserve addresses for --max-memory ${(bytesMax / 2 ** 30).toFixed(2)} GiB, which are some four times as much; lower it, or raise what limits them (${limits})`,
    );
  }
}
