/** The loop caches under the packed words of states. Those words change their meaning with the layout. */
import { expect, test } from "vitest";
import { CONTROL } from "../../src/engine/store/memory.ts";
import { explore, memoryFor, modelOf } from "../support/engine.ts";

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

test("a word that comes again under another layout is signed anew", () => {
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
