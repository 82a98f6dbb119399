/**
 * Locates the checkpoint of each version of dscheck in the directory that the user names. The first version writes to
 * the directory itself. Every other version writes to a subdirectory named after it, and only reads the rest. So
 * `resume` with the same directory works in all versions.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ENGINE, FORMATS } from "../../formats.ts";
import { MANIFEST } from "../../search/checkpoint/checkpoint-file.ts";
import { packageVersion } from "../version.ts";

const OF_A_VERSION = /^dscheck-.+-engine-\d+$/;

/** A checkpoint of another version. */
export interface OtherSearch {
  readonly directory: string;
  readonly version: string;
  readonly engine: number;
  readonly states: number;
  /** Whether the checkpoint has a newer format or engine than this version. */
  readonly isLater: boolean;
}

/** Returns the checkpoints of other versions, with the best one to resume first. */
export function otherSearches(directory: string): OtherSearch[] {
  return [directory, ...subdirectories(directory)]
    .flatMap((place) => otherSearchIn(place) ?? [])
    .sort((a, b) => Number(a.isLater) - Number(b.isLater) || b.engine - a.engine || b.states - a.states);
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

function hasManifest(directory: string): boolean {
  return existsSync(join(directory, MANIFEST));
}

function subdirectories(directory: string): string[] {
  try {
    return readdirSync(directory)
      .filter((name) => OF_A_VERSION.test(name))
      .sort()
      .map((name) => join(directory, name));
  } catch {
    return [];
  }
}

/** Reads only the fields that all formats share. Returns null if the manifest is unreadable or is this version's. */
function otherSearchIn(directory: string): OtherSearch | null {
  let fields: { format?: unknown; engine?: number; states?: number; about?: { version?: string } } | null;
  try {
    fields = JSON.parse(readFileSync(join(directory, MANIFEST), "utf8"));
  } catch {
    return null;
  }
  if (typeof fields?.format !== "number") return null;
  const { format, engine = 1, states = 0 } = fields;
  const version = fields.about?.version ?? "of an unknown version";
  if (format === FORMATS.checkpoint && engine === ENGINE && version === packageVersion()) return null;
  return { directory, version, engine, states, isLater: format > FORMATS.checkpoint || engine > ENGINE };
}
