/**
 * Compiles a spec and its imports into one module, with esbuild.
 *
 * `dscheck` and `immutable` are not bundled: the module refers to this package and to the one immutable
 * that the engine uses, so that a spec's values are the engine's values, whatever the spec's own directory
 * has installed. Their names are listed in the bundle, so that a misspelt import is found while bundling,
 * with its line. `Record`, `update` and `updateIn` are those of src/spec/immutable.ts.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { BuildFailure, BuildOptions, Location, Message, Metafile, Plugin } from "esbuild";
import { EXIT, UserError } from "../errors.ts";
import { displayPath, isSamePath } from "../paths.ts";
import { refuseEncoding } from "./encoding.ts";
import { filesOf } from "./metafile.ts";
import { importCandidates } from "./spec-path.ts";

// The directory of this package, from src/check/load as from dist/check/load. Threads import the built package.
const PACKAGE_URL = new URL("../../..", import.meta.url);
const ENTRY_URL = new URL("dist/index.js", PACKAGE_URL).href;
const WRAPPED_URL = new URL("dist/spec/immutable.js", PACKAGE_URL).href;
export const RUNTIME_URL = new URL("dist/guard/runtime/index.js", PACKAGE_URL).href;
// The copy that the engine uses; see src/pack.js.
const IMMUTABLE_URL = import.meta.resolve("immutable/dist/immutable.es.js");

/** The places of dscheck and Immutable.js in a bundle. They depend on the machine, and have no effect on a result. */
export const OWN_URLS: readonly string[] = [ENTRY_URL, WRAPPED_URL, IMMUTABLE_URL, RUNTIME_URL];

/** The name of the entry point, instead of the path of the file: in that, esbuild reads * as a pattern. */
const ENTRY = "entry";

const BUILD_OPTIONS = {
  entryPoints: [ENTRY],
  // Some systems write file names in capitals. esbuild knows the lower-case extensions.
  loader: { ".TS": "ts", ".MTS": "ts", ".JS": "js", ".MJS": "js" },
  bundle: true,
  metafile: true,
  format: "esm",
  platform: "node",
  target: "node20",
  logLevel: "silent",
} satisfies BuildOptions;

/** Texts that are used instead of those of files, by path. */
export type Texts = ReadonlyMap<string, string>;

/** Writes the module and its source map. */
export async function compile(path: string, outfile: string, texts: Texts): Promise<Metafile> {
  const { build } = esbuild();
  try {
    const { metafile } = await build({
      ...BUILD_OPTIONS,
      outfile,
      sourcemap: "linked",
      sourcesContent: false,
      charset: "utf8",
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
export async function compiledFiles(path: string): Promise<BundledFiles> {
  const { build } = esbuild();
  const found = new Set([path]);
  const relativeImports: Plugin = {
    name: "relative-imports",
    setup({ onResolve }) {
      onResolve({ filter: /^\.{1,2}\// }, ({ path, resolveDir, kind }) => {
        if (kind !== "entry-point")
          for (const file of importCandidates(resolve(resolveDir, path))) found.add(file);
        return undefined;
      });
    },
  };
  try {
    const { metafile } = await build({
      ...BUILD_OPTIONS,
      write: false,
      plugins: [entryIs(path), relativeImports, ownPackages()],
    });
    for (const file of filesOf(metafile)) found.add(file);
    return { files: [...found], complete: true };
  } catch {
    // The error is reported when the spec is bundled to run it.
    return { files: [...found], complete: false };
  }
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
