/** Which changes are tried on a text, and that a text with all of them in it does what each of them does. */
import { transformSync } from "esbuild";
import { describe, expect, test } from "vitest";
import { changedLines } from "../../../src/changes/mutate/edit.ts";
import { type Mutant, mutantsIn } from "../../../src/changes/mutate/mutants.ts";
import { SWITCH, switchedSource } from "../../../src/changes/mutate/switched-source.ts";

/** What a statement of a function becomes, with each change. */
function changesOf(statement: string): string[] {
  const source = `function f() {${statement}}`;
  return mutantsIn(source).map((mutant) =>
    edited(source, mutant.shown ?? mutant).slice("function f() {".length, -1),
  );
}

function edited(source: string, { start, end, text }: Pick<Mutant, "start" | "end" | "text">): string {
  return source.slice(0, start) + text + source.slice(end);
}

describe("the choice of mutants", () => {
  test.each<[string, string, string[]]>([
    ["a guard is left out", "if (x(y)) return;", [""]],
    [
      "a condition with two ways",
      "if (x(y)) a(); else b();",
      ["true", "false"].map((c) => `if (${c}) a(); else b();`),
    ],
    ["one of two values", "z = x ? a : b;", ["z = a;", "z = b;"]],
    ["a bound", "if (a < b) return;", ["", "if (a <= b) return;"]],
    [
      "each of several conditions",
      "if (a || !b || (c && d)) return;",
      [
        "",
        "if (!b || (c && d)) return;",
        "if (a || (c && d)) return;",
        "if (a || !b) return;",
        "if (a || !b || (d)) return;",
        "if (a || !b || (c)) return;",
      ],
    ],
    [
      "not the state that a condition leads to",
      "z = isFree && s.set(x, y);",
      ["z = s.set(x, y);", "z = isFree && s;"],
    ],
    ["an answer", "z = a === b;", ["z = true;", "z = false;"]],
    ["one more or less", "z = a + 1;", ["z = a;"]],
    ["a sum", "z = a - b.c;", ["z = a + b.c;"]],
    ["the largest of a list", "z = Math.max(a, ...b);", ["z = a;", "z = Math.max(...b);"]],
    ["not a call of the parent class", "z = { f() { return super.add(a); } };", []],
    ["the larger of two", "z = Math.max(a, b);", ["z = a;", "z = b;"]],
    ["constants", "f(true, 0, 'text');", ["f(false, 0, 'text');", "f(true, 1, 'text');"]],
    [
      "fields of an update",
      "z = me.merge({ a, b: c, ...d });",
      [
        "z = me;",
        "z = me.merge({ b: c, ...d });",
        "z = me.merge({ a, ...d });",
        "z = me.merge({ a, b: c });",
      ],
    ],
    ["fields of a record", "z = Server({ a, b });", ["z = Server({ b });", "z = Server({ a });"]],
    [
      "calls in a chain",
      "z = s.set(x, y).spend(w).send(n, m);",
      ["z = s.set(x, y).spend(w);", "z = s.spend(w).send(n, m);"],
    ],
  ])("%s", (_, source, changes) => {
    expect(changesOf(source)).toEqual(changes);
  });

  test("the recording of a history is not mutated", () => {
    expect(changesOf("if (a === b) next = next.record(c, d);")).toEqual([]);
  });

  test("types, parameters and the extent of an optional chain are not mutated", () => {
    expect(changesOf("type A = { a: 1 }; enum B { C = 1 } function f(a = 1, b: 2 | true) {}")).toEqual([]);
    expect(changesOf("z = a?.set(b).set(c + 1);")).toEqual(["z = a?.set(b).set(c);"]);
  });
});

test("the lines of a change are reported without their common indentation", () => {
  const source = "f(\n    a\n      .b(c)\n      .d(e),\n);\n";
  const start = source.indexOf("\n      .d");
  expect(changedLines(source, { start, end: source.indexOf(","), text: "" })).toEqual({
    line: 3,
    before: [".b(c)", ".d(e),"],
    after: [".b(c),"],
  });
});

/** Without semicolons, where what begins with a parenthesis would be part of the line before. */
const PROGRAM = `
const log: string[] = []
const count = (n: number): number => n
log.push("a")
log.push("b")
function f(a: number, b: boolean): unknown {
  const list = new Set([a + 1])
  list.add(a as number)
  if (a > 1 && b || a === 0) return { a, b }
  for (let at = 0; at < 3; at++) log.push(String(at))
  return b ? Math.max(a, 2) : [...list].filter((one) => one! >= 1)
}
return JSON.stringify([[0, 1, 2, 3].map((a) => [f(a, true), f(a, false)]), count(1) satisfies number, log])
`;

function outcome(source: string, isMutated: (mutant: number) => boolean = () => false): unknown {
  const { code } = transformSync(`(() => {${source}})()`, { loader: "ts" });
  return new Function(SWITCH, `return ${code}`)(isMutated);
}

test("the text with all mutants behaves like the original, or like the one mutant that is switched on", () => {
  const wrapped = `function all() {${PROGRAM}}`;
  const mutants = mutantsIn(wrapped);
  const inside = (text: string): string => text.slice("function all() {".length, -1);
  const switched = inside(switchedSource(wrapped, mutants, 100));
  expect(outcome(switched)).toBe(outcome(PROGRAM));
  expect(mutants.length).toBeGreaterThan(20);
  for (const [at, mutant] of mutants.entries()) {
    const alone = outcome(inside(edited(wrapped, mutant)));
    expect(
      outcome(switched, (asked) => asked === 100 + at),
      mutant.text,
    ).toBe(alone);
  }
});
