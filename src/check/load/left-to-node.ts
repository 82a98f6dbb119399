/**
 * Keeps the CommonJS files that do not work in a bundle out of it, and lets Node.js load them while the spec runs. Such a file
 * stays in the bundle as a stub that requires the real file. The stub uses its place, so the file counts as one that may read data.
 *
 * The lint does not see the code that Node.js loads. So only these files are left to it:
 * - native addons;
 * - the files of a package with an addon, and other users of the package `bindings`. Their loaders look for the addon beside the
 *   file that a stack trace names;
 * - files of packages that esbuild refuses, for example because one function requires a package that is not installed.
 */
import { readFileSync } from "node:fs";
import type { Message, Plugin } from "esbuild";
import { orElse } from "../../base/errors.ts";
import { pathOfInput } from "./metafile.ts";
import { filesIn, packageFolderOf } from "./package-folders.ts";

const STUB = "module.exports = require(__filename);";

export const isAddon = (file: string): boolean => file.endsWith(".node");

/** `refused` has the files that `refusedFiles` has returned. */
export function leftToNode(refused: ReadonlySet<string> = new Set()): Plugin {
  const listings = new Map<string, string[]>();
  const isInNativePackage = (file: string): boolean => {
    const folder = packageFolderOf(file);
    return folder !== null && listings.getOrInsertComputed(folder, () => filesIn(folder)).some(isAddon);
  };
  const isLeft = (file: string): boolean => {
    if (isAddon(file) || refused.has(file)) return true;
    const text = commonJsIn(file);
    return text !== null && (/\brequire\(["']bindings["']\)/.test(text) || isInNativePackage(file));
  };
  return {
    name: "left-to-node",
    setup({ onLoad }) {
      onLoad({ filter: /\.(c?js|node)$/, namespace: "file" }, ({ path }) =>
        isLeft(path) ? { contents: STUB, loader: "js" } : null,
      );
    },
  };
}

/** Returns the CommonJS files of packages in which esbuild has found these errors. */
export function refusedFiles(errors: readonly Message[]): string[] {
  return errors
    .flatMap(({ location }) => (location === null ? [] : pathOfInput(location.file)))
    .filter((file) => packageFolderOf(file) !== null && commonJsIn(file) !== null);
}

/** Returns the text of a file; null if it looks like an ES module, which `require` may be unable to load. */
function commonJsIn(file: string): string | null {
  const text = /\.c?js$/.test(file) ? orElse(() => readFileSync(file, "utf8"), null) : null;
  if (text === null || file.endsWith(".cjs")) return text;
  const hasModuleSyntax = /(^|[;}])(import\s*[{*"']|import\s+\w|export\s*[{*]|export\s+\w)/m.test(text);
  return !hasModuleSyntax && /\b(exports|require)\b/.test(text) ? text : null;
}
