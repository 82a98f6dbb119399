/** The caches in front of the properties must never hide a violation. */
import { expect, test } from "vitest";
import type { Batch } from "../../../src/engine/loop/batch.ts";
import type { Projection } from "../../../src/engine/parts/projection.ts";
import type { CheckGroup } from "../../../src/engine/properties/check-groups.ts";
import type { StateTable } from "../../../src/engine/state-table.ts";
import { type StateView, value } from "../../../src/index.ts";
import { createProjectedParts } from "../../../src/search/bfs/projected-parts.ts";
import { createRecentAnswers } from "../../../src/search/bfs/recent-answers.ts";
import { explore, modelOf } from "../../support/engine.ts";

/** Returns a cache in which a group that reads all of `words` is confirmed. */
function confirmedFor(words: Int32Array) {
  const table = { wordCount: words.length, bitsOf: () => Array.from(words, (_, word) => [word, -1]) };
  const recent = createRecentAnswers(
    { words } as Batch,
    table as unknown as StateTable,
    createProjectedParts(),
    1,
  );
  const describe = () => recent.describe(0, { slots: new Int32Array(0) } as CheckGroup, false);
  describe();
  recent.confirm(0, 0);
  return { describe, holds: () => recent.keepUnknown(1) === 0 };
}

test.each([0, 1, 2])("an answer is found for its own key alone, where word %d of the key differs", (at) => {
  const words = Int32Array.of(1, 1, 1);
  const { holds } = confirmedFor(words);
  // There are many more keys than slots, so some have the slot of the confirmed one.
  const found = [];
  for (; words[at] < 600_000; words[at]++) if (holds()) found.push(words[at]);
  expect(found).toEqual([1]);
});

test("a group does not inherit the answers of an earlier group with its number", () => {
  const { holds, describe } = confirmedFor(Int32Array.of(1));
  describe();
  expect(holds()).toBe(false);
});

test("a key that is too long is never found", () => {
  expect(confirmedFor(new Int32Array(4)).holds()).toBe(false);
});

test("projections are right beyond the table's rows and columns, and after it is cleared", () => {
  const { columnOf, project, clear } = createProjectedParts();
  for (const offset of [0, 7]) {
    for (let n = 0; n < 40; n++) {
      const of = (part: number): number => 100 * part + n + offset;
      const column = columnOf({ positions: [n], of } as unknown as Projection);
      for (const part of [0, 1, 1, 100_000]) expect(project(column, part)).toBe(of(part));
    }
    clear();
  }
});

test.each([0, 31, 32, 63, 64])("a violation is found in group %i of 66", (wrong) => {
  const model = modelOf((m) => {
    const cells = Array.from({ length: 12 }, (_, n) => m.cell(`cell${n}`, 0));
    const pairs = cells.flatMap((cell, n) => cells.slice(0, n).map((other) => [cell, other]));
    const all = { n: [...pairs.keys()] };
    const sum = (s: StateView, n: number): number => s.get(pairs[n][0]) + s.get(pairs[n][1]);
    m.action("Set", (s) => [1, 2, 3].map((to) => cells.reduce((next, cell) => next.set(cell, to), s)));
    m.invariant("State", all, (s, { n }) => sum(s, n) < 6 || n !== wrong);
    m.stepProperty("Step", all, (s, next, { n }) => sum(next, n) - sum(s, n) < 6 || n !== wrong);
  });
  expect(explore(model, { keepGoing: true }).violations).toMatchObject([
    { property: "State" },
    { property: "Step" },
  ]);
});

test("the last successor is checked, although the batch had to grow for it", () => {
  const model = modelOf((m) => {
    const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
    const hundred = [...Array(100).keys()];
    m.action("Set", { to: hundred }, (s, { to }) => hundred.map((other) => s.set(x, to).set(y, other)));
    m.invariant("Small", (s) => s.get(x) < 99 || s.get(y) < 99);
  });
  expect(explore(model).violations).toMatchObject([{ property: "Small" }]);
});

test("a field that a property first reads late becomes part of its key", () => {
  const model = modelOf((m) => {
    const pair = m.cell("pair", value({ a: 0, b: 0 }));
    m.action("Next", (s) =>
      s.update(pair, ({ a, b }) => value(a < 3 ? { a: a + 1, b } : { a: 0, b: (b + 1) % 3 })),
    );
    m.invariant("Late", (s) => s.get(pair).a < 3 || s.get(pair).b < 2);
  });
  expect(explore(model).violations).toMatchObject([{ property: "Late", trace: { length: 12 } }]);
});
