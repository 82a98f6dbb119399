/** The process that searches: a failed start gives its cause, and the process ends with its parent. */
import { spawn } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { checkOptions } from "../../../src/check/options/options.ts";
import { CheckProcess } from "../../../src/check/run/process.ts";
import { BINARY, cleanEnvironment, inNewProcess, ROOT, Scratch, specText } from "../../cli/binary.ts";
import { NO_SIGNALS } from "../../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("a process that cannot start gives the cause, and needs no end", async () => {
  const { execPath } = process;
  process.execPath = join(scratch.directory, "no-node");
  const child = new CheckProcess();
  process.execPath = execPath;
  await expect(child.check("spec.ts", checkOptions({}, "program"), {})).rejects.toMatchObject({
    code: EXIT.system,
    message: expect.stringMatching(/^the search could not be started: .*ENOENT/),
  });
  await child.end();
});

test.skipIf(NO_SIGNALS)("Ctrl-C is an interrupt, also if it kills the process while that starts", () => {
  const preload = scratch.write("ctrl-c.cjs", 'if (process.send) process.kill(process.pid, "SIGINT");');
  const { stderr, code } = inNewProcess([scratch.write("small.ts", specText())], ROOT, {
    NODE_OPTIONS: `--require ${JSON.stringify(preload)}`,
  });
  expect([code, stderr]).toEqual([EXIT.interrupted, "dscheck: interrupted\n"]);
});

test("when the command is killed, the process that searches for it ends as well", async () => {
  const text = specText({
    before: 'console.log("process", process.pid, "searches");',
    model: 'const n = m.cell("n", 0); m.action("Count", {}, (s) => s.set(n, s.get(n) + 1));',
  });
  scratch.write("tmp/.keep", "");
  const TMPDIR = join(scratch.directory, "tmp");
  const command = spawn(process.execPath, [BINARY, scratch.write("endless.ts", text)], {
    cwd: ROOT,
    env: { ...cleanEnvironment(), TMPDIR },
    stdio: ["ignore", "ignore", "pipe"],
  });
  let printed = "";
  for await (const chunk of command.stderr.setEncoding("utf8")) {
    printed += chunk;
    if (printed.includes("searches")) break;
  }
  const searching = Number(/process (\d+)/.exec(printed)![1]);
  expect(isRunning(searching)).toBe(true);
  command.kill("SIGKILL");
  // The test's own time limit is that of the process.
  while (isRunning(searching)) await delay(50);
  // A process of its own also removes what the killed one could not.
  if (searching !== command.pid) expect(readdirSync(TMPDIR)).toEqual([".keep"]);
});

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    // One that has ended, and that nobody has asked about, is still there by name.
    return !/^State:\s+Z/m.test(existsSync("/proc") ? readFileSync(`/proc/${pid}/status`, "utf8") : "");
  } catch {
    return false;
  }
}
