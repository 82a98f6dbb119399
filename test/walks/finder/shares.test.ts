/** The rules by which the bug finder divides its work. */
import { expect, test } from "vitest";
import { Ledger } from "../../../src/walks/finder/ledger.ts";
import { Novelty } from "../../../src/walks/finder/novelty.ts";
import { budgetsToLeaveOut } from "../../../src/walks/finder/subsets.ts";
import { modelOf } from "../../support/engine.ts";

/** Two tracks with 10 units for each slice. While both run, 100 units last for five rounds. */
const newLedger = (): Ledger => new Ledger(new SharedArrayBuffer(8), [10, 10], 100);

test("the work of a track that has ended goes to the others", () => {
  const ledger = newLedger();
  ledger.note(0, 2, true);
  ledger.note(1, 8, false);
  expect([ledger.allows(7), ledger.allows(8)]).toEqual(["yes", "no"]);
});

test("a worker that is ahead waits only if a track that lags could change the answer", () => {
  const ledger = newLedger();
  ledger.note(1, 5, false);
  expect([ledger.allows(4), ledger.allows(5)]).toEqual(["yes", "unknown"]);
  ledger.note(0, 5, false);
  expect(ledger.allows(5)).toBe("no");
  ledger.note(0, 7, true);
  expect(ledger.allows(5)).toBe("no");
});

test.each([
  [500, true],
  [100_000, false],
])("walks through %i states are stale after 60,000 steps: %s", (stateCount, isStale) => {
  const novelty = new Novelty();
  for (let step = 0; step < 60_000; step++) novelty.note([Int32Array.of(step % stateCount, 7)]);
  expect(novelty.isStale).toBe(isStale);
});

function withBudgets(limits: Record<string, number>) {
  return modelOf((m) => {
    for (const [name, limit] of Object.entries(limits)) {
      const budget = m.budget(name, limit);
      m.action(`Spend${name}`, (s) => s.spend(budget));
    }
  });
}

test("each of a few budgets is left out once, unless it is off or the only one", () => {
  expect(budgetsToLeaveOut(withBudgets({ a: 1, b: 2, off: 0 }), 1)).toEqual([["a"], ["b"]]);
  expect(budgetsToLeaveOut(withBudgets({ a: 1, off: 0 }), 1)).toEqual([]);
});

test("each of many budgets is left out of half of the searches", () => {
  const lists = budgetsToLeaveOut(withBudgets({ a: 1, b: 1, c: 1, d: 1, e: 1, f: 1 }), 1);
  expect(lists.map(({ length }) => length)).toEqual([3, 3, 3, 3]);
  expect(lists.flat().toSorted().join("")).toBe("aabbccddeeff");
});
