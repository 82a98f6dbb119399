import { expect, test } from "vitest";
import { afterEdits, beforeEdits, Edits } from "../../../src/sanitizer/lint/edits.ts";

const span = (start: number, end: number) => ({ start, end });

test("edits of nested nodes compose in any order", () => {
  const steps: ((edits: Edits) => void)[] = [
    (edits) => edits.wrap(span(0, 13), "outer(", ")"),
    (edits) => edits.wrap(span(0, 7), "inner[", "]"),
    (edits) => edits.replace(span(0, 1), "A"),
    (edits) => edits.replace(span(7, 12), ", "),
    (edits) => edits.wrap(span(12, 13), "<", ">"),
  ];
  for (const order of [steps, steps.toReversed()]) {
    const edits = new Edits("a === b === c;");
    for (const step of order) step(edits);
    expect(edits.apply().text).toBe("outer(inner[A === b], <c>);");
  }
});

test("the first wrapper of a node is the outer one", () => {
  const edits = new Edits("a");
  edits.wrap(span(0, 1), "(", ")");
  edits.wrap(span(0, 1), "[", "]");
  expect(edits.apply().text).toBe("([a])");
});

test("no line moves, and each character that is kept maps to its old column and back", () => {
  const original = "a ===\n  b + c\nd";
  const edits = new Edits(original);
  edits.wrap(span(0, 13), "__(", ")");
  edits.replace(span(1, 8), ",");
  edits.wrap(span(12, 13), "((", "))");
  const { text, shifts } = edits.apply();
  expect(text).toBe("__(a,\nb + ((c)))\nd");
  for (const letter of "abcd") {
    const before = edits.positionOf(original.indexOf(letter));
    const after = new Edits(text).positionOf(text.indexOf(letter));
    expect([beforeEdits(shifts, after), afterEdits(shifts, before)]).toEqual([before, after]);
  }
  expect(beforeEdits(shifts, { line: 2, column: 6 })).toEqual({ line: 2, column: 7 });
});

test("an edit inside a replaced span, or with a line break, is an error", () => {
  const edits = new Edits("abc");
  expect(() => edits.insertBefore(span(0, 1), "\n")).toThrow("a code edit adds a line");
  edits.replace(span(0, 3), "x");
  edits.insertBefore(span(1, 2), "y");
  expect(() => edits.apply()).toThrow("overlap in line 1: y");
});
