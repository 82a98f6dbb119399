/** The loop caches under the packed words of states, whose meaning changes with the layout, and leaves out idle steps. */
import { describe, expect, test } from "vitest";
import { CONTROL } from "../../../src/engine/store/memory.ts";
import type { Cell, Model, State } from "../../../src/index.ts";
import { explore, memoryFor, modelOf } from "../../support/engine.ts";

test("counts follow from arithmetic though the layout changes several times, under symmetry", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const count = m.perNode("count", nodes, 0);
    const clock = m.cell("clock", 0);
    m.action("Up", { i: nodes }, (s, { i }) => s.update(count, i, (n) => (n + 1) % 4));
    m.action("Tick", (s) => s.update(clock, (n) => (n + 1) % 1100));
  });
  const memory = memoryFor(model);
  // Three of four values, in any order, are 20 multisets.
  expect(explore(model, {}, memory)).toMatchObject({ distinct: 20 * 1100, generated: 1 + 4 * 20 * 1100 });
  expect(memory.control[CONTROL.layoutVersion]).toBeGreaterThan(1);
});

test("a group that reads more words than the cache has in its key tells all of them apart", () => {
  const model = modelOf((m) => {
    const cells = Array.from({ length: 25 }, (_, n) => m.cell(`cell${n}`, 0));
    // One of the five cells in each of five words changes.
    const changing = cells.filter((_, n) => n % 5 === 0);
    m.action("Up", (s) => changing.map((cell) => s.update(cell, (n) => (n + 1) % 3)));
    const nodes = m.orderedIds("node", 3);
    const flag = m.perNode("flag", nodes, false);
    m.action("Flip", { i: nodes }, (s, { i }) => s.update(flag, i, (is) => !is));
  });
  expect(explore(model, {})).toMatchObject({ distinct: 3 ** 5 * 8, generated: 1 + 8 * 3 ** 5 * 8 });
});

test("a word gets a new signature after the layout has changed", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const count = m.perNode("count", nodes, 0);
    m.action("Up", { i: nodes }, (s, { i }) => s.update(count, i, (n) => (n + 1) % 66));
    m.action("Back", { i: nodes }, (s, { i }) => s.set(count, i, 0));
    const isLate = m.cell("isLate", false);
    m.action("Late", (s) => nodes.some((i) => s.get(count, i) === 65) && s.set(isLate, true));
  });
  expect(explore(model, {}).distinct).toBe((2 * (66 * 67 * 68)) / 6);
});

describe("steps that change nothing", () => {
  type Counter = Cell<number>;
  type Idle = (s: State, cells: { phase: Counter; other: Counter }) => State;
  const IDLE_STEPS: Record<string, Idle> = {
    "returns the state": (s) => s,
    "assigns what it has read": (s, { phase }) => s.set(phase, s.get(phase)),
    "assigns without reading": (s, { other }) => s.set(other, 0),
  };

  /** Counts to 2, and has an idle step in each state; `more` declares other actions. */
  const modelWith = (idle: Idle, more: (m: Model, phase: Counter) => void = () => {}) =>
    modelOf((m) => {
      const phase = m.cell("phase", 0);
      const other = m.cell("other", 0);
      m.action("Next", (s) => s.get(phase) < 2 && s.set(phase, s.get(phase) + 1));
      m.action("Idle", (s) => [idle(s, { phase, other }), idle(s, { phase, other })]);
      m.action("First", (s) => s.get(phase) === 0 && s);
      more(m, phase);
    });

  const DEADLOCK = [{ kind: "deadlock", trace: { length: 3 } }];

  test.each(Object.entries(IDLE_STEPS))("one that %s is counted, and is no progress", (_, idle) => {
    const found = explore(modelWith(idle));
    expect(found).toMatchObject({ violations: DEADLOCK, distinct: 3, generated: 1 + 2 + 6 + 1 });
    expect(found.actions.Idle).toEqual({ enabled: 3, generated: 6 });
  });

  test.each(Object.entries(IDLE_STEPS))("beside one that %s, a fault is no progress either", (_, idle) => {
    const found = explore(
      modelWith(idle, (m, phase) => m.action("Reset", {}, (s) => s.set(phase, 0), { fault: true })),
    );
    expect(found).toMatchObject({ violations: DEADLOCK, distinct: 3 });
  });

  test.each(Object.entries(IDLE_STEPS))("beside one that %s, a budget excuses a stuck state", (_, idle) => {
    const found = explore(
      modelWith(idle, (m, phase) => {
        const tries = m.budget("tries", 0);
        m.action("Try", (s) => s.spend(tries).set(phase, 0));
      }),
    );
    expect(found).toMatchObject({ violations: [], distinct: 3, boundTerminal: 0, excused: 1 });
    expect(found.bounds).toMatchObject([{ name: "tries", hit: true }]);
  });

  test("a fault that changes nothing is counted, and is no progress", () => {
    const model = modelOf((m) => {
      const other = m.cell("other", 0);
      m.action("Wipe", {}, (s) => s.set(other, 0), { fault: true });
    });
    expect(explore(model)).toMatchObject({ violations: [{ kind: "deadlock" }], distinct: 1, generated: 2 });
  });

  test("an assignment that changes nothing in one state is a step in the next", () => {
    const model = modelOf((m) => {
      const phase = m.cell("phase", 0);
      m.action("Next", (s) => s.get(phase) < 2 && s.set(phase, s.get(phase) + 1));
      m.action("Reset", (s) => s.set(phase, 0));
      m.stepProperty("NeverFromTwo", (before, after) => before.get(phase) < 2 || after.get(phase) === 2);
    });
    expect(explore(model).violations).toMatchObject([{ property: "NeverFromTwo", trace: { length: 4 } }]);
  });
});

