import fc from "fast-check";
import { expect, test } from "vitest";
import { reportingComparisons } from "../../src/check/load/comparisons.ts";
import { COMPARED } from "../../src/engine/split/identity.ts";

/** Returns the value of `result` after a module, and how many comparisons it has reported. */
function run(text: string): [unknown, number] {
  let count = 0;
  const globals = { [Symbol.for(COMPARED)]: () => count++ };
  return [new Function("globalThis", "a", "b", `${text}\nreturn result;`)(globals, {}, {}), count];
}

test.each([
  ["a === b", 1],
  ["a !== a", 1],
  ["(b, a) == (a || b)", 1],
  ["a != b === (a === b)", 2],
  ["Object.is(a, b)", 1],
  ["(() => { switch (1, a) { case b: return 1; } })()", 1],
  ["a === null", 0],
  ['"a === b"', 0],
])("%s reports %i comparisons of objects", (expression, count) => {
  expect(run(reportingComparisons(`const result = ${expression};`)!)[1]).toBe(count);
});

test("a rewritten expression has the same value and length, and the last line stays the last", () => {
  const { expression } = fc.letrec<{ expression: string }>((tie) => ({
    expression: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom("a", "b", "null", "1", "true", "!a", "undefined"),
      tie("expression").map((one) => `(${one})`),
      fc
        .tuple(
          tie("expression"),
          fc.constantFrom("===", "!==", "==", "!=", "&&", "||", "+"),
          tie("expression"),
        )
        .map((words) => words.join(" ")),
    ),
  }));
  const holds = fc.property(expression, (one) => {
    const text = `const result = ${one};\nvoid 0;\n// last`;
    const made = reportingComparisons(text)!;
    expect([run(made)[0], made.indexOf("\n"), made.split("\n").at(-1)]).toEqual([
      run(text)[0],
      text.indexOf("\n"),
      "// last",
    ]);
  });
  fc.assert(holds, { seed: 1, numRuns: 300 });
});
