/**
 * Tests that all processes and all commands of one search see the same data. A difference is refused, because they would
 * search different models. Data that cannot be compared gets a doubt. Runs on the main thread.
 */
import { readFileSync } from "node:fs";
import { isHashOf, keyedHash } from "../check/load/keyed-hashes.ts";
import { READING_MODULES } from "../check/load/metafile.ts";
import { isTla } from "../check/options/tla-files.ts";
import type { PresentSpec } from "../check/stored-searches/upgrade/evidence.ts";
import type { Doubt } from "../spec/doubts.ts";
import { codeOfFailure, type DataRead, hashOfData } from "./data-reads.ts";
import { isReadByNode } from "./environment.ts";
import type { Committed } from "./stored-search.ts";

const KIND = "spark-data";

const keyOf = ({ kind, name }: DataRead): string => `${kind} ${name}`;

export function inWords({ kind, name }: DataRead): string {
  return kind === "file" ? `the file ${name}` : `the environment variable ${name}`;
}

/** The one content that a search has for each file and variable. */
export class DataCheck {
  readonly #reads = new Map<string, DataRead>();
  /** One note for each kind of data that cannot be compared. */
  readonly notes: Doubt[];

  constructor(spec: PresentSpec) {
    this.notes = unrecordedReads(spec);
  }

  get storedReads(): DataRead[] {
    return [...this.#reads.values()].map((read) =>
      read.kind === "variable" ? { ...read, hash: keyedHash(read.name, read.hash) } : read,
    );
  }

  /** Adds the coordinator's reads. Returns a read that differs from an earlier one, or null. */
  addOwn(reads: readonly DataRead[]): DataRead | null {
    for (const read of reads) if (!this.#reads.has(keyOf(read))) this.#reads.set(keyOf(read), read);
    return reads.find((read) => !isHashOf(read.name, read.hash, this.#reads.get(keyOf(read))!.hash)) ?? null;
  }

  /** Like `addOwn`, for the reads of an executor or a stored search. Also compares them with this machine's data. */
  addOthers(reads: readonly DataRead[]): DataRead | null {
    for (const read of reads) if (!this.#reads.has(keyOf(read))) this.addOwn([this.#expected(read)]);
    return this.addOwn(reads);
  }

  #expected(read: DataRead): DataRead {
    const { kind, name } = read;
    if (kind === "variable") return { ...read, hash: hashOfData(process.env[name]) };
    try {
      return { ...read, hash: hashOfData(readFileSync(name)) };
    } catch (error) {
      const code = codeOfFailure(error);
      const message = `the search has read ${name}, but this machine cannot read that file (${code}). So dscheck has not compared its content with yours`;
      if (code !== read.hash) this.notes.push({ kind: KIND, name, message, location: null });
      return read;
    }
  }
}

/** Returns a doubt if the spec can get data in a way that data-reads.ts does not record. */
function unrecordedReads({ about, code }: PresentSpec): Doubt[] {
  if (about.readers.length === 0 || !OTHER_ACCESS.test(withoutRecordedImports(code))) return [];
  const message = `${about.readers.join(", ")} may read data that dscheck cannot compare. The verdict assumes that all executors find the same data as this machine, and that the data never changes during the search. To remove this assumption, use only readFileSync of node:fs, or import the data`;
  return [{ kind: KIND, name: "access", message, location: null }];
}

const OTHER_ACCESS = new RegExp(
  `"(node:)?(${READING_MODULES})[/"]|\\b(import|require\\d*|__require)\\(|loadEnvFile|getBuiltinModule`,
);

/** Matches an import of `fs` or `fs/promises`, as esbuild prints it. */
const FILE_IMPORT = /^import (?:\{([^}]*)\}|(?:\* as )?(\w+)) from "(?:node:)?fs(\/promises)?";$/gm;

/** Removes the bundle's own first line, and the imports through which the spec can call only the recorded functions. */
function withoutRecordedImports(code: string): string {
  const body = code.replace(/^import \{ createRequire as __createRequire \}.*$/m, "");
  const uses = body.replaceAll(FILE_IMPORT, "");
  return body.replaceAll(FILE_IMPORT, (statement, names?: string, whole?: string, promises?: string) => {
    const recorded = promises === undefined ? "readFileSync" : "readFile";
    const isRecorded =
      names === undefined
        ? !new RegExp(`\\b${whole}\\b(?!\\.${recorded}\\b)`).test(uses)
        : names.split(",").every((name) => name.trim().split(" ")[0] === recorded);
    return isRecorded ? "" : statement;
  });
}

/** Names the data that the executors of a stored search may have read without any record; null if there is none. */
export function unrecordedData(
  { about, format = 1, reads }: Committed,
  { code }: PresentSpec,
): string | null {
  if (isTla(about.path)) return null;
  if (reads === undefined && about.readers.length > 0) return "the data that the spec read";
  // In format 1, each executor had its own environment.
  const variable = [...about.environment, ...(about.variablesRead ?? [])]
    .map(([name]) => name)
    .find(
      (name) =>
        !isReadByNode(name) && (name in process.env || new RegExp(`\\b${RegExp.escape(name)}\\b`).test(code)),
    );
  return format === 1 && variable !== undefined ? `the executors' value of ${variable}` : null;
}

/** The doubt for a stored search with `unrecordedData`, of which only some levels were computed again. */
export function partlyRepeated({ about }: Committed, data: string): Doubt {
  const message = `dscheck ${about.version} began this search, and did not record ${data}. The first levels and the last stored level agree with today's data, and the verdict assumes that the others do too. To remove this assumption, use a new --storage`;
  return { kind: KIND, name: "stored", message, location: null };
}
