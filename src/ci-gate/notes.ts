/** Applies `strict` and `allowNotes` to the checks of `dscheck ci`. A cached result has all notes, whatever they say. */
import { withNotePolicy } from "../check/notes/note-policy.ts";
import { plural } from "../report/layout.ts";
import { type NotePolicy, noteFailure } from "../report/notes.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";

/** Returns the check with the flags `--strict` and `--allow-note` added to its own fields. */
export function withNoteFlags(check: CiCheck, flags: NotePolicy | undefined): CiCheck {
  if (flags === undefined) return check;
  const allowNotes = [...new Set([...(check.allowNotes ?? []), ...flags.allowed])];
  return { ...check, allowNotes, ...(flags.isStrict && { strict: true }) };
}

export function notePolicyOf({ strict = false, allowNotes = [] }: CiCheck): NotePolicy {
  return { isStrict: strict, allowed: allowNotes };
}

export function rowWithNotes(row: CiRow, check: CiCheck): CiRow {
  if (row.input === null) return row;
  const policy = notePolicyOf(check);
  const input = withNotePolicy(row.input, policy);
  const failure = noteFailure(input.report.notes ?? [], policy);
  const needsStrict = check.strict === undefined && input.report.notes !== undefined;
  if (failure === null) return { ...row, input, needsStrict };
  return { ...row, input, good: false, differences: [...row.differences, failure] };
}

/** Returns a warning if checks have notes, and the configuration does not say whether notes fail them; else null. */
export function strictWarning(rows: readonly CiRow[]): string | null {
  const count = rows.filter(({ needsStrict }) => needsStrict).length;
  if (count === 0) return null;
  return `${plural(count, "check")} ${count === 1 ? "has a note" : "have notes"}, but the configuration does not set "strict", so a note is no failure. A note reports a likely mistake, which can hide a violation. Add "strict: true" beside "checks" to fail on notes, or "strict: false" to accept them.`;
}
