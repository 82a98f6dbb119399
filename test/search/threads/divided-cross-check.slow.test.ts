// @module-tag costly
import { expect, onTestFinished, test } from "vitest";
import { bundledText } from "../../support/engine.ts";

/** Searches three counters with 1, 2 and 5 workers. From depth `from` on, the cross-check's copy takes other steps. */
async function searched(from: number) {
  const spec = await bundledText(`
    import { defineSpec } from "dscheck";
    const isCopy = new Error().stack.includes("?copy");
    export default defineSpec({ name: "counters", parameters: {}, model(m) {
      const cells = ["a", "b", "c"].map((name) => m.cell(name, 0));
      const depthOf = (s) => cells.reduce((sum, cell) => sum + s.get(cell), 0);
      for (const [at, cell] of cells.entries())
        m.action("Up" + at, (s) => s.get(cell) < 12 && s.set(cell, isCopy && depthOf(s) >= ${from} ? -1 : s.get(cell) + 1));
    } });`);
  onTestFinished(() => spec.dispose());
  const results = [];
  for (const workers of [1, 2, 5]) results.push(await spec.search({ workers, deadlock: false }));
  return results;
}

test("any number of workers cross-checks as many states", async () => {
  const [alone, ...divided] = await searched(100);
  expect(alone.crossCheck?.states).toBeGreaterThan(100);
  for (const result of divided)
    expect(result).toMatchObject({ verdict: "holds", crossCheck: alone.crossCheck });
});

test.each([10, 35])(
  "a disagreement from depth %d on fails the search with any number of workers",
  async (from) => {
    for (const { verdict, failure } of await searched(from)) {
      expect(verdict).toBe("failed");
      const counters = [...failure!.message.matchAll(/\b[abc]: (\d+)/g)].map(([, count]) => Number(count));
      expect(failure!.message).toContain("leads to a state that the search did not find");
      expect(counters.reduce((sum, count) => sum + count, 0)).toBe(from);
    }
  },
);
