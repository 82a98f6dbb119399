/** Applies `strict` and `allowNotes` to the checks of `dscheck ci`. A cached result has all notes, whatever they say. */
import { withNotePolicy } from "../../check/notes/note-policy.ts";
import { type NotePolicy, noteFailure } from "../../report/notes.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { CiRow } from "./ci-text.ts";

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
  if (failure === null) return { ...row, input };
  return { ...row, input, good: false, differences: [...row.differences, failure] };
}
