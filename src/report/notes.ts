/** The notes of a report (src/spec/notes.ts), and their wording. They are no warnings, so `--expect` ignores them. */
import type { Note, SearchResult } from "../search/result.ts";
import { plural } from "./layout.ts";
import type { NotePolicy, RunInfo } from "./run-info.ts";

export type { Note, NotePolicy };

/** Returns the text that `--allow-note` takes for a note. */
export function idOfNote({ kind, name }: Note): string {
  return `${kind}:${name}`;
}

/** Returns the notes that the user has not allowed: one for each id, in an order that does not depend on the workers. */
export function notesOf({ notes = [], notePolicy }: RunInfo, _result: SearchResult): Note[] {
  const allowed = notePolicy?.allowed ?? [];
  const shown = notes.filter((note) => !allowed.includes(note.kind) && !allowed.includes(idOfNote(note)));
  return distinctNotes(shown);
}

/** Keeps the first note of each id, by location and then by message. */
export function distinctNotes(notes: readonly Note[]): Note[] {
  const keyOf = (note: Note): string => {
    const { file = "", line = 0 } = note.location ?? {};
    return [idOfNote(note), file, String(line).padStart(9), note.message].join("\0");
  };
  const sorted = notes.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return sorted.filter((note, at) => at === 0 || idOfNote(sorted[at - 1]) !== idOfNote(note));
}

/** Returns why these notes fail the check; null if they do not. */
export function noteFailure(notes: readonly Note[], policy: NotePolicy | undefined): string | null {
  if (policy?.isStrict !== true || notes.length === 0) return null;
  return `the check has ${plural(notes.length, "note")}, and the option strict is set; to accept a note, give its id to --allow-note or allowNotes`;
}

/** Formats a note with its location and its id, on one line. */
export function noteText(note: Note): string {
  const { message, location } = note;
  return `${location === null ? "" : `${location.file}:${location.line}: `}${message}. [${idOfNote(note)}]`;
}

/** Returns a paragraph for each note, and one that says why they fail the check. */
export function notesInWords(notes: readonly Note[], policy: NotePolicy | undefined): string[] {
  const failure = noteFailure(notes, policy);
  return [...notes.map(noteText), ...(failure === null ? [] : [`FAILED: ${failure}.`])];
}
