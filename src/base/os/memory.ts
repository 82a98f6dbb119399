/** The memory that this process may use: the machine's, or its container's if that is less. */
import { totalmem } from "node:os";
import { positiveNumber } from "../numbers.ts";
import { controlGroups } from "./control-groups.ts";

/** Returns the share of the available memory that a search uses by default. The rest is for other processes. */
export function defaultShare(platform = process.platform): number {
  return commitsAtOnce(platform) ? 0.1 : 0.75;
}

/**
 * Whether the system commits memory (RAM and page file) when it is reserved, rather than when it is first touched. A
 * search reserves over four times its limit, and on such a system the whole reservation must fit.
 */
export function commitsAtOnce(platform = process.platform): boolean {
  return platform === "win32";
}

/** Returns the lowest memory limit of the machine and the control groups. `root` is for tests. */
export function memoryLimitBytes(machineBytes = totalmem(), root = "/"): number {
  // Above memory.high, the kernel does not kill a process, but slows it almost to a halt.
  return lowestLimit(["memory.max", "memory.high"], machineBytes, root);
}

/** Returns the limit above which the process would be killed. A user may ask for this much memory. */
export function hardMemoryLimitBytes(machineBytes = totalmem(), root = "/"): number {
  return lowestLimit(["memory.max"], machineBytes, root);
}

function lowestLimit(filesOfVersion2: readonly string[], machineBytes: number, root: string): number {
  const limits = controlGroups("memory", root).flatMap(({ version, read }) => {
    const files = version === 2 ? filesOfVersion2 : ["memory.limit_in_bytes"];
    return files.map((file) => Number(read(file)?.trim()));
  });
  // "max" (version 2) and a number near 2^63 (version 1) both mean no limit.
  return Math.min(machineBytes, ...limits.filter((bytes) => Number.isFinite(bytes) && bytes > 0));
}

const UNITS: Readonly<Record<string, number>> = {
  "": 1,
  b: 1,
  kib: 2 ** 10,
  mib: 2 ** 20,
  gib: 2 ** 30,
  tib: 2 ** 40,
};

/** Parses `4GiB`, `512MiB`, `75%` (of the limit) or a plain number into bytes; returns null for any other text. */
export function parseMemory(text: string, limitBytes: number): number | null {
  const match = /^([\d_]+(?:\.\d+)?(?:e\+?\d+)?)\s*(%|[a-z]*)$/i.exec(text.trim());
  if (match === null) return null;
  const amount = positiveNumber(match[1]);
  if (amount === null) return null;
  if (match[2] === "%") return amount > 100 ? null : Math.floor((limitBytes * amount) / 100);
  const unit = UNITS[match[2].toLowerCase()];
  return unit === undefined ? null : Math.floor(amount * unit);
}
