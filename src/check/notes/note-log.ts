/** Receives the notes of the commands that take a spec's steps without a search, such as `replay`. */

import { oneLine } from "../../base/errors.ts";
import { ACCEPTED, type Note, noteFields, noteText } from "../../report/notes.ts";
import type { GivenNotePolicy } from "../options/options.ts";

/**
 * Collects notes for a command's report. It also prints them on standard error as they arise, because the command may
 * end with an error that a note explains, and then it has no report.
 */
export class NoteLog {
  readonly notes: Note[] = [];
  readonly #allowed: readonly string[];

  constructor(given?: GivenNotePolicy) {
    this.#allowed = given?.allowed ?? [];
  }

  readonly add = (note: Note): void => {
    this.notes.push(note);
    const accepted = this.notes.filter(({ kind }) => kind === ACCEPTED);
    const { notes } = noteFields([...accepted, note], { isStrict: false, allowed: this.#allowed });
    if (notes !== undefined) printNote(note);
  };
}

/** Several threads of one command may run the same spec. */
const printed = new Set<string>();

/** Lets the next command of this process print the same notes again. */
export function forgetPrintedNotes(): void {
  printed.clear();
}

function printNote(note: Note): void {
  const text = noteText(note);
  if (!printed.has(text)) process.stderr.write(`dscheck: doubt: ${oneLine(text)}\n`);
  printed.add(text);
}
