/**
 * Applies `--strict` and `--allow-note` to a finished check. The search knows neither option, so cached results and
 * checkpoints do not depend on them.
 */
import type { ReportedError } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { type NotePolicy, noteFailure, notesOf } from "../../report/notes.ts";
import { EXIT } from "../errors.ts";

type Reported = Pick<ReportInput, "run" | "result" | "report">;

/** Notes never change the verdict. Under `--strict`, they fail a check that would otherwise exit with 0. */
export function withNotePolicy<Run extends Reported>(checked: Run, notePolicy: NotePolicy | undefined): Run {
  if (notePolicy === undefined) return checked;
  const run = { ...checked.run, notePolicy };
  const { notes: _, ...report } = checked.report;
  const notes = notesOf(run, checked.result);
  const message = report.exitCode === EXIT.ok ? noteFailure(notes, notePolicy) : null;
  const error: ReportedError | null = message === null ? null : { code: EXIT.spec, message, action: null };
  const ending = error && { error, exitCode: error.code };
  return { ...checked, run, report: { ...report, ...(notes.length > 0 && { notes }), ...ending } };
}
