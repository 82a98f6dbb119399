/**
 * Keeps V8's bytecode of dscheck in the start cache, because every thread of every run would compile the same code.
 *
 * The bytecode of a file is saved after the thread has done its work, so it includes the functions that have run. The first
 * run may have called few, for example because its spec had a mistake. So later runs sometimes add theirs.
 *
 * V8 accepts bytecode only under the flags that it was saved with. So a process sets its flags before it calls `cacheBytecode`.
 */
import { cachedDataVersionTag } from "node:v8";
import { Script } from "node:vm";
import { chunkLoader } from "../../base/chunk-loader.ts";
import { type CacheKey, type CacheKind, type StartCache, startCache } from "../../base/files/start-cache.ts";

/** The three kinds of thread run different functions of a file, so each has its own entries. */
export type ThreadRole = "command" | "search process" | "worker";

/** A check needs about 80 entries with 4 MiB. */
const BYTECODE: CacheKind = { name: "bytecode", countMax: 2000, bytesMax: 100 * 2 ** 20 };

/** A shorter file is compiled faster than its entry is read. */
const FILE_LENGTH_MIN = 4096;

/** An entry begins with the time at which it was saved. After RENEW_MS, it is saved again. */
const TIME_BYTES = 8;
const RENEW_MS = 3_600_000;

/** A file may be loaded while a spec runs, which must not read the clock. */
const STARTED_AT = Date.now();

interface CompiledFile {
  readonly key: CacheKey;
  readonly script: Script;
  readonly flagsTag: number;
  /** The bytecode from the cache, if V8 has accepted it. */
  readonly accepted: Buffer | undefined;
  readonly isDue: boolean;
}

const unsaved: CompiledFile[] = [];

/** Lets the files that this thread loads from now on use the cache. Only the entry point of a thread calls this. */
export function cacheBytecode(role: ThreadRole): void {
  const cache = startCache;
  if (cache !== null) chunkLoader!.compileWith((text, url) => compiled(cache, role, text, url));
}

function compiled(cache: StartCache, role: ThreadRole, text: string, url: string): Script {
  if (text.length < FILE_LENGTH_MIN) return new Script(text, { filename: url });
  const flagsTag = cachedDataVersionTag();
  // V8 compares only the length of the text. The bytecode also holds the URL, which stack traces show.
  const key = [process.version, String(flagsTag), role, url, text];
  const entry = cache.read(BYTECODE, key);
  const cachedData = entry?.subarray(TIME_BYTES);
  const script = new Script(text, { filename: url, cachedData });
  const accepted = script.cachedDataRejected === true ? undefined : cachedData;
  const isDue = accepted === undefined || Math.abs(STARTED_AT - entry!.readDoubleLE()) > RENEW_MS;
  unsaved.push({ key, script, flagsTag, accepted, isDue });
  return script;
}

/**
 * Saves all bytecode if any is due: a thread that needs a new file also calls new functions of the others. Call it before the
 * answer, after which the process may be killed.
 */
export function saveBytecode(): void {
  if (unsaved.some(({ isDue }) => isDue)) startCache!.write(BYTECODE, entriesOf(unsaved.splice(0)));
}

/** Makes one entry at a time, so that a read-only cache wastes only the first. */
function* entriesOf(files: readonly CompiledFile[]): Iterable<[CacheKey, Buffer]> {
  const time = Buffer.alloc(TIME_BYTES);
  time.writeDoubleLE(STARTED_AT);
  for (const { key, script, flagsTag, accepted } of files) {
    if (flagsTag !== cachedDataVersionTag()) continue;
    const current = script.createCachedData();
    // During a long search, V8 drops the bytecode of the functions that it no longer calls.
    const fullest = accepted !== undefined && accepted.length > current.length ? accepted : current;
    yield [key, Buffer.concat([time, fullest])];
  }
}
