/**
 * Keeps V8's bytecode of dscheck in the start cache, because every thread of every run would compile the same code.
 *
 * The bytecode of a chunk is saved after the thread has done its work, so it includes the functions that have run. V8 accepts
 * it only under the flags that it was saved with. So a process sets its flags before it calls `cacheBytecode`.
 */
import { enableCompileCache, flushCompileCache } from "node:module";
import { cachedDataVersionTag } from "node:v8";
import { Script } from "node:vm";
import { chunkLoader } from "../../base/chunk-loader.ts";
import { type CacheKey, type CacheKind, type StartCache, startCache } from "../../base/files/start-cache.ts";

/** The three kinds of thread run different functions of a chunk, so each has its own entries. */
export type ThreadRole = "command" | "search process" | "worker";

/** A check needs about 150 entries with 4 MiB. */
const BYTECODE: CacheKind = { name: "bytecode", countMax: 2000, bytesMax: 100 * 2 ** 20 };
const COMPILE_CACHE: CacheKind = { name: "node", countMax: 20, bytesMax: Number.POSITIVE_INFINITY };

/** A shorter chunk is compiled faster than its entry is read. */
const CHUNK_LENGTH_MIN = 4096;

interface Unsaved {
  readonly key: CacheKey;
  readonly script: Script;
  readonly flagsTag: number;
}

const unsaved: Unsaved[] = [];

/** Lets the chunks that this thread loads from now on use the cache. Only the entry point of a thread calls this. */
export function cacheBytecode(role: ThreadRole): void {
  const cache = startCache;
  if (cache === null) return;
  chunkLoader!.compileWith((text, url) => compiled(cache, role, text, url));
  // A worker imports each bundle from a new path, so Node.js would add an entry in every run.
  if (role !== "worker") cacheModules(cache);
}

/** Node.js caches the modules that it loads itself, such as esbuild and Immutable.js. */
function cacheModules(cache: StartCache): void {
  const directory = cache.directoryFor(COMPILE_CACHE, [process.version, import.meta.url]);
  if (directory !== null) enableCompileCache(directory);
}

function compiled(cache: StartCache, role: ThreadRole, text: string, url: string): Script {
  if (text.length < CHUNK_LENGTH_MIN) return new Script(text, { filename: url });
  const flagsTag = cachedDataVersionTag();
  // V8 compares only the length of the text. The bytecode also holds the URL, which stack traces show.
  const key = [process.version, String(flagsTag), role, url, text];
  const cachedData = cache.read(BYTECODE, key) ?? undefined;
  const script = new Script(text, { filename: url, cachedData });
  if (cachedData === undefined || script.cachedDataRejected === true) unsaved.push({ key, script, flagsTag });
  return script;
}

/** Saves the bytecode that the cache lacked. Call it before the answer, after which the process may be killed. */
export function saveBytecode(): void {
  flushCompileCache();
  if (unsaved.length > 0) startCache!.write(BYTECODE, entriesOf(unsaved.splice(0)));
}

/** Makes one entry at a time, so that a read-only cache wastes only the first. */
function* entriesOf(scripts: readonly Unsaved[]): Iterable<[CacheKey, Buffer]> {
  for (const { key, script, flagsTag } of scripts)
    if (flagsTag === cachedDataVersionTag()) yield [key, script.createCachedData()];
}
