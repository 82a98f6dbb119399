/** The `Note` lines of a text report. */
import { hang, keepingWhole } from "../layout.ts";
import { idOfNote, type Note, type NotePolicy, notesInWords } from "../notes.ts";
import type { TextOptions } from "./trace-text.ts";

export function noteLines(
  notes: readonly Note[],
  policy: NotePolicy | undefined,
  { paint, width }: Pick<TextOptions, "paint" | "width">,
): string[] {
  const whole = notes.flatMap((note) => [idOfNote(note), ...(note.location ? [note.location.file] : [])]);
  const lines = keepingWhole(whole, () =>
    notesInWords(notes, policy).flatMap((text) => hang("Note".padEnd(10), text, width)),
  );
  return lines.map(policy?.isStrict === true ? paint.bad : paint.unsure);
}
