/**
 * The doubts of a command: which of them are accepted, which fail it, and their wording. A doubt is a reason not to
 * trust a pass. Options and JSON fields call it a note. src/report/doubts.ts lists those of a check.
 */

import { commaList } from "../base/comma-list.ts";
import { listed, plural } from "../base/text/layout.ts";
import type { Note } from "../search/result.ts";

export type { Note };

/** The kind of the notes that `m.accept` declares. Their name is an id, and their message is the reason. */
export const ACCEPTED = "accepted";

/** Decides which doubts fail a command. */
export interface NotePolicy {
  /** Whether a doubt fails the command. Otherwise it is only a warning. */
  readonly isStrict: boolean;
  /** The entries of `allowNotes`. Each is an id or a kind. */
  readonly allowed: readonly string[];
  /** The kinds that fail the command (true) or only warn (false), whatever `isStrict` says. */
  readonly kinds?: Readonly<Record<string, boolean>>;
  /** The ids of the doubts that another search has removed. */
  readonly settled?: readonly string[];
}

export interface ReportedNote extends Note {
  /** The text that `m.accept` and `--allow-note` take to accept this doubt. */
  readonly id: string;
  /** Whether the doubt fails a command that would pass. Absent only in reports of 0.10.0 and earlier. */
  readonly fails?: boolean;
}

/** The doubts that one call of `m.accept`, or one entry of `allowNotes`, has accepted. */
export interface HiddenNotes {
  /** The accepted id or kind. */
  readonly by: string;
  /** The reason that `m.accept` gives; absent for `allowNotes`. */
  readonly reason?: string;
  readonly count: number;
  /** The actions and properties in which they arose. */
  readonly within: readonly string[];
}

/** The fields that the JSON documents of all commands have for doubts. */
export interface NoteFields {
  /** The doubts, except the accepted ones; absent if there are none. */
  readonly notes?: readonly ReportedNote[];
  /** The accepted doubts; absent if there are none. */
  readonly hiddenNotes?: readonly HiddenNotes[];
  /** The accepted ids that match no doubt; absent if there are none, or if no doubt remains. */
  readonly unmatchedNotes?: readonly string[];
}

/** Returns the text that accepts a doubt. */
export function idOfNote({ kind, name, within }: Pick<Note, "kind" | "name" | "within">): string {
  return within === undefined ? `${kind}:${name}` : `${kind}:${name}@${within}`;
}

/** Returns the entries that would accept a doubt, from the narrowest. */
function entriesFor(note: Note): string[] {
  return [idOfNote(note), `${note.kind}:${note.name}`, note.kind];
}

/** Splits the lists in `allowNotes`, and removes the brackets in which reports print an id. A known id may have commas. */
function allowedEntries({ allowed }: NotePolicy, known: ReadonlySet<string>): string[] {
  const bare = (entry: string): string => entry.replace(/^\[(.*)\]$/s, "$1");
  return allowed.flatMap((text) => commaList(text, (entry) => known.has(bare(entry))).map(bare));
}

/** Divides doubts into remaining and accepted ones. `all` also has the calls of `m.accept`. */
export function noteFields(all: readonly Note[], policy: NotePolicy): NoteFields {
  const doubts = all.filter(({ kind }) => kind !== ACCEPTED);
  const known = new Set(doubts.flatMap(entriesFor));
  const reasons = new Map<string, string | null>([
    ...allowedEntries(policy, known).map((entry) => [entry, null] as const),
    ...all.flatMap(({ kind, name, message }) => (kind === ACCEPTED ? [[name, message] as const] : [])),
  ]);
  const notes: ReportedNote[] = [];
  const hidden = new Map<string, Note[]>();
  for (const note of doubts.filter((one) => !policy.settled?.includes(idOfNote(one)))) {
    const entry = entriesFor(note).find((one) => reasons.has(one));
    if (entry !== undefined) hidden.getOrInsert(entry, []).push(note);
    else notes.push({ id: idOfNote(note), ...note, fails: policy.kinds?.[note.kind] ?? policy.isStrict });
  }
  const hiddenNotes = [...hidden].map(([by, accepted]) => hiddenBy(by, reasons.get(by)!, accepted));
  const unmatchedNotes = [...reasons.keys()].filter((entry) => !known.has(entry));
  return {
    ...(notes.length > 0 && { notes }),
    ...(hiddenNotes.length > 0 && { hiddenNotes }),
    ...(notes.length > 0 && unmatchedNotes.length > 0 && { unmatchedNotes }),
  };
}

