/**
 * The doubts of a command: which of them are accepted, which fail it, and their wording. A doubt is a reason not to
 * trust a pass. Options and JSON fields, also stored ones, call it a note. src/report/doubts-of-check.ts lists those of a check.
 */

import { commaList } from "../base/comma-list.ts";
import { listed, plural } from "../base/text/layout.ts";
import type { Doubt } from "../search/result.ts";

export type { Doubt };

/** The kind of the doubts that `m.accept` declares. Their name is an id, and their message is the reason. */
export const ACCEPTED = "accepted";

/** Decides which doubts fail a command. */
export interface DoubtPolicy {
  /** Whether a doubt fails the command. Otherwise it is only a warning. */
  readonly isStrict: boolean;
  /** The entries of `allowNotes`. Each is an id or a kind. */
  readonly allowed: readonly string[];
  /** The kinds that fail the command (true) or only warn (false), whatever `isStrict` says. */
  readonly kinds?: Readonly<Record<string, boolean>>;
  /** The ids of the doubts that another search has removed. */
  readonly settled?: readonly string[];
}

export interface ReportedDoubt extends Doubt {
  /** The text that `m.accept` and `--allow-note` take to accept this doubt. */
  readonly id: string;
  /** Whether the doubt fails a command that would pass. Absent only in reports of 0.10.0 and earlier. */
  readonly fails?: boolean;
}

/** The doubts that one call of `m.accept`, or one entry of `allowNotes`, has accepted. */
export interface AcceptedDoubts {
  /** The accepted id or kind. */
  readonly by: string;
  /** The reason that `m.accept` gives; absent for `allowNotes`. */
  readonly reason?: string;
  readonly count: number;
  /** The actions and properties in which they arose. */
  readonly within: readonly string[];
}

/** The fields that the JSON documents of all commands have for doubts. */
export interface DoubtFields {
  /** The doubts, except the accepted ones; absent if there are none. */
  readonly notes?: readonly ReportedDoubt[];
  /** The accepted doubts; absent if there are none. */
  readonly hiddenNotes?: readonly AcceptedDoubts[];
  /** The accepted ids that match no doubt; absent if there are none, or if no doubt remains. */
  readonly unmatchedNotes?: readonly string[];
}

/** Returns the text that accepts a doubt. */
export function idOfDoubt({ kind, name, within }: Pick<Doubt, "kind" | "name" | "within">): string {
  return within === undefined ? `${kind}:${name}` : `${kind}:${name}@${within}`;
}

/** Returns the entries that would accept a doubt, from the narrowest. */
function entriesFor(note: Doubt): string[] {
  return [idOfDoubt(note), `${note.kind}:${note.name}`, note.kind];
}

/** Splits the lists in `allowNotes`, and removes the brackets in which reports print an id. A known id may have commas. */
function allowedEntries({ allowed }: DoubtPolicy, known: ReadonlySet<string>): string[] {
  const bare = (entry: string): string => entry.replace(/^\[(.*)\]$/s, "$1");
  return allowed.flatMap((text) => commaList(text, (entry) => known.has(bare(entry))).map(bare));
}

/** Divides doubts into remaining and accepted ones. `all` also has the calls of `m.accept`. */
export function doubtFields(all: readonly Doubt[], policy: DoubtPolicy): DoubtFields {
  const doubts = all.filter(({ kind }) => kind !== ACCEPTED);
  const known = new Set(doubts.flatMap(entriesFor));
  const reasons = new Map<string, string | null>([
    ...allowedEntries(policy, known).map((entry) => [entry, null] as const),
    ...all.flatMap(({ kind, name, message }) => (kind === ACCEPTED ? [[name, message] as const] : [])),
  ]);
  const notes: ReportedDoubt[] = [];
  const hidden = new Map<string, Doubt[]>();
  for (const note of doubts.filter((one) => !policy.settled?.includes(idOfDoubt(one)))) {
    const entry = entriesFor(note).find((one) => reasons.has(one));
    if (entry !== undefined) hidden.getOrInsert(entry, []).push(note);
    else notes.push({ id: idOfDoubt(note), ...note, fails: policy.kinds?.[note.kind] ?? policy.isStrict });
  }
  const hiddenNotes = [...hidden].map(([by, accepted]) => hiddenBy(by, reasons.get(by)!, accepted));
  const unmatchedNotes = [...reasons.keys()].filter((entry) => !known.has(entry));
  return {
    ...(notes.length > 0 && { notes }),
    ...(hiddenNotes.length > 0 && { hiddenNotes }),
    ...(notes.length > 0 && unmatchedNotes.length > 0 && { unmatchedNotes }),
  };
}

