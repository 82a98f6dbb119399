/** The limit on the address space of this process, as `ulimit -v` sets it. */
import { readFileSync } from "node:fs";
import { orElse } from "../errors.ts";
import { commitsAtOnce } from "./memory.ts";

/** The value of Linux's vm.overcommit_memory with which untouched pages count too. */
const NO_OVERCOMMIT = "2";

/** Node.js itself takes 1.5 GiB. A check also needs a few threads, and its tables. */
const [ADDRESS_BYTES_MIN, THREAD_BYTES] = [3.5 * 2 ** 30, 2 ** 29];

/** Infinity without a limit. */
export const ADDRESS_BYTES_MAX = Number(
  /^Max address space +(\d+)/m.exec(read("self/limits"))?.[1] ?? Infinity,
);

/** The words for what a user must raise to get larger tables. */
export const MEMORY_SETTING = Number.isFinite(ADDRESS_BYTES_MAX)
  ? "ulimit -v and --max-memory"
  : "--max-memory";

/** Whether reserving memory can fail although little of it is used. */
export function isAddressSpaceLimited(): boolean {
  return (
    commitsAtOnce() ||
    Number.isFinite(ADDRESS_BYTES_MAX) ||
    read("sys/vm/overcommit_memory").trim() === NO_OVERCOMMIT
  );
}

export function freeAddressBytes(): number {
  if (!Number.isFinite(ADDRESS_BYTES_MAX)) return Infinity;
  return ADDRESS_BYTES_MAX - 1024 * Number(/^VmSize:\s+(\d+)/m.exec(read("self/status"))![1]);
}

export function hasRoomForThread(): boolean {
  return ADDRESS_BYTES_MAX >= ADDRESS_BYTES_MIN && freeAddressBytes() >= THREAD_BYTES;
}

/** Returns the message for a limit that is too low. */
export function lackOfAddressSpace(): string {
  const kib = ADDRESS_BYTES_MAX / 1024;
  const enough = ADDRESS_BYTES_MAX < ADDRESS_BYTES_MIN ? 2 ** 22 : 2 * kib;
  return `cannot reserve address space under ulimit -v ${kib}; raise that limit to ${enough} (KiB) or more`;
}

function read(path: string): string {
  return orElse(() => readFileSync(`/proc/${path}`, "utf8"), "");
}
