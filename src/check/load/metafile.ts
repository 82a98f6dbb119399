/** Reads the files and imports of a bundle from esbuild's metafile. */

import { resolve } from "node:path";
import type { Metafile } from "esbuild";
import { isPackaged } from "../../base/os/packaged.ts";
import type { SourceFile } from "../../sanitizer/lint/parsed-module.ts";

/** Node.js modules that let a spec read data from outside its bundle. `module` is listed for createRequire(). */
export const READING_MODULES = "fs|child_process|dgram|http|http2|https|module|net|sqlite|tls";
const READING = new RegExp(`^(node:)?(${READING_MODULES})(/|$)`);

export interface ImportEdge {
  readonly from: string;
  readonly specifier: string;
  readonly to: string;
}

/** Ends the name of a module's second copy, which belongs to the abstract spec of `--refines`. */
export const ABSTRACT = "?abstract";
export const pathOfInput = (name: string): string => resolve(name.replace(ABSTRACT, ""));

/** In the metafile, a virtual module is named `namespace:path`, and a file is named by its relative path. */
const isFile = (name: string): boolean => !/^[\w-]{2,}:/.test(name);

const isOwn = (name: string): boolean => isFile(name) && !name.split("/").includes("node_modules");

export function filesOf({ inputs }: Metafile): string[] {
  return [...new Set(Object.keys(inputs).filter(isFile).map(pathOfInput))].sort();
}

export function sourceFilesOf({ inputs }: Metafile): SourceFile[] {
  return Object.keys(inputs).map((name) => ({
    name,
    path: isFile(name) ? pathOfInput(name) : null,
    isOwn: isOwn(name),
    ...(isOwn(name) && isPackaged(pathOfInput(name)) && { isPackaged: true }),
  }));
}

/** Returns the files that import one of the READING_MODULES, also those of packages. */
export function readersOf({ inputs }: Metafile): string[] {
  return Object.entries(inputs)
    .filter(([name]) => isFile(name))
    .filter(([, { imports }]) =>
      imports.some(({ path, external }) => external === true && READING.test(path)),
    )
    .map(([name]) => pathOfInput(name))
    .sort();
}

export function linksOf({ inputs }: Metafile): ImportEdge[] {
  return Object.entries(inputs)
    .filter(([name]) => isOwn(name))
    .flatMap(([name, { imports }]) =>
      imports
        .filter(({ path, external }) => external !== true && isFile(path))
        .map(({ path, original }) => ({
          from: pathOfInput(name),
          specifier: original ?? "",
          to: pathOfInput(path),
        })),
    )
    .sort((a, b) => (`${a.from} ${a.specifier}` < `${b.from} ${b.specifier}` ? -1 : 1));
}
