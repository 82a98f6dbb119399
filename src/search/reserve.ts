import { freeAddressBytes, lackOfAddressSpace } from "../base/os/address-space.ts";
import { type MemoryNeeds, reserveMemory, type SharedMemory } from "../engine/store/memory.ts";
import { collectGarbage, holding } from "./memory/reserved.ts";

export class AddressSpaceError extends Error {
  override readonly name = "AddressSpaceError";
}

/** The regions of a search without temporal properties take this multiple of its memory, and at least `BYTES_MIN`. */
const [MULTIPLE, BYTES_MIN] = [4.4, 2 ** 27];

/** The address space that stays free for further threads and for heaps. */
const KEPT_BYTES = 2 ** 30;

/**
 * Reserves the shared memory of a search. Each region gets its maximum size, since only touched pages use memory. Under
 * `ulimit -v`, the regions take at most half of what is left, so that later searches fit too.
 */
export function reserve(bytesMax: number, workers: number, needs: MemoryNeeds): SharedMemory {
  const fitting = (): number => (freeAddressBytes() - KEPT_BYTES) / 2 / (MULTIPLE + needs.nodeWords / 2);
  if (fitting() < bytesMax) collectGarbage();
  // Node.js ends a thread whose allocation fails, and blames the heap.
  if (freeAddressBytes() < BYTES_MIN) throw new AddressSpaceError(lackOfAddressSpace());
  try {
    return holding(reserveMemory(Math.min(bytesMax, fitting()), workers, needs));
  } catch (error) {
    // Node.js throws a RangeError if it cannot allocate a SharedArrayBuffer.
    if (!(error instanceof RangeError)) throw error;
    const limit = process.platform === "win32" ? "the page file" : "ulimit -v, vm.overcommit_memory";
    throw new AddressSpaceError(
      `cannot reserve address space; raise the system limit (${limit}), or lower --max-memory`,
    );
  }
}
