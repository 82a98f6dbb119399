import { ADDRESS_BYTES_MAX } from "../base/os/address-space.ts";
import { MemoryGauge } from "./memory/memory-gauge.ts";
import { freeReserved } from "./memory/reserved.ts";
import { endIdleThreads, hasRoomForReuse } from "./threads/pool.ts";

/**
 * Frees what earlier searches and jobs of this process have left, if that could decide where the next one stops. Returns
 * the bytes that are then free under the limit.
 */
export async function makeRoom(memoryBytesMax: number): Promise<number> {
  const gauge = new MemoryGauge();
  const isScarce = 2 * gauge.bytes() > memoryBytesMax;
  if (isScarce || !hasRoomForReuse(memoryBytesMax)) await endIdleThreads();
  if (isScarce || Number.isFinite(ADDRESS_BYTES_MAX)) await freeReserved();
  return memoryBytesMax - gauge.bytes();
}
