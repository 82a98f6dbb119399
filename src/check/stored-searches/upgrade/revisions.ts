/**
 * An upgrade also replaces the packaged specs. A stored search continues with them only if revised-files.ts lists
 * their code. Comments, types and layout do not count, so an edit of those needs no new list.
 */
import { readFileSync } from "node:fs";
import { orElse } from "../../../base/errors.ts";
import { inSpecs } from "../../../base/os/packaged.ts";
import { specAfterClone } from "../../../base/os/versioned-paths.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import type { PresentSpec } from "./evidence.ts";
import { withPresentNames } from "./former-names.ts";
import { REVISED_FILES } from "./revised-files.ts";
import { hashesOf, type Revision, revisionOf, textHashOf } from "./revision-rows.ts";

/** A packaged file as it is installed, with its row. */
export interface InstalledFile {
  readonly source: string;
  readonly revision: Revision;
}

/** A packaged file that a search imports, with its entry in `SearchedSpec.files`. */
interface ImportedFile extends InstalledFile {
  readonly name: string;
  readonly hash: string;
}

/** Returns a checkpoint of another version as if it had been written with the running package. */
export function withPresentPackage<Found extends { readonly about: SearchedSpec }>(
  found: Found,
  now: PresentSpec,
): Found {
  return withRevisions({ ...found, about: withPresentNames(found.about, now) }, now.about);
}

/** Returns a checkpoint of another version as if it had been written with the revised files of `now`. */
export function withRevisions<Found extends { readonly about: SearchedSpec }>(
  found: Found,
  now: SearchedSpec,
  installed: () => InstalledFile[] = installedFiles,
): Found {
  const { engine, version } = found.about;
  if (engine === now.engine && version === now.version) return found;
  const stored = new Map(found.about.files);
  const imported = importedBy(now, installed());
  // Results were compared only with all recorded files together.
  if (!imported.every(hasRecordedCode)) return found;
  const revised = imported.filter(({ name, revision }) => replaces(revision, stored.get(name), engine));
  if (revised.length === 0) return found;
  const files = [...new Map([...stored, ...revised.map(({ name, hash }) => [name, hash] as const)])];
  return { ...found, about: { ...found.about, files } };
}

/** Returns the spec with which a search resumes. Users edit clones, so only released files stand for the packaged spec. */
export function specToResume({ path, version, files }: SearchedSpec): string {
  const packaged = specAfterClone(path, version);
  const all = REVISED_FILES.map(revisionOf);
  const rows = files.map(([, hash]) =>
    all.find((one) => [one, ...one.released].some(({ text }) => hash.startsWith(text))),
  );
  return !rows.includes(undefined) && rows.some((row) => inSpecs(row!.file) === packaged) ? packaged! : path;
}

function installedFiles(): InstalledFile[] {
  return REVISED_FILES.map(revisionOf).flatMap((revision) =>
    orElse(() => [{ revision, source: readFileSync(inSpecs(revision.file), "utf8") }], []),
  );
}

/** A file is recognized by its hash, wherever dscheck is installed. */
function importedBy({ files }: SearchedSpec, installed: readonly InstalledFile[]): ImportedFile[] {
  return installed.flatMap((file) => {
    const text = textHashOf(file.source);
    return files.filter(([, hash]) => hash.startsWith(text)).map(([name, hash]) => ({ ...file, name, hash }));
  });
}

function hasRecordedCode({ hash, source, revision }: ImportedFile): boolean {
  // The first test saves a start of the compiler.
  return hash.startsWith(revision.text) || hashesOf(source).code === revision.code;
}

/** `stored` is undefined if the search did not import the file. Another file has then changed to import it. */
function replaces({ released }: Revision, stored: string | undefined, engine: number): boolean {
  // A later engine can have searched a copy of an old text. No correction would restart that search.
  return stored === undefined || released.some((one) => stored.startsWith(one.text) && engine <= one.engine);
}
