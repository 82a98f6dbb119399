/**
 * The start cache keeps the results of work that every run would repeat: V8's bytecode, and the lint of a spec.
 *
 * - An entry is code that will run, so the directory and the entry must belong to this user, and no other user may be able to
 *   write to them. Windows has no such modes; there, the default directory is private.
 * - An entry's name is the hash of all its inputs, so no entry is ever stale.
 * - An entry begins with a checksum of its name and content. V8 does not check bytecode, and could crash on damaged data.
 * - An entry appears in one step, and any process may remove it at any time. So threads and processes need no lock.
 * - An entry that cannot be read or written only costs time, so the errors of the file system are ignored.
 */
import { createHash, randomUUID } from "node:crypto";
import {
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  type Stats,
  statSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { chunkLoader } from "../chunk-loader.ts";
import { userCacheDirectory } from "../os/user-cache.ts";
import { removeTree, replaceFile } from "./portable.ts";

/** Entries of one kind share limits. Before a write, the oldest ones beyond a limit are removed. */
export interface CacheKind {
  readonly name: string;
  readonly countMax: number;
  readonly bytesMax: number;
}

/** Everything that decides the content of an entry. It is hashed as UTF-8, so no part may have a lone surrogate. */
export type CacheKey = readonly string[];

const CHECKSUM_BYTES = 32;
const WRITABLE_BY_OTHERS = 0o022;

export class StartCache {
  readonly directory: string;
  /** Whether another user could put entries into the directory. The cache is then not used. */
  readonly isUnsafe: boolean;

  /** Creates the directory if it is missing. Throws if that fails. */
  constructor(directory: string) {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    this.directory = directory;
    this.isUnsafe = !isPrivate(statSync(directory));
  }

  /** Returns null if the entry is missing or damaged, or if another user could have written it. */
  read(kind: CacheKind, key: CacheKey): Buffer | null {
    if (this.isUnsafe) return null;
    const name = nameOf(kind, key);
    const bytes = unlessRefused(() => readPrivate(join(this.directory, name)));
    if (bytes === null) return null;
    const content = bytes.subarray(CHECKSUM_BYTES);
    return checksumOf(name, content).equals(bytes.subarray(0, CHECKSUM_BYTES)) ? content : null;
  }

  /** Adds or replaces entries, until the first one that cannot be written. */
  write(kind: CacheKind, entries: Iterable<readonly [CacheKey, Uint8Array]>): void {
    if (this.isUnsafe) return;
    unlessRefused(() => {
      this.#removeOldest(kind);
      for (const [key, content] of entries) this.#writeEntry(nameOf(kind, key), content);
    });
  }

  #writeEntry(name: string, content: Uint8Array): void {
    const partial = join(this.directory, `${name}.${randomUUID()}`);
    try {
      writeFileSync(partial, Buffer.concat([checksumOf(name, content), content]), {
        flag: "wx",
        mode: 0o600,
      });
      replaceFile(partial, join(this.directory, name));
    } catch (error) {
      removeTree(partial);
      throw error;
    }
  }

  /** The partial files of killed processes count as entries. Files with other names are never removed. */
  #removeOldest({ name, countMax, bytesMax }: CacheKind): void {
    const pattern = new RegExp(`^${name}-[0-9a-f]{64}(?:\\.[0-9a-f-]{36})?$`);
    const entries = readdirSync(this.directory)
      .filter((one) => pattern.test(one))
      .flatMap((one) => {
        const path = join(this.directory, one);
        const stats = lstatSync(path, { throwIfNoEntry: false });
        return stats === undefined ? [] : { path, size: stats.size, writtenAt: stats.mtimeMs };
      })
      .sort((a, b) => b.writtenAt - a.writtenAt);
    let bytes = 0;
    for (const [newerCount, { path, size }] of entries.entries()) {
      bytes += size;
      if (newerCount >= countMax || bytes > bytesMax) removeTree(path);
    }
  }
}

/** Returns null if the cache is switched off, or if its directory cannot be created. */
export function openStartCache(environment: NodeJS.ProcessEnv): StartCache | null {
  const named = environment.DSCHECK_START_CACHE;
  if (named === "off") return null;
  return unlessRefused(
    () => new StartCache(resolve(named || join(userCacheDirectory(environment), "start"))),
  );
}

/** This thread's cache, which is opened before a spec can watch the environment. Code that is not packed has none. */
export const startCache: StartCache | null = chunkLoader && openStartCache(process.env);

function isPrivate({ uid, mode }: Stats): boolean {
  return process.geteuid === undefined || (uid === process.geteuid() && (mode & WRITABLE_BY_OTHERS) === 0);
}

/** Tests the open file, because the owner of a parent directory could have exchanged the cache since it was opened. */
function readPrivate(path: string): Buffer | null {
  const descriptor = openSync(path, "r");
  try {
    return isPrivate(fstatSync(descriptor)) ? readFileSync(descriptor) : null;
  } finally {
    closeSync(descriptor);
  }
}

function nameOf(kind: CacheKind, key: CacheKey): string {
  const hash = createHash("sha256");
  for (const part of key) hash.update(`${part.length}:`).update(part);
  return `${kind.name}-${hash.digest("hex")}`;
}

function checksumOf(name: string, content: Uint8Array): Buffer {
  return createHash("sha256").update(name).update(content).digest();
}

/** Returns null if `access` throws an error of the operating system, or of Node.js' permission model. */
function unlessRefused<Result>(access: () => Result): Result | null {
  try {
    return access();
  } catch (error) {
    const { syscall, code } = error as NodeJS.ErrnoException;
    if (syscall === undefined && code !== "ERR_ACCESS_DENIED") throw error;
    return null;
  }
}
