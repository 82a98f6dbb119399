/** The advice that follows the refusal of a plain object or array. */
import { afterAll, expect, test } from "vitest";
import { rewrittenLine } from "../../../src/check/load/rewritten-line.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** `^` marks the name of the call that stored the value. */
function advice(marked: string): string {
  const before = marked.slice(0, marked.indexOf("^")).split("\n");
  const file = scratch.write("spec.ts", marked.replace("^", ""));
  return rewrittenLine({ file, line: before.length, column: before.at(-1)!.length + 1 });
}

test.each([
  ['m.^cell("x", { a: [1] }); // a comment', 'm.cell("x", value({ a: List([1]) }));'],
  [
    'm.^perPair("x", [a, b], [], { persistent: ["log"] });',
    'm.perPair("x", [a, b], List([]), { persistent: ["log"] });',
  ],
  ["s.^send(net, [{ to, log: [{ t: 1 }] }]);", "s.send(net, [{ to, log: List([value({ t: 1 })]) }]);"],
  [
    "s.^send(net, ids.map((to) => ({ to, log: [] })));",
    "s.send(net, ids.map((to) => ({ to, log: List([]) })));",
  ],
  ["s.^set(x, Map([[1, { a: 1 }]]));", "s.set(x, Map([[1, value({ a: 1 })]]));"],
  ['s.^update(x, (it) => it.setIn(["a", 0], []));', 's.update(x, (it) => it.setIn(["a", 0], List([])));'],
  ["s.^set(x, [1].includes(n) ? { n } : null);", "s.set(x, [1].includes(n) ? value({ n }) : null);"],
  ["s.^set(x, [1].includes(n) && { n });", "s.set(x, [1].includes(n) && value({ n }));"],
  ['const R = Record({ log: [] }, "R");\nm.^cell("x", R());', 'const R = Record({ log: List([]) }, "R");'],
  ["const entry = {\n  term: 1,\n};\ns.^set(x, log.push(entry));", "const entry = value({ term: 1, });"],
])("%j is rewritten", (marked, rewritten) => {
  expect(advice(marked)).toBe(`. Write line 1 as \`${rewritten}\``);
});

test("there is no advice if the literal is not in the file", () => {
  expect(advice("s.^set(x, JSON.parse(text));")).toBe("");
});

test("there is no advice if a type assertion would have to change too", () => {
  expect(advice("s.^set(x, { all: [] as Node[] });")).toBe("");
});
