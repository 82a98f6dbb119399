/** Text of users in lines that a terminal shows and a CI system reads. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { columns, hang, hangProse } from "../../../src/base/text/layout.ts";
import { logLine, printable } from "../../../src/base/text/printable.ts";
import { textReport } from "../../../src/report/text/text.ts";
import { PLAIN, result, run, step, violation } from "../../report/results.ts";

/** What a terminal obeys, or GitHub's runner, Azure Pipelines and TeamCity do. */
const OBEYED = /\p{Cc}|[\u202a-\u202e\u2066-\u2069\u2028\u2029]|^\s*::|##\w*\[/u;

const hostile = fc.string({
  unit: fc.constantFrom(
    "::",
    ":",
    "#",
    "##",
    "[",
    "vso",
    "error",
    " ",
    "\n",
    "\r",
    "\u001b",
    "\u202e",
    "x",
    "\u2028",
  ),
  maxLength: 30,
});

test("no text acts as a command, however its lines are wrapped", async () => {
  await fc.assert(
    fc.property(hostile, hostile, fc.integer({ min: 10, max: 60 }), (one, other, width) => {
      const lines = [
        logLine(one),
        ...hang("  ", one, width),
        ...hangProse("", `${one}\n${other}`, width),
        ...columns([[one, other]], "  ", width),
      ];
      for (const line of lines) expect(line).not.toMatch(OBEYED);
    }),
    { seed: 7, numRuns: 2000 },
  );
});

test("other text stays as it is", () => {
  for (const text of ["naïve 日本 👩‍👩‍👧", "a::b", "# heading", 'it\'s "q" $(date)', "שלום"]) {
    expect(printable(text)).toBe(text);
    expect(logLine(text)).toBe(text);
  }
});

describe("a report for people", () => {
  const list = (length: number): number[] => Array.from({ length }, (_, at) => at);

  test("shortens a text that is too long to read, and says so", () => {
    const trace = [
      step(0, null, { x: [], y: "" }),
      step(1, "Go", { x: list(200_000), y: "a ".repeat(50_000) }),
    ];
    const found = violation({
      trace,
      reads: [{ what: "x", side: "after", value: list(200_000), writtenAt: 1 }],
    });
    const text = textReport(run(), result({ verdict: "violated", violations: [found] }), null, PLAIN);
    expect(text.length).toBeLessThan(100_000);
    expect(text).toContain("(199,501 more rows; --report json=FILE has them all)");
    expect(text).toMatch(/more\s+characters;\s+--report json=FILE\s+has\s+the\s+whole\s+value\)/);
    expect(text).toContain("VIOLATED: invariant ElectionSafety after 1 step.");
  });

  test.each([1, 9])("after %i steps, the cause is printed once, first in the summary", (steps) => {
    const trace = list(steps + 1).map((at) => step(at, at === 0 ? null : "Go", { x: at }));
    const causes = [
      { step: steps, what: "x", before: steps - 1, after: steps, by: null, missing: null, rank: 1 },
    ];
    const found = violation({ trace, causes });
    const text = textReport(run(), result({ verdict: "violated", violations: [found] }), null, PLAIN);
    const reason = `Step ${steps}, Go, set x to ${steps}. ElectionSafety read that value.`;
    expect(text.split(reason)).toHaveLength(2);
    expect(text).toContain(`\nRead      ${reason}\nChecked   `);
  });
});
