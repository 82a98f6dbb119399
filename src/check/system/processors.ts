/**
 * The number of threads that can run at a time. Node.js sees the limits of a container only with libuv 1.49 or later,
 * which version 20 does not have: there a container with two processors of 64 would have 64 workers, which wait for
 * each other.
 */
import { availableParallelism } from "node:os";
import { controlGroups } from "./control-groups.ts";

/**
 * Returns the processors of the machine, or what the innermost limiting control group allows, rounded down as libuv
 * does.
 */
export function processorCount(machine = availableParallelism(), root = "/"): number {
  const limits = controlGroups("cpu", root).map(({ version, read }) => {
    // "max" (version 2) and -1 (version 1) say that there is no limit.
    const [quota, period] =
      version === 2
        ? (read("cpu.max") ?? "").split(" ").map(Number)
        : [Number(read("cpu.cfs_quota_us") ?? -1), Number(read("cpu.cfs_period_us"))];
    const share = quota / period;
    return share > 0 ? share : Number.POSITIVE_INFINITY;
  });
  return Math.max(1, Math.floor(Math.min(machine, ...limits)));
}
