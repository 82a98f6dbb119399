import { expect, test } from "vitest";
import { BreadthFirstQueue } from "../../src/base/breadth-first.ts";

test("each state is visited once, at its distance from an initial state, and keeps its index", () => {
  const successors: Record<string, string> = { a: "bc", b: "acd", c: "d", d: "d" };
  const states = new BreadthFirstQueue<string>();
  states.add("a", "a");
  const visited: unknown[] = [];
  for (const { state, index, depth } of states) {
    const targets = [...successors[state]].map((next) => states.add(next, next));
    visited.push({ state, index, depth, targets });
  }
  expect(visited).toEqual([
    { state: "a", index: 0, depth: 0, targets: [1, 2] },
    { state: "b", index: 1, depth: 1, targets: [0, 2, 3] },
    { state: "c", index: 2, depth: 1, targets: [3] },
    { state: "d", index: 3, depth: 2, targets: [3] },
  ]);
  expect([states.size, states.has("a"), states.has("e")]).toEqual([4, true, false]);
});
