/** The tables of a large search get huge pages where Linux gives them on request. */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { BINARY, cleanEnvironment, ROOT } from "../../cli/binary.ts";

const ENABLED = "/sys/kernel/mm/transparent_hugepage/enabled";
const isOnRequest = existsSync(ENABLED) && readFileSync(ENABLED, "utf8").includes("[madvise]");

/** Requests huge pages for 64 MiB, and writes to the first `usedMiB`. Returns the MiB in huge pages that this adds. */
function hugeMiB(usedMiB: number, ...flags: string[]): number {
  const program = `
    import { readFileSync } from "node:fs";
    import { requestHugePages } from "${pathToFileURL(join(ROOT, "dist/base/os/huge-pages.js"))}";
    const huge = () => /AnonHugePages: +(\\d+)/.exec(readFileSync("/proc/self/smaps_rollup", "utf8"))[1] / 1024;
    const region = new Uint8Array(new SharedArrayBuffer(64 * 2 ** 20));
    requestHugePages([region]);
    const before = huge();
    region.fill(1, 0, ${usedMiB} * 2 ** 20);
    console.log(huge() - before);`;
  const options = { input: program, env: cleanEnvironment(), encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [...flags, "--input-type=module"], options);
  expect(stderr).toBe("");
  return Number.parseFloat(stdout);
}

describe.runIf(isOnRequest && isBuiltin("node:ffi"))("huge pages", () => {
  test("back a large region, without a warning, but not its start", () => {
    expect(hugeMiB(64)).toBeGreaterThan(0);
    expect(hugeMiB(2)).toBe(0);
  });

  test("are left out if Node.js refuses native calls", () => {
    expect(hugeMiB(64, "--no-experimental-ffi")).toBe(0);
    expect(hugeMiB(64, "--permission", "--allow-fs-read=*")).toBe(0);
  });

  test("back the tables of a search", async () => {
    const words = "bench/counters.ts --nodes 4 --set values=100 --no-symmetry --no-properties --workers 1";
    const command = spawn(process.execPath, [BINARY, ...words.split(" ")], {
      cwd: ROOT,
      env: cleanEnvironment(),
      stdio: "ignore",
    });
    onTestFinished(() => void command.kill("SIGINT"));
    const children = (): string[] =>
      readFileSync(`/proc/${command.pid}/task/${command.pid}/children`, "utf8").match(/\d+/g) ?? [];
    const hugeKiB = (pid: string): number =>
      Number(/AnonHugePages: +(\d+)/.exec(readFileSync(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1]);
    await expect
      .poll(() => Math.max(...children().map(hugeKiB)), { timeout: 120_000 })
      .toBeGreaterThan(16_000);
  });
});
