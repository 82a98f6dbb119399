/**
 * Records the data that a spec reads from outside its bundle, in the coordinator's thread and on each executor. An
 * executor gets copies of the files that the coordinator read while it loaded the spec. data-check.ts compares all other
 * reads. Only `readFileSync`, `readFile` of `fs/promises` and withheld environment variables are recorded.
 */
import { createHash } from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { fileURLToPath } from "node:url";

export interface DataRead {
  readonly kind: "file" | "variable";
  /** A file's path is spelled as the spec gave it, so a relative path is the same on all machines. */
  readonly name: string;
  /** The hash of the content, or an error code such as `ENOENT` if there is none. */
  readonly hash: string;
}

/** The contents of files, by `DataRead.name`. */
export type FileCopies = Map<string, Uint8Array>;

type ReadOptions = BufferEncoding | { readonly encoding?: BufferEncoding | null } | null | undefined;

const DIST_URL = new URL("../../dist/", import.meta.url).href;

const { readFileSync } = fs;
const { readFile } = fs.promises;

/** By their JSON text. */
const reads = new Map<string, DataRead>();

/** Returns all reads of this thread so far. */
export function dataReads(): DataRead[] {
  return [...reads.values()];
}

export function recordRead(read: DataRead): void {
  reads.set(JSON.stringify(read), read);
}

export function hashOfData(content: string | Uint8Array | undefined): string {
  return content === undefined ? "ENOENT" : createHash("sha256").update(content).digest("hex");
}

export function codeOfFailure(error: unknown): string {
  return String((error as NodeJS.ErrnoException).code);
}

/**
 * Starts recording; call it before the spec loads. A file in `copies` is read from there. Any other file is added to
 * `copies`, so the spec sees one content even if the file changes.
 */
export function watchFiles(copies: FileCopies): void {
  function contentOf(path: fs.PathOrFileDescriptor, options: ReadOptions): string | Buffer {
    const name = path instanceof URL ? fileURLToPath(path) : String(path);
    const bytes = Buffer.from(copies.getOrInsertComputed(name, () => recorded(name, path)));
    const encoding = typeof options === "string" ? options : options?.encoding;
    return encoding ? bytes.toString(encoding) : bytes;
  }
  function watchedSync(path: fs.PathOrFileDescriptor, options?: ReadOptions): string | Buffer {
    return isCalledBySpec(watchedSync)
      ? contentOf(path, options)
      : readFileSync(path, typeof options === "string" ? { encoding: options } : (options ?? {}));
  }
  async function watched(path: fs.PathLike, options?: ReadOptions): Promise<string | Buffer> {
    const isPath = typeof path === "string" || path instanceof URL || Buffer.isBuffer(path);
    return isPath && isCalledBySpec(watched) ? contentOf(path, options) : readFile(path, options ?? {});
  }
  Object.assign(fs, { readFileSync: watchedSync });
  Object.assign(fs.promises, { readFile: watched });
  // Make `import { readFileSync } from "node:fs"` see the new function.
  syncBuiltinESMExports();
}

function recorded(name: string, path: fs.PathOrFileDescriptor): Uint8Array {
  try {
    const bytes = readFileSync(path);
    recordRead({ kind: "file", name, hash: hashOfData(bytes) });
    return bytes;
  } catch (error) {
    recordRead({ kind: "file", name, hash: codeOfFailure(error) });
    throw error;
  }
}

/** A callback, as in `then(readFile)`, has no frame of the spec. So only dscheck and Node.js's loaders are excluded. */
function isCalledBySpec(called: (...given: never) => unknown): boolean {
  const holder = { stack: "" };
  Error.captureStackTrace(holder, called);
  const [, caller = ""] = holder.stack.split("\n");
  const own = [DIST_URL, fileURLToPath(DIST_URL), "node:internal/modules/", "node:internal/source_map/"];
  return !own.some((place) => caller.includes(place));
}
