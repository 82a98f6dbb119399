/** `--set name=` gives a parameter the empty value. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = scratch.write(
  "prefix.ts",
  `import { defineSpec, integer, text } from "dscheck";
export default defineSpec({
  name: "prefix",
  parameters: { prefix: text({ default: "a", meaning: "prefix" }), size: integer({ default: 1, meaning: "size" }) },
  model(m, p) {
    const key = m.cell("key", p.prefix);
    m.action("Stay", (s) => s);
    m.invariant("NotEmpty", (s) => s.get(key) !== "");
  },
});
`,
);

test.each([
  ["prefix=", 12],
  ["size=", 151],
])("--set %s exits with %d", (pair, code) => {
  expect(dscheck([SPEC, "--set", pair]).code).toBe(code);
});
