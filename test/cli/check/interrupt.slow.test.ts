/** Ctrl-C: the first ends the search with its summary, the second ends the process. */
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { NO_SIGNALS } from "../../support/platform.ts";
import { BINARY, cleanEnvironment, type Ran, ROOT, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// 10^6 states; says when a thread has loaded it. With a delay, no thread ever answers an interrupt.
const text = (body: string): string => `import { defineSpec } from "dscheck";
import { isMainThread } from "node:worker_threads";
if (!isMainThread) process.stderr.write("a worker has loaded the spec\\n");
export default defineSpec({
  name: "large",
  parameters: {},
  model(m) {
    const cells = [0, 1, 2, 3, 4, 5].map((n) => m.cell("cell" + n, 0));
    cells.forEach((cell, n) => {
      m.action("Turn" + n, {}, (s) => {
        ${body}
        return s.set(cell, (s.get(cell) + 1) % 10);
      });
    });
    m.invariant("Small", (s) => cells.every((cell) => s.get(cell) < 10));
  },
});
`;

const SLOW = "const end = performance.now() + 200; while (performance.now() < end);";
let large = "";
let slow = "";
const temporary = join(scratch.directory, "tmp");
beforeAll(() => {
  large = scratch.write("large.ts", text(""));
  slow = scratch.write("slow.ts", text(SLOW));
  scratch.write("tmp/.keep", "");
});

/** Runs the command and sends signals: the first when workers have the spec, the others `apart` milliseconds later each. */
function signalled(
  words: readonly string[],
  signals: readonly NodeJS.Signals[],
  apart = 100,
): Promise<Ran & { readonly signal: string | null }> {
  const child = spawn(process.execPath, [BINARY, ...words], {
    cwd: ROOT,
    env: { ...cleanEnvironment(), TMPDIR: temporary },
  });
  let [stdout, stderr] = ["", ""];
  let sent = false;
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    stdout += chunk;
  });
  child.stderr.setEncoding("utf8").on("data", (chunk: string) => {
    stderr += chunk;
    if (sent || !stderr.includes("a worker has loaded")) return;
    sent = true;
    for (const [at, signal] of signals.entries()) setTimeout(() => child.kill(signal), 300 + apart * at);
  });
  return new Promise((resolve) => {
    child.on("close", (code, signal) =>
      resolve({ code, signal, stdout, stderr: stderr.replaceAll("a worker has loaded the spec\n", "") }),
    );
  });
}

test("the first interrupt prints the summary so far", async () => {
  const { code, stdout, stderr } = await signalled([large], ["SIGINT"]);
  expect(stderr).toBe("");
  expect(stdout).toMatch(/\nVerdict +INTERRUPTED: no verdict\.(\n| Still growing: )/);
  expect(stdout).toMatch(/\nStates +[\d,]+ generated, [\d,]+ distinct, [\d,]+ queued; /);
  expect(code).toBe(130);
  expect(readdirSync(temporary)).toEqual([".keep"]);
});

test("a closed terminal ends the search and saves it, although the output has no reader", {
  tags: "costly",
}, async () => {
  const kept = join(scratch.directory, "kept");
  // 10^12 states, and no module that may read files, which --checkpoint refuses.
  const endless = text("")
    .replace(/^import .*worker_threads.*\n.*\n/m, "")
    .replaceAll("10", "100");
  const words = [BINARY, scratch.write("endless.ts", endless), "--checkpoint", kept];
  const child = spawn(process.execPath, words, { env: { ...cleanEnvironment(), TMPDIR: temporary } });
  const ended = once(child, "exit");
  child.stdout.destroy();
  child.stderr.destroy();
  while (!existsSync(kept)) await new Promise((resolve) => setTimeout(resolve, 50));
  await new Promise((resolve) => setTimeout(resolve, 2_000));
  child.kill("SIGHUP");
  expect(await ended).toEqual([130, null]);
  expect(readdirSync(kept)).toContain("checkpoint.json");
});

test("an interrupted search also prints JSON", { tags: "costly" }, async () => {
  const { code, stdout } = await signalled([large, "--format", "json"], ["SIGINT"]);
  expect(JSON.parse(stdout)).toMatchObject({
    verdict: "stopped",
    stopped: { by: "interrupt" },
    exitCode: 130,
  });
  expect(code).toBe(130);
});

test("an interrupt overrides --expect", { tags: "costly" }, async () => {
  expect((await signalled([large, "--expect", "stopped"], ["SIGINT"])).code).toBe(130);
});

test("a signal that arrives twice at once, as from timeout, counts once", { tags: "costly" }, async () => {
  const { code, stdout } = await signalled([large], ["SIGTERM", "SIGTERM"], 5);
  expect(stdout).toMatch(/\nVerdict +INTERRUPTED: no verdict\.(\n| Still growing: )/);
  expect(code).toBe(130);
});

test("the second interrupt ends the process at once", async () => {
  const { code, stdout } = await signalled([slow, "--no-audit"], ["SIGINT", "SIGINT"]);
  expect(code).toBe(130);
  expect(stdout).toBe("");
  expect(readdirSync(temporary)).toEqual([".keep"]);
});

test("SIGTERM ends the search like Ctrl-C, with the summary", { tags: "costly" }, async () => {
  const { code, stdout } = await signalled([large], ["SIGTERM"]);
  expect(stdout).toMatch(/\nVerdict +INTERRUPTED: no verdict\.(\n| Still growing: )/);
  expect(code).toBe(130);
  expect(readdirSync(temporary)).toEqual([".keep"]);
});

describe.skipIf(NO_SIGNALS)("once the search has ended", () => {
  const spec = (): string => {
    scratch.write("Large.cfg", "INIT Init NEXT Next");
    return scratch.write(
      "Large.tla",
      "---- MODULE Large ----\nEXTENDS Naturals\nVARIABLE s\nInit == s = {}\nNext == s = {} /\\ s' = SUBSET (1..12)\n====\n",
    );
  };

  test("a signal ends a process that prints a large trace which is not read", async () => {
    const child = spawn(process.execPath, [BINARY, spec(), "--format", "json"], { env: cleanEnvironment() });
    await once(child.stdout, "readable");
    child.kill("SIGINT");
    expect(await once(child, "exit")).toEqual([null, "SIGINT"]);
  });

  test("a signal ends a process whose main thread is blocked", async () => {
    // Writing to a named pipe blocks until the pipe has a reader.
    const [first, pipe] = [join(scratch.directory, "first.json"), join(scratch.directory, "pipe")];
    execFileSync("mkfifo", [pipe]);
    const words = [BINARY, spec(), "--report", `json=${first}`, "--report", `text=${pipe}`];
    const child = spawn(process.execPath, words, { env: { ...cleanEnvironment(), TMPDIR: temporary } });
    while (!existsSync(first)) await new Promise((resolve) => setTimeout(resolve, 20));
    child.kill("SIGTERM");
    expect(await once(child, "exit")).toEqual([null, "SIGTERM"]);
    expect(readdirSync(temporary)).toEqual([".keep"]);
  });

  test("an earlier interrupt ends a report that never ends", { tags: "costly" }, () => {
    const program = scratch.write(
      "endless-report.mjs",
      `import { interrupted, interruptible, stopHandlingInterrupts } from ${JSON.stringify(pathToFileURL(join(ROOT, "dist/base/os/interrupt.js")))};
      interruptible();
      process.kill(process.pid, "SIGTERM");
      await stopHandlingInterrupts();
      while (interrupted.aborted);`,
    );
    expect(spawnSync(process.execPath, [program]).signal).toBe("SIGINT");
  });
});
