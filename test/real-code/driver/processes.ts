/** Finds the processes of fixtures/driver.mjs that are still running. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** `file` lists process ids. A process that has ended but was not yet reaped does not count. */
export function stillRunning(file: string): string[] {
  const ids = readFileSync(file, "utf8").trim().split("\n");
  const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", ids.join(",")], { encoding: "utf8" });
  return stdout.split("\n").filter((state) => state.trim() !== "" && !state.startsWith("Z"));
}
