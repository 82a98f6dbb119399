/** Parameters that a spec had once: scenarios and reports still give them. */
import { expect, test } from "vitest";
import { defineSpec, integer } from "../../src/index.ts";

const spec = defineSpec({
  name: "retries",
  parameters: { nodes: integer({ default: 3, meaning: "servers" }) },
  removed: { sending: "at-once", refusals: false },
  model: () => {},
});

test("are accepted with the value that describes the spec, as data and as text", () => {
  expect(spec.resolve({ nodes: 2, sending: "at-once", refusals: false })).toEqual({ nodes: 2 });
  expect(spec.resolve({ refusals: "false" })).toEqual({ nodes: 3 });
});

test("are refused at any other value, with a remedy", () => {
  expect(() => spec.resolve({ sending: "later" })).toThrow(
    "retries no longer has the parameter sending, and always behaves as if sending were at-once; remove sending=later",
  );
});

test("are no parameters of the spec", () => {
  expect(() =>
    defineSpec({
      name: "both",
      parameters: { nodes: integer({ default: 3, meaning: "servers" }) },
      removed: { nodes: 3 },
      model: () => {},
    }),
  ).toThrow('both lists nodes in both "parameters" and "removed"');
});
