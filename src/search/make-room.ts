import { ADDRESS_BYTES_MAX } from "../base/os/address-space.ts";
import { MemoryGauge } from "./memory/memory-gauge.ts";
import { freeReserved } from "./memory/reserved.ts";
import { endIdleThreads, hasRoomForReuse } from "./threads/pool.ts";

/** A search begins in used threads only if the process takes at most this share of its memory limit. */
const USED_SHARE_MAX = 1 / 4;

/**
 * Frees what earlier searches and jobs of this process have left, if that could decide where the next one stops. Returns
 * the bytes that are then free under the limit.
 */
export async function makeRoom(memoryBytesMax: number): Promise<number> {
  const gauge = new MemoryGauge();
  const isScarce = gauge.bytes() > USED_SHARE_MAX * memoryBytesMax;
  if (isScarce || !hasRoomForReuse(memoryBytesMax)) await endIdleThreads();
  if (isScarce || Number.isFinite(ADDRESS_BYTES_MAX)) await freeReserved();
  return memoryBytesMax - gauge.bytes();
}

/** Frees the address space of all finished searches, so that this process can start another one. */
export async function freeAddressSpace(): Promise<void> {
  await endIdleThreads();
  await freeReserved();
}
