/** Writes a mutant as an edit of its file: for a report, as a whole text, and as a patch. */
import { type ChangedLines, changedLines, type Edit } from "../edit.ts";
import type { PlacedMutant } from "../read-mutants.ts";

const CONTEXT_LINES = 3;

export interface MutantText extends ChangedLines {
  readonly file: string;
}

/** An object that replaces a whole expression needs parentheses, as it could be the body of an arrow function. */
function editOf({ mutant }: PlacedMutant): Edit {
  const needsParentheses = mutant.operator === "condition" && mutant.text.startsWith("{");
  return needsParentheses ? { ...mutant, text: `(${mutant.text})` } : mutant;
}

export function mutantTextOf(placed: PlacedMutant): MutantText {
  return { file: placed.file, ...changedLines(placed.source, editOf(placed)) };
}

export function mutatedSource(placed: PlacedMutant): string {
  const { start, end, text } = editOf(placed);
  return placed.source.slice(0, start) + text + placed.source.slice(end);
}

/** Returns a patch for `git apply`. `name` is the file's path from the root of the repository. */
export function patchOf(placed: PlacedMutant, name: string): string {
  const [before, after] = [placed.source, mutatedSource(placed)].map((text) => text.split(/(?<=\n)/));
  const first = before.findIndex((line, at) => line !== after[at]);
  let sameAtEnd = 0;
  const sameMax = Math.min(before.length, after.length) - first;
  while (sameAtEnd < sameMax && before.at(-1 - sameAtEnd) === after.at(-1 - sameAtEnd)) sameAtEnd++;
  const leading = before.slice(Math.max(0, first - CONTEXT_LINES), first);
  const trailing = before.slice(before.length - sameAtEnd).slice(0, CONTEXT_LINES);
  const [removed, added] = [before, after].map((lines) => lines.slice(first, lines.length - sameAtEnd));
  const range = ({ length }: readonly string[]): string =>
    `${first - leading.length + 1},${leading.length + length + trailing.length}`;
  const marked = (mark: string, lines: readonly string[]): string[] =>
    lines.map((line) => mark + (line.endsWith("\n") ? line : `${line}\n\\ No newline at end of file\n`));
  return [
    `diff --git a/${name} b/${name}\n--- a/${name}\n+++ b/${name}\n`,
    `@@ -${range(removed)} +${range(added)} @@\n`,
    ...marked(" ", leading),
    ...marked("-", removed),
    ...marked("+", added),
    ...marked(" ", trailing),
  ].join("");
}
