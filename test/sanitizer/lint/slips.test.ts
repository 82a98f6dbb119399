/** The lint rules whose findings become doubts. */
import { describe, expect, test } from "vitest";
import { onlyRead } from "../../../src/spec/source-facts.ts";
import { lintText } from "./lint-text.ts";

function slipsIn(code: string): string[] {
  return lintText(code).facts!.slips.map(([kind, name]) => `${kind}:${name}`);
}

test.each([
  ['m.invariant("Same", R, (s, { i, j }) => s.get(x, i) === s.get(x, i));', "trivial:Same"],
  ['m.stepProperty("Grows", (before, after) => after.get(x) >= after.get(x));', "trivial:Grows"],
  ['m.leadsTo("Served", (s) => s.get(x), (s) => s.get(x));', "trivial:Served"],
  ['s.set(x, "committed"); if (s.get(x) === "commited") f();', "misspelt:commited"],
  ['send({ type: "Thank" }); switch (type) { case "Thanks": f(); }', "misspelt:Thanks"],
])("%s is a slip", (code, id) => {
  expect(slipsIn(code)).toEqual([id]);
});

test.each([
  'm.stepProperty("Set", (_before, after) => after.get(x));',
  'm.invariant("Low", R, (s, { i }) => s.get(x), { premise: (s, { i }) => s.get(y, i) });',
  'm.leadsTo("Served", (s) => s.get(x), (s) => !s.get(x));',
  'f("accept", "accepts"); if (x === "accept") f();',
  'f("accepts", "accept reject".split(" ")); if (x === "accept") f();',
  'f("restart"); if (step.action === "Restart") f();',
  'f("server"); if (JSON.parse(text).kind === "serve") f();',
  'f("node1"); if (x === "node2") f();',
])("%s is no slip", (code) => {
  expect(slipsIn(code)).toEqual([]);
});

describe("a variable", () => {
  const isOnlyRead = (body: string, after = ""): boolean =>
    lintText(`f({ model(m) { ${body} } }); ${after}`).facts!.words.some(([word]) => word === onlyRead("a"));
  const RETURNED = 'const a = m.cell("a", 0); f((s) => s.get(a)); return { a };';
  const HELD = 'const v = { a: m.cell("a", 0), b: m.cell("b", 0) }; f((s) => s.set(v.b, s.get(v.a)));';

  test.each(['const a = m.perPair("a", R, 0); f((s) => s.get(a, i, j));', RETURNED, HELD])(
    "is only read in %s",
    (body) => {
      expect(isOnlyRead(body)).toBe(true);
    },
  );

  test.each([
    [RETURNED, "f((s, base) => s.set(base.a, 1));"],
    [RETURNED, "f((s, { a }) => s.set(a, 1));"],
    [`${HELD} f((s) => s.set(v.a, 1));`, ""],
    [`${HELD} f((s) => s.set(v[name], 1));`, ""],
    [`${HELD} f(v);`, ""],
    [`${HELD} const { a } = v;`, ""],
  ])("may be written in %s %s", (body, after) => {
    expect(isOnlyRead(body, after)).toBe(false);
  });
});
