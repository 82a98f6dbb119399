import { isUtf8 } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { utf16Of } from "../report/decoded.ts";
import { EXIT, UserError } from "../system/errors.ts";
import { displayPath } from "../system/paths.ts";
import { reading } from "../system/stat.ts";

/** Returns an error text if a source file is not UTF-8. Otherwise returns null. */
export function encodingMistake(bytes: Buffer): string | null {
  if (utf16Of(bytes) !== null) return "is saved as UTF-16; save it as UTF-8";
  return isUtf8(bytes) ? null : "is not valid UTF-8; save it as UTF-8";
}

/** Throws a UserError for the first source file that is not UTF-8. */
export function refuseEncoding(files: readonly string[]): void {
  for (const file of files) {
    const mistake = existsSync(file) ? encodingMistake(reading(file, () => readFileSync(file))) : null;
    if (mistake !== null) throw new UserError(EXIT.spec, `${displayPath(file)}: ${mistake}`);
  }
}
