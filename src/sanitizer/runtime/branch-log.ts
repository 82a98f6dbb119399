/** Records which branches of a spec have run (lint/branch-probes.ts). All threads append to one file beside the bundle. */
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { appendScratch } from "../../base/files/scratch.ts";

const logOf = (bundleFile: string): string => `${bundleFile}.branches`;

/** Returns the function that the probes of a bundle call. */
export function branchLog(bundleUrl: string): (index: number) => void {
  const logged = new Set<number>();
  return (index) => {
    if (logged.has(index)) return;
    logged.add(index);
    appendScratch(logOf(fileURLToPath(bundleUrl)), `${index}\n`);
  };
}

export function loggedBranches(bundleFile: string): Set<number> {
  const log = logOf(bundleFile);
  return new Set(existsSync(log) ? readFileSync(log, "utf8").split("\n").slice(0, -1).map(Number) : []);
}