test("members that tie but cannot be swapped still give one representative", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 4);
    const next = m.perNode("next", nodes, (i) => i);
    m.action("Point", { i: nodes, j: nodes }, (s, { i, j }) => s.set(next, i, j));
  });
  // There are 19 functions on four unlabelled points, among them a ring and two pairs.
  expect(explore(model).distinct).toBe(19);
});

test("a step whose first assignment changes nothing still makes its second one", () => {
  const model = modelOf((m) => {
    const [first, second] = [m.cell("first", 0), m.cell("second", 0)];
    m.action("Assign", (s) => s.set(first, 0).set(second, 1));
  });
  expect(explore(model)).toMatchObject({ distinct: 2, generated: 3 });
});

describe("consecutive steps that make the same assignment", () => {
  const THRICE = { n: [1, 2, 3] };

  test("are all counted, in each state", () => {
    const model = modelOf((m) => {
      const [done, clock] = [m.cell("done", false), m.cell("clock", 0)];
      m.initial((s) => [0, 1, 2].map((time) => s.set(clock, time)));
      m.action("Finish", THRICE, (s) => s.set(done, true));
    });
    const found = explore(model);
    expect(found.distinct).toBe(6);
    expect(found.actions.Finish).toEqual({ enabled: 6, generated: 18 });
  });

  test("are checked for each action", () => {
    const model = modelOf((m) => {
      const done = m.cell("done", false);
      m.action("Allowed", (s) => s.set(done, true));
      m.action("Forbidden", (s) => s.set(done, true));
      m.stepProperty("Stays", (s, next) => s.get(done) === next.get(done), { except: ["Allowed"] });
    });
    expect(explore(model).violations).toMatchObject([{ property: "Stays" }]);
  });

  test("differ if they assign to other slots, or make a further change", () => {
    const model = modelOf((m) => {
      const [first, second, read] = ["first", "second", "read"].map((name) => m.cell(name, 0));
      m.action("Assign", (s) => {
        const one = s.set(first, 1);
        return [s.set(second, 1), one, one.set(second, 2), one, one.set(read, (s.get(read) + 1) % 3)];
      });
    });
    // With `first` at 0, only `second` can have changed, and only to 1.
    expect(explore(model)).toMatchObject({ distinct: 2 + 3 * 3, generated: 1 + 5 * 11 });
  });
});

test.each([1, 31, 32, 33, 65])("each of %i states in a level gets its own steps", (width) => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 1);
    const [lane, clock] = [m.perNode("lane", nodes, 0), m.cell("clock", 0)];
    m.initial((s) => [...nodes].flatMap((i) => Array.from({ length: width }, (_, n) => s.set(lane, i, n))));
    m.action("Tick", (s) => s.update(clock, (time) => (time + 1) % 5));
    m.action("Even", { i: nodes }, (s, { i }) => s.get(lane, i) % 2 === 0 && s);
  });
  const found = explore(model);
  expect(found.distinct).toBe(5 * width);
  expect(found.actions.Even.generated).toBe(5 * Math.ceil(width / 2));
});
