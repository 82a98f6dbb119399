/** The search in worker threads, as users run it: the same results with any number of workers. */

import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { SearchResult } from "../../src/search/result.ts";
import cases from "../fixtures/engine-cases.ts";
import type { TestOptions } from "../support/engine.ts";
import { type BundledSpec, bundled, bundledText, explore } from "../support/engine.ts";
import { smallOrLarge } from "../support/full.ts";

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundled("engine-cases");
});
afterAll(() => spec.dispose());

/** What is the same in every run: everything but time, memory and workers. */
function lasting({ seconds: _, memory: __, workers: ___, ...rest }: SearchResult): unknown {
  return rest;
}

/** Searches with 1, 2 and 4 workers, demands that they agree, and gives the result. */
async function searched(
  name: string,
  size = 3,
  options: TestOptions = {},
  workers: readonly number[] = [1, 2, 4],
): Promise<SearchResult> {
  const results: SearchResult[] = [];
  for (const count of workers)
    results.push(await spec.search({ ...options, workers: count }, { case: name, size }));
  for (const result of results.slice(1)) expect(lasting(result)).toEqual(lasting(results[0]!));
  return results[0]!;
}

describe("every number of workers", { tags: "costly" }, () => {
  test("finds the same when an action turns out to read more than it did", async () => {
    const result = await searched("late-read", 3, { deadlock: false }, [1, 2, 4, 4, 4, 4]);
    expect(result.levels).toEqual([350, 350, 350]);
    expect(result.states.generated).toBe(350 + 350 + 350 + 350);
  });

  test.each([70, 300, smallOrLarge(1100, 5000)])(
    "counts right when a variable comes to have %d values",
    async (size) => {
      const { states, levels } = await searched("growth", size, { deadlock: false });
      expect(states).toMatchObject({
        distinct: 4 * size,
        generated: 1 + 4 * (size - 1) + 3 * size,
        queued: 0,
        depth: size + 2,
      });
      expect(levels.slice(0, 6)).toEqual([1, 2, 3, 4, 4, 4]);
    },
  );

  test("counts right when nothing can be remembered", async () => {
    const size = smallOrLarge(18, 30);
    const { states, violations } = await searched(
      "one-cell",
      size,
      { deadlock: false, keepGoing: true },
      [1, 2],
    );
    expect(states).toMatchObject({
      distinct: size ** 3,
      generated: 1 + 3 * (size - 1) * size ** 2,
      depth: 3 * size - 3,
    });
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([
      ["Corner", 3 * size - 3],
    ]);
  });

  test("finds the same orbits and prints the same trace with full mailboxes", async () => {
    const options = { symmetry: true, keepGoing: true, deadlock: false };
    const result = await searched("mailboxes", 3, options, [1, 2, 4, 4]);
    const model = cases.instantiate({ case: "mailboxes", size: 3 });
    expect(result.levels).toEqual(explore(model, options).levels);
    expect(result.violations.map(({ property }) => property)).toEqual(["NotAll"]);
  });

  test("prints, of all shortest traces, the same one with the fewest faults", async () => {
    const symmetric = await searched("many-paths", 2, { keepGoing: true, deadlock: false });
    const plain = await searched("many-paths", 2, { keepGoing: true, deadlock: false, symmetry: false });
    expect(symmetric.violations).toEqual(plain.violations);
    const told = symmetric.violations.map(({ property, trace }) => [
      property,
      trace
        .map(({ action }) => action)
        .slice(1)
        .join(" "),
    ]);
    expect(told).toEqual([
      ["NoFall", "Jump(n1)"],
      ["NotAllUp", "Jump(n1) Jump(n2) Jump(n3)"],
      ["NoneCrashed", "Up(n1) Up(n2) Up(n3) Crash(n3)"],
    ]);
  });
});

test.each<[string, number, TestOptions]>([
  ["one-cell", 16, { deadlock: false }],
  ["growth", 300, { deadlock: false }],
  ["many-paths", 3, { keepGoing: true }],
])(
  "workers that join in the middle of %s change nothing",
  { tags: "costly" },
  async (name, size, options) => {
    const parameters = { case: name, size };
    const [alone, ...joined] = await Promise.all([
      spec.search({ ...options, workers: 1 }, parameters),
      ...smallOrLarge([2, 4], [2, 4, 4]).map((workers) =>
        spec.search({ ...options, workers, others: "ready" }, parameters),
      ),
    ]);
    expect(alone!.failure).toBeNull();
    for (const result of joined) expect(lasting(result)).toEqual(lasting(alone!));
  },
);

