/** Reads the source files of a spec. Any bytes may stand in a comment. */
import { existsSync, readFileSync } from "node:fs";
import { EXIT, UserError } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { reading } from "../../base/os/stat.ts";
import { decoded, encodingOf } from "../../base/text/decoded.ts";
import { messageOf } from "../../spec/errors.ts";

/** Returns the text of a source file. An invalid byte becomes U+FFFD, which the lexer of TLA+ refuses in a token. */
export function inputText(file: string): string {
  const bytes = bytesOf(file);
  return new TextDecoder(encodingOf(bytes)).decode(bytes).replaceAll(/\r\n?/g, "\n");
}

/** Throws a UserError for the first file that is not UTF-8, which is the only encoding that esbuild reads. */
export function refuseEncoding(files: readonly string[]): void {
  for (const file of files.filter((file) => existsSync(file))) {
    const bytes = bytesOf(file);
    if (encodingOf(bytes) !== "UTF-8")
      throw new UserError(EXIT.spec, `${displayPath(file)}: is saved as UTF-16; save it as UTF-8`);
    try {
      decoded(bytes);
    } catch (error) {
      throw new UserError(EXIT.spec, `${displayPath(file)}: ${messageOf(error)}`);
    }
  }
}

function bytesOf(file: string): Uint8Array {
  return reading(file, () => readFileSync(file));
}
