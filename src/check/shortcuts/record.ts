/**
 * The record of the sources on which the packaged shortcuts were tested. Only `npm run shortcuts` writes it; the build
 * does not. A spec is identified by the texts of all its files, wherever they are and whatever their names are.
 */
import { readFileSync } from "node:fs";
import { inSpecs } from "../../base/os/packaged.ts";
import { hashOf } from "../load/content-hash.ts";

export const RECORD_FILE = inSpecs("tested-sources.json");

const DIGITS = 24;

/** `text` is the result of `sourcesHash`. `code` omits comments, types and layout; only `npm run shortcuts` reads it. */
export type SourceRecord = Readonly<Record<string, { readonly text: string; readonly code: string }>>;

export function readRecord(): SourceRecord {
  return JSON.parse(textOf(RECORD_FILE));
}

/** Git and editors change line ends and byte order marks. */
function textOf(file: string): string {
  return readFileSync(file, "utf8")
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n");
}

export function sourcesHash(files: readonly string[], convert = (text: string): string => text): string {
  const hashes = files.map((file) => hashOf(convert(textOf(file))));
  return hashOf(hashes.sort().join()).slice(0, DIGITS);
}

export function areRecorded(files: readonly string[]): boolean {
  const hash = sourcesHash(files);
  return Object.values(readRecord()).some(({ text }) => text === hash);
}
