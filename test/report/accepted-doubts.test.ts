/** Which notes an entry of `allowNotes` hides. */
import { expect, test } from "vitest";
import { type Doubt, doubtFields, doubtsInWords } from "../../src/report/doubts.ts";

const NOTE: Doubt = { kind: "absent", name: "first", message: "It is absent", location: null };
const allowing = (...allowed: string[]) => ({ isStrict: true, allowed });

test("a hidden note counts once, for the narrowest entry", () => {
  const notes = ["A", "B", "C"].map((within) => ({ ...NOTE, within }));
  expect(doubtFields(notes, allowing("absent", "absent:first", "absent:first@A"))).toEqual({
    hiddenNotes: [
      { by: "absent:first@A", count: 1, within: ["A"] },
      { by: "absent:first", count: 2, within: ["B", "C"] },
    ],
  });
});

test("the id of one action does not hide a stored note whose action is unknown", () => {
  const notes = [NOTE, { ...NOTE, within: "A" }];
  expect(doubtFields(notes, allowing("absent:first@A")).notes).toMatchObject([{ id: "absent:first" }]);
  expect(doubtFields(notes, allowing("absent:first")).notes).toBeUndefined();
});

test.each([
  ["absent:a, absent:b,", ["a,b"]],
  ["[absent:a]", ["a,b", "b"]],
  ["absent:a,b", ["a", "b"]],
  ["[absent:a,b],[absent:b]", ["a"]],
])("the entry %j leaves the notes %j", (entry, left) => {
  const notes = ["a", "a,b", "b"].map((name) => ({ ...NOTE, name }));
  const fields = doubtFields(notes, allowing(entry));
  expect(fields.notes?.map(({ name }) => name)).toEqual(left);
  expect(fields.unmatchedNotes).toBeUndefined();
});

test("an entry that matches nothing is named beside a remaining note", () => {
  const policy = allowing("absent,absent:first,spec:frist");
  const fields = doubtFields([NOTE, { ...NOTE, kind: "spec" }], policy);
  expect(doubtsInWords(fields)).toContainEqual({
    label: "Accepted",
    text: 'No doubt matches "spec:frist"; copy the id from the end of a doubt.',
  });
  expect(doubtFields([NOTE], policy).unmatchedNotes).toBeUndefined();
});

test("a short list has eight doubts, and counts the others", () => {
  const fields = doubtFields(Array(10).fill(NOTE), allowing());
  expect(doubtsInWords(fields, true).slice(8)).toEqual([
    { label: "Doubt", text: "2 more doubts; --format json lists all." },
  ]);
  expect(doubtsInWords(fields)).toHaveLength(10);
});
