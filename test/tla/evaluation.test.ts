/** Constant expressions have the values that TLC gives them, and fail where they have none. */
import { describe, expect, test } from "vitest";
import type { Program } from "../../src/tla/program.ts";
import { codeOf, valueOfCode } from "../../src/tla/values/code.ts";
import { same } from "../../src/tla/values/order.ts";
import { textOf } from "../../src/tla/values/text.ts";
import type { TlaValue } from "../../src/tla/values/value.ts";
import { CONSTANTS, EXPRESSIONS, moduleOf } from "./expressions.ts";
import { errorOf, programOf, recorded } from "./support.ts";

const { raw } = String;
const RECORDED = recorded("expressions");

function valueIn(program: Program, text: string): TlaValue {
  return program.constant(program.expression({ file: "input", text }));
}

describe.each(Object.entries(EXPRESSIONS))("as in TLC, with %s", (extended, texts) => {
  // TLC prints model values by their names.
  const program = programOf(
    moduleOf(extended, "CONSTANTS zed, p1, p2, p3"),
    `${CONSTANTS} zed = zed p1 = p1 p2 = p2 p3 = p3`,
  );
  for (const [at, text] of texts.entries())
    test(text, () => {
      const value = valueIn(program, `E${at}`);
      expect(textOf(value)).toBe(textOf(valueIn(program, RECORDED[text]!)));
      expect(same(valueOfCode(codeOf(value), program.names), value)).toBe(true);
    });
});

describe("an error names the innermost expression", () => {
  const program = programOf(
    "---- MODULE M ----\nEXTENDS Integers, Sequences, TLC\nSecond(s) == Head(Tail(s))\nRECURSIVE On(_) On(n) == On(n) + 1\n====",
  );
  test.each([
    ["1 + Second(<<1>>)", "3:14 the empty sequence has no Head"],
    ["1 + [a |-> 1].b", '1:5 "b" is not in the domain of [a |-> 1]'],
    ['~(1 = "a")', '1:3 cannot compare 1 with "a"'],
    ["IF 1 THEN 2 ELSE 3", "1:4 expected TRUE or FALSE, found 1"],
    [raw`\E n \in Nat : n = 1`, "1:10 enumerating Nat is not supported; use a finite set here"],
    [raw`{CHOOSE n \in 1..2 : n > 2}`, "1:2 CHOOSE finds no member of {1, 2} that satisfies its condition"],
    ["2 ^ 31", "1:1 overflow: 2147483648 does not fit in a 32-bit integer"],
    ["CASE FALSE -> 1", "1:1 no condition of the CASE is true; add the missing case or OTHER"],
    ["On(1)", "1:1 the recursion is too deep or does not terminate"],
    ...[
      ["9007199254740993", "9007199254740993"],
      [raw`\hFFFFFFFF`, raw`\hFFFFFFFF`],
      ["12".repeat(200), `${"12".repeat(15)}...`],
    ].map(([text, shown]) => [
      text!,
      `1:1 the number ${shown} is not supported; as in TLC, integers have 32 bits: the largest is 2147483647`,
    ]),
    ["1 + 0.5", "1:5 the real number 0.5 is not supported; use integers"],
    [
      'IF TRUE THEN 1 ELSE TLCSet("pause", TRUE)',
      '1:21 this use of TLCSet is not supported; the first argument must be a register (a number or "s:name") or "exit"',
    ],
  ])("%s", (text, error) => expect(errorOf(() => valueIn(program, text))).toBe(error));
});

test("a RECURSIVE operator can pass on an operator that it derives from its argument", () => {
  const program = programOf("---- MODULE M ---- EXTENDS Integers ====");
  const turn = "Turn(F(_, _), k) == IF k = 0 THEN F(5, 1) ELSE Turn(LAMBDA p, q : F(q, p), k - 1)";
  const text = `LET RECURSIVE Turn(_, _) ${turn} IN <<Turn(-, 0), Turn(-, 1), Turn(-, 2)>>`;
  expect(textOf(valueIn(program, text))).toBe("<<4, -4, 4>>");
});

test("ReplaceAllSubSeqs replaces those overlapping occurrences that leave the fewest pieces", () => {
  const program = programOf("---- MODULE M ---- EXTENDS SequencesExt ====");
  const replaced = (within: string) =>
    textOf(valueIn(program, `ReplaceAllSubSeqs(<<0>>, <<1, 1>>, ${within})`));
  expect(replaced("<<2, 1, 1, 1>>")).toBe("<<2, 1, 0>>");
  expect(replaced("<<2, 1, 1, 1, 2>>")).toBe("<<2, 0, 1, 2>>");
});

test("names and strings of a specification are never taken for JavaScript", () => {
  const program = programOf(
    "---- MODULE M ----\nconstructor(s, __proto__) == [toString |-> s, n |-> __proto__]\n====",
  );
  expect(textOf(valueIn(program, raw`constructor("\");throw 1//", 2)`))).toBe(
    raw`[toString |-> "\");throw 1//", n |-> 2]`,
  );
});
