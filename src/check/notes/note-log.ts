/** Receives the notes of the commands that take a spec's steps without a search, such as `replay`. */
import { type Note, type NotePolicy, noteFields, noteText } from "../../report/notes.ts";
import { oneLine } from "../../system/errors.ts";

/**
 * Collects notes for a command's report. It also prints them on standard error as they arise, because the command may
 * end with an error that a note explains, and then it has no report.
 */
export class NoteLog {
  readonly notes: Note[] = [];
  readonly #policy: NotePolicy | undefined;

  constructor(policy: NotePolicy | undefined) {
    this.#policy = policy;
  }

  readonly add = (note: Note): void => {
    this.notes.push(note);
    if (noteFields([note], this.#policy).notes !== undefined) printNote(note);
  };
}

/** Several threads of one command may run the same spec. */
const printed = new Set<string>();

/** Lets the next command of this process print the same notes again. */
export function forgetPrintedNotes(): void {
  printed.clear();
}

export function printNote(note: Note): void {
  const text = noteText(note);
  if (!printed.has(text)) process.stderr.write(`dscheck: note: ${oneLine(text)}\n`);
  printed.add(text);
}
