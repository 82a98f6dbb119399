/**
 * A spec file and all it imports as one module that every worker thread can import.
 *
 * `dscheck` and `immutable` are not bundled: the module refers to this package and to the one immutable
 * that the engine uses, so that a spec's values are the engine's values, whatever the spec's own directory
 * has installed. Their names are listed in the bundle, so that a misspelt import is found while bundling,
 * with its line. `Record`, `update` and `updateIn` are those of src/spec/immutable.ts.
 *
 * The module is a file in a directory of its own under the system's temporary directory; it is removed
 * when the owner disposes of it, and at the latest when the process exits.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire, SourceMap, type SourceMapPayload } from "node:module";
import { extname, join, resolve, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { BuildFailure, Location, Message, Metafile, Plugin } from "esbuild";
import { beforeEdits, type Shifts } from "../../guard/lint/edits.ts";
import type { SourceFile } from "../../guard/lint/parsed-module.ts";
import type { Rule } from "../../guard/lint/rule.ts";
import { readPrinted, writePrinted } from "../../guard/printed.ts";
import { RuleError } from "../../spec/errors.ts";
import type { SourceLocation } from "../../spec/model/definitions.ts";
import type { Place } from "../../walk/trace.ts";
import { EXIT, UserError } from "../errors.ts";
import { isSamePath, pathInside, slashed } from "../paths.ts";
import { removeDirectory, temporaryDirectory } from "../system/temporary-directory.ts";
import { encodingMistake } from "./encoding.ts";
import { statOf } from "./stat.ts";
import { isTla, type TlaFiles } from "./tla-files.ts";

const EXTENSIONS = [".ts", ".mts", ".js", ".mjs"];
/** Some systems write the names of files in capitals. esbuild knows the other endings. */
const LOADERS = { ".TS": "ts", ".MTS": "ts", ".JS": "js", ".MJS": "js" } as const;

// The directory of this package, from src/check/load as from dist/check/load. Threads import the built package.
const PACKAGE_URL = new URL("../../..", import.meta.url);
const ENTRY_URL = new URL("dist/index.js", PACKAGE_URL).href;
const WRAPPED_URL = new URL("dist/spec/immutable.js", PACKAGE_URL).href;
const RUNTIME_URL = new URL("dist/guard/runtime/index.js", PACKAGE_URL).href;
// The copy that the engine uses; see src/pack.js.
const IMMUTABLE_URL = import.meta.resolve("immutable/dist/immutable.es.js");

/** The places of dscheck and Immutable.js in a bundle. They depend on the machine, and have no effect on a result. */
export const OWN_URLS: readonly string[] = [ENTRY_URL, WRAPPED_URL, IMMUTABLE_URL, RUNTIME_URL];

/** Modules of Node.js with which a spec can read what is not in its bundle. `module` has createRequire(). */
const READING = /^(node:)?(fs|child_process|dgram|http|http2|https|module|net|sqlite|tls)(\/|$)/;

/** By directory: all bundles that are not disposed of; null while one is being made. */
const bundles = new Map<string, Bundle | null>();

/** Another thread needs these to open a bundle on disk. */
export interface BundleFile {
  /** The module, with its source map beside it. */
  readonly file: string;
  /** The source files in it; absolute, in order. */
  readonly inputs: readonly string[];
  /** Source files outside of packages that import a module with which files or the network can be read, or one by a computed name. */
  readonly readers: readonly string[];
  /** The files that imports of source files lead to, without those in packages; all absolute. */
  readonly links: readonly Link[];
}

export interface Link {
  readonly from: string;
  readonly specifier: string;
  readonly to: string;
}

export interface Bundle extends BundleFile {
  /** URL of the module. */
  readonly url: string;
  /** Returns the place in a source file for a place in the bundle; other places as they are. */
  readonly locate: (location: SourceLocation) => SourceLocation;
  /** Returns the first place in a source file that the stack of an error names. */
  readonly locateError: (thrown: unknown) => SourceLocation | null;
  /** Returns a text with the bundle's places replaced by those in source files. */
  readonly rewrite: (text: string) => string;
  /** Removes the module's file. */
  readonly dispose: () => void;
}

