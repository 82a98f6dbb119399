import { expect, test } from "vitest";
import { Frame } from "../../../src/tla/compile/frame.ts";
import { unchangedFirst } from "../../../src/tla/temporal/unchanged-first.ts";
import { Dice } from "../../support/written/dice.ts";
import { programOf } from "../support.ts";

const program = programOf(
  `---- MODULE M ----
EXTENDS Integers, TLC
VARIABLES x, y, z
sum == (x + y) % 2
pair == <<z, sum>>
Keep(e) == UNCHANGED e
Both(A, B) == A /\\ B
Map(F(_), e) == UNCHANGED F(e)
RECURSIVE Down(_)
Down(n) == IF n = 0 THEN z ELSE Down(n - 1)
Init == x = 0 /\\ y = 0 /\\ z = 0
Next == UNCHANGED <<x, y, z>>
====`,
  "INIT Init NEXT Next",
);
const termOf = (text: string) => program.expression({ file: "E.tla", text });
const STATES = Array.from({ length: 8 }, (_, n) => [n & 1, (n >> 1) & 1, n >> 2]);
const KEPT = ["x", "y", "sum", "pair", "<<x, pair>>", "<<>>", "1", "Down(x)", "ENABLED (y = 1 /\\ x' = z)"];

function action(dice: Dice, depth: number, names: readonly string[]): string {
  const kept = () => `(${dice.one([...KEPT, ...names])})`;
  const inner = (...more: string[]) => action(dice, depth - 1, [...names, ...more]);
  const name = `v${depth}`;
  const leaves = [
    () => `UNCHANGED ${kept()}`,
    () => `Keep(<<${kept()}, ${kept()}>>)`,
    () => `Map(LAMBDA e : <<e, y>>, ${kept()})`,
    () => `${dice.one(["x", "z'", "sum'", ...names])} = ${dice.one(["0", "y"])}`,
  ];
  const branches = [
    ...["/\\", "/\\", "\\/", "=>"].map((operator) => () => `${inner()} ${operator} ${inner()}`),
    () => `~${inner()}`,
    () => `Both(${inner()}, ${inner()})`,
    () => `IF ${inner()} THEN ${inner()} ELSE ${inner()}`,
    () => `\\E ${name} \\in 1..z : ${inner(name)}`,
    () => `LET ${name} == y * z IN ${inner(name)}`,
  ];
  return `(${dice.one(depth === 0 ? leaves : branches)()})`;
}

test("the rewritten test of a step has the value of the written one", () => {
  for (let seed = 1; seed <= 300; seed++) {
    const dice = new Dice(seed);
    const text = `[${action(dice, seed % 4, [])}]_${dice.one(["<<x, y, z>>", "pair", "sum"])}`;
    const [written, rewritten] = [termOf(text), unchangedFirst(termOf(text))].map((term) => {
      const evaluate = program.evaluator(term);
      return STATES.flatMap((before) => STATES.map((after) => evaluate(before, after)));
    });
    expect(rewritten, text).toEqual(written);
  }
});

test("a guard is not read where UNCHANGED rules its action out", () => {
  const read: number[] = [];
  const frame = new Frame((index) => read.push(index) && 0);
  frame.next = Frame.of([1, 0, 0]);
  const holds = program.compiler.predicate(unchangedFirst(termOf("[(y = 0 /\\ UNCHANGED x) \\/ x' = 1]_x")));
  expect([holds(frame, []), read]).toEqual([true, [0]]);
});

test("an Assert is not skipped", () => {
  const evaluate = program.evaluator(unchangedFirst(termOf(`[Assert(y = 1, "met") /\\ UNCHANGED x]_x`)));
  expect(() => evaluate([0, 0, 0], [0, 0, 1])).toThrow("met");
});
