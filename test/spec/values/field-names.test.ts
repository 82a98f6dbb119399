import { expect, test } from "vitest";
import { fieldNamesOf } from "../../../src/spec/values/field-names.ts";

test("field names are sorted, also if one object's names are a prefix of another's", () => {
  const objects = [{ b: 0, a: 0 }, { b: 0 }, {}, { b: 0, a: 0, 10: 0, 9: 0 }, { "b,a": 0 }, { b: 1, a: 1 }];
  expect(objects.map(fieldNamesOf)).toEqual([
    ["a", "b"],
    ["b"],
    [],
    ["10", "9", "a", "b"],
    ["b,a"],
    ["a", "b"],
  ]);
});

test("the cache of lists has a limit", () => {
  const first = fieldNamesOf({ y: 0, x: 0 });
  expect(fieldNamesOf({ y: 1, x: 1 })).toBe(first);
  for (let n = 0; n < 11_000; n++) fieldNamesOf({ [`field${n}`]: 0 });
  expect(fieldNamesOf({ y: 0, x: 0 })).not.toBe(first);
  expect(fieldNamesOf({ y: 0, x: 0 })).toEqual(["x", "y"]);
});
