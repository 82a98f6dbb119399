/**
 * Where each version of dscheck keeps its search in the directory that a user names.
 *
 * The first version writes into the directory itself. Any other one writes into a subdirectory with its own name, and only
 * reads the rest. So every version still finds its files, and `resume` with one directory serves all of them.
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
  /** Whether it has a format or corrections that this version lacks. */
  readonly isLater: boolean;
}

/** Returns the searches of other versions. The first is the best one to continue. */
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

/** Returns the directory of the checkpoint that `resume` reads: that of this version, if it has one. */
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

/** Reads only the fields that every format has. A manifest that is not JSON is of no use to any version. */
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
