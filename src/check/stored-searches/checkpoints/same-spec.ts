/**
 * Decides whether a stored result or checkpoint belongs to the same spec and options. The source files are compared,
 * because two builds of dscheck may bundle one spec differently. If the build is the same, equal bundles are also
 * accepted, so an edit to a comment does not count as a change.
 */

import { ENGINE } from "../../../base/formats.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { shellCommand } from "../../../base/os/shell.ts";
import { packageVersion } from "../../../base/os/version.ts";
import type { BundleFile } from "../../load/bundle.ts";
import {
  changedVariable,
  codeHash,
  environmentHashes,
  hashOf,
  mayUseRegion,
  regionalSettings,
  toolHash,
  type VariablesRead,
  variablesRead,
} from "../../load/content-hash.ts";
import { dataFiles } from "../../load/data-files.ts";
import { isHashOf, keyedHashes } from "../../load/keyed-hashes.ts";
import { wordsFor } from "../../options/check-words.ts";
import { IMPORT_DATA } from "../../options/combinations/reasons.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { storedFiles } from "../../options/tla-files.ts";
import { contentOf, fileNamed, nameOf, settingsOf } from "./source-names.ts";

/** The search that a stored result or checkpoint belongs to. */
export interface SearchedSpec {
  readonly version: string;
  /** The release whose model of the spec the search uses, if that is not `version`. `words` does not name it. */
  readonly begunIn?: string;
  /** The hash of this build of dscheck. */
  readonly tool: string;
  /** The value of ENGINE (src/base/formats.ts) in the dscheck that ran the search. */
  readonly engine: number;
  /** The absolute path of the spec's file. */
  readonly path: string;
  /** The hash of the bundle, without comments. */
  readonly code: string;
  /** The source files, as source-names.ts names them, with their hashes. */
  readonly files: readonly (readonly [name: string, hash: string])[];
  /** The hash of the `tsconfig.json` files, and of the paths that imports resolve to. Empty if unknown. */
  readonly settings: string;
  /** The environment variables that the spec may read, with hashes of their values. */
  readonly environment: readonly (readonly [name: string, hash: string])[];
  /** The environment variables and files that the search has read. */
  readonly variablesRead?: VariablesRead;
  /** The time zone and the locale, if the spec may use them. Releases before 1.0.0 did not record them. */
  readonly region?: string;
  /** Source files that use a module or global for file or network access. No hash covers the data that they read. */
  readonly readers: readonly string[];
  /** The command-line arguments, after the file name, that reproduce the result. */
  readonly words: readonly string[];
}

export async function searchedSpec(
  path: string,
  bundled: BundleFile,
  options: CheckedOptions,
): Promise<SearchedSpec> {
  const words = wordsFor(
    { ...options, given: { ...options.given, ...storedFiles(path, options.files) } },
    false,
  );
  if (options.expect !== null) words.push("--expect", options.expect.text);
  return {
    version: packageVersion(),
    tool: toolHash(),
    engine: ENGINE,
    path,
    code: await codeHash(bundled),
    files: bundled.inputs.map((file) => [nameOf(file, path), hashOf(contentOf(file))]),
    settings: settingsOf(path, bundled),
    environment: environmentHashes(bundled),
    variablesRead: variablesRead(bundled),
    ...(mayUseRegion(bundled) && { region: regionalSettings() }),
    readers: bundled.readers.map((file) => nameOf(file, path)),
    words,
  };
}

/** Returns the description for storing, from which the values of environment variables are hard to guess. */
export function withKeyedHashes<About extends SearchedSpec>(about: About): About {
  const { environment, variablesRead: read } = about;
  return {
    ...about,
    environment: keyedHashes(environment),
    ...(read && { variablesRead: keyedHashes(read) }),
  };
}

/** Returns null if a checkpoint can be resumed. Otherwise `what` completes the sentence "the checkpoint ...". */
export function differenceFrom(
  about: SearchedSpec,
  now: SearchedSpec,
): readonly [what: string, remedy: string] | null {
  const changed =
    changedFile(about, now) ??
    dataFiles(about.variablesRead ?? [], now.path).changed.map(displayPath)[0] ??
    null;
  if (changed !== null) return [`was written before ${changed} was changed`, "undo the change"];
  const names = new Map([...about.environment, ...now.environment]).keys();
  const [before, after] = [new Map(about.environment), new Map(now.environment)];
  const variable = [...names].find((name) => !isHashOf(name, before.get(name), after.get(name)));
  if (variable !== undefined)
    return [`was written before the environment variable ${variable} changed`, "restore the old value"];
  const read = changedVariable(about.variablesRead ?? []);
  if (read !== null) return [`was written before ${read} changed`, "restore the old value"];
  if (about.region !== undefined && about.region !== regionalSettings())
    return [
      `was written with another time zone or locale (${about.region})`,
      "restore them with TZ and LC_ALL",
    ];
  const reader = readerOf(now);
  if (reader !== null) return [`belongs to a spec ${reader}`, IMPORT_DATA];
  if (searchIn(about) !== searchIn(now))
    return [
      `was written by ${shellCommand([displayPath(about.path), ...about.words])}`,
      "use the same options",
    ];
  return null;
}

/** A stored search is always that of one model, so `--one-model` makes no difference. */
function searchIn({ words }: SearchedSpec): string {
  return words.filter((word) => word !== "--one-model").join("\n");
}

/** Returns the name of the first source file or setting that has changed; null if the spec is the same. */
export function changedFile(about: SearchedSpec, now: SearchedSpec): string | null {
  if (about.tool === now.tool && about.code === now.code) return null;
  const before = new Set(about.files.map((file) => file.join(" ")));
  const after = new Set(now.files.map((file) => file.join(" ")));
  const [changed] = [
    ...now.files.filter((file) => !before.has(file.join(" "))),
    ...about.files.filter((file) => !after.has(file.join(" "))),
  ];
  if (changed !== undefined) return displayPath(fileNamed(changed[0], now.path));
  return about.settings === "" || about.settings === now.settings
    ? null
    : "tsconfig.json or the target of an import";
}

/** Returns a phrase for an error message if the spec may read data that no hash covers. Otherwise returns null. */
export function readerOf({ path, readers }: Pick<SearchedSpec, "path" | "readers">): string | null {
  const [first] = readers;
  if (first === undefined) return null;
  const place = fileNamed(first, path);
  return `that may read files, and dscheck cannot detect changes to such files. The spec may read files because ${displayPath(place)} uses a module or global of Node.js for file or network access, or computes a path at run time`;
}
