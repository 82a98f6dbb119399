import { expect, test } from "vitest";
import { laterWrites } from "../../../src/changes/diff/later-writes.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";

test.each([
  ["set", 1],
  ["getOrInsert", 1],
  ["get", 0],
])("a call of %s() adds %i statements to the code of a helper", (method, count) => {
  const module = new ParsedModule(`const limits = new Map(); limits.${method}("term", 2);`, []);
  const node = module.nodes.find(({ type }) => type === "VariableDeclarator")!;
  expect(laterWrites(module, [{ name: "limits", node }], () => false)).toHaveLength(count);
});
