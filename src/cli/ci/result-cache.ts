/**
 * A cache of results. Each is stored under a hash of all that decides it, so a check is not run again if nothing of
 * that has changed.
 *
 * A key is a hash of:
 * - the source files in the bundle of the spec, also those of packages;
 * - the bundle, which also changes with a tsconfig or if an import leads to another file;
 * - the environment variables that the spec may ask for;
 * - the parameters and options that decide a verdict;
 * - the files and the version of dscheck, and the versions of Immutable.js and Node.js.
 * Limits of time and memory and the number of workers are not in it: a result is stored only if the search came to its
 * end, and then they have decided nothing.
 *
 * An entry also lists the environment variables and files that the search read, and is used only if they are the same.
 *
 * An entry has a hash of itself. If that does not match, the entry is not used, and there is a warning.
 * A spec in TypeScript that may read files or the network has no key, as what it reads cannot be in one.
 */
import { randomUUID } from "node:crypto";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { EXIT, UserError } from "../../check/errors.ts";
import { bundleSpec } from "../../check/load/bundle.ts";
import {
  changedVariable,
  codeHash,
  environmentHashes,
  hashOf,
  toolHash,
} from "../../check/load/content-hash.ts";
import { dataFiles } from "../../check/load/data-files.ts";
import { isTla } from "../../check/load/tla-files.ts";
import { FORMATS } from "../../formats.ts";
import { decoded } from "../../report/decoded.ts";
import type { ReportInput } from "../../report/formats/kinds.ts";
import { replaceFile } from "../../search/checkpoint/replace-file.ts";
import { decisiveOptions } from "../recorded-check.ts";
import type { CiCheck } from "./ci-check.ts";

export interface Key {
  /** Hexadecimal digits. */
  readonly hash: string;
  /** The source files whose content is in the hash. */
  readonly inputs: readonly string[];
  /** Whether the spec may read files that only a result names. */
  readonly readsData: boolean;
}

/**
 * Returns the key of a check. `root`: the working directory, or the same directory at another revision. Names of files
 * are relative to it, as in reports. Returns null if something that cannot be seen may decide the result. Throws a
 * UserError if the spec cannot be bundled.
 */
export async function keyOf(check: CiCheck, root: string): Promise<Key | null> {
  const bundled = await bundleSpec(check.path, check.files ?? {});
  try {
    if (bundled.readers.length > 0) return null;
    const decides = {
      format: FORMATS.ciCache,
      tool: toolHash(),
      node: process.versions.node,
      spec: name(root, check.path),
      files: bundled.inputs.map((file) => [name(root, file), hashOf(readFileSync(file))]),
      bundle: await codeHash(bundled),
      environment: environmentHashes(bundled),
      parameters: Object.entries({ ...check.parameters, ...check.faults }).sort(([a], [b]) =>
        a < b ? -1 : 1,
      ),
      options: decisiveOptions(check),
    };
    const readsData = bundled.inputs.some(
      (file) => isTla(file) && /Deserialize|CSVRe/.test(decoded(readFileSync(file))),
    );
    return { hash: hashOf(JSON.stringify(decides)), inputs: bundled.inputs, readsData };
  } finally {
    bundled.dispose();
  }
}

function name(root: string, file: string): string {
  const inside = relative(root, file).replaceAll("\\", "/");
  return inside.startsWith("../") ? file : inside;
}

/** Whether a result depends only on what is in its key: the search ended by itself. */
export function isLasting({ result }: ReportInput): boolean {
  return (
    result.failure === null &&
    result.inOrder === undefined &&
    (result.stopped === null || result.stopped.by === "depth")
  );
}

interface Entry {
  readonly key: string;
  readonly hash: string;
  readonly data: ReportInput;
}

export class ResultCache {
  readonly #directory: string;
  readonly #warn: (message: string) => void;

  constructor(directory: string, warn: (message: string) => void) {
    this.#directory = directory;
    this.#warn = warn;
  }

  read(key: string, spec: string): ReportInput | null {
    const file = this.#file(key);
    let text: string;
    try {
      text = readFileSync(file, "utf8");
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
      this.#warn(`cannot read ${file} (${(error as Error).message}); the check runs again`);
      return null;
    }
    try {
      const entry = JSON.parse(text) as Entry;
      if (entry.key === key && entry.hash === hashOf(JSON.stringify(entry.data))) {
        const read = entry.data.variablesRead ?? [];
        return changedVariable(read) === null && dataFiles(read, spec).changed.length === 0
          ? entry.data
          : null;
      }
    } catch {
      // The warning is below.
    }
    this.#warn(`${file} is damaged, so it is not used and the check runs again`);
    return null;
  }

  /**
   * Stores a result. Other processes may read and write at the same time, so the file gets its name when it is
   * complete.
   */
  write(key: string, data: ReportInput): void {
    const file = this.#file(key);
    const partial = `${file}.${randomUUID()}`;
    try {
      mkdirSync(this.#directory, { recursive: true });
      const entry: Entry = { key, hash: hashOf(JSON.stringify(data)), data };
      writeFileSync(partial, JSON.stringify(entry));
      replaceFile(partial, file);
    } catch (error) {
      rmSync(partial, { force: true });
      throw new UserError(
        EXIT.system,
        `cannot write to the cache ${this.#directory}: ${(error as Error).message}`,
      );
    }
  }

  #file(key: string): string {
    return join(this.#directory, `${key}.json`);
  }
}
