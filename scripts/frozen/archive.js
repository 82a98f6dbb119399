// @ts-check
/** Writes and reads reproducible .tar.gz files. An archive depends only on the names and contents of its files. */
import { createHash } from "node:crypto";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { createSync, entriesSync, extractSync, WriteEntry } from "../../test/readers/tar.js";

/** A mistake of the caller, or a file that the caller must repair. */
export class ArchiveError extends Error {}

const FILE_TIME = new Date("2000-01-01T00:00:00Z");
const FILE_MODE = 0o644;

/**
 * @param {string} directory
 * @param {string} archive
 */
export function pack(directory, archive) {
  if (existsSync(archive))
    throw new ArchiveError(`${archive} already exists, and an archive is never changed`);
  const isDirectory = statSync(directory, { throwIfNoEntry: false })?.isDirectory();
  const names = isDirectory ? filesBelow(directory) : [];
  if (names.length === 0) throw new ArchiveError(`${directory} is not a directory with files`);
  // From a path, tar would store the second name of a hard link without its content.
  const entries = names.map(
    (path) =>
      new WriteEntry({ path, mode: FILE_MODE, mtime: FILE_TIME }, readFileSync(join(directory, path))),
  );
  createSync({ file: archive, strict: true, gzip: { level: 9 }, portable: true }, entries);
}

/**
 * Returns the SHA-256 of the uncompressed archive, because versions of zlib may compress the same bytes differently.
 * @param {string} archive
 */
export function hashOf(archive) {
  return createHash("sha256")
    .update(gunzipSync(readFileSync(archive)))
    .digest("hex");
}

/**
 * Returns the content of each file, by its path in the archive.
 * @param {string} archive
 */
export function contentsOf(archive) {
  /** @type {Map<string, Buffer>} */
  const contents = new Map();
  for (const entry of entriesSync(gunzipSync(readFileSync(archive)), { strict: true }))
    contents.set(entry.path, Buffer.from(entry.bytes()));
  return contents;
}

/**
 * Makes sure that `directory` has exactly the files of the archive. Several processes may do this at once: each unpacks
 * its own copy and renames it, so the directory is either missing or complete. An edited directory is refused and not
 * replaced, because another process may be reading it.
 * @param {string} archive
 * @param {string} directory
 * @param {string} staging a directory for incomplete copies, on the same file system
 */
export function unpack(archive, directory, staging) {
  if (!existsSync(directory)) extractAtomically(archive, directory, staging);
  const contents = contentsOf(archive);
  const names = filesBelow(directory);
  const differing =
    names.find((name) => !contents.get(name)?.equals(readFileSync(join(directory, name)))) ??
    [...contents.keys()].find((name) => !names.includes(name));
  if (differing !== undefined)
    throw new ArchiveError(
      `${directory} differs from its archive in ${differing}; remove the directory, and try again`,
    );
}

/**
 * @param {string} archive
 * @param {string} directory
 * @param {string} staging
 */
function extractAtomically(archive, directory, staging) {
  for (const parent of [staging, dirname(directory)]) mkdirSync(parent, { recursive: true });
  const own = mkdtempSync(join(staging, "unpacking-"));
  // Only its owner may read a temporary directory, so the copy is a directory inside it.
  const copy = join(own, "copy");
  try {
    mkdirSync(copy);
    extractSync({ file: archive, cwd: copy, strict: true, preserveOwner: false });
    renameSync(copy, directory);
  } catch (error) {
    // The rename fails if another process was faster. The error code depends on the system.
    if (!existsSync(directory)) throw error;
  } finally {
    rmSync(own, { recursive: true, force: true });
  }
}

/**
 * Returns sorted relative paths, with slashes.
 * @param {string} directory
 */
function filesBelow(directory) {
  return readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(directory, name)).isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort();
}
