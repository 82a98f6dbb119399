/**
 * Records the environment variables that a spec reads, including reads by computed names and by packages.
 *
 * The log is a file beside the bundle. A thread appends each name before the spec gets the value, so a result or a
 * checkpoint never depends on a variable that is not yet in the log.
 */
import { existsSync, readFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { appendScratch } from "../../base/files/scratch.ts";
import { specScope } from "../../base/spec-scope.ts";

/** Logged when the spec lists all variables. No variable can have this name. */
export const ALL_NAMES = "=";

const logOf = (bundleFile: string): string => `${bundleFile}.environment`;

const isWatching = specScope.variable(false);

/** Starts recording. Call it in a worker thread, before the spec is loaded. */
export function watchEnvironment(bundleFile: string): void {
  if (isWatching.value) return;
  isWatching.value = true;
  const seen = new Set<string>();
  const note = <Name extends string | symbol>(name: Name): Name => {
    if (typeof name === "string" && !seen.has(name)) {
      seen.add(name);
      appendScratch(logOf(bundleFile), `${name}\0`);
    }
    return name;
  };
  const { env } = process;
  const watched = new Proxy(env, {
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
  // structuredClone throws on a Proxy, so clone `process.env` by spreading it, which logs every variable as read.
  const clone = structuredClone;
  globalThis.structuredClone = ((...given: Parameters<typeof clone>) =>
    given[0] === watched ? { ...watched } : clone(...given)) as typeof clone;
  // Make `import { env } from "node:process"` see the proxy.
  syncBuiltinESMExports();
  specScope.defer(() => {
    process.env = env;
    globalThis.structuredClone = clone;
    syncBuiltinESMExports();
  });
}

/** Returns the names that all threads have read so far. */
export function environmentReads(bundleFile: string): string[] {
  const log = logOf(bundleFile);
  return existsSync(log) ? [...new Set(readFileSync(log, "utf8").split("\0").slice(0, -1))].sort() : [];
}
