/**
 * The files that a spec in TLA+ reads and writes. Their names are computed, so they are known only when it runs.
 *
 * A thread copies a file beside the bundle and appends the copy to a log. The first entry of a name counts for all threads, so they
 * see one content, and no result or checkpoint depends on a file that the log lacks.
 *
 * Only the first worker of a check writes. Every other thread, and every other command, evaluates assumptions and constants too: there a
 * write changes only what that thread reads.
 */
import { createHash, randomUUID } from "node:crypto";
import {
  appendFileSync,
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { decoded } from "../../report/decoded.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import type { Remark } from "../../spec/model/front-end.ts";
import type { Content, DataFiles } from "../../tla/library/native.ts";

/** `name`: the file as the spec names it, after `file=` for the working directory or `beside=` for that of the spec. */
type Read = { readonly name: string; readonly hash: string; readonly copy: string };
type Entry = Read | { readonly warning: string };

/** The name of an entry for a file that is written. Its hash fits nothing, so the result is never taken from a cache. */
const WRITTEN = "written=";

const FLAGS: Readonly<Record<string, number>> = {
  APPEND: constants.O_APPEND,
  CREATE: constants.O_CREAT,
  CREATE_NEW: constants.O_CREAT | constants.O_EXCL,
  TRUNCATE_EXISTING: constants.O_TRUNC,
};

let mayWrite = false;

/** Call it in the first worker of a check, before the spec is loaded. */
export function allowWrites(): void {
  mayWrite = true;
}

const logOf = (bundleFile: string): string => `${bundleFile}.files`;

function entriesOf(bundleFile: string): Entry[] {
  const log = logOf(bundleFile);
  const lines = existsSync(log) ? readFileSync(log, "utf8").split("\n").slice(0, -1) : [];
  return lines.map((line) => JSON.parse(line) as Entry);
}

/** Returns the files that all threads have read or missed so far, with their hashes. */
export function filesRead(bundleFile: string): [name: string, hash: string][] {
  const reads = entriesOf(bundleFile).filter((entry) => "name" in entry);
  return [...new Map(reads.toReversed().map(({ name, hash }) => [name, hash]))].sort();
}

export function fileWarnings(bundleFile: string): Remark[] {
  const messages = entriesOf(bundleFile).flatMap((entry) => ("warning" in entry ? entry.warning : []));
  return [...new Set(messages)].sort().map((message) => ({ name: "file", message, location: null }));
}

/** Returns the path for a name of `filesRead`; null for any other, such as that of an environment variable. */
export function pathOfRead(name: string, spec: string): string | null {
  const [, base, file] = /^(file|beside)=(.*)$/s.exec(name) ?? [];
  return file === undefined ? null : resolve(base === "file" ? "." : dirname(spec), file);
}

/** Returns the paths of the files that were only read, and of those among them that have changed since. */
export function dataFiles(
  read: readonly (readonly [string, string])[],
  spec: string,
): { all: string[]; changed: string[] } {
  const names = new Set(read.map(([name]) => name));
  const files = read.flatMap(([name, hash]) => {
    const path = pathOfRead(name, spec);
    return path === null || names.has(WRITTEN + path)
      ? []
      : [{ path, isChanged: contentOf(path).hash !== hash }];
  });
  return {
    all: files.map(({ path }) => path),
    changed: files.filter(({ isChanged }) => isChanged).map(({ path }) => path),
  };
}

const asContent = (bytes: Uint8Array): Content => ({ bytes, text: decoded(bytes), values: new Map() });

/** `hash`: the code of the error, if the file cannot be read. */
function contentOf(path: string): { readonly hash: string; readonly bytes: Uint8Array | null } {
  try {
    const bytes = readFileSync(path);
    return { hash: createHash("sha256").update(bytes).digest("hex"), bytes };
  } catch (error) {
    return { hash: String((error as NodeJS.ErrnoException).code), bytes: null };
  }
}

/** Each thread has its own. */
export class FilesOfBundle implements DataFiles {
  readonly id: string;
  readonly jsonMistake = jsonMistake;
  readonly #spec: string;
  readonly #contents = new Map<string, Content | string>();
  /** By path: what this thread has written; null if that is on the disk. */
  readonly #written = new Map<string, Content | null>();
  readonly #warnings = new Set<string>();

  constructor(bundleFile: string, spec: string) {
    this.id = bundleFile;
    this.#spec = spec;
  }

  read(file: string, isBesideSpec: boolean): Content | string {
    const name = `${isBesideSpec ? "beside" : "file"}=${file}`;
    const path = pathOfRead(name, this.#spec)!;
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
    if (!mayWrite) {
      const old = options.includes("APPEND") ? this.read(file, false) : "";
      this.#written.set(
        path,
        asContent(Buffer.concat([typeof old === "string" ? Buffer.of() : old.bytes, Buffer.from(text)])),
      );
      return null;
    }
    if (!this.#written.has(path)) this.#log({ name: WRITTEN + path, hash: "", copy: "" });
    this.#written.set(path, null);
    try {
      if (options.includes("DIRECTORIES")) mkdirSync(dirname(path), { recursive: true });
      const opened = openSync(
        path,
        options.reduce((flags, one) => flags | (FLAGS[one] ?? 0), constants.O_WRONLY),
      );
      try {
        writeFileSync(opened, text);
      } finally {
        closeSync(opened);
      }
      return null;
    } catch (error) {
      return String((error as NodeJS.ErrnoException).code);
    }
  }

  warn(warning: string): void {
    if (!this.#warnings.has(warning)) this.#log({ warning });
    this.#warnings.add(warning);
  }

  #first(name: string): Read | undefined {
    return entriesOf(this.id).find((entry): entry is Read => "name" in entry && entry.name === name);
  }

  #add(name: string): Read {
    const { hash, bytes } = contentOf(pathOfRead(name, this.#spec)!);
    const copy = bytes === null ? "" : `${this.id}.${randomUUID()}`;
    if (bytes !== null) writeFileSync(copy, bytes);
    this.#log({ name, hash, copy });
    return this.#first(name)!;
  }

  #log(entry: Entry): void {
    appendFileSync(logOf(this.id), `${JSON.stringify(entry)}\n`);
  }
}
