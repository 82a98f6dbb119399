/** Hundreds of checks in one process give the same reports as in new processes, and their memory stays flat. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../cli/binary.ts";
import { PLACES } from "../search/threads/in-one-process.ts";
import { compareInOneProcess, mixedChecks, reportsAlone } from "../search/threads/mixed-checks.ts";

const SEED = Number(process.env.DSCHECK_SEED ?? 1);

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("mixed checks in random order", () => {
  const alone = reportsAlone(mixedChecks(scratch, 110, SEED));
  expect(alone.size).toBeGreaterThan(250);
  for (const [at, [place, variables]] of Object.entries(PLACES).entries()) {
    const called = compareInOneProcess(alone, SEED + at, variables);
    const peaks = [0, 1, 2, 3].map((quarter) => {
      const part = called.slice((quarter * called.length) / 4, ((quarter + 1) * called.length) / 4);
      return Math.round(Math.max(...part.map(({ residentMiB }) => residentMiB)));
    });
    const { startCount } = called.at(-1)!;
    console.log(`${place}: ${called.length} checks, ${startCount} starts, peak MiB by quarter: ${peaks}`);
    expect.soft(startCount).toBeLessThan(called.length / 4);
    expect.soft(peaks[3]).toBeLessThanOrEqual(1.25 * Math.max(peaks[0], peaks[1]));
    expect.soft(Math.max(...called.map(({ reservedMiB }) => reservedMiB))).toBeLessThan(2048);
  }
});
