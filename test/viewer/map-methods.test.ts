/** The methods that the pages add to Map behave like those of Node.js. */
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";

const textOf = (name: string): string =>
  readFileSync(new URL(`../../src/viewer/app/${name}`, import.meta.url), "utf8");

function uses(): string {
  const map = new Map<string, unknown>([["empty", undefined]]);
  const weak = new WeakMap<object, number>();
  const results = [
    map.getOrInsert("a", 1),
    map.getOrInsert("a", 2),
    map.getOrInsertComputed("b", (key) => `${key} ${map.getOrInsert("b", "inner")}`),
    map.getOrInsertComputed("empty", () => 3),
    weak.getOrInsertComputed(map, () => 4),
    weak.getOrInsert(map, 5),
  ];
  return JSON.stringify([results, [...map], [...Map.groupBy(new Set("abc"), (_, at) => at % 2)]]);
}

test("a browser without the methods gets the results of Node.js", () => {
  const { code } = transformSync(textOf("map-methods.ts"), { loader: "ts", format: "iife" });
  const removal = `delete Map.groupBy;
    for (const { prototype } of [Map, WeakMap]) { delete prototype.getOrInsert; delete prototype.getOrInsertComputed; }`;
  expect(runInNewContext(`${removal}${code}(${uses})()`)).toBe(uses());
});

test.each(["viewer.tsx", "explore.tsx"])("%s adds them before it loads other code", (name) => {
  expect(/^import .*/m.exec(textOf(name))?.[0]).toBe('import "./map-methods.ts";');
});
