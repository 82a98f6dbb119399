/**
 * Hashes the inputs that decide a result: the spec's code, the environment that it reads, and dscheck itself.
 *
 * No hash covers data that a TypeScript spec reads from files or the network. `BundleFile.readers` lists the source
 * files that might do so, and the results and checkpoints of such a spec are never reused.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { packageVersion } from "../../base/os/version.ts";
import { ALL_NAMES, environmentReads } from "../../sanitizer/patches/environment-reads.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import type { BundleFile } from "./bundle.ts";
import { OWN_URLS, withoutBlanks } from "./compile.ts";
import { filesRead, pathOfRead } from "./data-files.ts";
import { isHashOf } from "./keyed-hashes.ts";

export function hashOf(content: string | Uint8Array): string {
  return createHash("sha256").update(content).digest("hex");
}

/**
 * Hashes a bundle without its comments and without the installation paths of dscheck and Immutable.js. Only real
 * comments and these exact paths are omitted. A string in the spec that looks like a comment or a path is still hashed.
 */
export async function codeHash({ file }: Pick<BundleFile, "file">): Promise<string> {
  const code = await withoutBlanks(readPrinted(file).text);
  const urls = OWN_URLS.map(RegExp.escape);
  // The pieces at odd positions are the URLs. Each is replaced by a number, which cannot collide with a piece of code.
  const pieces = code.split(new RegExp(`(${urls.join("|")})`));
  return hashOf(JSON.stringify(pieces.map((piece, at) => (at % 2 === 0 ? piece : OWN_URLS.indexOf(piece)))));
}

/**
 * Guesses which environment variables a spec reads, and hashes their values. If the code mentions `process`, the guess
 * is every variable whose name occurs in the code. The guess is part of the cache key, so runs with different values
 * get separate cache entries. It may miss a variable: a cached result is also validated against `variablesRead`.
 */
export function environmentHashes({ file }: Pick<BundleFile, "file">): [name: string, hash: string][] {
  const words = new Set(readPrinted(file).text.match(/[A-Za-z_]\w*/g));
  if (!words.has("process")) return [];
  return Object.entries(process.env)
    .filter(([name]) => words.has(name) && name !== LAST_COMMAND)
    .map(([name, value]): [string, string] => [name, hashOf(value ?? "")])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** The names of environment variables and data files (check/load/data-files.ts), with hashes of their contents. */
export type VariablesRead = readonly (readonly [name: string, hash: string])[];

/** Returns the environment variables and files that the workers have read since a spec was bundled. */
export function variablesRead({ file }: Pick<BundleFile, "file">): VariablesRead {
  return [...environmentReads(file).map((name) => [name, variableHash(name)] as const), ...filesRead(file)];
}

/** Returns "the environment variable X" for a variable whose value has changed since it was read; null if none has. */
export function changedVariable(read: VariablesRead): string | null {
  const [name] =
    read.findLast(
      ([name, hash]) => pathOfRead(name, "") === null && !isHashOf(name, hash, variableHash(name)),
    ) ?? [];
  if (name === undefined) return null;
  return name === ALL_NAMES ? "the list of environment variables" : `the environment variable ${name}`;
}

function variableHash(name: string): string {
  // The hashes in stored searches omit GLIBC_TUNABLES, which only tunes the C library.
  const isIgnored = (one: string): boolean => one === LAST_COMMAND || one === "GLIBC_TUNABLES";
  if (name !== ALL_NAMES) return hashOf(JSON.stringify(isIgnored(name) ? null : (process.env[name] ?? null)));
  return hashOf(
    JSON.stringify(
      Object.keys(process.env)
        .filter((one) => !isIgnored(one))
        .sort(),
    ),
  );
}

/** This variable is ignored: shells set it to the path of the command, and `_` in code is usually an unused name. */
const LAST_COMMAND = "_";

/** Returns the time zone and the locale. A spec sees them through globals such as Date, without reading a variable. */
export function regionalSettings(): string {
  const { timeZone, locale } = Intl.DateTimeFormat().resolvedOptions();
  // Intl has no name for a zone such as TZ=JST-9.
  return `${process.env.TZ ?? timeZone}, ${locale}`;
}

export function mayUseRegion({ file }: Pick<BundleFile, "file">): boolean {
  return /\b(?:Date|Temporal|Intl|navigator|localeCompare|toLocale\w+)\b/.test(readPrinted(file).text);
}

let tool: string | null = null;

/** Hashes the running build of dscheck and Immutable.js. Two builds of the same version can have different hashes. */
export function toolHash(): string {
  if (tool !== null) return tool;
  const directory = fileURLToPath(new URL("../../../dist/", import.meta.url));
  const immutable = readFileSync(fileURLToPath(import.meta.resolve("immutable/dist/immutable.es.js")));
  const files = readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".js"))
    .sort()
    .map((file) => [file.replaceAll("\\", "/"), hashOf(readFileSync(join(directory, file)))]);
  tool = hashOf(JSON.stringify([packageVersion(), hashOf(immutable), files]));
  return tool;
}
