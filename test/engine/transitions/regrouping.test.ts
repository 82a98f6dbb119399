import { afterEach, expect, test, vi } from "vitest";
import { ActionGroups } from "../../../src/engine/transitions/action-groups.ts";
import { explore, modelOf } from "../../support/engine.ts";

afterEach(() => vi.restoreAllMocks());

test("a group keeps its entries under another number, and one that reads more loses them", () => {
  const retag = vi.spyOn(ActionGroups.prototype, "retag");
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 2);
    const count = m.perNode("count", nodes, 0);
    const [a, b] = [m.cell("a", 0), m.cell("b", 0)];
    m.action("A", {}, (s) => s.get(a) < 9 && s.update(a, (n) => n + 1));
    // From 6 on it reads of both nodes, and leaves the group of A.
    m.action("B", {}, (s) => {
      const n = s.get(b);
      return (n < 6 || (n === 6 && nodes.every((i) => s.get(count, i) === 9))) && s.set(b, n + 1);
    });
    m.action("Count", { i: nodes }, (s, { i }) => s.get(count, i) < 9 && s.update(count, i, (n) => n + 1));
  });
  const { distinct, generated } = explore(model, { deadlock: false });
  expect([distinct, generated]).toEqual([7000 + 10, 1 + (6300 + 9) + (6000 + 10) + 2 * 6300]);
  const kept = retag.mock.calls.at(-1)![0].map(({ tag }) => {
    return (retag.mock.contexts.at(-1) as ActionGroups).all.find((group) => group.tag === tag)?.ordinal;
  });
  expect(kept).toEqual([0, undefined, 3]);
});

test("instances that read different parts get separate groups if their shared cache seldom hits", () => {
  const retag = vi.spyOn(ActionGroups.prototype, "retag");
  const model = modelOf((m) => {
    for (const name of ["a", "b"]) {
      const cell = m.cell(name, 0);
      m.action(name, {}, (s) => s.update(cell, (n) => (n + 1) % 200));
    }
  });
  const { distinct, generated } = explore(model, {});
  expect([distinct, generated]).toEqual([200 * 200, 1 + 2 * 200 * 200]);
  expect((retag.mock.contexts.at(-1) as ActionGroups).all.map(({ key }) => [...key])).toEqual([[0], [1]]);
});
