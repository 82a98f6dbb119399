/**
 * Adds a type check to a search. A command does so once for the user's spec. The search itself knows nothing of types,
 * so commands that search many times, such as `suite` and `mutate`, do not pay for them.
 */
import type { ReportedError } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { type TypeCheck, typeFailure } from "../../report/type-check.ts";
import { EXIT } from "../errors.ts";
import { type CheckedTypes, checkTypes } from "./check-types.ts";
import type { TypeRequest } from "./type-request.ts";

type ReportedRun = Pick<ReportInput, "run" | "report">;

/**
 * Runs the compiler and `search` at the same time, and adds the types to the search's result. The argument of `search`
 * resolves when the compiler has ended and its temporary files are gone; it never rejects.
 */
export async function searchWithTypes<Run extends ReportedRun>(
  request: TypeRequest | null,
  signal: AbortSignal | undefined,
  search: (compiled: Promise<CheckedTypes | null>) => Promise<Run>,
): Promise<Run> {
  if (request === null) return search(Promise.resolve(null));
  const ending = new AbortController();
  // Start the compiler first: a process that has reserved memory for a search may be unable to start another.
  const checking = checkTypes(request, signal ? AbortSignal.any([signal, ending.signal]) : ending.signal);
  const compiled = checking.catch(() => null);
  try {
    const searched = await search(compiled);
    return withTypes(searched, (await checking).types);
  } finally {
    ending.abort();
    await compiled;
  }
}

/** Adds the types to a result. They never change its verdict, nor the exit code of an error or an interrupt. */
export function withTypes<Run extends ReportedRun>(searched: Run, types: TypeCheck): Run {
  const { run, report } = searched;
  const error = report.error === null && report.exitCode !== EXIT.interrupted ? typeError(types) : null;
  const ending = error && { error, exitCode: error.code };
  return { ...searched, run: { ...run, types }, report: { ...report, types, ...ending } };
}

/** Returns the error with which the types fail a check, or null. */
export function typeError(types: TypeCheck): ReportedError | null {
  const message = typeFailure(types);
  if (message === null) return null;
  return { code: types.notChecked === null ? EXIT.spec : EXIT.system, message, action: null };
}
