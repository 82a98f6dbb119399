/**
 * A file of dscheck ends with a checksum of its text, which proves that the file is unchanged. No list of
 * written files is kept, because files move between directories and machines.
 */
import { createHash, type Hash } from "node:crypto";
import { closeSync, openSync, readSync } from "node:fs";

/** How a comment begins and ends in each syntax. */
const COMMENTS = {
  yaml: ["#", ""],
  typescript: ["//", ""],
  tla: ["\\*", ""],
  markup: ["<!--", " -->"],
  mermaid: ["%%", ""],
  dot: ["/*", " */"],
} as const;

/** In a format without comments, such as JSON, the bits of the checksum are spaces and tabs. Readers then get the same data. */
export type Syntax = keyof typeof COMMENTS | "blanks";

const SYNTAXES = ["blanks", ...Object.keys(COMMENTS)] as readonly Syntax[];
const WORDS = "dscheck may replace this file until you edit it. Checksum:";
const DIGITS = 16;
const ENDING_LENGTH_MAX = 128;

/** The checksum of a text that comes in parts. Git may change the line endings, which is no edit. */
export class Checksum {
  readonly #hash: Hash = createHash("sha256");

  add(part: string, encoding: "utf8" | "latin1" = "utf8"): this {
    this.#hash.update(part.replaceAll("\r", ""), encoding);
    return this;
  }

  /** Returns the text that replaces the last newline of the file. `rest` has the bytes between the parts and that newline. */
  ending(syntax: Syntax, rest = ""): string {
    const digits = this.#hash.copy().update(`${rest}\n`, "latin1").digest("hex").slice(0, DIGITS);
    if (syntax !== "blanks") return `\n${COMMENTS[syntax][0]} ${WORDS} ${digits}${COMMENTS[syntax][1]}\n`;
    const bits = BigInt(`0x${digits}`).toString(2);
    return `${bits.padStart(4 * DIGITS, "0").replace(/./g, (bit) => (bit === "0" ? " " : "\t"))}\n`;
  }
}

/** `text` ends with a newline. */
export function withChecksum(text: string, syntax: Syntax): string {
  const body = text.replace(/\n$/, "");
  return body + new Checksum().add(body).ending(syntax);
}

/** Returns the syntax of the file's checksum; null if there is none, or if the file was edited. */
export function provenSyntax(file: string): Syntax | null {
  const checksum = new Checksum();
  let end = "";
  for (const part of partsOf(file)) {
    end += part.replaceAll("\r", "");
    checksum.add(end.slice(0, -ENDING_LENGTH_MAX), "latin1");
    end = end.slice(-ENDING_LENGTH_MAX);
  }
  const restIn = (syntax: Syntax): string => end.slice(0, -checksum.ending(syntax).length);
  return SYNTAXES.find((syntax) => end.endsWith(checksum.ending(syntax, restIn(syntax)))) ?? null;
}

/** A dump may have gigabytes. Each character of a part stands for one byte. */
function* partsOf(file: string): Generator<string> {
  const buffer = Buffer.allocUnsafe(2 ** 20);
  using stack = new DisposableStack();
  const descriptor = stack.adopt(openSync(file, "r"), closeSync);
  for (let count = readSync(descriptor, buffer); count > 0; count = readSync(descriptor, buffer))
    yield buffer.toString("latin1", 0, count);
}
