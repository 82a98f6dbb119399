/**
 * The results that a command could not write. The command continues, so that it prints its verdict and writes its other
 * files. `src/cli/main.ts` then prints these errors, and exits with their code.
 */
import { EXIT, UserError } from "../../base/errors.ts";

export const unwritten: UserError[] = [];

/** Records that a write has failed. The message starts with `failure`. */
export function noteUnwritten(failure: string, error: unknown): void {
  unwritten.push(new UserError(EXIT.system, `${failure}: ${(error as Error).message}`));
}

/** Returns the result of `write`; null if it throws. */
export function tryWriting<Result>(failure: string, write: () => Result): Result | null {
  try {
    return write();
  } catch (error) {
    noteUnwritten(failure, error);
    return null;
  }
}

/** Returns the JSON document to print. A failed write fails the command, so the document must not read as a pass. */
export function withUnwritten(document: { readonly verdict: string; readonly exitCode: number }): object {
  if (unwritten.length === 0 || document.exitCode !== EXIT.ok) return document;
  const [{ code, message }] = unwritten;
  const error = { code, message, action: null, location: null };
  return { ...document, verdict: "failed", error, exitCode: code };
}
