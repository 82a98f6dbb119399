/** Expands `*` and `?` in the names of logs. The shells of Windows leave that to the program. */
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { slashed } from "../../check/paths.ts";

/** Returns the files that a word matches, sorted. Returns the word if it names a file, or matches none. */
export function expandWildcards(word: string): string[] {
  const found = existsSync(word) ? [] : matches(word);
  return found.length === 0 ? [word] : found.map((file) => slashed(file));
}

function matches(path: string): string[] {
  if (!/[*?]/.test(path) || dirname(path) === path) return existsSync(path) ? [path] : [];
  const name = basename(path);
  const source = name
    .replaceAll(/[.+^${}()|[\]\\]/g, "\\$&")
    .replaceAll("?", ".")
    .replaceAll("*", ".*");
  // As in sh, only a dot matches the dot of a hidden file.
  const pattern = new RegExp(`^${name.startsWith(".") ? "" : "(?!\\.)"}${source}$`, "u");
  return matches(dirname(path)).flatMap((directory) =>
    namesIn(directory)
      .filter((one) => pattern.test(one))
      .map((one) => join(directory, one)),
  );
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory).sort();
  } catch {
    // It is a file, or cannot be read: nothing in it matches.
    return [];
  }
}
