/** File system helpers that several commands share. */
import { readdirSync } from "node:fs";
import { EXIT, orElse, UserError } from "../check/errors.ts";

/** Runs `work`. If it throws, throws a UserError (EXIT.system) whose message starts with `failure`. */
export function attempt(failure: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    throw new UserError(EXIT.system, `${failure}: ${(error as Error).message}`);
  }
}

/** Returns the sorted names in a directory; none if the path is a file or cannot be read. */
export function namesIn(directory: string): string[] {
  return orElse(() => readdirSync(directory).sort(), []);
}
