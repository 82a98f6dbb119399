/** The action or variable that takes most of the time of a slow search. */
import { expect, test, vi } from "vitest";
import { Engine } from "../../src/engine/engine.ts";
import { bottleneckInWords } from "../../src/report/text/size-text.ts";
import { bottleneckOf, type Costliest, timeEvaluations } from "../../src/search/bottleneck.ts";
import { DEFAULTS, memoryFor, modelOf } from "../support/engine.ts";

const location = { file: "spec.ts", line: 7, column: 1 };
const COSTLIEST = {
  action: { name: "Vote", location, seconds: 6 },
  variable: { name: "votes", location: null, seconds: 9, values: 400 },
};
const INTERRUPTED = { by: "interrupt", message: "", growing: "" } as const;

function words(seconds: number, distinct: number, stopped: typeof INTERRUPTED | null): string | null {
  const states = { generated: distinct, distinct, queued: 0, boundTerminal: 0, depth: 1 };
  const found = bottleneckOf(COSTLIEST, { states, stopped, violations: [] }, seconds);
  return found && bottleneckInWords(found);
}

test("an action or variable is named only if it took more than half of the time", () => {
  expect(words(10, 5000, null)).toBe("Vote (spec.ts:7) took 60% of the time.");
  expect(words(12, 1000, null)).toBe(
    "Actions that read votes took 75% of the time. It has many values, and each new one makes them run again.",
  );
  expect(words(18, 1000, null)).toBeNull();
});

test("a search that has stopped counts as slow sooner than a complete one", () => {
  expect(words(9.5, 5000, null)).toBeNull();
  expect(words(9.5, 5000, INTERRUPTED)).toContain("Vote");
});

test("an evaluation counts for its action and for the variable with the most values, and a cached step for neither", () => {
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  let now = 0;
  const model = modelOf((m) => {
    const [flag, count] = [m.cell("flag", true), m.cell("count", 0)];
    m.action("Slow", (s) => {
      now += 1000;
      return s.get(flag) && s.set(count, s.get(count) + 1);
    });
  });
  const engine = new Engine(model, memoryFor(model), { ...DEFAULTS, symmetry: false }, 0);
  engine.begin(1024);
  engine.refresh();
  const reports: Costliest[] = [];
  timeEvaluations(engine, (one) => reports.push(one));
  const ids = Int32Array.of(engine.parts.intern(0, true), engine.parts.intern(1, 0));
  for (const _ of [1, 2]) engine.transitions.evaluate(engine.transitions.instances[0], -1, ids);
  expect(reports).toMatchObject([
    { action: { name: "Slow", seconds: 1 }, variable: { name: "count", seconds: 1, values: 2 } },
  ]);
});
