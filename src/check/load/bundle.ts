/**
 * A bundle is a spec and all its imports as one linted module that every worker thread can import. The module is in a
 * temporary directory, which is removed at its disposal, or at the latest when the process exits.
 */
import { existsSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import type { Metafile } from "esbuild";
import { EXIT, UserError } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { displayPath } from "../../base/os/paths.ts";
import { removeDirectory, temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { specScope } from "../../base/spec-scope.ts";
import type { Linted } from "../../sanitizer/lint/lint.ts";
import type { Rule } from "../../sanitizer/lint/rule.ts";
import { compile, type Texts } from "./compile.ts";
import { recordPackages } from "./data-files.ts";
import { refuseEncoding } from "./encoding.ts";
import { isAddon } from "./left-to-node.ts";
import { lintBundle } from "./lint-bundle.ts";
import { filesOf, type ImportEdge, linksOf, readersOf } from "./metafile.ts";
import { packageFolderOf } from "./package-folders.ts";
import { type Locator, locator } from "./source-map.ts";

/** The bundles that are not yet disposed, by directory. The value is null while the bundle is being built. */
const bundles = specScope.collection(new Map<string, Bundle | null>());

/** The data that another thread needs to open a bundle. */
export interface BundleFile {
  /** The path of the module. Its source map is next to it. */
  readonly file: string;
  /** The absolute paths of the source files, sorted. */
  readonly inputs: readonly string[];
  /** Files outside node_modules that may read data: see `ownReaders`. */
  readonly readers: readonly string[];
  /** The imports of the spec's own files (not of packages), resolved to absolute paths. */
  readonly links: readonly ImportEdge[];
}

export interface Bundle extends BundleFile, Locator, Disposable {
  readonly url: string;
  /** Whether the spec may start a process, such as a driver. */
  readonly mayStartProcess?: boolean;
}

/** Returns the first spec location in an error's stack trace, such as `specs/raft.ts:12`; null if there is none. */
export function placeInSpec(thrown: unknown): string | null {
  for (const bundle of bundles.values()) {
    const place = bundle?.locateError(thrown) ?? null;
    if (place !== null) return `${displayPath(place.file)}:${place.line}`;
  }
  return null;
}

/**
 * Compiles and lints a TypeScript or JavaScript file. `rules` are applied in addition to the usual lint rules. `entry`
 * is the text of a module that imports the file, and is bundled in its place.
 */
export async function bundle(
  path: string,
  texts: Texts = new Map(),
  rules: readonly Rule[] = [],
  entry: string | null = null,
): Promise<Bundle> {
  const directory = temporaryDirectory("dscheck");
  bundles.set(directory, null);
  using building = new DisposableStack();
  building.defer(() => bundles.delete(directory));
  building.defer(() => removeDirectory(directory));
  const file = join(directory, "spec.mjs");
  const metafile = await compile(path, file, texts, entry);
  // The command of a driver runs in the spec's directory (src/real-code/driver).
  writeScratch(`${file}.entry`, path);
  const inputs = filesOf(metafile).filter((input) => !isAddon(input));
  const text = readFileSync(file, "utf8");
  // esbuild replaces invalid UTF-8 by U+FFFD. Invalid bytes in a comment are accepted, since esbuild drops comments.
  if (text.includes("\ufffd")) refuseEncoding(inputs);
  const own = inputs.filter(isOwn);
  if (sep === "/" && path.includes("\\") && !own.every((input) => texts.has(input) || existsSync(input)))
    throw new UserError(
      EXIT.spec,
      `${displayPath(path)}: the path contains a backslash, which the compiler treats as /; rename the file or directory`,
    );
  const sources = own
    .filter((input) => /\.[cm]?ts$/i.test(input))
    .map((input) => texts.get(input) ?? readFileSync(input, "utf8"));
  const linted = await lintBundle({ file, text, metafile, sources }, rules);
  const packages = linted.placed.flatMap((input) => packageFolderOf(input) ?? []);
  recordPackages(file, path, packages);
  const readers = ownReaders(metafile, linted);
  const made = openBundle({ file, inputs, readers, links: linksOf(metafile) }, building.move());
  bundles.set(directory, made);
  const mayStartProcess = !linted.facts.isSelfContained || /\b(implementation|driverHello)\b/.test(text);
  return Object.assign(made, { mayStartProcess });
}

const isOwn = (file: string): boolean => packageFolderOf(file) === null;

/**
 * Returns the spec's files that import a file or network module, or use a computed import. A file that uses its own place
 * counts too if a package could read files for it.
 */
function ownReaders(metafile: Metafile, { computedImports, placed }: Linted): string[] {
  const readers = readersOf(metafile);
  const hasReadingPackage = ![...readers, ...placed].every(isOwn);
  const all = [...readers, ...computedImports, ...(hasReadingPackage ? placed : [])];
  return [...new Set(all.filter(isOwn))].sort();
}

/** Returns only the plain data of a bundle, which can be sent to another thread. */
export function bundleData({ file, inputs, readers, links }: BundleFile): BundleFile {
  return { file, inputs, readers, links };
}

/** Opens a bundle that was made before, perhaps by another thread. It takes over `owned`, such as its directory. */
export function openBundle(data: BundleFile, owned?: Disposable): Bundle {
  const url = pathToFileURL(data.file).href;
  return {
    ...bundleData(data),
    url,
    ...locator(data.file),
    [Symbol.dispose]: () => owned?.[Symbol.dispose](),
  };
}