/** Returns the path of a spec given as a path, a `file:` URL as text, or a URL. Throws a UserError if it is no file. */
export function specPath(spec: string | URL): string {
  const given = String(spec);
  let path: string;
  if (given.startsWith("file:")) {
    try {
      path = fileURLToPath(given);
    } catch {
      throw new UserError(EXIT.spec, `${given}: this URL names no file`);
    }
  } else if (/^[a-z][a-z0-9+.-]+:\/\//i.test(given))
    throw new UserError(EXIT.spec, `${given}: a spec is a file or a file: URL`);
  else path = resolve(given);
  const shown = displayPath(path);
  const stat = statOf(path);
  if (stat === undefined) throw new UserError(EXIT.spec, `${shown}: there is no such file`);
  if (stat.isDirectory())
    throw new UserError(EXIT.spec, `${shown}: is a directory; name the spec file in it`);
  if ([".cfg", ".launch"].includes(extname(path)))
    throw new UserError(
      EXIT.spec,
      `${shown}: is a configuration; write dscheck MODULE.tla --config ${shown}`,
    );
  if (!EXTENSIONS.includes(extname(path).toLowerCase()) && !isTla(path))
    throw new UserError(
      EXIT.spec,
      `${shown}: a spec is a TypeScript, JavaScript or TLA+ file (${EXTENSIONS.join(", ")}, .tla)`,
    );
  return path;
}

/** Returns a path as a user reads it: relative to the working directory if it lies inside. */
export function displayPath(path: string): string {
  const inside = pathInside(process.cwd(), path);
  if (inside === null || inside === "") return slashed(path);
  // Otherwise the command at the end of a report would take the file for an option.
  return inside.startsWith("-") ? `./${inside}` : inside;
}

/** Returns the place in a source file, as a user reads it, for a place that a spec's definitions remember. */
export function sourcePlace(
  location: SourceLocation | null,
  { locate }: Pick<Bundle, "locate">,
): Place | null {
  if (location === null) return null;
  const at = locate(location);
  return { ...at, file: displayPath(at.file) };
}

/**
 * Returns the first place in a loaded spec that the stack of an error names, as `specs/raft.ts:12`; null if it names
 * none.
 */
export function placeInSpec(thrown: unknown): string | null {
  for (const bundle of bundles.values()) {
    const place = bundle?.locateError(thrown) ?? null;
    if (place !== null) return `${displayPath(place.file)}:${place.line}`;
  }
  return null;
}

/** Bundles a spec in either language. */
export async function bundleSpec(path: string, files: TlaFiles): Promise<Bundle> {
  if (isTla(path)) return (await import("./tla-bundle.ts")).bundleTla(path, files);
  const [option] = Object.keys(files);
  if (option === undefined) return bundle(path);
  throw new UserError(EXIT.option, `--${option} has no effect: ${displayPath(path)} is no spec in TLA+`);
}

/** Texts that are used instead of those of files, by path. */
type Texts = ReadonlyMap<string, string>;

/** `rules`: lint rules to apply besides the usual ones. */
export async function bundle(
  path: string,
  texts: Texts = new Map(),
  rules: readonly Rule[] = [],
): Promise<Bundle> {
  const directory = temporaryDirectory("dscheck");
  bundles.set(directory, null);
  const dispose = (): void => {
    removeDirectory(directory);
    bundles.delete(directory);
  };
  try {
    const file = join(directory, "spec.mjs");
    // The parser loads while esbuild works.
    const [metafile, { lint }, { optionalInTypes }] = await Promise.all([
      build(path, file, texts),
      import("../../guard/lint/lint.ts"),
      import("./optional-types.ts"),
    ]);
    const inputs = filesOf(metafile);
    const text = readFileSync(file, "utf8");
    // The compiler writes this character for what is not UTF-8. In comments, which are not in the bundle, it does no
    // harm.
    if (text.includes("\ufffd")) refuseEncoding(inputs);
    const own = inputs.filter((input) => !/[\\/]node_modules[\\/]/.test(input));
    if (sep === "/" && path.includes("\\") && !own.every((input) => texts.has(input) || existsSync(input)))
      throw new UserError(
        EXIT.spec,
        `${displayPath(path)}: the compiler takes \\ for /; rename the file or folder that has it in its name`,
      );
    const sources = own
      .filter((input) => /\.[cm]?ts$/i.test(input))
      .map((input) => texts.get(input) ?? readFileSync(input, "utf8"));
    const linted = lint(text, sourceFilesOf(metafile), {
      rules,
      runtimeUrl: RUNTIME_URL,
      optionalNames: optionalInTypes(sources),
    });
    if ("mistake" in linted) {
      const place = sourcePlace({ file, ...linted.position }, locator(file))!;
      throw new UserError(EXIT.spec, `${place.file}:${place.line}: ${linted.mistake}`, place);
    }
    writeFileSync(file, linted.text);
    writePrinted(file, { text, shifts: linted.shifts });
    const readers = [...new Set([...readersOf(metafile), ...linted.computedImports])].sort();
    const made = openBundle({ file, inputs, readers, links: linksOf(metafile) }, dispose);
    bundles.set(directory, made);
    return made;
  } catch (error) {
    dispose();
    throw error;
  }
}

/** Opens a bundle that was made before, perhaps by another thread. */
export function openBundle({ file, inputs, readers, links }: BundleFile, dispose: () => void): Bundle {
  return { file, inputs, readers, links, url: pathToFileURL(file).href, dispose, ...locator(file) };
}

/** Writes the module and its source map. */
async function build(path: string, outfile: string, texts: Texts): Promise<Metafile> {
  const { build } = esbuild();
  try {
    const { metafile } = await build({
      entryPoints: [ENTRY],
      loader: LOADERS,
      outfile,
      bundle: true,
      metafile: true,
      format: "esm",
      platform: "node",
      target: "node20",
      sourcemap: "linked",
      sourcesContent: false,
      charset: "utf8",
      logLevel: "silent",
      // CommonJS packages in the bundle call require() for Node's own modules.
      banner: {
        // Written in pieces, because packing replaces `import.meta.url` by the place of this module.
        js: `import { createRequire as __createRequire } from "node:module"; const require = __createRequire(${["import", "meta", "url"].join(".")});`,
      },
      plugins: [entryIs(path), ownPackages(), ...(texts.size === 0 ? [] : [otherTexts(texts)])],
    });
    return metafile;
  } catch (error) {
    throw describeFailure(path, error);
  }
  // esbuild's process is left running: it ends with this one and keeps nothing alive, and a process that has
  // reserved memory for a search may not be able to start another.
}

export interface BundledFiles {
  readonly files: readonly string[];
  /** False when the spec does not compile, so that there may be more. */
  readonly complete: boolean;
}

/**
 * Returns the files whose change may change the bundle of a spec: those in it, and those that relative imports lead to,
 * also if there is no such file yet. If the spec does not compile, returns the files that it found.
 */
export async function bundledFiles(path: string, files: TlaFiles = {}): Promise<BundledFiles> {
  if (isTla(path)) return (await import("./tla-bundle.ts")).filesOfTla(path, files);
  const { build } = esbuild();
  const found = new Set([path]);
  const relativeImports: Plugin = {
    name: "relative-imports",
    setup({ onResolve }) {
      onResolve({ filter: /^\.{1,2}\// }, ({ path, resolveDir, kind }) => {
        if (kind !== "entry-point") for (const file of candidates(resolve(resolveDir, path))) found.add(file);
        return undefined;
      });
    },
  };
  try {
    const { metafile } = await build({
      entryPoints: [ENTRY],
      loader: LOADERS,
      bundle: true,
      write: false,
      metafile: true,
      format: "esm",
      platform: "node",
      target: "node20",
      logLevel: "silent",
      plugins: [entryIs(path), relativeImports, ownPackages()],
    });
    for (const file of filesOf(metafile)) found.add(file);
    return { files: [...found], complete: true };
  } catch {
    // The error is reported when the spec is bundled to run it.
    return { files: [...found], complete: false };
  }
}

/**
 * Modules that are no files have a namespace before a colon. The names of files are relative to the working directory.
 */
function filesOf({ inputs }: Metafile): string[] {
  return Object.keys(inputs)
    .filter((name) => !/^[\w-]{2,}:/.test(name))
    .map((name) => resolve(name))
    .sort();
}

function sourceFilesOf({ inputs }: Metafile): SourceFile[] {
  return Object.keys(inputs).map((name) => {
    const path = /^[\w-]{2,}:/.test(name) ? null : resolve(name);
    return { name, path, isOwn: path !== null && !name.split("/").includes("node_modules") };
  });
}

function readersOf({ inputs }: Metafile): string[] {
  return Object.entries(inputs)
    .filter(([name]) => !/^[\w-]{2,}:/.test(name) && !name.split("/").includes("node_modules"))
    .filter(([, { imports }]) =>
      imports.some(({ path, external }) => external === true && READING.test(path)),
    )
    .map(([name]) => resolve(name))
    .sort();
}

function linksOf({ inputs }: Metafile): Link[] {
  return Object.entries(inputs)
    .filter(([name]) => !/^[\w-]{2,}:/.test(name) && !name.split("/").includes("node_modules"))
    .flatMap(([name, { imports }]) =>
      imports
        .filter(({ path, external }) => external !== true && !/^[\w-]{2,}:/.test(path))
        .map(({ path, original }) => ({
          from: resolve(name),
          specifier: original ?? "",
          to: resolve(path),
        })),
    )
    .sort((a, b) => (`${a.from} ${a.specifier}` < `${b.from} ${b.specifier}` ? -1 : 1));
}

/**
 * Returns the files that an import of this path may mean: the file, one of its extensions, the TypeScript behind a
 * `.js`.
 */
function candidates(path: string): string[] {
  const extension = extname(path);
  if (extension === ".js" || extension === ".mjs") return [path, path.replace(/js$/, "ts")];
  return EXTENSIONS.includes(extension) ? [path] : [path, ...EXTENSIONS.map((added) => path + added)];
}

/** Returns TypeScript as JavaScript. Throws an Error with the text of the first mistake. */
export async function withoutTypes(text: string): Promise<string> {
  try {
    return (await esbuild().transform(text, { loader: "ts", target: "es2023", logLevel: "silent" })).code;
  } catch (error) {
    throw new Error((error as BuildFailure).errors?.[0]?.text ?? String(error));
  }
}

/** Returns a module without comments, and without blanks that mean nothing. */
export async function withoutBlanks(text: string): Promise<string> {
  const options = { loader: "js", minifyWhitespace: true, legalComments: "none", charset: "utf8" } as const;
  return (await esbuild().transform(text, { ...options, target: "esnext", logLevel: "silent" })).code;
}

/**
 * Loads esbuild when it is first needed. It uses require(), because for an import Node.js would read all of it in
 * search of names.
 */
function esbuild(): typeof import("esbuild") {
  return createRequire(import.meta.url)("esbuild");
}

/** The name of the entry point, instead of the path of the file: in that, esbuild reads * as a pattern. */
const ENTRY = "entry";

function entryIs(path: string): Plugin {
  return {
    name: "entry",
    setup({ onResolve }) {
      onResolve({ filter: /^entry$/ }, ({ kind }) =>
        kind === "entry-point" ? { path: resolve(path) } : undefined,
      );
    },
  };
}

/** Resolves `dscheck` and `immutable` to the instances that the engine uses. */
function ownPackages(): Plugin {
  const modules: Readonly<Record<string, string>> = {
    dscheck: reExport(ENTRY_URL, []),
    immutable: `${reExport(IMMUTABLE_URL, ["Record", "update", "updateIn"])}
import * as original from ${JSON.stringify(IMMUTABLE_URL)};
import { Record, update, updateIn } from ${JSON.stringify(WRAPPED_URL)};
export { Record, update, updateIn };
export default /* @__PURE__ */ Object.freeze({ ...original, Record, update, updateIn });`,
  };
  return {
    name: "own-packages",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^(dscheck|immutable)$/ }, ({ path }) => ({
        path,
        namespace: "own-package",
        sideEffects: false,
      }));
      onResolve({ filter: /^file:/, namespace: "own-package" }, ({ path }) => ({ path, external: true }));
      onLoad({ filter: /.*/, namespace: "own-package" }, ({ path }) => ({
        contents: modules[path],
        loader: "js",
      }));
    },
  };
}

