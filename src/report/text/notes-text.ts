/** The lines of a text report that list doubts. */
import { keepingWhole } from "../../base/text/layout.ts";
import { type NoteFields, type NoteLine, notesWithFailure } from "../notes.ts";
import { labelled } from "./labels.ts";
import type { TextOptions } from "./trace-text.ts";

type Style = Pick<TextOptions, "paint" | "width">;

/** `lines` is the wording of `fields`. */
export function noteLines(
  fields: NoteFields,
  { paint, width }: Style,
  lines: readonly NoteLine[] = notesWithFailure(fields),
): string[] {
  const { notes = [] } = fields;
  const whole = notes.flatMap((note) => [note.id, ...(note.location ? [note.location.file] : [])]);
  const colours = { Accepted: String, Warning: paint.unsure, Doubt: paint.bad };
  return keepingWhole(whole, () =>
    lines.flatMap(({ label, text }) => labelled(label, [text], width).map((line) => colours[label](line))),
  );
}

/** Returns the lines as a text to append to the output of a command. */
export function notesText(fields: NoteFields, style: Style): string {
  return noteLines(fields, style)
    .map((line) => `${line}\n`)
    .join("");
}