describe("a spec that breaks a rule", () => {
  test.each([
    ["math-random", "action Guess: calls Math.random()"],
    ["module-counter", "action Count gave different successors for the same state"],
    ["clock", "action Look: calls performance.now()"],
    ["set-order", "action First gave different successors for the same state"],
    ["map-order", "action First gave different successors for the same state"],
    ["remembered-value", "action Again gave different successors for the same state"],
    ["asymmetric", "action Reset is not symmetric"],
    ["asymmetric-outcome", "action Lead is not symmetric"],
  ])("%s fails the run and is named", async (name, message) => {
    for (const workers of [1, 2]) {
      const { verdict, failure } = await spec.search({ workers }, { case: name, size: 3 });
      expect(verdict).toBe("failed");
      expect(failure).toMatchObject({ kind: "rule", message: expect.stringContaining(message) });
    }
  });

  test.each([0, 1])(
    "an invariant that is not symmetric is named, whichever state represents the orbit (%d)",
    async (size) => {
      const { verdict, failure } = await spec.search(
        { deadlock: false },
        { case: "asymmetric-invariant", size },
      );
      expect(verdict).toBe("failed");
      expect(failure).toMatchObject({
        kind: "rule",
        message: expect.stringMatching(/not symmetric.*OneStays|OneStays.*not symmetric/),
      });
    },
  );

  test("an asymmetric spec is accepted without symmetry", async () => {
    const { failure, verdict } = await spec.search(
      { symmetry: false, deadlock: false },
      { case: "asymmetric", size: 3 },
    );
    expect({ failure, verdict }).toEqual({ failure: null, verdict: "holds" });
  });

  test("nothing is audited when the audit is off", async () => {
    const { failure } = await spec.search({ audit: false, deadlock: false }, { case: "asymmetric", size: 3 });
    expect(failure).toBeNull();
  });
});

test("a violation whose trace may be too deep for the main thread to decode is never lost", async () => {
  const deep = await bundledText(`
    import { defineSpec } from "dscheck";
    import { Map, Range } from "immutable";
    export default defineSpec({ name: "deep", parameters: {}, model(m) {
      const box = m.cell("box", null);
      m.action("Fill", (s) => s.get(box) === null && s.set(box, Range(0, 990).reduce((inner) => Map([[1, inner]]), 1)));
      m.invariant("Empty", (s) => s.get(box) === null);
      const steps = m.budget("steps", 1);
      m.invariant("Unspent", (s) => s.left(steps) > 0);
      m.action("Step", (s) => s.spend(steps));
    } });`);
  const { verdict, failure, violations } = await deep
    .search({ keepGoing: true })
    .finally(() => deep.dispose());
  // The depth that fits on the stack depends on the version of Node.js.
  if (verdict === "violated")
    expect(violations.map(({ property }) => property).sort()).toEqual(["Empty", "Unspent", "deadlock"]);
  else
    expect(failure).toMatchObject({ kind: "system", message: expect.stringContaining("nested too deeply") });
});

describe("a thread that ends by itself", () => {
  test.each([
    // process.exit() itself is refused; what a native module may do is not.
    ["an exit with 0", "process.reallyExit(0)", "a worker thread exited unexpectedly with code 0"],
    ["an exit with 3", "process.reallyExit(3)", "a worker thread exited unexpectedly with code 3"],
  ])("by %s fails the search", async (_, act, message) => {
    const ends = await bundledText(`
      import { defineSpec } from "dscheck";
      export default defineSpec({ name: "ends", parameters: {}, model(m) {
        const cell = m.cell("cell", 0);
        m.action("Up", {}, (s) => {
          if (s.get(cell) === 2) ${act};
          return s.get(cell) < 3 ? s.set(cell, s.get(cell) + 1) : undefined;
        });
      } });`);
    try {
      for (const workers of [1, 2, 4]) {
        const { verdict, failure } = await ends.search({ workers, deadlock: false });
        expect({ verdict, failure }).toEqual({
          verdict: "failed",
          failure: { kind: "system", message, action: null, location: null },
        });
      }
    } finally {
      ends.dispose();
    }
  });
});

test("an unhandled rejection is thrown, because it says nothing about the model", async () => {
  const rejects = await bundledText(`
    import { defineSpec } from "dscheck";
    export default defineSpec({ name: "rejects", parameters: {}, model(m) {
      const cell = m.cell("cell", 0);
      m.action("Up", {}, (s) => {
        if (s.get(cell) === 2) void Promise.reject(new Error("oh"));
        return s.get(cell) < 3 ? s.set(cell, s.get(cell) + 1) : undefined;
      });
    } });`);
  try {
    for (const workers of [1, 2])
      await expect(rejects.search({ workers, deadlock: false })).rejects.toThrow("oh");
  } finally {
    rejects.dispose();
  }
});

describe("limits", () => {
  test("a search that stops at a depth says what it has seen, the same for every number of workers", {
    tags: "costly",
  }, async () => {
    const result = await searched("growth", 70, { depthMax: 5 });
    expect(result.verdict).toBe("stopped");
    expect(result.stopped?.by).toBe("depth");
    expect(result.levels).toEqual([1, 2, 3, 4, 4, 4]);
    expect(result.states).toMatchObject({ distinct: 18, queued: 4, depth: 5 });
  });

  test("a violation is a verdict although the search would have stopped at that depth", {
    tags: "costly",
  }, async () => {
    const result = await searched("many-paths", 2, { depthMax: 1 });
    expect(result.verdict).toBe("violated");
    expect(result.violations.map(({ property }) => property)).toEqual(["NoFall"]);
  });

  test("a search that stops at a number of states gives no verdict", async () => {
    const { verdict, stopped } = await spec.search(
      { workers: 2, statesMax: 100 },
      { case: "growth", size: 5000 },
    );
    expect([verdict, stopped?.by]).toEqual(["stopped", "states"]);
  });

  test("an aborted search ends, without a verdict", async () => {
    const abort = new AbortController();
    abort.abort();
    const { verdict, stopped } = await spec.search(
      { workers: 2 },
      { case: "one-cell", size: 60 },
      { signal: abort.signal },
    );
    expect([verdict, stopped?.by]).toEqual(["stopped", "interrupt"]);
  });
});
