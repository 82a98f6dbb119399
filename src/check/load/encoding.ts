/** The encoding of source files. */
import { isUtf8 } from "node:buffer";
import { utf16Of } from "../../report/decoded.ts";

/** Returns what is wrong with the encoding of a source file, which must be UTF-8; null if nothing is. */
export function encodingMistake(bytes: Buffer): string | null {
  if (utf16Of(bytes) !== null) return "is saved as UTF-16; save it as UTF-8";
  return isUtf8(bytes) ? null : "is not saved as UTF-8; save it so";
}
