/**
 * A bundle as esbuild printed it, before the lint rules edited it. Hashes, comparisons and source maps refer to that text.
 * It is stored beside the bundle.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { Shifts } from "../../guard/lint/edits.ts";

export interface Printed {
  readonly text: string;
  readonly shifts: Shifts;
}

export function writePrinted(file: string, printed: Printed): void {
  writeFileSync(`${file}.printed`, JSON.stringify(printed));
}

export function readPrinted(file: string): Printed {
  // The bundle of a spec in TLA+ is not edited.
  if (!existsSync(`${file}.printed`)) return { text: readFileSync(file, "utf8"), shifts: {} };
  return JSON.parse(readFileSync(`${file}.printed`, "utf8")) as Printed;
}
