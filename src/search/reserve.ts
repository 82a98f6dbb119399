import { type MemoryNeeds, reserveMemory, type SharedMemory } from "../engine/store/memory.ts";
import { holding } from "./memory/reserved.ts";

export class AddressSpaceError extends Error {
  override readonly name = "AddressSpaceError";
}

/**
 * Reserves the shared memory of a search. Each region gets its maximum size, since only touched pages use memory.
 * Throws an AddressSpaceError if the regions exceed a limit on the address space, such as `ulimit -v`.
 */
export function reserve(bytesMax: number, workers: number, needs: MemoryNeeds): SharedMemory {
  try {
    return holding(reserveMemory(bytesMax, workers, needs));
  } catch (error) {
    // Node.js throws a RangeError if it cannot allocate a SharedArrayBuffer.
    if (!(error instanceof RangeError)) throw error;
    throw new AddressSpaceError(
      `cannot reserve address space for --max-memory ${(bytesMax / 2 ** 30).toFixed(2)} GiB; the search needs about four times as much address space as memory. Lower --max-memory, or ${raiseTheLimit()}`,
    );
  }
}

export function raiseTheLimit(): string {
  const limits = process.platform === "win32" ? "the page file" : "ulimit -v, vm.overcommit_memory";
  return `raise the system limit (${limits})`;
}
