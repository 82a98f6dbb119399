/** `arrange` gives one order of interchangeable ids. These tests cover the specs for which one order is not enough. */
import { expect, test } from "vitest";
import { searchWithNotes } from "../../support/doubts.ts";
import { bundledText } from "../../support/engine.ts";

const TWICE = "calls arrange() twice for node, but both calls give the same order";
const PICKS = "calls arrange() for node, and also picks one of these ids in another way";

async function searched(declarations: string) {
  const spec = await bundledText(`import { defineSpec } from "dscheck";
import { List } from "immutable";
export default defineSpec({ name: "arranged", model(m) {
  const nodes = m.scalarset("node", 3), x = m.cell("x", null), y = m.cell("y", null), own = m.perNode("own", nodes, null);
  m.action("Stay", (s) => s);
  ${declarations}
} });`);
  try {
    return await searchWithNotes(spec);
  } finally {
    spec.dispose();
  }
}

test.each([
  ["s.set(own, arrange(nodes).pop(), true)", 1],
  ["s.set(x, arrange(nodes)[0]).set(y, arrange(nodes)[1])", 1],
  ["((i) => s.set(x, i).set(y, List(arrange(nodes.others(i)))))(arrange(nodes)[0])", 1],
  ["s.set(x, List(arrange(nodes.toSet()).reverse())).set(y, arrange([]).length)", 1],
  ["s.set(x, nodes[0]).set(y, List(arrange(nodes.others(nodes[0]))))", 1],
  // The node in y is the first, second or third of the chain.
  ["((chain) => nodes.map((i) => s.set(x, chain).set(y, i)))(List(arrange(nodes)))", 3],
])("%s gives %d states up to symmetry", async (outcome, distinct) => {
  const { failure, notes, states } = await searched(`m.initial((s, arrange) => ${outcome});`);
  expect([failure, notes, states.distinct]).toEqual([null, [], distinct]);
});

test("arrange() of other values is refused", async () => {
  const { failure } = await searched("m.initial((s, arrange) => s.set(x, arrange([1, 2])[0]));");
  expect(failure?.message).toContain("calls arrange() with [1, 2]; pass a scalarset");
});

test.each([
  ["s.set(x, arrange(nodes)[0]).set(y, nodes.toSet().first())", PICKS],
  ["s.set(x, arrange(nodes)[0]).set(own, nodes[2], true)", PICKS],
  ["nodes.reduce((next, i) => next.set(own, i, List(arrange(nodes))), s)", TWICE],
  ["nodes.reduce((next, i) => next.set(own, i, arrange(nodes.others(i))[0]), s)", TWICE],
  ["s.set(x, arrange(nodes)[0]).set(y, arrange(nodes)[0])", TWICE],
])("%s gets a note", async (outcome, message) => {
  const { failure, notes } = await searched(`m.initial((s, arrange) => ${outcome});`);
  expect([failure, notes]).toEqual([null, [expect.stringContaining(message)]]);
});

test("two initial functions that take the same id get a note", async () => {
  const { notes } = await searched(
    "for (const cell of [x, y]) m.initial((s, arrange) => s.set(cell, arrange(nodes)[0]));",
  );
  expect(notes).toEqual([expect.stringContaining(TWICE)]);
});

test("the steps of m.startAfter are taken from every order", async () => {
  const { failure, violations } = await searched(`
    m.initial((s, arrange) => s.set(x, arrange(nodes)[0]));
    m.action("Write", { i: nodes }, (s, { i }) => s.get(y) === null && s.set(y, i));
    m.startAfter(["Write(n1)"]);
    m.invariant("LeaderWrites", (s) => s.get(y) === null || s.get(y) === s.get(x));`);
  expect([failure, violations.length]).toEqual([null, 1]);
});
