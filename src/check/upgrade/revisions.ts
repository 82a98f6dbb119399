/**
 * An upgrade also replaces the packaged specs. A changed file restarts a stored search, unless revised-files.ts lists
 * the change. If a listed change affects a search, a correction (corrections.ts) must restart that search.
 */
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { isPackaged } from "../packaged.ts";
import { REVISED_FILES } from "./revised-files.ts";

interface Revision {
  /** The path in `specs`. A file is recognized by its hashes, wherever dscheck is installed. */
  readonly file: string;
  /** The first digits of the file's SHA-256 now, and in earlier releases. */
  readonly present: string;
  readonly earlier: readonly string[];
}

export const REVISIONS: readonly Revision[] = REVISED_FILES.map((row) => {
  const [file, present, ...earlier] = row.split(" ");
  return { file, present, earlier };
});

/** Returns a checkpoint of an earlier engine as if it had been written with the revised files of `now`. */
export function withRevisions<Found extends { readonly about: SearchedSpec }>(
  found: Found,
  now: SearchedSpec,
): Found {
  // The corrections are consulted only for an earlier engine.
  if (found.about.engine >= now.engine) return found;
  const stored = new Map(found.about.files);
  const revised = now.files.filter(([name, hash]) => isRevision(stored.get(name), hash));
  if (revised.length === 0) return found;
  const files = [...new Map([...stored, ...revised])];
  // In a clone of dscheck, `settings` also covers the imports between packaged files, which a revision may change.
  const settings = isPackaged(now.path) ? now.settings : found.about.settings;
  return { ...found, about: { ...found.about, files, settings } };
}

/** `stored` is undefined if the search did not import the file. Another file has then changed to import it. */
function isRevision(stored: string | undefined, now: string): boolean {
  return REVISIONS.some(
    ({ present, earlier }) =>
      now.startsWith(present) && (stored === undefined || earlier.some((hash) => stored.startsWith(hash))),
  );
}
