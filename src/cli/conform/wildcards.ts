/** Expands `*` and `?` in the names of logs, because Windows shells leave that to the program. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { slashed } from "../../base/os/paths.ts";
import { namesIn } from "../../check/command-line/files.ts";

/** Returns the sorted files that match `word`, or `word` itself if it names a file or matches nothing. */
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
  // As in sh, a wildcard does not match the leading dot of a hidden file.
  const pattern = new RegExp(`^${name.startsWith(".") ? "" : "(?!\\.)"}${source}$`, "u");
  return matches(dirname(path)).flatMap((directory) =>
    namesIn(directory)
      .filter((one) => pattern.test(one))
      .map((one) => join(directory, one)),
  );
}