function otherTexts(texts: Texts): Plugin {
  return {
    name: "other-texts",
    setup({ onLoad }) {
      onLoad({ filter: /.*/ }, ({ path }) => {
        const [, contents] = [...texts].find(([file]) => isSamePath(file, path)) ?? [];
        return contents === undefined ? undefined : { contents, loader: /ts$/.test(path) ? "ts" : "js" };
      });
    },
  };
}

/**
 * Returns a module that exports what another one does. Those of dscheck and Immutable.js are packed, and end with the
 * list of their exports: to read it is faster than to load them.
 */
function reExport(url: string, without: readonly string[]): string {
  const text = readFileSync(fileURLToPath(url), "utf8");
  const list = /\{([^}]*)\}/.exec(text.slice(text.lastIndexOf("\nexport {")))![1];
  const names = list.split(",").map((name) => name.replace(/^.* as /s, "").trim());
  const kept = names.filter((name) => name !== "" && !without.includes(name));
  return `export { ${kept.join(", ")} } from ${JSON.stringify(url)};`;
}

/**
 * Returns a column from 1, in UTF-16 units as everywhere else. esbuild counts bytes of UTF-8 from 0 (its API,
 * `Location`).
 */
function columnOf({ lineText, column }: Location): number {
  return Buffer.from(lineText).subarray(0, column).toString().length + 1;
}

