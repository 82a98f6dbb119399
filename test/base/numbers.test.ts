/** Numbers as people write them, and texts that are none. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { positiveNumber, wholeNumber } from "../../src/base/numbers.ts";

const SEED = { seed: 7, numRuns: 500 };

describe("whole numbers", () => {
  test.each<[string, number | null]>([
    ["12", 12],
    [" -3 ", -3],
    ["1_000_000", 1_000_000],
    ["1e6", 1_000_000],
    ["1.5e3", 1500],
    ["1.5e0", null],
    ["1.0", null],
    ["1,000", null],
    ["1.000", null],
    ["_1", null],
    ["1_", null],
    ["1__0", null],
    ["0x10", null],
    ["1e999", null],
    ["", null],
  ])("%j", (text, number) => expect(wholeNumber(text)).toBe(number));

  test("in groups of any length", async () => {
    const grouped = fc.tuple(fc.maxSafeInteger(), fc.integer({ min: 1, max: 5 }));
    await fc.assert(
      fc.property(grouped, ([number, length]) => {
        const text = String(number).replaceAll(new RegExp(`(?<=\\d)(?=(?:\\d{${length}})+$)`, "g"), "_");
        expect(wholeNumber(text)).toBe(Number(text.replaceAll("_", "")));
      }),
      SEED,
    );
  });

  test("any other text is refused, or has the value that JavaScript gives it", async () => {
    const letters = fc.string({ unit: fc.constantFrom(..."0123456789_.e+-, x"), maxLength: 8 });
    await fc.assert(
      fc.property(letters, (text) => {
        const number = wholeNumber(text);
        if (number !== null) expect(number).toBe(Number(text.replaceAll("_", "")));
      }),
      SEED,
    );
  });
});

test("numbers with a fraction are not negative", () => {
  expect(positiveNumber("0.5")).toBe(0.5);
  expect(positiveNumber("1_000.25")).toBe(1000.25);
  expect(positiveNumber("-1")).toBeNull();
  expect(positiveNumber("5m")).toBeNull();
});
