/** Which notes an entry of `allowNotes` hides. */
import { expect, test } from "vitest";
import { type Note, noteFields } from "../../src/report/notes.ts";

const NOTE: Note = { kind: "absent", name: "first", message: "It is absent", location: null };
const allowing = (...allowed: string[]) => ({ isStrict: true, allowed });

test("a hidden note counts once, for the narrowest entry", () => {
  const notes = ["C", "A", "B", "C"].map((within) => ({ ...NOTE, within }));
  expect(noteFields(notes, allowing("absent", "absent:first", "absent:first@A"))).toEqual({
    hiddenNotes: [
      { by: "absent:first@A", count: 1, within: ["A"] },
      { by: "absent:first", count: 2, within: ["B", "C"] },
    ],
  });
});

test("the id of one action does not hide a stored note whose action is unknown", () => {
  const notes = [NOTE, { ...NOTE, within: "A" }];
  expect(noteFields(notes, allowing("absent:first@A")).notes).toMatchObject([{ id: "absent:first" }]);
  expect(noteFields(notes, allowing("absent:first")).notes).toBeUndefined();
});