function hiddenBy(by: string, reason: string | null, accepted: readonly Note[]): HiddenNotes {
  const within = [...new Set(accepted.flatMap((note) => note.within ?? []))];
  return { by, ...(reason !== null && { reason }), count: accepted.length, within };
}

/** Keeps the first note of each id, by location and then by message, so that the order of the workers has no effect. */
export function distinctNotes(notes: readonly Note[]): Note[] {
  const keyOf = (note: Note): string => {
    const { file = "", line = 0 } = note.location ?? {};
    return [idOfNote(note), file, String(line).padStart(9), note.message].join("\0");
  };
  const sorted = notes.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return sorted.filter((note, at) => at === 0 || idOfNote(sorted[at - 1]) !== idOfNote(note));
}

export function failingNotes({ notes = [] }: NoteFields = {}): ReportedNote[] {
  return notes.filter(({ fails }) => fails);
}

/** Formats a doubt with its location, its remedy and its id, on one line. */
export function noteText(note: Note): string {
  const { message, remedy, location } = note;
  const sentences = [message, ...(remedy === undefined ? [] : [remedy])].map(withFullStop).join(" ");
  return `${location === null ? "" : `${location.file}:${location.line}: `}${sentences} [${idOfNote(note)}]`;
}

function withFullStop(text: string): string {
  return /[.?]$/.test(text) ? text : `${text}.`;
}

/** Says how to accept the doubts that fail a command; null if there are none. */
export function acceptingInWords(fields: NoteFields | undefined): string | null {
  const [first] = failingNotes(fields);
  if (first === undefined) return null;
  if (/\.(?:tla|cfg)$/i.test(first.location?.file ?? ""))
    return `To accept a doubt that is no mistake, give its id, ${JSON.stringify(first.id)}, to --allow-note.`;
  return `To accept a doubt that is no mistake, write m.accept(${JSON.stringify(first.id)}, "the reason") in the spec, or give its id to --allow-note.`;
}

/** Names each accepted id. If one hides several doubts, it counts them, because one may be a new mistake. */
function acceptedInWords({ hiddenNotes = [], unmatchedNotes = [] }: NoteFields): string[] {
  const accepted = hiddenNotes.map(({ by, reason, count, within }) => {
    const places = within.length === 0 ? "" : `, in ${listed(within)}`;
    const extent = count === 1 ? "" : ` (${plural(count, "doubt")}${places})`;
    return `${by}${extent}${reason === undefined ? "" : `: ${reason}`}`;
  });
  if (unmatchedNotes.length === 0) return accepted;
  const entries = listed(unmatchedNotes.map((entry) => JSON.stringify(entry)));
  return [...accepted, `No doubt matches ${entries}; copy the id from the end of a doubt.`];
}

export interface NoteLine {
  readonly label: "Accepted" | "Warning" | "Doubt";
  readonly text: string;
}

/** One missing annotation can cause dozens of type errors. */
const SHORT_LIST_MAX = 8;

/** Returns a paragraph for each doubt. A short list only counts those after the first few. */
export function notesInWords(fields: NoteFields = {}, isShort = false): NoteLine[] {
  const { notes = [] } = fields;
  const linesOf = (label: NoteLine["label"], own: readonly Note[]): NoteLine[] => {
    const texts = own.slice(0, isShort ? SHORT_LIST_MAX : Infinity).map(noteText);
    const omitted = own.length - texts.length;
    if (omitted > 0) texts.push(`${plural(omitted, "more doubt")}; --format json lists all.`);
    return texts.map((text) => ({ label, text }));
  };
  return [
    ...acceptedInWords(fields).map((text): NoteLine => ({ label: "Accepted", text })),
    ...linesOf(
      "Warning",
      notes.filter(({ fails }) => !fails),
    ),
    ...linesOf("Doubt", failingNotes(fields)),
  ];
}

/** Like `notesInWords`, for a command whose verdict does not mention doubts. */
export function notesWithFailure(fields: NoteFields = {}): NoteLine[] {
  const accepting = acceptingInWords(fields);
  if (accepting === null) return notesInWords(fields);
  return [...notesInWords(fields), { label: "Doubt", text: `A doubt fails the command. ${accepting}` }];
}
