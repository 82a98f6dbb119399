/**
 * The files of a checkpoint: the manifest `checkpoint.json`, a binary file of words, and with --disk the state files.
 *
 * The writer (checkpoint-writer.ts) puts the manifest in place last, when all other files are on disk. So after a crash
 * the directory holds the new checkpoint, the previous one, or none. Every file has a checksum, including the manifest,
 * and all are verified before any data is used.
 */

import { createHash } from "node:crypto";
import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from "node:fs";
import { endianness } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { removeIfEmpty } from "../../base/files/store.ts";
import { ENGINE, FORMATS } from "../../base/formats.ts";
import type { FrontEndRemark } from "../../spec/model/front-end.ts";
import { numberInName } from "../disk/state-files.ts";
import { type Checkpoint, CheckpointError, type StoredSearch } from "./checkpoint.ts";
import { checkpointStore, LOCK, MANIFEST, newTemporaryName } from "./file-names.ts";

/** The number of bytes copied at once. Copying that many takes a few milliseconds. */
export const PIECE_BYTES = 2 ** 22;

export interface StoredFile {
  readonly name: string;
  readonly bytes: number;
  readonly crc32: number;
}

/** The fields of a manifest that come from the plan; see stored-plan.ts. */
export interface PlanMarks {
  /** Set if splitting variables has failed, so that a resumed search must not try again. */
  readonly staysWhole?: true;
  /** Set if the spec is not symmetric, so that the states are stored without symmetry reduction. */
  readonly symmetryOff?: FrontEndRemark;
  /** Why the search takes all steps in spite of `--skip-idle`. */
  readonly idleOff?: string;
  /** The limit on states that the plan has set. */
  readonly statesMax?: number;
}

/** The content of `checkpoint.json`. Older formats are converted to it. */
export interface Manifest extends PlanMarks {
  readonly format: number;
  readonly diskFormat: number;
  /** See src/base/formats.ts. */
  readonly engine: number;
  /** The byte order of the binary file `words`. */
  readonly endianness: string;
  readonly words: StoredFile;
  readonly stateFiles: readonly StoredFile[];
  /** The number of distinct states. */
  readonly states: number;
  /** The time that the search has taken, including the time before it was resumed. */
  readonly seconds: number;
  /** See SearchHooks.aboutCheckpoint. */
  readonly about: unknown;
  /** Null in format 1, which cannot be resumed. */
  readonly search: StoredSearch | null;
}

/** Returns the manifest as JSON, with one line for each field and a hash of these lines. */
export function manifestText(manifest: Manifest): string {
  const lines = linesOf(manifest);
  return `{\n${[...lines, `"sha256": ${JSON.stringify(hashOf(lines))}`].join(",\n")}\n}\n`;
}

function linesOf(fields: object): string[] {
  return Object.entries(fields).map(([name, value]) => `${JSON.stringify(name)}: ${JSON.stringify(value)}`);
}

function hashOf(lines: readonly string[]): string {
  return createHash("sha256").update(lines.join("\n")).digest("hex");
}

/** Returns the manifest in a directory, or null if there is none. Throws a CheckpointError if it is unreadable. */
export function readManifest(directory: string): Manifest | null {
  let text: string;
  try {
    text = readFileSync(join(directory, MANIFEST), "utf8");
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return null;
    throw new CheckpointError(`cannot read the checkpoint in ${directory}: ${message}`);
  }
  const fields = parsed(text);
  if (fields === null) throw damaged(directory, MANIFEST);
  if (fields.format === 1) return manifestOfFormat1(directory, fields as unknown as Format1);
  expectKnown(directory, "format", fields.format, FORMATS.checkpoint);
  expectKnown(directory, "state files in format", fields.diskFormat, FORMATS.disk);
  const { sha256, ...manifest } = fields;
  if (hashOf(linesOf(manifest)) !== sha256) throw damaged(directory, MANIFEST);
  return manifest as unknown as Manifest;
}

function parsed(text: string): (Record<string, unknown> & { readonly format: number }) | null {
  try {
    const fields = JSON.parse(text);
    return typeof fields?.format === "number" ? fields : null;
  } catch {
    return null;
  }
}

function expectKnown(directory: string, what: string, format: unknown, known: number): void {
  if (format !== known)
    throw new CheckpointError(
      `the checkpoint in ${directory} has ${what} ${format}, but this version of dscheck reads formats up to ${known}; resume with the version that wrote the checkpoint`,
    );
}

function damaged(directory: string, file: string): CheckpointError {
  return new CheckpointError(
    `the checkpoint in ${directory} is damaged (file ${file}); remove the directory and start over`,
  );
}

/** The fields of format 1 that identify the search and its files. */
interface Format1 extends Pick<Manifest, "format" | "endianness" | "states" | "seconds" | "about"> {
  readonly file: string;
  readonly bytes: number;
  readonly crc32: number;
  readonly stateFiles: readonly number[];
}

function manifestOfFormat1(directory: string, fields: Format1): Manifest {
  const { format, endianness, file, bytes, crc32, stateFiles, states, seconds, about } = fields;
  if (!Array.isArray(stateFiles) || typeof about !== "object" || about === null)
    throw damaged(directory, MANIFEST);
  const names = readdirSync(directory).filter((name) => stateFiles.includes(numberInName(name) ?? 0));
  return {
    format,
    diskFormat: 1,
    engine: 1,
    endianness,
    words: { name: file, bytes, crc32 },
    stateFiles: names.map((name) => ({ name, bytes: 0, crc32: 0 })),
    states,
    seconds,
    about,
    search: null,
  };
}

