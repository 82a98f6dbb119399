/**
 * The text of the modules that specs were loaded from, for error messages. A thread that may read files calls
 * `readModulesBy`; before that no text is known.
 */
import type { SourceLocation } from "../spec/call-site.ts";
import type { Model } from "../spec/model.ts";

let read: ((file: string) => string) | null = null;
const known = new Map<string, readonly string[]>();

export function readModulesBy(reader: (file: string) => string): void {
  read = reader;
}

/** Returns the lines of a module, or null if no text is known. */
export function linesOf(file: string): readonly string[] | null {
  if (read === null) return null;
  let lines = known.get(file);
  if (lines === undefined) {
    lines = read(file).split("\n");
    known.set(file, lines);
  }
  return lines;
}

/** The last line of a module whose functions may remember in which order they were called; the loader writes it. */
export const REMEMBERS_CALLS = "Functions of this module may remember in which order they were called.";

/** Whether functions of a spec may know in which order they were called, though nothing that they read shows it. */
export function remembersCalls({ actions, kinds, dialect }: Model): boolean {
  // The places of a spec in TLA+ are in its source files, which may be gone by now.
  if (dialect !== null) return false;
  const inModule = actions.find(({ location }) => location !== null)?.location ?? kinds[0]?.place ?? null;
  const lines = inModule === null ? null : linesOf(inModule.file);
  return lines?.at(-1) === `// ${REMEMBERS_CALLS}`;
}

/** Returns the first place of a word in a module, given any place in that module; null if the word is not there. */
export function placeOfWord(word: string, inModule: SourceLocation | null): SourceLocation | null {
  const lines = inModule === null ? null : linesOf(inModule.file);
  if (lines === null) return null;
  const pattern = wordPattern(word);
  const at = lines.findIndex((line) => pattern.test(line));
  return at === -1
    ? null
    : { file: inModule!.file, line: at + 1, column: pattern.exec(lines[at]!)!.index + 1 };
}

/** Returns a pattern that finds a word where it is no part of a longer one. */
export function wordPattern(word: string): RegExp {
  return new RegExp(`(?<![\\w$])${word.replaceAll(/[^\w ]/g, "\\$&")}(?![\\w$])`);
}