/** Throws a UserError for the first source file that is not UTF-8. */
function refuseEncoding(files: readonly string[]): void {
  for (const file of files) {
    const mistake = existsSync(file) ? encodingMistake(readFileSync(file)) : null;
    if (mistake !== null) throw new UserError(EXIT.spec, `${displayPath(file)}: ${mistake}`);
  }
}

function describeFailure(path: string, error: unknown): UserError {
  const messages = (error as BuildFailure).errors as Message[] | undefined;
  const first = messages?.[0];
  if (first === undefined)
    return new UserError(EXIT.spec, `${displayPath(path)}: ${String((error as Error).message ?? error)}`);
  const { location } = first;
  refuseEncoding([location === null ? path : resolve(location.file)]);
  const place =
    location === null
      ? null
      : { file: displayPath(resolve(location.file)), line: location.line, column: columnOf(location) };
  const where = place === null ? displayPath(path) : `${place.file}:${place.line}:${place.column}`;
  const more = messages!.length - 1;
  const text = first.text.replace(/"own-package:(\w+)"/, '"$1"');
  return new UserError(
    EXIT.spec,
    `${where}: ${text}${more === 0 ? "" : ` (and ${more} more error${more === 1 ? "" : "s"})`}`,
    place,
  );
}

/**
 * Returns functions that find places in sources for places in the bundle. The source map is read when it is first
 * needed.
 */
