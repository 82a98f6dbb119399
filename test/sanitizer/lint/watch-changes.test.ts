/** Watching changes must keep the meaning of the code. */
import { expect, test } from "vitest";
import { RUNTIME } from "../../../src/sanitizer/lint/hooks.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";
import { applyRules } from "../../../src/sanitizer/lint/rule.ts";
import { watchChanges } from "../../../src/sanitizer/lint/watch-changes.ts";
import { bundledText } from "../../support/engine.ts";

const BEFORE = `let reads = 0;
const none = null, key = "list", all = [{ a: 1, self() { return this.a; } }], [first] = all;
const box = { list: [], get counted() { reads++; return this.list; } };`;

function resultOf(code: string): unknown {
  const text = `\n// spec.ts\n${BEFORE}\nfunction run() { ${code} }`;
  const module = new ParsedModule(text, [{ name: "spec.ts", path: "/spec.ts", isOwn: true }]);
  applyRules(module, [watchChanges]);
  const edited = module.edits.apply().text.replaceAll("import.meta.url", "null");
  expect(edited).toContain("(__changed(");
  try {
    return new Function(RUNTIME, `${edited}\nreturn run();`)({ afterJob() {} });
  } catch (error) {
    return (error as Error).message;
  }
}

test.each([
  ["box.counted.push(1); return [reads, box.list];", [1, [1]]],
  ["box.counted[0] = 1; box.counted[0]++; return [reads, box.list];", [2, [2]]],
  ["box.counted[0] ??= 1; box.counted[0] ??= 2; return [reads, box.list];", [2, [1]]],
  ["Object.assign(box.counted, [1]); return [reads, box.list];", [1, [1]]],
  ["box?.counted.push(1); box?.counted['push'](2); return [reads, box.list];", [2, [1, 2]]],
  ["return none?.list.pop().a;", undefined],
  ["box?.lacking.push(1);", "Cannot read properties of undefined (reading 'push')"],
  ["box[\n// the name\nkey].push(1); return box.list;", [1]],
  ["delete all.pop()?.a; return Object.keys(first);", ["self"]],
  ["delete all?.[0].a; return Object.keys(first);", ["self"]],
  ["return (all.pop()?.self)();", 1],
])("watched code has the result and the side effects of the original: %s", (code, expected) => {
  expect(resultOf(code)).toEqual(expected);
});

test("an error message does not quote the added calls", async () => {
  const spec = await bundledText(`import { defineSpec } from "dscheck";
export default defineSpec({ name: "test", parameters: {}, model(m) {
  const x = m.cell("x", 0);
  m.action("Up", (s) => s.set(x, new Date(0).lacking()));
} });`);
  try {
    const result = await spec.search({ audit: false, crossCheck: false });
    expect(JSON.stringify(result.violations)).toContain("(intermediate value).lacking is not a function");
  } finally {
    spec.dispose();
  }
});
