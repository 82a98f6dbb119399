/**
 * Records the environment variables that a spec reads, however it names them and whichever package reads them.
 *
 * The record is a file beside the bundle. A thread appends each name before the spec gets the value, so a result or a
 * checkpoint never depends on a variable that is not yet in the file.
 */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";

/** Stands for the list of all names. No variable has this name. */
export const ALL_NAMES = "=";

const logOf = (bundleFile: string): string => `${bundleFile}.environment`;

let isWatching = false;

/** Call it in a worker thread, before the spec is loaded. */
export function watchEnvironment(bundleFile: string): void {
  if (isWatching) return;
  isWatching = true;
  const seen = new Set<string>();
  const note = <Name extends string | symbol>(name: Name): Name => {
    if (typeof name === "string" && !seen.has(name)) {
      seen.add(name);
      appendFileSync(logOf(bundleFile), `${name}\0`);
    }
    return name;
  };
  const watched = new Proxy(process.env, {
    get: (target, name) => Reflect.get(target, note(name)),
    set: (target, name, value) => Reflect.set(target, name, value),
    has: (target, name) => Reflect.has(target, note(name)),
    getOwnPropertyDescriptor: (target, name) => Reflect.getOwnPropertyDescriptor(target, note(name)),
    ownKeys(target) {
      note(ALL_NAMES);
      return Reflect.ownKeys(target);
    },
  });
  process.env = watched;
  // A proxy cannot be cloned. Copying it reads every variable.
  const clone = structuredClone;
  globalThis.structuredClone = ((...given: Parameters<typeof clone>) =>
    given[0] === watched ? { ...watched } : clone(...given)) as typeof clone;
  // For `import { env } from "node:process"`.
  syncBuiltinESMExports();
}

/** Returns the names that all threads have read so far. */
export function environmentReads(bundleFile: string): string[] {
  const log = logOf(bundleFile);
  return existsSync(log) ? [...new Set(readFileSync(log, "utf8").split("\0").slice(0, -1))].sort() : [];
}
