/**
 * The data files that a TLA+ spec reads and writes. Their names are computed, so they are known only at run time.
 *
 * To read a file, a thread copies it beside the bundle and appends an entry to a log. All threads use the first entry
 * for a name, so they see the same content. The log thus lists every file that a result or checkpoint depends on.
 *
 * Only the first worker of a check writes to disk. Other threads and other commands also evaluate assumptions and
 * constants, but their writes are visible only to themselves. The exception is `dscheck tlc -simulate`, where all
 * workers write during their walks.
 *
 * The log of a TypeScript spec lists the packages that may read their own files (package-folders.ts).
 */
import { createHash, randomUUID } from "node:crypto";
import { constants, existsSync, readFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { makeDirectory, writeForSpec } from "../../base/files/outputs.ts";
import { appendScratch, writeScratch } from "../../base/files/scratch.ts";
import { slashed } from "../../base/os/paths.ts";
import { specScope } from "../../base/spec-scope.ts";
import { decoded } from "../../base/text/decoded.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import type { FrontEndRemark } from "../../spec/model/front-end.ts";
import type { Content, DataFiles } from "../../tla/library/native.ts";
import { hashOfPackage, withDependencies } from "./package-folders.ts";

/** A log entry. For a file, `name` is `file=PATH` (relative to the working directory) or `beside=PATH` (relative to the spec). */
type Read = { readonly name: string; readonly hash: string; readonly copy: string };
type Entry = Read | { readonly warning: string };

/** Prefixes the log entry of a written file. The entry's hash never matches, so the result is never cached. */
const WRITTEN = "written=";

/** Prefixes the log entry of a package's folder, whose path is relative to the spec. */
const PACKAGE = "package=";

const FLAGS: Readonly<Record<string, number>> = {
  APPEND: constants.O_APPEND,
  CREATE: constants.O_CREAT,
  CREATE_NEW: constants.O_CREAT | constants.O_EXCL,
  TRUNCATE_EXISTING: constants.O_TRUNC,
};

const mayWrite = specScope.variable(false);

/** Lets this thread write to disk. Call it in the first worker of a check, before the spec is loaded. */
export function allowWrites(): void {
  mayWrite.value = true;
}

const logOf = (bundleFile: string): string => `${bundleFile}.files`;

function entriesOf(bundleFile: string): Entry[] {
  const log = logOf(bundleFile);
  const lines = existsSync(log) ? readFileSync(log, "utf8").split("\n").slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as Entry);
}

function addEntry(bundleFile: string, entry: Entry): void {
  appendScratch(logOf(bundleFile), `${JSON.stringify(entry)}\n`);
}

/** Logs these folders of packages, and those of their dependencies, as data of the spec. */
export function recordPackages(bundleFile: string, spec: string, folders: readonly string[]): void {
  for (const folder of withDependencies(folders)) {
    const name = PACKAGE + slashed(relative(dirname(spec), folder));
    addEntry(bundleFile, { name, hash: hashOfPackage(folder), copy: "" });
  }
}

export function hasPackages(bundleFile: string): boolean {
  return filesRead(bundleFile).some(([name]) => name.startsWith(PACKAGE));
}

/** Returns the files that any thread has read or failed to read so far, with their hashes. */
export function filesRead(bundleFile: string): [name: string, hash: string][] {
  const reads = entriesOf(bundleFile).filter((entry) => "name" in entry);
  return [...new Map(reads.toReversed().map(({ name, hash }) => [name, hash]))].sort();
}

export function fileWarnings(bundleFile: string): FrontEndRemark[] {
  const messages = entriesOf(bundleFile).flatMap((entry) => ("warning" in entry ? entry.warning : []));
  return [...new Set(messages)].sort().map((message) => ({ name: "file", message, location: null }));
}

/** Returns the path for a name from `filesRead`. Returns null for other names, such as environment variables. */
export function pathOfRead(name: string, spec: string): string | null {
  const [, base, file] = /^(file|beside|package)=(.*)$/s.exec(name) ?? [];
  return file === undefined ? null : resolve(base === "file" ? "." : dirname(spec), file);
}

