/**
 * Gives a bundle a source map for debuggers. The map of esbuild does not suffice: the lint rules have moved the columns
 * since, and a browser's debugger cannot read the map or the sources from files. ECMA-426 defines the format.
 */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { decode, encode } from "@jridgewell/sourcemap-codec";
import { orElse } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import type { Shifts } from "../../sanitizer/lint/edits.ts";
import { readPrinted } from "../../sanitizer/printed.ts";

const DIRECTIVE = "//# sourceMappingURL=";

/** Call this before the bundle is imported. It moves no code. */
export function inlineSourceMap(file: string): void {
  const map = JSON.parse(readFileSync(`${file}.map`, "utf8")) as { sources: string[]; mappings: string };
  const { shifts } = readPrinted(file);
  const sources = map.sources.map((source) => new URL(source, pathToFileURL(file)));
  const lines = decode(map.mappings);
  // The columns of a source map count from 0.
  for (const [at, segments] of lines.entries())
    for (const segment of segments) segment[0] = shiftedColumn(segment[0] + 1, shifts[at + 1] ?? []) - 1;
  const inlined = JSON.stringify({
    ...map,
    sources,
    // A generated module has no file.
    sourcesContent: sources.map((source) => orElse(() => readFileSync(source, "utf8"), null)),
    mappings: encode(lines),
  });
  const code = readFileSync(file, "utf8").replace(new RegExp(`^${DIRECTIVE}spec\\.mjs\\.map$`, "m"), "");
  const url = `data:application/json;base64,${Buffer.from(inlined).toString("base64")}`;
  writeScratch(file, `${code}${DIRECTIVE}${url}\n`);
}

/** Unlike `afterEdits`, this counts inserted text as part of the code that follows it, because V8 stops at its start. */
function shiftedColumn(column: number, edits: Shifts[number]): number {
  let shifted = column;
  for (const [at, added, removed] of edits) {
    if (shifted <= at) break;
    if (shifted < at + removed) return at;
    shifted += added - removed;
  }
  return shifted;
}
