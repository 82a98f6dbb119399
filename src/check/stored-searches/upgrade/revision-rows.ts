/** The rows of revised-files.ts. `npm run revisions` writes them, and revisions.ts applies them. */
import { bareCode } from "../../load/compile.ts";
import { hashOf } from "../../load/content-hash.ts";

const DIGITS = 16;

/** The first digits of the SHA-256 of a file's text, and of its code without comments, types and layout. */
export interface Hashes {
  readonly text: string;
  readonly code: string;
}

export interface ReleasedText {
  readonly text: string;
  /** The engine of the last release with this text. The corrections of later engines cover any other results. */
  readonly engine: number;
}

/** A file with these hashes may replace its released texts in a stored search. */
export interface Revision extends Hashes {
  /** The path in `specs`. */
  readonly file: string;
  readonly released: readonly ReleasedText[];
}

export function textHashOf(source: string): string {
  return hashOf(source.replaceAll("\r\n", "\n")).slice(0, DIGITS);
}

export function hashesOf(source: string): Hashes {
  return { text: textHashOf(source), code: textHashOf(bareCode(source)) };
}

export function rowOf({ file, text, code, released }: Revision): string {
  return [file, text, code, ...released.map((one) => `${one.text}@${one.engine}`)].join(" ");
}

export function revisionOf(row: string): Revision {
  const [file, text, code, ...words] = row.split(" ");
  const released = words
    .map((word) => word.split("@"))
    .map(([text, engine]) => ({ text, engine: Number(engine) }));
  return { file, text, code, released };
}
