/** The `Note` lines of a text report. */
import { keepingWhole } from "../layout.ts";
import { type NoteFields, type NotePolicy, notesInWords } from "../notes.ts";
import { labelled } from "./labels.ts";
import type { TextOptions } from "./trace-text.ts";

export function noteLines(
  fields: NoteFields,
  policy: NotePolicy | undefined,
  { paint, width }: Pick<TextOptions, "paint" | "width">,
): string[] {
  const { notes = [] } = fields;
  const whole = notes.flatMap((note) => [note.id, ...(note.location ? [note.location.file] : [])]);
  const lines = keepingWhole(whole, () =>
    notesInWords(fields, policy).flatMap((text) => labelled("Note", [text], width)),
  );
  if (notes.length === 0) return lines;
  return lines.map(policy?.isStrict === true ? paint.bad : paint.unsure);
}

/** Returns the lines as a text to append to the output of a command. */
export function notesText(
  fields: NoteFields,
  policy: NotePolicy | undefined,
  style: Pick<TextOptions, "paint" | "width">,
): string {
  return noteLines(fields, policy, style)
    .map((line) => `${line}\n`)
    .join("");
}
