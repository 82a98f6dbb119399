/** Finds, validates and removes checkpoints. versions.ts says where each version of dscheck stores its files. */

import { existsSync, readFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { wrongOption } from "../../../base/errors.ts";
import { refusalOf } from "../../../base/files/outputs.ts";
import { removeIfEmpty } from "../../../base/files/store.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { shellCommand } from "../../../base/os/shell.ts";
import { reading } from "../../../base/os/stat.ts";
import { resumedSpecPath } from "../../../base/os/versioned-paths.ts";
import { grouped } from "../../../base/text/layout.ts";
import type { SwitchedOffShortcut } from "../../../engine/objections/objection.ts";
import type { TypesMode } from "../../../report/type-check.ts";
import { CheckpointError, isResumable } from "../../../search/checkpoint/checkpoint.ts";
import {
  damageIn,
  hasAllFiles,
  type Manifest,
  prepareDirectory,
  readManifest,
  removeCheckpoint,
} from "../../../search/checkpoint/checkpoint-file.ts";
import { checkpointStore, isRandomName, LOCK, MANIFEST } from "../../../search/checkpoint/file-names.ts";
import type { SearchResult } from "../../../search/result.ts";
import type { Observation } from "../../../spec/doubts.ts";
import { refuseInMode } from "../../options/combinations/refuse.ts";
import type { RawOptions } from "../../options/option-reader.ts";
import type { GivenDoubtPolicy } from "../../options/options.ts";
import { differenceFrom, readerOf, type SearchedSpec, withKeyedHashes } from "./same-spec.ts";
import { otherSearches, ownDirectory, resumedDirectory } from "./versions.ts";

/** The search that a checkpoint belongs to. */
export interface CheckpointAbout extends SearchedSpec {
  /** Whether the directory also stores the states that did not fit in memory (`--disk`). */
  readonly isDisk: boolean;
  /** The value of `--types`, if it was given. `dscheck resume` keeps it, but accepts another. */
  readonly types?: TypesMode;
  /** `--strict` and `--allow-note`, if they were given. `dscheck resume` keeps them. */
  readonly notePolicy?: GivenDoubtPolicy;
  /** `--max-memory` and `--checkpoint-minutes`, if they were given. `dscheck resume` keeps them, but accepts others. */
  readonly resources?: Pick<RawOptions, "maxMemory" | "checkpointMinutes">;
  /** The observations from which the doubts follow. Checkpoints of releases before 0.5.0 have none. */
  readonly observations?: readonly Observation[];
  /** The shortcuts that dscheck has switched off for this search. `words` does not name them. */
  readonly switchedOff?: readonly SwitchedOffShortcut[];
  /** Set in the copy of another version's checkpoint, until this version has repeated its first levels. */
  readonly isCopy?: true;
  /** Set if another version has stored the first states. Such a search never restarts to split a collection. */
  readonly isInherited?: true;
}

/** Returns `about` for storing. The spec's path becomes relative to `directory`, so the two can be moved together. */
export function writtenIn(directory: string, about: CheckpointAbout): CheckpointAbout {
  return { ...withKeyedHashes(about), path: relative(resolve(directory), about.path).replaceAll("\\", "/") };
}

/** Returns the search that a manifest describes. A manifest of format 1 has an absolute path, and lacks some fields. */
export function aboutIn(directory: string, { about, engine }: Manifest): CheckpointAbout {
  const stored = about as CheckpointAbout;
  const { settings = "", environment = [], readers = [] }: Partial<CheckpointAbout> = stored;
  const path = resumedSpecPath(resolve(directory, stored.path), stored.version);
  return { ...stored, settings, environment, readers, engine, path };
}

export interface FoundCheckpoint {
  /** The directory that holds the checkpoint's files. */
  readonly place: string;
  readonly manifest: Manifest;
  readonly about: CheckpointAbout;
}

/** Returns the checkpoint that `resume` reads. Throws a UserError if there is none. */
export function checkpointIn(directory: string): FoundCheckpoint {
  const place = resumedDirectory(directory);
  const manifest = wrong(() => readManifest(place));
  if (manifest === null)
    throw wrongOption(
      `${directory}: there is no checkpoint. If a search has ended before its first checkpoint, repeat its command, with --checkpoint or --disk`,
    );
  return { place, manifest, about: aboutIn(place, manifest) };
}

/**
 * Prepares the directory for a new search. Throws a UserError if the directory holds a checkpoint or is not writable.
 * Also throws if the spec may read files, because such a search cannot be resumed. With `--disk`, a spec that reads
 * files is accepted, because the search still needs the directory to store its states.
 */
export function expectNoCheckpoint(directory: string, now: CheckpointAbout): void {
  const reader = readerOf(now);
  const mode = now.isDisk ? "disk" : "checkpoint";
  if (reader !== null) refuseInMode(mode, { [mode]: { label: `--${mode}` }, scriptFiles: { label: reader } });
  if (wrong(() => readManifest(resumedDirectory(directory))) !== null) {
    const { place, manifest, about } = checkpointIn(directory);
    const damage = damageIn(place, manifest);
    if (damage !== null) throw wrongOption(damage.message);
    const command = shellCommand([displayPath(about.path), ...about.words]);
    throw wrongOption(
      `${directory} already has a checkpoint with ${grouped(manifest.states)} states, written by ${command}; remove the checkpoint, or resume it with: ${shellCommand(["resume", directory])}`,
    );
  }
  prepareCheckpoint(directory);
}

/**
 * Throws a UserError if a file of the user has the name of a checkpoint's file, because a search would replace it. Call
 * it before locking. A search that was killed leaves its lock, which shows that the files beside it are dscheck's.
 */
export function expectOnlyOwnFiles(directory: string): void {
  const store = checkpointStore(ownDirectory(directory));
  const isProof = (name: string): boolean =>
    name === MANIFEST ? beginsAsManifest(store.pathOf(name)) : name === LOCK || isRandomName(name);
  const names = store.names();
  if (names.length > 0 && !names.some(isProof))
    throw wrongOption(`${store.pathOf(names[0])}: ${refusalOf("a file that belongs to no checkpoint")}`);
}

function beginsAsManifest(file: string): boolean {
  return /^\{\s*"format":/.test(reading(file, () => readFileSync(file, "utf8")));
}

/** Removes what a search has written, if it has ended before its first checkpoint. */
export function removeUnfinished(directory: string): void {
  const own = ownDirectory(directory);
  if (!existsSync(join(own, MANIFEST))) removeCheckpoint(own);
}

/** Creates the directory. Throws a UserError if it is not writable. */
export function prepareCheckpoint(directory: string): void {
  wrong(() => prepareDirectory(directory));
}

/** Throws a UserError that names the difference if the checkpoint belongs to a different search. */
export function expectSameSearch(directory: string, about: SearchedSpec, now: SearchedSpec): void {
  const difference = differenceFrom(about, now);
  if (difference === null) return;
  const [what, remedy] = difference;
  throw wrongOption(
    `the checkpoint in ${directory} ${what}; ${remedy}, or remove the checkpoint and start over`,
  );
}

/**
 * Removes this version's checkpoint if the search has finished. Call it after the result was reported. Returns a
 * message about what remains in the directory, or null.
 */
export function settleCheckpoint(directory: string, result: SearchResult, keepGoing: boolean): string | null {
  const own = ownDirectory(directory);
  if (!isResumable(result, keepGoing)) {
    removeCheckpoint(own);
    removeIfEmpty(directory);
    if (result.stopped?.by === "depth")
      return "no checkpoint was kept, because a search that reached --max-depth cannot be resumed";
    const [other] = otherSearches(directory);
    return other === undefined || result.failure !== null
      ? null
      : `${directory} still has a checkpoint from dscheck ${other.version}; remove the directory if you no longer need that checkpoint`;
  }
  if (result.failure?.isCheckpointUnusable === true) return null;
  const manifest = readManifest(own);
  // `resume` keeps the limit, and would stop again at once.
  const how = result.stopped?.by === "memory" ? "raise --max-memory, and resume with" : "resume with";
  return manifest === null || !hasAllFiles(own, manifest)
    ? null
    : `${grouped(manifest.states)} ${manifest.states === 1 ? "state is" : "states are"} saved; ${how}: ${shellCommand(["resume", directory])}`;
}

function wrong<Given>(read: () => Given): Given {
  try {
    return read();
  } catch (error) {
    if (error instanceof CheckpointError) throw wrongOption(error.message);
    throw error;
  }
}
