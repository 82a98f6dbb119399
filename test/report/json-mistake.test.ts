import * as fc from "fast-check";
import { expect, test } from "vitest";
import { jsonMistake } from "../../src/report/json-mistake.ts";

test.each([
  [
    '{"name": "a long name before the cause", "number": NaN, "more": "a long text after it"}',
    'unexpected NaN at column 52: ...e the cause", "number": NaN, "more": "a long tex...',
  ],
  ["[-Infinity]", "unexpected -Infinity at column 2: [-Infinity]"],
  ["{'a': 1}", "unexpected ' at column 2: {'a': 1}"],
  ['{\r\n  "a": None\r\n}', 'unexpected None at line 2, column 8: "a": None'],
  ['["a\tb"]', 'unexpected \\t at column 4: ["a\\tb"]'],
  ['["C:\\work"]', 'unexpected \\ at column 5: ["C:\\work"]'],
  ['{"a": [1', 'unexpected end at column 9: {"a": [1'],
  ["[-12.]", "unexpected . at column 5: [-12.]"],
  ['[1", 2]', 'unexpected " at column 3: [1", 2]'],
  ["{}{}", "unexpected { at column 3: {}{}"],
  ["", "unexpected end at column 1"],
])("%j has its mistake named with the text around it", (text, mistake) => {
  expect(jsonMistake(text)).toBe(mistake);
});

test("it finds a mistake exactly where JSON.parse refuses a text", async () => {
  const piece = fc.constantFrom(...'{}[]",:\\ \n0-.eu', "", "true");
  await fc.assert(
    fc.property(fc.json({ maxDepth: 2 }), fc.nat(), fc.nat(2), piece, (json, n, removed, added) => {
      const at = n % json.length;
      const text = json.slice(0, at) + added + json.slice(at + removed);
      const mistake = jsonMistake(text);
      if (mistake === null) return void JSON.parse(text);
      expect(() => JSON.parse(text)).toThrow(SyntaxError);
      expect(mistake).toMatch(/^unexpected .+ column \d/);
    }),
    { seed: 1, numRuns: 3000 },
  );
});

test("it reads deep nesting and long strings", () => {
  expect(jsonMistake(`${"[".repeat(1e5)}"${"a\\n".repeat(1e5)}"${"]".repeat(1e5)}`)).toBeNull();
  expect(jsonMistake("[".repeat(1e5))).toMatch(/end of JSON/);
});
