/**
 * A search on disk that is killed again and again, at any moment, ends as one that was let alone. DSCHECK_KILLS=200 kills that
 * often; DSCHECK_SEED takes other moments.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { seedCount, smallOrLarge } from "../../support/full.ts";

const KILLS = Number(process.env.DSCHECK_KILLS ?? seedCount(4, 6));
const PROGRAM = fileURLToPath(new URL("../../fixtures/disk-run.mjs", import.meta.url));
/** The memory holds from a twentieth to a fifth of the states. */
const SIZE = smallOrLarge(16, 22);
const IN_MEMORY_MIN = smallOrLarge(200, 500);
const PARAMETERS = JSON.stringify({ case: "one-cell", size: SIZE });

const scratch = mkdtempSync(join(tmpdir(), "dscheck-kills-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

/** What the program tells, or null if it was killed after so many milliseconds. */
function run(directory: string, workers: number, statesInMemory: number, ms: number): Promise<string | null> {
  const words = [PROGRAM, join(scratch, directory), PARAMETERS, String(workers), String(statesInMemory)];
  const child = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  let told = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => {
    told += text;
  });
  const timer = setTimeout(() => child.kill("SIGKILL"), ms);
  return new Promise((resolve) => {
    child.once("close", (code) => {
      clearTimeout(timer);
      resolve(code === 0 ? told : null);
    });
  });
}

test("a search on disk survives being killed", {
  tags: "costly",
  timeout: 120_000 + KILLS * 30_000,
}, async () => {
  const started = performance.now();
  const whole = await run("whole", 2, 1e9, 300_000);
  const wholeMs = performance.now() - started;
  expect(JSON.parse(whole!)).toMatchObject({ failure: null, states: { distinct: SIZE ** 3 } });
  let state = Number(process.env.DSCHECK_SEED ?? 20261218);
  const next = (): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
  let resumed = 0;
  for (let kills = 0; ;) {
    if (existsSync(join(scratch, "parts", "checkpoint.json"))) resumed++;
    const ms = kills >= KILLS ? 600_000 : (0.3 + next()) * wholeMs;
    const told = await run(
      "parts",
      1 + Math.floor(next() * 3),
      Math.floor((1 + 3 * next()) * IN_MEMORY_MIN),
      ms,
    );
    if (told === null) {
      kills++;
      continue;
    }
    expect(JSON.parse(told)).toEqual(JSON.parse(whole!));
    rmSync(join(scratch, "parts"), { recursive: true, force: true });
    if (kills >= KILLS) break;
  }
  expect(resumed).toBeGreaterThan(0);
});
