/**
 * Caches the results of checks, so that a check runs again only when one of its inputs has changed.
 *
 * A key is a hash of:
 * - the source files in the spec's bundle, including those of packages;
 * - the bundle, which also changes with a tsconfig or when an import resolves to another file;
 * - the environment variables that the spec may read, the time zone and the locale;
 * - the parameters and options that affect the verdict, and the budget of a simulation;
 * - the files and the version of dscheck, and the versions of Immutable.js and Node.js.
 *
 * The limits of a search and the number of workers are not in the key: only finished searches are stored, and these
 * settings do not affect their results. A TypeScript spec that may read files or the network has no key.
 *
 * An entry also lists the environment variables and data files that the search read, and is used only if they are
 * unchanged. An entry whose checksum does not match is ignored with a warning. No failure of the cache changes a result.
 */

import { readFileSync } from "node:fs";
import { Store } from "../../base/files/store.ts";
import { FORMATS } from "../../base/formats.ts";
import { displayPath, pathInside, slashed } from "../../base/os/paths.ts";
import { bundleSpec } from "../../check/load/bundle-spec.ts";
import {
  changedVariable,
  codeHash,
  environmentHashes,
  hashOf,
  regionalSettings,
  toolHash,
} from "../../check/load/content-hash.ts";
import { dataFiles, hasPackages } from "../../check/load/data-files.ts";
import { keyedHashes } from "../../check/load/keyed-hashes.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { mayReadData } from "../revisions/run-time-reads.ts";
import type { CacheDirectory } from "./cache-directory.ts";
import type { CiCheck } from "./recorded-check.ts";
import { decisiveOptions, hasSizes } from "./recorded-check.ts";

export interface ResultKey {
  readonly hash: string;
  /** Whether the spec may read data files or run a driver. The hash does not cover such files; the cached result lists them. */
  readonly readsData: boolean;
}

/**
 * Returns the cache key of a check, or null if the spec may read input that a key cannot cover. File names are hashed
 * relative to `root`, which is the working directory or its copy in the base revision. Throws a UserError if the spec
 * cannot be bundled.
 */
export async function keyOf(check: CiCheck, root: string): Promise<ResultKey | null> {
  using bundled = await bundleSpec(check.path, check.files ?? {});
  if (bundled.readers.length > 0) return null;
  const code = await codeHash(bundled);
  const decides = {
    format: FORMATS.ciCache,
    tool: toolHash(),
    node: process.versions.node,
    spec: name(root, check.path),
    files: bundled.inputs.map((file) => [name(root, file), hashOf(readFileSync(file))]).sort(),
    bundle: code,
    environment: keyedHashes(environmentHashes(bundled), code),
    region: regionalSettings(),
    parameters: Object.entries({ ...check.parameters, ...check.faults }).sort(([a], [b]) => (a < b ? -1 : 1)),
    ...(check.inherited && { inherited: check.inherited }),
    options: decisiveOptions(check),
    hasSizes: hasSizes(check),
    fallsBack: check.fallsBack,
    ...(check.simulate && { budget: [check.maxStates, check.maxSeconds, check.maxMemory] }),
  };
  const readsData = bundled.inputs.some(mayReadData) || hasPackages(bundled.file);
  return { hash: hashOf(JSON.stringify(decides)), readsData };
}

/** Names a file. The installed dscheck's specs have the same name in the base revision, where they are outside `root`. */
function name(root: string, file: string): string {
  const packaged = /\/(node_modules\/dscheck\/specs\/.*)$/.exec(slashed(file))?.[1];
  return packaged ?? pathInside(root, file) ?? file;
}

/** Whether a result may be cached. The search must be complete (up to maxDepth), and not an ordered search of TLA+. */
export function isCacheable({ run, result }: ReportInput): boolean {
  return (
    run.implementation?.isCacheable !== false &&
    result.failure === null &&
    result.inOrder === undefined &&
    (result.stopped === null || result.stopped.by === "depth")
  );
}

interface Entry<Data> {
  readonly key: string;
  readonly hash: string;
  readonly data: Data;
}

export type ResultCache = ReturnType<typeof resultCache>;

export function resultCache({ directory, isReadOnly }: CacheDirectory, warn: (message: string) => void) {
  const store = new Store(directory, /^[0-9a-f]{64}\.json$/);
  return { read, readData, write };

  /** Returns the result of a check, unless a variable or a data file that it has read has changed. */
  function read(key: string, spec: string): ReportInput | null {
    const data = readData<ReportInput>(key);
    const inputs = data?.variablesRead ?? [];
    const isCurrent = data !== null && changedVariable(inputs) === null;
    return isCurrent && dataFiles(inputs, spec).changed.length === 0 ? data : null;
  }

  function readData<Data>(key: string): Data | null {
    const file = store.pathOf(`${key}.json`);
    let text: string;
    try {
      text = readFileSync(file, "utf8");
    } catch (error) {
      if (["ENOENT", "ENOTDIR"].includes(String((error as NodeJS.ErrnoException).code))) return null;
      warn(`cannot read ${file} (${(error as Error).message}); the check runs again`);
      return null;
    }
    try {
      const entry = JSON.parse(text) as Entry<Data>;
      if (entry.key === key && entry.hash === hashOf(JSON.stringify(entry.data))) return entry.data;
    } catch {
      // Fall through to the warning.
    }
    warn(`${file} is damaged, so it is not used and the check runs again`);
    return null;
  }

  /** Stores an entry in one step, because other processes may use the cache at the same time. */
  function write<Data>(key: string, data: Data): void {
    if (isReadOnly) return;
    try {
      store.prepare();
      const entry: Entry<Data> = { key, hash: hashOf(JSON.stringify(data)), data };
      store.write(`${key}.json`, JSON.stringify(entry));
    } catch (error) {
      warn(
        `cannot write to the cache ${displayPath(directory)} (${(error as Error).message}), so the next run repeats this check`,
      );
    }
  }
}
