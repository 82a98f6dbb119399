/** What a text says of a call whose place is known: the statements are printed by esbuild, as the modules of specs are. */
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { lintText } from "./lint-text.ts";

/** Asks about the call of `mark`. */
function isMarkThrownAway(source: string): boolean {
  const { text, facts } = lintText(transformSync(source, { loader: "ts", target: "node20" }).code);
  const before = text!.slice(0, text!.indexOf("mark(")).split("\n");
  return facts!.discardedCalls.some(
    ([line, column]) => line === before.length && column === before.at(-1)!.length + 1,
  );
}

test.each([
  "s.mark();",
  "function f(s) { if (x) return; s.set(a, 1).mark(b, (n) => { return n + 1; }); }",
  "s.update(a, (n) => { return n + 1; }).mark(b, 2);",
  "if (x) s.mark(1); else s.set(2);",
  "for (const i of all) s.mark(i);",
  's.get(")").mark("it\'s (", `a ) b`);',
  "list[0].at.mark({ a: [1, 2], b: 3 });",
  "function f(s) { const next = s.mark(); return s; } function g(next) { return next; }",
  "all.forEach((i) => s.mark(i));",
  "all.forEach(i => s.set(1).mark(i));",
])("nobody gets what the call gives: %s", (source) => {
  expect(isMarkThrownAway(source)).toBe(true);
});

test.each([
  "s.mark().set(1);",
  "t = s.mark();",
  "function f(s) { return s.mark(); }",
  "function f(s) { return s.update(a, (n) => { return n; }).mark(); }",
  "const f = (s) => s.mark();",
  "const f = (s) => { const next = s.mark(); if (x) return; return next; }",
  "let next = s.mark(); const f = () => { use({ next }); };",
  "use(s.mark());",
  "use(1, { a: s.mark() });",
  "all.map((i) => s.mark(i));",
  "x && s.mark();",
  "x ? s.mark() : s;",
  "function* f(s) { yield s.mark(); }",
  "s.set(a, s.mark());",
  "s.update(a, () => s.mark());",
])("somebody may get it: %s", (source) => {
  expect(isMarkThrownAway(source)).toBe(false);
});
