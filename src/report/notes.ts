/** The notes of a report (src/spec/notes.ts), and their wording. They are no warnings, so `--expect` ignores them. */

import type { Note } from "../search/result.ts";
import { commaList } from "../util/comma-list.ts";
import { addTo } from "../util/maps.ts";
import { listed, plural } from "./layout.ts";
import type { NotePolicy, RunInfo } from "./run-info.ts";

export type { Note, NotePolicy };

export interface ReportedNote extends Note {
  /** The text that `--allow-note` takes to accept only this note. */
  readonly id: string;
}

/** The notes that one entry of `allowNotes` has hidden. */
export interface HiddenNotes {
  /** The value of `--allow-note`. */
  readonly by: string;
  readonly count: number;
  /** The actions and properties in which they arose. */
  readonly within: readonly string[];
}

/** The fields that the JSON documents of all commands have for notes. */
export interface NoteFields {
  /** Suspicions that can also hit a correct spec, except those of `allowNotes`; absent if there are none. */
  readonly notes?: readonly ReportedNote[];
  /** The notes that `allowNotes` has hidden; absent if there are none. */
  readonly hiddenNotes?: readonly HiddenNotes[];
}

/** Returns the text that `--allow-note` takes for a note. */
export function idOfNote({ kind, name, within }: Note): string {
  return within === undefined ? `${kind}:${name}` : `${kind}:${name}@${within}`;
}

/** Returns the entries of `allowNotes` that would accept a note, from the narrowest. */
function entriesFor(note: Note): string[] {
  return [idOfNote(note), `${note.kind}:${note.name}`, note.kind];
}

/** Splits the lists in `allowNotes`, and removes the brackets in which reports print an id. A known id may have commas. */
function allowedEntries(policy: NotePolicy | undefined, isKnown: (entry: string) => boolean): string[] {
  const bare = (entry: string): string => entry.replace(/^\[(.*)\]$/s, "$1");
  return (policy?.allowed ?? []).flatMap((text) =>
    commaList(text, (entry) => isKnown(bare(entry))).map(bare),
  );
}

/** Divides notes into shown and hidden ones. Each id counts once, and the order does not depend on the workers. */
export function noteFields(all: readonly Note[] | undefined, policy: NotePolicy | undefined): NoteFields {
  const notes: ReportedNote[] = [];
  const hidden = new Map<string, Note[]>();
  const known = new Set(all?.flatMap(entriesFor));
  const allowed = allowedEntries(policy, (entry) => known.has(entry));
  for (const note of distinctNotes(all ?? [])) {
    const allowance = entriesFor(note).find((entry) => allowed.includes(entry));
    if (allowance === undefined) notes.push({ id: idOfNote(note), ...note });
    else addTo(hidden, allowance, note);
  }
  const hiddenNotes = [...hidden].map(([by, accepted]) => ({
    by,
    count: accepted.length,
    within: [...new Set(accepted.flatMap(({ within }) => within ?? []))],
  }));
  return { ...(notes.length > 0 && { notes }), ...(hiddenNotes.length > 0 && { hiddenNotes }) };
}

/** Returns the notes of a check that the user has not allowed. */
export function notesOf({ notes, notePolicy }: RunInfo): readonly ReportedNote[] {
  return noteFields(notes, notePolicy).notes ?? [];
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

/** Says how many notes are hidden. It names each entry that hides several, because one of them may be a new mistake. */
export function hiddenInWords({ hiddenNotes = [] }: NoteFields): string[] {
  const total = hiddenNotes.reduce((sum, { count }) => sum + count, 0);
  if (total === 0) return [];
  const broad = hiddenNotes
    .filter(({ count }) => count > 1)
    .map(
      ({ by, count, within }) => `${by} hides ${count}${within.length === 0 ? "" : `, in ${listed(within)}`}`,
    );
  const summary = `${plural(total, "note")} ${total === 1 ? "is" : "are"} allowed and hidden`;
  return [`${[summary, ...broad].join("; ")}.`];
}

/** Names the entries of `allowNotes` that match nothing, if a note remains for which they may have been meant. */
export function unmatchedInWords(
  { notes = [], hiddenNotes = [] }: NoteFields,
  policy: NotePolicy | undefined,
): string[] {
  const matches = (entry: string): boolean =>
    hiddenNotes.some(({ by }) => by === entry || by.startsWith(`${entry}:`) || by.startsWith(`${entry}@`));
  const unmatched = allowedEntries(policy, matches).filter((entry) => !matches(entry));
  if (notes.length === 0 || unmatched.length === 0) return [];
  const entries = listed(unmatched.map((entry) => JSON.stringify(entry)));
  return [`No note matches the allowed ${entries}; copy the id from the end of a note.`];
}

/** Returns a paragraph for each note, then the effect of `allowNotes`, and why the notes fail the check. */
export function notesInWords(fields: NoteFields, policy: NotePolicy | undefined): string[] {
  const { notes = [] } = fields;
  const failure = noteFailure(notes, policy);
  return [
    ...notes.map(noteText),
    ...hiddenInWords(fields),
    ...unmatchedInWords(fields, policy),
    ...(failure === null ? [] : [`FAILED: ${failure}.`]),
  ];
}
