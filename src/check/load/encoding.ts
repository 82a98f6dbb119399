/** Reads the source files of a spec, and refuses those in another encoding. */
import { existsSync, readFileSync } from "node:fs";
import { EXIT, UserError } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { reading } from "../../base/os/stat.ts";
import { decoded, encodingOf } from "../../base/text/decoded.ts";
import { messageOf } from "../../spec/errors.ts";
import { isTla } from "../options/tla-files.ts";

/** Returns the text of a source file. Throws a UserError if it cannot be decoded. */
export function decodedSource(file: string, bytes: Uint8Array = bytesOf(file)): string {
  try {
    return decoded(bytes);
  } catch (error) {
    throw new UserError(EXIT.spec, `${displayPath(file)}: ${messageOf(error)}`);
  }
}

/** Returns the text of a bundle's input as its compiler has read it. esbuild accepts any bytes in a comment. */
export function inputText(file: string): string {
  return isTla(file) ? decodedSource(file) : readFileSync(file, "utf8");
}

/** Throws a UserError for the first file that is not UTF-8, which is the only encoding that esbuild reads. */
export function refuseEncoding(files: readonly string[]): void {
  for (const file of files.filter((file) => existsSync(file))) {
    const bytes = bytesOf(file);
    if (encodingOf(bytes) !== "UTF-8")
      throw new UserError(EXIT.spec, `${displayPath(file)}: is saved as UTF-16; save it as UTF-8`);
    decodedSource(file, bytes);
  }
}

function bytesOf(file: string): Uint8Array {
  return reading(file, () => readFileSync(file));
}
