/**
 * Compares the data files that a spec reads while it runs. A property may depend on such a file, so an edit may weaken
 * the gate. dscheck finds a file only if a string in the spec's own code is its path: from the working directory,
 * from the spec, or from a module that uses its own place.
 */
import { readFileSync } from "node:fs";
import { dirname, join, resolve, sep } from "node:path";
import type { Difference } from "../../diff/outline/change.ts";
import { isFile } from "../../io/revision/mirror.ts";
import { mayReadData } from "../../io/revision/run-time-reads.ts";
import { bundleSpec } from "../../load/bundle-spec.ts";
import { isTla } from "../../options/tla-files.ts";
import { decoded } from "../../report/decoded.ts";
import { tokensOf } from "../../sanitizer/lint/syntax.ts";
import { orElse } from "../../system/errors.ts";
import { displayPath } from "../../system/paths.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { BaseConfig } from "./moves.ts";

/** A spec may also name the programs of a driver. They are under test, so an edit of them weakens nothing. */
const DATA_FILE = /(?<=["'`])[^"'`\n]+\.(?:json|ndjson|jsonl|csv|tsv|ya?ml|toml|txt)(?=["'`])/gi;

const USES_PLACE = /\bimport\.meta\b|\b__(?:dir|file)name\b/;
const CODE_FILE = /\.[cm]?[jt]sx?$/;

/** A path in the base, and its counterpart in the working tree. */
type Pair = readonly string[];

/** `old` and `now` check the same spec. */
export async function dataChanges(old: CiCheck, now: CiCheck, base: BaseConfig): Promise<Difference[]> {
  const folders = [
    [base.workingDirectory, process.cwd()],
    [dirname(old.path), dirname(now.path)],
  ];
  const names = await dataNamesIn(old);
  const pairs: Pair[] = folders.flatMap((pair) =>
    names.map((name) => pair.map((folder) => resolve(folder, name))),
  );
  pairs.push(...(await filesBesideModules(now, base)));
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

/** Returns the files that a module may read through `import.meta` or `__dirname`. */
async function filesBesideModules({ path, files = {} }: CiCheck, base: BaseConfig): Promise<Pair[]> {
  const { inputs, readers, dispose } = await bundleSpec(path, files);
  dispose();
  if (readers.length === 0) return [];
  const hasDriver = inputs.some(mayReadData);
  const own = inputs.filter((file) => !file.split(sep).includes("node_modules"));
  const modules = own.filter((file) => USES_PLACE.test(textOf(file)));
  return modules.flatMap((now) => {
    // A module outside the repository has no old version.
    const old = orElse(() => base.pathInBase(now), null);
    if (old === null || !isFile(old)) return [];
    const text = textOf(old);
    const names = hasDriver ? (text.match(DATA_FILE) ?? []) : stringsIn(text);
    return names
      .filter((name) => !CODE_FILE.test(name))
      .map((name) => [old, now].map((module) => join(dirname(module), name)))
      .filter(([, after]) => !inputs.includes(after));
  });
}

function stringsIn(code: string): string[] {
  const strings = tokensOf(code).filter(({ label }) => label === "string" || label === "template");
  return strings.map(({ value }) => String(value));
}

function hasSameText(before: string, after: string): boolean {
  return isFile(after) && textOf(before) === textOf(after);
}

function textOf(file: string): string {
  return decoded(readFileSync(file)).replaceAll("\r\n", "\n");
}
