/** Resolves the paths of `--config`, `--library`, `--refines` and `--map`, and converts them to and from stored form. */
import { dirname, extname, relative, resolve } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { slashed } from "../../base/os/paths.ts";
import { statOf } from "../../base/os/stat.ts";
import type { TlaFiles } from "../../report/run-info.ts";

export type { TlaFiles };

export function isTla(path: string): boolean {
  return extname(path).toLowerCase() === ".tla";
}

/** Throws a UserError if a command that needs TypeScript is given a spec in TLA+. */
export function refuseTla(path: string, what: string, remedy: string): void {
  if (isTla(path)) throw wrongOption(`${what} does not support TLA+ specs (got ${path}); ${remedy}`);
}

/** The fields of TlaFiles that name one file. */
export const FILE_FIELDS = ["config", "refines", "map"] as const;

export function mapFiles(files: TlaFiles, change: (path: string) => string): TlaFiles {
  const named = FILE_FIELDS.filter((field) => files[field] !== undefined);
  return {
    ...Object.fromEntries(named.map((field) => [field, change(files[field]!)])),
    ...(files.library === undefined ? {} : { library: files.library.map(change) }),
  };
}

/** Resolves each path against `directory`. If nothing exists at that path, tries the spec's directory. */
export function foundFiles(spec: string, files: TlaFiles, directory = "."): TlaFiles {
  return mapFiles(files, (path) => {
    const places = [resolve(directory, path), resolve(dirname(spec), path)];
    return places.find((place) => statOf(place) !== undefined) ?? places[0];
  });
}

/** Returns the paths relative to the spec's directory, which is how reports and checkpoints store them. */
export function storedFiles(spec: string, files: TlaFiles): TlaFiles {
  return mapFiles(
    foundFiles(spec, files),
    (path) => relative(dirname(resolve(spec)), path).replaceAll("\\", "/") || ".",
  );
}

/** Converts stored paths to paths relative to the working directory. */
export function restoredFiles(spec: string, stored: TlaFiles): TlaFiles {
  return mapFiles(stored, (path) => slashed(relative(".", resolve(dirname(spec), path))) || ".");
}