/** `all` lists the files that the spec read but did not write. `changed` lists the files in `all` that now differ. */
export function dataFiles(
  read: readonly (readonly [string, string])[],
  spec: string,
): { all: string[]; changed: string[] } {
  const names = new Set(read.map(([name]) => name));
  const files = read.flatMap(([name, hash]) => {
    const path = pathOfRead(name, spec);
    if (path === null || names.has(WRITTEN + path)) return [];
    const now = name.startsWith(PACKAGE) ? hashOfPackage(path) : contentOf(path).hash;
    return [{ path, isChanged: now !== hash }];
  });
  return {
    all: files.map(({ path }) => path),
    changed: files.filter(({ isChanged }) => isChanged).map(({ path }) => path),
  };
}

const asContent = (bytes: Uint8Array): Content => ({ bytes, text: () => decoded(bytes), values: new Map() });

/** Reads and hashes a file. If the file is unreadable, `hash` is the error code and `bytes` is null. */
function contentOf(path: string): { readonly hash: string; readonly bytes: Uint8Array | null } {
  try {
    const bytes = readFileSync(path);
    return { hash: createHash("sha256").update(bytes).digest("hex"), bytes };
  } catch (error) {
    return { hash: String((error as NodeJS.ErrnoException).code), bytes: null };
  }
}

const opened = specScope.collection(new Map<string, FilesOfBundle>());

/** Returns the same object for a spec's module and for its second copy. */
export function filesOfBundle(bundleFile: string, spec: string): FilesOfBundle {
  return opened.getOrInsertComputed(bundleFile, () => new FilesOfBundle(bundleFile, spec));
}

/** One thread's access to the data files of a bundle. */
export class FilesOfBundle implements DataFiles {
  readonly id: string;
  readonly jsonMistake = jsonMistake;
  readonly #spec: string;
  readonly #contents = new Map<string, Content | string>();
  /** Maps a path to the content that this thread has written in memory, or to null if it wrote the file to disk. */
  readonly #written = new Map<string, Content | null>();
  readonly #warnings = new Set<string>();
  #isShared = false;

  constructor(bundleFile: string, spec: string) {
    this.id = bundleFile;
    this.#spec = spec;
  }

  read(file: string, isBesideSpec: boolean): Content | string {
    const name = `${isBesideSpec ? "beside" : "file"}=${file}`;
    const path = pathOfRead(name, this.#spec)!;
    if (this.#isShared && !this.#written.has(path) && this.#first(WRITTEN + path))
      this.#written.set(path, null);
    if (this.#written.get(path) === null) {
      const { hash, bytes } = contentOf(path);
      return bytes === null ? hash : asContent(bytes);
    }
    if (!this.#contents.has(name)) {
      const { hash, copy } = this.#first(name) ?? this.#add(name);
      const bytes = copy === "" ? null : readFileSync(copy);
      this.#contents.set(name, bytes === null ? hash : asContent(bytes));
    }
    return this.#written.get(path) ?? this.#contents.get(name)!;
  }

  write(file: string, text: string, options: readonly string[]): string | null {
    const path = resolve(file);
    if (!mayWrite.value && !this.#isShared) {
      const old = options.includes("APPEND") ? this.read(file, false) : "";
      this.#written.set(
        path,
        asContent(Buffer.concat([typeof old === "string" ? Buffer.of() : old.bytes, Buffer.from(text)])),
      );
      return null;
    }
    if (!this.#written.has(path)) addEntry(this.id, { name: WRITTEN + path, hash: "", copy: "" });
    this.#written.set(path, null);
    try {
      if (options.includes("DIRECTORIES")) makeDirectory(dirname(path));
      const flag = options.reduce((flags, one) => flags | (FLAGS[one] ?? 0), constants.O_WRONLY);
      writeForSpec(path, text, flag);
      return null;
    } catch (error) {
      return String((error as NodeJS.ErrnoException).code);
    }
  }

  share(): void {
    this.#isShared = true;
    this.#written.clear();
  }

  warn(warning: string): void {
    if (!this.#warnings.has(warning)) addEntry(this.id, { warning });
    this.#warnings.add(warning);
  }

  #first(name: string): Read | undefined {
    return entriesOf(this.id).find((entry): entry is Read => "name" in entry && entry.name === name);
  }

  #add(name: string): Read {
    const { hash, bytes } = contentOf(pathOfRead(name, this.#spec)!);
    const copy = bytes === null ? "" : `${this.id}.${randomUUID()}`;
    if (bytes !== null) writeScratch(copy, bytes);
    addEntry(this.id, { name, hash, copy });
    return this.#first(name)!;
  }
}
