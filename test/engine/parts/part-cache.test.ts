import { expect, test } from "vitest";
import { PartCache } from "../../../src/engine/parts/part-cache.ts";

test("the latest part is found by its kind and id", () => {
  const cache = new PartCache<string>(100);
  cache.put(0, 7, "a", 1);
  cache.put(3, 7, "b", 1);
  expect([cache.get(0, 7), cache.get(3, 7), cache.get(0, 3), cache.get(9, 7)]).toEqual([
    "a",
    "b",
    undefined,
    undefined,
  ]);
});

test.each([1, 10, 60, 1000])(
  "never holds more than twice its size and one value more (values of %d)",
  (size) => {
    const cache = new PartCache<number>(100);
    for (let id = 0; id < 500; id++) {
      cache.put(0, id, id, size);
      expect(cache.get(0, id)).toBe(id);
      const held = Array.from({ length: id + 1 }, (_, n) => cache.get(0, n)).filter(
        (one) => one !== undefined,
      );
      expect((held.length - 2) * size).toBeLessThanOrEqual(200);
    }
  },
);

test("null is found like any other value", () => {
  const cache = new PartCache<null>(100);
  cache.put(0, 7, null, 1);
  expect(cache.get(0, 7)).toBeNull();
});
