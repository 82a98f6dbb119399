/**
 * The text of a bundle as esbuild printed it, before the lint rules edited it. It is stored beside the bundle. Hashes,
 * comparisons and source maps refer to this text.
 */
import { existsSync, readFileSync } from "node:fs";
import { writeScratch } from "../base/files/scratch.ts";
import { beforeEdits, type Shifts } from "./lint/edits.ts";
import type { SourceFile } from "./lint/parsed-module.ts";

export interface Printed {
  readonly text: string;
  readonly shifts: Shifts;
  /** The files whose code the text has. */
  readonly files?: readonly SourceFile[];
}

export function writePrinted(file: string, printed: Printed): void {
  writeScratch(`${file}.printed`, JSON.stringify(printed));
}

export function readPrinted(file: string): Printed {
  // The bundle of a spec in TLA+ is not edited.
  if (!existsSync(`${file}.printed`)) return { text: readFileSync(file, "utf8"), shifts: {} };
  return JSON.parse(readFileSync(`${file}.printed`, "utf8")) as Printed;
}

/** Returns the original text of a piece of an edited bundle, or null if the bundle does not contain the piece. */
export function unedited(file: string, piece: string): string | null {
  const edited = readFileSync(file, "utf8");
  const start = edited.indexOf(piece);
  if (start === -1) return null;
  const { text, shifts } = readPrinted(file);
  const lines = text.split("\n");
  const originalOffset = (offset: number): number => {
    const before = edited.slice(0, offset).split("\n");
    const { line, column } = beforeEdits(shifts, { line: before.length, column: before.at(-1)!.length + 1 });
    return lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);
  };
  return text.slice(originalOffset(start), originalOffset(start + piece.length));
}
