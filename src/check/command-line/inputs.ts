/** Finds the files that a command reads, so that no output replaces one. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { orElse } from "../../base/errors.ts";
import { tokensOf } from "../../sanitizer/lint/syntax.ts";
import { bundledFiles } from "../load/bundle-spec.ts";
import { packageFolderOf } from "../load/package-folders.ts";
import { isScript, specPath } from "../load/spec-path.ts";
import { FILE_FIELDS, isTla, type TlaFiles } from "../options/tla-files.ts";
import type { CommandArguments } from "./arguments.ts";

/** Returns the files that the command line names, and those that its specs and maps need. Some may not exist. */
export async function inputsOf({
  specs,
  values,
}: Pick<CommandArguments, "specs" | "values">): Promise<string[]> {
  const [config] = values.get("config") ?? [];
  const files = { ...(config && { config }), library: values.get("library") ?? [] };
  const named = [...specs, ...FILE_FIELDS.flatMap((name) => values.get(name) ?? [])];
  const needed = await Promise.all(named.map((file) => inputsOfSpec(file, files)));
  return [...named.map(pathOf), ...needed.flat()];
}

/** Returns the spec's modules and configuration, and the data files that it names. Returns none if `spec` is no spec. */
export async function inputsOfSpec(spec: string, files: TlaFiles = {}): Promise<string[]> {
  const path = orElse(() => specPath(spec), null);
  if (path === null) return [];
  const { files: sources } = await bundledFiles(path, isTla(path) ? files : {});
  const data = isTla(path) ? await dataOfTla(path, files) : dataOfScripts(sources);
  return [...sources, ...data];
}

async function dataOfTla(path: string, files: TlaFiles): Promise<string[]> {
  const { possiblePathsInTla } = await import("../load/tla-bundle.ts");
  // The command reports a syntax error when it loads the spec.
  return orElse(() => possiblePathsInTla(path, files), []).flatMap((text) => placesOf(text, path));
}

/** If the spec's own code can open files, any of its strings may name one. */
function dataOfScripts(sources: readonly string[]): string[] {
  const own = sources.filter((file) => isScript(file) && packageFolderOf(file) === null);
  const texts = own.map((file) => orElse(() => readFileSync(file, "utf8"), ""));
  if (!texts.some((text) => /["'](?:node:)?fs[/"']/.test(text))) return [];
  return own.flatMap((file, at) =>
    tokensOf(texts[at]).flatMap(({ label, value }) =>
      ["string", "template"].includes(label) ? placesOf(String(value), file) : [],
    ),
  );
}

function placesOf(text: string, source: string): string[] {
  return [resolve(text), resolve(dirname(source), text)];
}

function pathOf(given: string): string {
  // An invalid URL is reported by the code that reads the file.
  return given.startsWith("file:") ? orElse(() => fileURLToPath(given), given) : given;
}
