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
