/**
 * Which search a checkpoint belongs to, and how it is resumed: from the stored states, unless a correction of dscheck
 * since then may change which states are stored. In that case the search begins anew, with the same spec and options.
 */
import { relative, resolve } from "node:path";
import { ENGINE } from "../formats.ts";
import { grouped } from "../report/layout.ts";
import { CheckpointError, isResumable } from "../search/checkpoint.ts";
import {
  type Manifest,
  prepareDirectory,
  readManifest,
  removeCheckpoint,
} from "../search/checkpoint-file.ts";
import type { SearchResult } from "../search/result.ts";
import { EXIT, UserError } from "./errors.ts";
import { displayPath } from "./load/bundle.ts";
import { changedFile, differenceFrom, IMPORT_DATA, readerOf, type SearchedSpec } from "./same-spec.ts";
import { shellCommand } from "./shell.ts";

/** The search that a checkpoint belongs to. */
export interface CheckpointAbout extends SearchedSpec {
  /** Whether states for which memory had no room are stored there. */
  readonly isDisk: boolean;
}

/**
 * Returns what a checkpoint in this directory stores. The path is relative to the directory, so it still leads to the
 * spec if both are moved together.
 */
export function writtenIn(directory: string, about: CheckpointAbout): CheckpointAbout {
  return { ...about, path: relative(resolve(directory), about.path).replaceAll("\\", "/") };
}

/** Returns what a manifest says of its search. One of format 1 has an absolute path, and less to compare. */
export function aboutIn(directory: string, { about, engine }: Manifest): CheckpointAbout {
  const stored = about as CheckpointAbout;
  const { settings = "", environment = [], readers = [] }: Partial<CheckpointAbout> = stored;
  return { ...stored, settings, environment, readers, engine, path: resolve(directory, stored.path) };
}

/** Returns the checkpoint in a directory. Throws a UserError if there is none. */
export function checkpointIn(directory: string): {
  readonly manifest: Manifest;
  readonly about: CheckpointAbout;
} {
  const manifest = wrong(() => readManifest(directory));
  if (manifest === null)
    throw new UserError(
      EXIT.option,
      `${directory}: there is no checkpoint; dscheck SPEC --checkpoint ${directory} writes one`,
    );
  return { manifest, about: aboutIn(directory, manifest) };
}

/**
 * Checks the directory of a search that begins. Throws a UserError if the search would write over the checkpoint of
 * another one, cannot write there, or could not be resumed later. A search that only needs the disk for its states may
 * begin even if it cannot be resumed.
 */
export function expectNoCheckpoint(directory: string, now: CheckpointAbout): void {
  const reader = now.isDisk ? null : readerOf(now);
  if (reader !== null)
    throw new UserError(EXIT.option, `--checkpoint cannot keep a search of a spec ${reader}; ${IMPORT_DATA}`);
  if (wrong(() => readManifest(directory)) !== null) {
    const { manifest, about } = checkpointIn(directory);
    const command = shellCommand([displayPath(about.path), ...about.words]);
    throw new UserError(
      EXIT.option,
      `${directory} has a checkpoint of ${command} with ${grouped(manifest.states)} states; go on with ${shellCommand(["resume", directory])}, or remove it`,
    );
  }
  prepareCheckpoint(directory);
}

/** Makes the directory. Throws a UserError if nothing can be written there. */
export function prepareCheckpoint(directory: string): void {
  wrong(() => prepareDirectory(directory));
}

/**
 * Decides how a search is resumed. Returns null if it goes on from the stored states; else why it begins anew, to
 * follow "the checkpoint". Throws a UserError that names the difference if the checkpoint is of another search.
 */
export function whyAnew(directory: string, now: CheckpointAbout): string | null {
  const { about } = checkpointIn(directory);
  const old = outdated(directory, about);
  // A search that begins anew uses nothing that is stored: the spec may have changed, but the options must be the same.
  const difference = differenceFrom(old === null ? about : { ...now, words: about.words }, now);
  if (difference === null) return old === null ? null : `${old}${changedToo(about, now)}`;
  const [what, remedy] = difference;
  throw new UserError(
    EXIT.option,
    `the checkpoint in ${directory} ${what}; ${remedy}, or remove it and begin anew`,
  );
}

function changedToo(about: CheckpointAbout, now: CheckpointAbout): string {
  const changed = changedFile(about, now);
  return changed === null ? "" : `; ${changed} was changed as well`;
}

/**
 * Returns why the states of a checkpoint cannot be used, as "is of dscheck ..."; null if they can. Throws a UserError
 * if the checkpoint is of a build with corrections that this one lacks.
 */
export function outdated(
  directory: string,
  { engine, version }: Pick<SearchedSpec, "engine" | "version">,
): string | null {
  if (engine > ENGINE)
    throw new UserError(
      EXIT.option,
      `the checkpoint in ${directory} is of dscheck ${version}, which has corrections that this one lacks; go on with that version`,
    );
  return engine === ENGINE
    ? null
    : `is of dscheck ${version}, and corrections since then may change which states are stored`;
}

/**
 * Called after the result was reported. Removes the checkpoint if the search has come to its end, else returns how to
 * resume it. Returns null if there is nothing to resume.
 */
export function settleCheckpoint(directory: string, result: SearchResult, keepGoing: boolean): string | null {
  if (!isResumable(result, keepGoing)) {
    // An old checkpoint stays if the search that was to replace it failed: it is all that there is.
    if (result.failure === null || readManifest(directory)?.engine === ENGINE) removeCheckpoint(directory);
    return null;
  }
  const manifest = readManifest(directory);
  return manifest === null
    ? null
    : `${grouped(manifest.states)} states are kept; go on with: ${shellCommand(["resume", directory])}`;
}

function wrong<Given>(read: () => Given): Given {
  try {
    return read();
  } catch (error) {
    if (error instanceof CheckpointError) throw new UserError(EXIT.option, error.message);
    throw error;
  }
}
