/**
 * Several versions of dscheck can share a checkpoint directory. The first version to use the directory writes its files
 * at the top level. Each other version writes only to a subdirectory of its own, but may read the other checkpoints. So
 * the user can give the same directory to `resume` in every version.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { orElse } from "../../../base/errors.ts";
import { ENGINE, FORMATS } from "../../../base/formats.ts";
import { packageVersion } from "../../../base/os/version.ts";
import { MANIFEST } from "../../../search/checkpoint/file-names.ts";

const OF_A_VERSION = /^dscheck-.+-engine-\d+$/;

/** A checkpoint that another version of dscheck wrote. */
export type OtherSearch = NonNullable<ReturnType<typeof otherSearchIn>>;

/** Returns the checkpoints that other versions of dscheck wrote. The first in the list is the best one to resume. */
export function otherSearches(directory: string): OtherSearch[] {
  return placesIn(directory)
    .flatMap((place) => otherSearchIn(place) ?? [])
    .sort((a, b) => Number(a.isLater) - Number(b.isLater) || b.engine - a.engine || b.states - a.states);
}

/** Returns the directories in which any version may have a checkpoint. */
export function placesIn(directory: string): string[] {
  return [directory, ...subdirectories(directory)];
}

/** Returns the only directory in which this version may write or remove files of a search. It may not exist yet. */
export function ownDirectory(directory: string): string {
  const beside = join(directory, `dscheck-${packageVersion()}-engine-${ENGINE}`);
  if (hasManifest(beside)) return beside;
  if (hasManifest(directory) && otherSearchIn(directory) === null) return directory;
  return otherSearches(directory).length === 0 ? directory : beside;
}

/** Returns the directory of the checkpoint that `resume` reads. This version's own checkpoint takes precedence. */
export function resumedDirectory(directory: string): string {
  const own = ownDirectory(directory);
  return hasManifest(own) ? own : (otherSearches(directory)[0]?.directory ?? own);
}

/** Whether `place` is the subdirectory of a version that found another version's checkpoint in the directory. */
export function isBesideOther(place: string): boolean {
  return OF_A_VERSION.test(basename(place));
}

function hasManifest(directory: string): boolean {
  return existsSync(join(directory, MANIFEST));
}

function subdirectories(directory: string): string[] {
  return orElse(() => readdirSync(directory), [])
    .filter((name) => OF_A_VERSION.test(name))
    .sort()
    .map((name) => join(directory, name));
}

/** Returns null if the manifest is unreadable or from this dscheck version. Reads only fields that all formats have. */
function otherSearchIn(directory: string) {
  const fields: { format?: unknown; engine?: number; states?: number; about?: { version?: string } } | null =
    orElse(() => JSON.parse(readFileSync(join(directory, MANIFEST), "utf8")), null);
  if (typeof fields?.format !== "number") return null;
  const { format, engine = 1, states = 0 } = fields;
  const version = fields.about?.version ?? "of an unknown version";
  if (format === FORMATS.checkpoint && engine === ENGINE && version === packageVersion()) return null;
  /** Whether the checkpoint has a newer format or engine than this version. */
  const isLater = format > FORMATS.checkpoint || engine > ENGINE;
  return { directory, version, engine, states, isLater };
}
