/** What the sources of a spec say may be lacking. */

import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { optionalInTypes } from "../../../src/check/load/optional-types.ts";
import { lintText } from "../../sanitizer/lint/lint-text.ts";

test.each([
  ["interface Options { readonly slow?: boolean }", ["slow"]],
  ["const slow = p.slow ?? false;", ["slow"]],
  ["const { nodes, slow = false } = p;", ["slow"]],
  ["const { slow: isSlow = false, nodes } = p;", ["slow"]],
  ["const move = (s, { i, j = i }) => s;", ["j"]],
  ["const slow = p.slow;", []],
  ["const f = () => { let all = 1, slow = 2; return p.slow === all; };", []],
  ["const term = log.last()?.term ?? 0;", []],
  ["const same = ({ slow }) => slow === true;", []],
  ["const is = cond ? slow : fast;", []],
  ["// Is there a max?: not yet.", []],
  ["/* p.max ?? 0, { max = 1 } */", []],
  ['const help = "max?: p.max ?? 0";', []],
  ["@sealed class A { #n = 1; half() { return this.#n! / 2; } } type B = { slow?: 1 };", ["slow"]],
  ["function f(max?: number) {}", []],
  ["const half = all.get(0)! / 2; type A = { slow?: 1 }; const third = n / 3;", ["slow"]],
  ["const isOdd = !/{max?: /.test(text); type A = { 'slow'?: 1; default?: 2 };", ["slow", "default"]],
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this text is source code.
  ["const text = `${{ a: 1 }.a} max?:`; class A { run(max?: 1, o?: { slow?: 1 }) {} }", ["slow"]],
])("%s", (source, names) => {
  const { facts } = lintText(transformSync(source, { loader: "ts", target: "node26" }).code);
  expect([...optionalInTypes([source]).optionalNames, ...facts!.optionalNames]).toEqual(names);
});

test("an optional field is no optional parameter", () => {
  const source = "type Reply = { index?: number }; function f(max?: number, o?: { slow?: 1 }) {}";
  expect(optionalInTypes([source]).optionalParameters).toEqual(["max", "o"]);
});
