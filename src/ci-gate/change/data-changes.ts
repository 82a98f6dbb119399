/**
 * Compares the data files that a spec reads while it runs. A property may depend on such a file, so an edit may weaken
 * the gate. dscheck finds a file only if a string in the spec's own code is its path.
 */
import { readFileSync } from "node:fs";
import { dirname, resolve, sep } from "node:path";
import { bundleSpec } from "../../check/load/bundle-spec.ts";
import { isTla } from "../../check/load/tla-files.ts";
import { displayPath } from "../../check/paths.ts";
import { isFile } from "../../io/revision/mirror.ts";
import { mayReadData } from "../../io/revision/run-time-reads.ts";
import { decoded } from "../../report/decoded.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { Difference } from "./change.ts";
import type { BaseConfig } from "./moves.ts";

/** A spec may also name the programs of a driver. They are under test, so an edit of them weakens nothing. */
const DATA_FILE = /(?<=["'`])[^"'`\n]+\.(?:json|ndjson|jsonl|csv|tsv|ya?ml|toml|txt)(?=["'`])/gi;

/** `old` and `now` check the same spec. */
export async function dataChanges(old: CiCheck, now: CiCheck, base: BaseConfig): Promise<Difference[]> {
  const folders = [
    [base.workingDirectory, process.cwd()],
    [dirname(old.path), dirname(now.path)],
  ];
  const names = await dataNamesIn(old);
  const pairs = folders.flatMap((pair) => names.map((name) => pair.map((folder) => resolve(folder, name))));
  const changed = pairs.filter(([before, after]) => isFile(before) && !hasSameText(before, after));
  return [...new Set(changed.map(([, after]) => after))].map((path) => ({
    kind: "data file",
    name: displayPath(path),
    change: isFile(path) ? "changed" : "removed",
    detail: "",
    isWeaker: true,
  }));
}

async function dataNamesIn({ path, files = {} }: CiCheck): Promise<string[]> {
  const { inputs, readers, links, dispose } = await bundleSpec(path, files);
  dispose();
  if (readers.length === 0 && !inputs.filter(isTla).some(mayReadData)) return [];
  // An imported file is compared as code.
  const imported = new Set(links.map(({ specifier }) => specifier));
  return inputs
    .filter((file) => !file.split(sep).includes("node_modules"))
    .flatMap((file) => textOf(file).match(DATA_FILE) ?? [])
    .filter((name) => !imported.has(name));
}

function hasSameText(before: string, after: string): boolean {
  return isFile(after) && textOf(before) === textOf(after);
}

function textOf(file: string): string {
  return decoded(readFileSync(file)).replaceAll("\r\n", "\n");
}
