/** `--simulate`: which searches it makes, what it tells, and that the same seed finds the same. */
import { afterAll, describe, expect, test } from "vitest";
import { checkOptions } from "../../src/check/options/options.ts";
import { simulate } from "../../src/check/run/simulate.ts";
import type { SearchResult } from "../../src/search/result.ts";
import { result, violation } from "../report/results.ts";
import { dscheck, Scratch } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const HOLDS = result({ verdict: "holds-within" });
const VIOLATED = result({ verdict: "violated", violations: [violation()] });
const LEFT_OUT: SearchResult = {
  ...HOLDS,
  verdict: "stopped",
  stopped: { by: "sample", message: "", growing: "" },
};

/** Runs a simulation whose searches give these results, one after the other; the widths of the searches, and the result. */
async function simulated(results: readonly SearchResult[], maxSeconds = 60) {
  const widths: number[] = [];
  const options = checkOptions({ simulate: true, seed: 7, maxSeconds }, "program");
  const { found } = await simulate(options, options.seed!, {}, async ({ search }) => {
    expect(search.sample!.seed).toBe(7);
    widths.push(search.sample!.width);
    return { found: results[widths.length - 1]! };
  });
  return { widths, found: { ...found, seconds: 0 } };
}

describe("searches go on from more and more states", () => {
  test("until something is found", async () => {
    const found = { ...VIOLATED, seconds: 0 };
    expect(await simulated([LEFT_OUT, LEFT_OUT, VIOLATED])).toEqual({ widths: [1000, 4000, 16_000], found });
  });

  test("until nothing is left out, which is a verdict", async () => {
    expect((await simulated([LEFT_OUT, HOLDS])).found.verdict).toBe("holds-within");
  });

  test("until the time is up; what was cut off has seen less than the search before it", async () => {
    const cut: SearchResult = { ...LEFT_OUT, stopped: { by: "seconds", message: "", growing: "" } };
    expect((await simulated([LEFT_OUT, cut])).found.stopped?.by).toBe("sample");
    expect((await simulated([cut])).found.stopped?.by).toBe("seconds");
  });
});

/** Five counters to `most`, one of which must not follow another at once; 1,000 states of a level are too few for all. */
const large = (most: number): string =>
  scratch.write(
    "large.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "large", parameters: {}, model(m) {
  const places = m.orderedIds("place", 5);
  const count = m.perNode("count", places, 0);
  m.action("Up", { p: places }, (s, { p }) => (s.get(count, p) < 5 ? s.update(count, p, (n) => n + 1) : undefined));
  m.final("Full", () => true);
  m.invariant("Few", (s) => places.count((p) => s.get(count, p) === 5) < ${most});
} });
`,
  );

test("what is found has no step that it does not need, and is found again with the same seed", () => {
  const found = (workers: string) => {
    const { code, stdout } = dscheck([large(2), "--simulate", "--seed", "3", "--workers", workers]);
    expect(code).toBe(12);
    return stdout.replace(/\nTime.*/, "");
  };
  const text = found("1");
  expect(text).toContain("Invariant Few is violated after 10 steps");
  expect(found("2")).toBe(text.replace("1 worker;", "2 workers;"));
});

test("a model that was small after all has a verdict", () => {
  const { code, stdout } = dscheck([large(6), "--simulate"]);
  expect(stdout).toContain("HOLDS: every property holds in every reachable state");
  expect(stdout).toContain("7,776 distinct, 0 queued");
  expect(code).toBe(0);
});

test.each([
  [["--seed", "1"], "--seed has no effect without --simulate"],
  [
    ["--simulate", "--minimal-faults", "--faults", "loss=1"],
    "--simulate cannot be combined with --minimal-faults, which needs complete searches",
  ],
])("%j is refused", (words, message) => {
  const { code, stderr } = dscheck(["test/fixtures/ten.ts", ...words]);
  expect(stderr).toContain(message);
  expect(code).toBe(151);
});
