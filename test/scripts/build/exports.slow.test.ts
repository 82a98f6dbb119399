/** The linker copies the exports of a chunk once, so an importer would not see a later change of one. */
import { expect, test } from "vitest";
import { bundle } from "../../../scripts/build/pack.js";
import { PackedModule } from "../../../scripts/build/packed-module.js";
import { TopLevel } from "../../../scripts/build/top-level.js";
import { ROOT } from "../../cli/binary.ts";

function changingExports([name, text]: readonly [string, string]): string[] {
  const module = new PackedModule(name, text);
  const topLevel = new TopLevel(module);
  return [...module.exports.values()].filter((local) => topLevel.assigns(local));
}

test("no chunk exports a variable that changes; export a function that returns it", async () => {
  const { modules } = await bundle(ROOT);
  expect(modules.size).toBeGreaterThan(100);
  expect([...modules].flatMap(changingExports)).toEqual([]);
});

test("such a variable is found", () => {
  const text =
    "var count = 0, step = 1; function add() { [count] = [count + step]; } export { add, count, step };";
  expect(changingExports(["chunks/counter.js", text])).toEqual(["count"]);
});