function locator(file: string): Pick<Bundle, "locate" | "locateError" | "rewrite"> {
  let map: SourceMap | null = null;
  let shifts: Shifts = {};
  const names = [pathToFileURL(file).href, file].map((name) => name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&"));
  const places = new RegExp(`(?:${names.join("|")}):(\\d+):(\\d+)`, "g");
  const locate = (location: SourceLocation): SourceLocation => {
    if (location.file !== file) return location;
    if (map === null) {
      map = new SourceMap(JSON.parse(readFileSync(`${file}.map`, "utf8")) as SourceMapPayload);
      shifts = readPrinted(file).shifts;
    }
    const { line, column } = beforeEdits(shifts, location);
    const entry = map.findEntry(line - 1, column - 1);
    if (!("originalSource" in entry)) return location;
    // A relative URL, in which all but letters and digits may be percent-encoded.
    const source = new URL(entry.originalSource, pathToFileURL(file));
    if (source.protocol !== "file:") return location;
    return {
      file: fileURLToPath(source),
      line: entry.originalLine + 1,
      column: entry.originalColumn + 1,
    };
  };
  const locateError = (thrown: unknown): SourceLocation | null => {
    if (thrown instanceof RuleError && thrown.place?.file === file) return locate(thrown.place);
    const stack = thrown instanceof Error && typeof thrown.stack === "string" ? thrown.stack : "";
    const [match] = stack.matchAll(places);
    return match === undefined ? null : locate({ file, line: Number(match[1]), column: Number(match[2]) });
  };
  const rewrite = (text: string): string =>
    text.replaceAll(places, (_, line: string, column: string) => {
      const at = locate({ file, line: Number(line), column: Number(column) });
      return `${displayPath(at.file)}:${at.line}:${at.column}`;
    });
  return { locate, locateError, rewrite };
}
