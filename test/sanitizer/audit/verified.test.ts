/** The audit skips an evaluation only if the same function was verified with the same input and the same result. */
import { expect, test } from "vitest";
import { Verified } from "../../../src/sanitizer/audit/verified.ts";
import { bundledText } from "../../support/engine.ts";

test("the cache answers only for the function and input that it holds", () => {
  // The cache has one slot, so each entry replaces the last.
  const verified = new Verified(new Int32Array(2));
  const [input, other] = [2 ** 52 + 5, 2 ** 40 + 5];
  expect(verified.agrees(0, 0, () => "")).toBeNull();
  verified.add(3, input, "true");
  expect(verified.agrees(3, input, () => "true")).toBe(true);
  expect(verified.agrees(3, input, () => "false")).toBe(false);
  expect(verified.agrees(4, input, () => "true")).toBeNull();
  expect(verified.agrees(3, other, () => "true")).toBeNull();
  verified.add(3, other, "true");
  expect(verified.agrees(3, input, () => "true")).toBeNull();
});

test("functions with the same input do not evict each other", () => {
  const verified = new Verified(new Int32Array(2 ** 16));
  const functions = [0, 1, 2, 3, 4, 5];
  for (const of of functions) verified.add(of, 2 ** 40, "true");
  expect(functions.filter((of) => verified.agrees(of, 2 ** 40, () => "true"))).toEqual(functions);
});

test("a slot in which the writes of two workers have mixed confirms neither", () => {
  const [mixed, other] = [new Int32Array(2), new Int32Array(2)];
  new Verified(mixed).add(0, 2 ** 30, "true");
  new Verified(other).add(0, 2 ** 31, "true");
  mixed[1] = other[1]!;
  const answers = [2 ** 30, 2 ** 31].map((input) => new Verified(mixed).agrees(0, input, () => "true"));
  expect(answers).toEqual([false, null]);
});

test("an asymmetry is refused, although a symmetric function has read the same values", async () => {
  const spec = await bundledText(`import { defineSpec } from "dscheck";
export default defineSpec({ name: "twins", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 3);
  const leader = m.cell("leader", null);
  m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leader) === null ? s.set(leader, i) : undefined));
  m.invariant("Fair", (s) => s.get(leader) === null || [...nodes].includes(s.get(leader)));
  m.invariant("Unfair", (s) => s.get(leader) === null || s.get(leader) !== [...nodes][1]);
} });`);
  for (const workers of [1, 2]) {
    const { failure } = await spec.search({ workers, deadlock: false, crossCheck: false });
    expect(failure?.message).toMatch(/Unfair is not symmetric/);
  }
  spec.dispose();
});
