/**
 * Hashes of what decides a result: the code of a spec, what it can read of the environment, and dscheck itself.
 *
 * Data that a spec in TypeScript reads from files or from the network is in no hash. A bundle names the files that could do so
 * (`BundleFile.readers`), and results and checkpoints of such a spec are not used for another run.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ALL_NAMES, environmentReads } from "../../guard/environment-reads.ts";
import { readPrinted } from "../../guard/printed.ts";
import { packageVersion } from "../version.ts";
import type { BundleFile } from "./bundle.ts";
import { OWN_URLS, withoutBlanks } from "./compile.ts";
import { filesRead, pathOfRead } from "./data-files.ts";

export function hashOf(content: string | Uint8Array): string {
  return createHash("sha256").update(content).digest("hex");
}

/**
 * Returns the hash of a bundle without comments, and without the places where dscheck and Immutable.js are installed.
 * All other text counts as it is: a string that a spec compares may look like a URL or like a comment.
 */
export async function codeHash({ file }: Pick<BundleFile, "file">): Promise<string> {
  const code = await withoutBlanks(readPrinted(file).text);
  const urls = OWN_URLS.map((url) => url.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
  // Every second piece is one of the URLs, and its number stands for it. So two bundles have one hash only if all other
  // text is equal.
  const pieces = code.split(new RegExp(`(${urls.join("|")})`));
  return hashOf(JSON.stringify(pieces.map((piece, at) => (at % 2 === 0 ? piece : OWN_URLS.indexOf(piece)))));
}

/**
 * Returns the environment variables that a spec may ask for, with hashes of their values: those whose names are words
 * of its code. Returns none if the code never names `process`. This is only a guess, by which results for different
 * values are stored side by side; `variablesRead` decides whether a result is valid.
 */
export function environmentHashes({ file }: Pick<BundleFile, "file">): [name: string, hash: string][] {
  const words = new Set(readPrinted(file).text.match(/[A-Za-z_]\w*/g));
  if (!words.has("process")) return [];
  return Object.entries(process.env)
    .filter(([name]) => words.has(name) && name !== LAST_COMMAND)
    .map(([name, value]): [string, string] => [name, hashOf(value ?? "")])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Environment variables and the files of load/data-files.ts by name, with hashes of their values. */
export type VariablesRead = readonly (readonly [name: string, hash: string])[];

/** Returns the environment variables and files that the workers have read since a spec was bundled. */
export function variablesRead({ file }: Pick<BundleFile, "file">): VariablesRead {
  return [...environmentReads(file).map((name) => [name, variableHash(name)] as const), ...filesRead(file)];
}

/** Returns "the environment variable X" for the variable that has another value now; null if none has. */
export function changedVariable(read: VariablesRead): string | null {
  const [name] =
    read.findLast(([name, hash]) => pathOfRead(name, "") === null && variableHash(name) !== hash) ?? [];
  if (name === undefined) return null;
  return name === ALL_NAMES ? "the list of environment variables" : `the environment variable ${name}`;
}

function variableHash(name: string): string {
  // dscheck sets GLIBC_TUNABLES for the process that searches.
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

/** Shells put the path of the command there. In code the name stands for something unused. */
const LAST_COMMAND = "_";

let tool: string | null = null;

/** Returns the hash of dscheck as it runs, with Immutable.js. It also tells builds apart that have the same version. */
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
