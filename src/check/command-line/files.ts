/** File system helpers that several commands share. */
import { readdirSync, readFileSync } from "node:fs";
import { EXIT, orElse, UserError, wrongOption } from "../../base/errors.ts";
import { decoded } from "../../base/text/decoded.ts";

/** Runs `work`. If it throws, throws a UserError (EXIT.system) whose message starts with `failure`. */
export function attempt<Result>(failure: string, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw new UserError(EXIT.system, `${failure}: ${(error as Error).message}`);
  }
}

/** Returns the sorted names in a directory; none if the path is a file or cannot be read. */
export function namesIn(directory: string): string[] {
  return orElse(() => readdirSync(directory).sort(), []);
}

/** Reads a scenario or a trace. */
export function readText(file: string): string {
  try {
    return decoded(readFileSync(file));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "EISDIR")
      throw wrongOption(`${file}: is a directory; expected a scenario file or a trace file`);
    throw wrongOption(`${file}: ${code === "ENOENT" ? "there is no such file" : message}`);
  }
}