/** Returns the greatest number of any state file in a directory; 0 if there is none. */
export function lastStateFile(directory: string): number {
  return Math.max(0, ...readdirSync(directory).map((name) => numberInName(name) ?? 0));
}

/** Opens a checkpoint to resume. Throws a CheckpointError if it is damaged or has another byte order. */
export function openCheckpoint(directory: string): Checkpoint {
  const manifest = readManifest(directory);
  if (manifest === null) throw new CheckpointError(`there is no checkpoint in ${directory}`);
  const { search, words } = manifest;
  if (search === null)
    throw new CheckpointError(
      `the checkpoint in ${directory} has an old format that cannot be resumed; remove the directory and start over`,
    );
  if (manifest.endianness !== endianness())
    throw new CheckpointError(
      `the checkpoint in ${directory} was written on a machine with a different byte order; resume it on that machine`,
    );
  const damage = damageIn(directory, manifest);
  if (damage !== null) throw damage;
  const { engine = ENGINE } = (manifest.about ?? {}) as { readonly engine?: number };
  return { search, engine, fill: wordReader(join(directory, words.name)) };
}

/** Returns the number of states in each complete level, without loading the checkpoint. */
export function storedLevels(directory: string, { search, words }: Manifest): number[] {
  const { control, innerPairs, rootPairs } = search!;
  // The binary file ends with two words for each level and for each pair; see `storedWords`.
  const position = words.bytes - 8 * (control.levelCount + innerPairs + rootPairs);
  const levels = new Int32Array(2 * control.levelCount);
  readPiece(join(directory, words.name), position, new Uint8Array(levels.buffer));
  return Array.from({ length: control.levelCount }, (_, depth) => levels[2 * depth + 1]);
}

/** Verifies the checksums of all files. Returns an error that names a damaged file, or null. */
export function damageIn(directory: string, { format, words, stateFiles }: Manifest): CheckpointError | null {
  // Format 1 has no checksums of state files.
  const changed = [words, ...(format === 1 ? [] : stateFiles)].find((file) => !isAsWritten(directory, file));
  return changed === undefined ? null : damaged(directory, changed.name);
}

/** Returns whether all files of a checkpoint exist with the right sizes, without reading them. */
export function hasAllFiles(directory: string, { words, stateFiles }: Manifest): boolean {
  return [words, ...stateFiles].every(
    ({ name, bytes }) => statSync(join(directory, name), { throwIfNoEntry: false })?.size === bytes,
  );
}

function isAsWritten(directory: string, { name, bytes, crc32: written }: StoredFile): boolean {
  try {
    const piece = Buffer.allocUnsafe(PIECE_BYTES);
    let crc = 0;
    let at = 0;
    for (let read = -1; read !== 0; at += read) {
      read = readPiece(join(directory, name), at, piece);
      crc = crc32(piece.subarray(0, read), crc);
    }
    return at === bytes && crc === written;
  } catch {
    return false;
  }
}

/** Returns a function that fills an array with the next 32-bit words of a file. It reads through a buffer. */
function wordReader(path: string): (into: Int32Array) => void {
  const words = new Int32Array(PIECE_BYTES / 4);
  let position = 0;
  let at = 0;
  let end = 0;
  return (into) => {
    for (let filled = 0; filled < into.length;) {
      if (at === end) {
        const read = readPiece(path, position, new Uint8Array(words.buffer));
        if (read < 4) throw new CheckpointError(`${path} is truncated`);
        position += read;
        at = 0;
        end = read / 4;
      }
      const some = Math.min(into.length - filled, end - at);
      if (some < SMALL) for (let n = 0; n < some; n++) into[filled + n] = words[at + n];
      else into.set(words.subarray(at, at + some), filled);
      filled += some;
      at += some;
    }
  };
}

/** Fills `piece` with the bytes from `position` on. Returns their number, which is less only at the end of the file. */
function readPiece(path: string, position: number, piece: Uint8Array): number {
  const file = openSync(path, "r");
  try {
    let read = 0;
    for (let more = -1; more !== 0 && read < piece.length; read += more)
      more = readSync(file, piece, read, piece.length - read, position + read);
    return read;
  } finally {
    closeSync(file);
  }
}

/** Fewer words than this are copied faster in a loop than with `set`. */
const SMALL = 32;

/** Creates the directory. Throws a CheckpointError if it is not writable. */
export function prepareDirectory(directory: string): void {
  try {
    const store = checkpointStore(directory);
    store.prepare();
    const probe = newTemporaryName(MANIFEST);
    closeSync(store.openNew(probe));
    store.remove(probe);
  } catch (error) {
    throw new CheckpointError(`cannot write checkpoints to ${directory}: ${(error as Error).message}`);
  }
}

/** Removes the files of a checkpoint, and the directory if it holds nothing else. The lock is left to its holder. */
export function removeCheckpoint(directory: string): void {
  const store = checkpointStore(directory);
  // Remove the manifest first, so that it never refers to missing files.
  store.remove(MANIFEST);
  try {
    for (const name of store.names()) if (name !== LOCK) store.remove(name);
  } catch {
    // Without a manifest the other files mean nothing, and the next search removes them.
  }
  removeIfEmpty(directory);
}
