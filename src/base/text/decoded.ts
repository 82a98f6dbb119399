/** Decodes text files. A file is UTF-8, unless a byte order mark says UTF-16, as when PowerShell redirects output. */
import { inLine } from "./printable.ts";

/** The message has the line, the cause and the remedy. The caller adds the file's name. */
export class EncodingError extends Error {}

/** Returns the text of a file, without a byte order mark, and with `\n` as the line ending. Throws an EncodingError. */
export function decoded(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw refusal(new TextDecoder(encoding).decode(bytes), "\ufffd", `is not valid ${encoding}`);
  }
  if (text.includes("\0"))
    throw refusal(text, "\0", "has a zero byte, as in UTF-16 without a byte order mark");
  return text.replaceAll(/\r\n?/g, "\n");
}

export function encodingOf([first, second]: Uint8Array): "UTF-8" | "UTF-16LE" | "UTF-16BE" {
  if (first === 0xff && second === 0xfe) return "UTF-16LE";
  return first === 0xfe && second === 0xff ? "UTF-16BE" : "UTF-8";
}

/** Quotes the first line that has `character`, up to that character. */
function refusal(text: string, character: string, cause: string): EncodingError {
  const lines = text.slice(0, text.indexOf(character) + 1).split(/\r\n?|\n/);
  const quote = inLine(lines.at(-1)!.slice(-24).trimStart());
  return new EncodingError(`line ${lines.length} ${cause}, at "${quote}"; save the file as UTF-8`);
}