function hiddenBy(by: string, reason: string | null, accepted: readonly Doubt[]): AcceptedDoubts {
  const within = [...new Set(accepted.flatMap((note) => note.within ?? []))];
  return { by, ...(reason !== null && { reason }), count: accepted.length, within };
}

/** Keeps the first doubt of each id, by location and then by message, so that the order of the workers has no effect. */
export function distinctDoubts(notes: readonly Doubt[]): Doubt[] {
  const keyOf = (note: Doubt): string => {
    const { file = "", line = 0 } = note.location ?? {};
    return [idOfDoubt(note), file, String(line).padStart(9), note.message].join("\0");
  };
  const sorted = notes.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  return sorted.filter((note, at) => at === 0 || idOfDoubt(sorted[at - 1]) !== idOfDoubt(note));
}

export function failingDoubts({ notes = [] }: DoubtFields = {}): ReportedDoubt[] {
  return notes.filter(({ fails }) => fails);
}

/** Formats a doubt with its location, its remedy and its id, on one line. */
export function doubtText(note: Doubt): string {
  const { message, remedy, location } = note;
  const sentences = [message, ...(remedy === undefined ? [] : [remedy])].map(withFullStop).join(" ");
  return `${location === null ? "" : `${location.file}:${location.line}: `}${sentences} [${idOfDoubt(note)}]`;
}

function withFullStop(text: string): string {
  return /[.?]$/.test(text) ? text : `${text}.`;
}

/** Says how to accept the doubts that fail a command; null if there are none. */
export function acceptingInWords(fields: DoubtFields | undefined): string | null {
  const [first] = failingDoubts(fields);
  if (first === undefined) return null;
  if (/\.(?:tla|cfg)$/i.test(first.location?.file ?? ""))
    return `To accept a doubt that is no mistake, give its id, ${JSON.stringify(first.id)}, to --allow-note.`;
  return `To accept a doubt that is no mistake, write m.accept(${JSON.stringify(first.id)}, "the reason") in the spec, or give its id to --allow-note.`;
}

/** Names each accepted id. If one hides several doubts, it counts them, because one may be a new mistake. */
function acceptedInWords({ hiddenNotes = [], unmatchedNotes = [] }: DoubtFields): string[] {
  const accepted = hiddenNotes.map(({ by, reason, count, within }) => {
    const places = within.length === 0 ? "" : `, in ${listed(within)}`;
    const extent = count === 1 ? "" : ` (${plural(count, "doubt")}${places})`;
    return `${by}${extent}${reason === undefined ? "" : `: ${reason}`}`;
  });
  if (unmatchedNotes.length === 0) return accepted;
  const entries = listed(unmatchedNotes.map((entry) => JSON.stringify(entry)));
  return [...accepted, `No doubt matches ${entries}; copy the id from the end of a doubt.`];
}

export interface DoubtLine {
  readonly label: "Accepted" | "Warning" | "Doubt";
  readonly text: string;
}

/** One missing annotation can cause dozens of type errors. */
const SHORT_LIST_MAX = 8;

/** Returns a paragraph for each doubt. A short list only counts those after the first few. */
export function doubtsInWords(fields: DoubtFields = {}, isShort = false): DoubtLine[] {
  const { notes = [] } = fields;
  const linesOf = (label: DoubtLine["label"], own: readonly Doubt[]): DoubtLine[] => {
    const texts = own.slice(0, isShort ? SHORT_LIST_MAX : Infinity).map(doubtText);
    const omitted = own.length - texts.length;
    if (omitted > 0) texts.push(`${plural(omitted, "more doubt")}; --format json lists all.`);
    return texts.map((text) => ({ label, text }));
  };
  return [
    ...acceptedInWords(fields).map((text): DoubtLine => ({ label: "Accepted", text })),
    ...linesOf(
      "Warning",
      notes.filter(({ fails }) => !fails),
    ),
    ...linesOf("Doubt", failingDoubts(fields)),
  ];
}

/** Like `doubtsInWords`, for a command whose verdict does not mention doubts. */
export function doubtsWithFailure(fields: DoubtFields = {}): DoubtLine[] {
  const accepting = acceptingInWords(fields);
  if (accepting === null) return doubtsInWords(fields);
  return [...doubtsInWords(fields), { label: "Doubt", text: `A doubt fails the command. ${accepting}` }];
}
