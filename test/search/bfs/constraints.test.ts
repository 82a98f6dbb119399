/** Constraints give exact results, although the search skips unaffected constraints and repeated successors. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../../src/index.ts";
import { bundledText, explore, modelOf } from "../../support/engine.ts";

/** Searches without the cross-check, which would find in a small model what the search has missed. */
function searched(declare: (m: Model) => void, symmetry = true) {
  return explore(modelOf(declare), { deadlock: false, crossCheck: false, symmetry });
}

/** Ten states at depth 1, and ten successors of each. `isInside` is asked only at depth 2. */
function late(m: Model, isInside: (y: number) => boolean): void {
  const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
  const digits = Array.from({ length: 10 }, (_, digit) => digit);
  m.action("Step", { digit: digits }, (s, { digit }) =>
    s.get(x) < 2 ? s.set(x, s.get(x) + 1).set(y, digit) : undefined,
  );
  m.constraint("Late", (s) => s.get(x) < 2 || isInside(s.get(y)));
}

describe("a constraint that reads a variable late", () => {
  test("excludes by that variable", () => {
    expect(searched((m) => late(m, (y) => y % 2 === 0)).distinct).toBe(1 + 10 + 5);
  });

  test("does so among more constraints than a mask has bits", () => {
    const { distinct } = searched((m) => {
      late(m, (y) => y % 2 === 0);
      const idle = m.cell("idle", 0);
      for (let n = 0; n < 70; n++) m.constraint(`Idle${n}`, (s) => s.get(idle) <= n);
    });
    expect(distinct).toBe(1 + 10 + 5);
  });

  test("is reported if it throws", () => {
    const isInside = (y: number): boolean => {
      if (y === 7) throw new Error("seven");
      return true;
    };
    const { violations } = searched((m) => late(m, isInside));
    expect(violations.map(({ kind, trace }) => [kind, trace.length - 1])).toEqual([["property-error", 2]]);
  });

  // Three counters from 0 to 3. Once the gate is shut, they add up to at most 3: 20 vectors, or 7 multisets.
  test.each([
    [false, 4 ** 3 + 20],
    [true, 20 + 7],
  ])("reads every node (symmetry: %s)", (symmetry, states) => {
    const { distinct } = searched((m) => {
      const nodes = m.scalarset("node", 3);
      const [count, isShut] = [m.perNode("count", nodes, 0), m.cell("isShut", false)];
      m.action("Up", { i: nodes }, (s, { i }) =>
        s.get(count, i) < 3 ? s.set(count, i, s.get(count, i) + 1) : undefined,
      );
      m.action("Shut", {}, (s) => s.set(isShut, true));
      m.constraint("Small", (s) => !s.get(isShut) || nodes.reduce((sum, i) => sum + s.get(count, i), 0) <= 3);
    }, symmetry);
    expect(distinct).toBe(states);
  });
});

describe.each([true, false])("an excluded state that many steps reach (symmetry: %s)", (symmetry) => {
  /** Each of three nodes counts up, in any order. The states whose counters add up to 4 are excluded. */
  function counting(m: Model) {
    const nodes = m.scalarset("node", 3);
    const count = m.perNode("count", nodes, 0);
    m.action("Up", { i: nodes }, (s, { i }) => s.set(count, i, s.get(count, i) + 1));
    m.constraint("Few", (s) => nodes.reduce((sum, i) => sum + s.get(count, i), 0) < 4);
    return { nodes, count };
  }

  test("is never stored, and counts as generated each time", () => {
    const inside = symmetry ? 7 : 20;
    expect(searched(counting, symmetry)).toMatchObject({ distinct: inside, generated: 1 + 3 * inside });
  });

  test("has its invariants checked", () => {
    const { violations } = searched((m) => {
      const { nodes, count } = counting(m);
      m.invariant("OneTwo", (s) => nodes.count((i) => s.get(count, i) === 2) < 2);
    }, symmetry);
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["OneTwo", 4]]);
  });

  // The counters (2, 1, 1) follow (1, 1, 1) and (2, 1, 0). Only the step from one of them is wrong.
  test.each([0, 1])("has each step to it checked, here from a counter of %i", (from) => {
    const { violations } = searched((m) => {
      const { nodes, count } = counting(m);
      m.stepProperty("Never", { i: nodes }, (before, after, { i }) => {
        const isTarget =
          nodes.every((j) => after.get(count, j) > 0) && nodes.some((j) => after.get(count, j) === 2);
        return !(isTarget && before.get(count, i) === from && after.get(count, i) === from + 1);
      });
    }, symmetry);
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Never", 4]]);
  });
});

test("constraints that read ever more variables give the counted states, with one worker and with two", async () => {
  // Constraint k reads the counter after its own only if its own is at least 5.
  const spec = await bundledText(`import { defineSpec } from "dscheck";
export default defineSpec({ name: "ring", parameters: {}, model(m) {
  const cells = [0, 1, 2, 3, 4].map((k) => m.cell("c" + k, 0));
  cells.forEach((cell, k) => {
    m.action("Up" + k, {}, (s) => s.set(cell, s.get(cell) + 1));
    m.constraint("Low" + k, (s) => s.get(cell) < 5 || s.get(cell) + s.get(cells[(k + 1) % 5]) < 9);
  });
} });`);
  let inside = 0;
  for (let vector = 0; vector < 9 ** 5; vector++) {
    const at = (k: number): number => Math.floor(vector / 9 ** (k % 5)) % 9;
    if ([0, 1, 2, 3, 4].every((k) => at(k) < 5 || at(k) + at(k + 1) < 9)) inside++;
  }
  for (const workers of [1, 2]) {
    const { states } = await spec.search({ workers, deadlock: false, crossCheck: false });
    expect(states).toMatchObject({ distinct: inside, generated: 1 + 5 * inside });
  }
  spec.dispose();
});
