/**
 * Counts the usable processors. libuv misses some limits of a container, such as those of cgroups version 1, so this
 * module reads them. Otherwise a container limited to 2 of 64 processors would start 64 workers that wait for each other.
 */
import { availableParallelism } from "node:os";
import { controlGroups } from "./control-groups.ts";

/** Returns the lowest processor limit of the machine and the control groups, rounded down as in libuv. */
export function processorCount(machine = availableParallelism(), root = "/"): number {
  const limits = controlGroups("cpu", root).map(({ version, read }) => {
    // "max" (version 2) and -1 (version 1) mean no limit.
    const [quota, period] =
      version === 2
        ? (read("cpu.max") ?? "").split(" ").map(Number)
        : [Number(read("cpu.cfs_quota_us") ?? -1), Number(read("cpu.cfs_period_us"))];
    const share = quota / period;
    return share > 0 ? share : Number.POSITIVE_INFINITY;
  });
  return Math.max(1, Math.floor(Math.min(machine, ...limits)));
}
