/**
 * Compiles a spec and its imports into one module, with esbuild.
 *
 * `dscheck` and `immutable` stay external, and resolve to the instances that the engine uses, whatever is installed
 * next to the spec. Their exports are listed by name, so that esbuild reports a misspelt import with its line.
 * `Record`, `update` and `updateIn` come from src/spec/immutable.ts.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type {
  BuildFailure,
  BuildOptions,
  Location,
  Message,
  Metafile,
  Plugin,
  TransformOptions,
} from "esbuild";
import { EXIT, UserError } from "../../base/errors.ts";
import { scratchError } from "../../base/files/scratch.ts";
import { withForwardedErrors } from "../../base/os/child-errors.ts";
import { isPackaged } from "../../base/os/packaged.ts";
import { displayPath, isSamePath, slashed } from "../../base/os/paths.ts";
import { refuseEncoding } from "./encoding.ts";
import { leftToNode, refusedFiles } from "./left-to-node.ts";
import { ABSTRACT, filesOf, pathOfInput } from "./metafile.ts";
import { REFINING_URL } from "./refinement-entry.ts";
import { importCandidates } from "./spec-path.ts";

// This relative path reaches the package root from src/ and from dist/. Threads always import the built files in dist/.
const PACKAGE_URL = new URL("../../..", import.meta.url);
const ENTRY_URL = new URL("dist/index.js", PACKAGE_URL).href;
const WRAPPED_URL = new URL("dist/spec/immutable.js", PACKAGE_URL).href;
export const RUNTIME_URL = new URL("dist/sanitizer/runtime/index.js", PACKAGE_URL).href;
// The build of Immutable.js that the engine uses; see scripts/build/pack.js.
const IMMUTABLE_URL = import.meta.resolve("immutable/dist/immutable.es.js");

/** The URLs of dscheck and Immutable.js in a bundle. They depend on the machine, and do not affect results. */
export const OWN_URLS: readonly string[] = [ENTRY_URL, WRAPPED_URL, IMMUTABLE_URL, RUNTIME_URL, REFINING_URL];

/** A release may move or remove the internal files and exports of the packaged specs. */
const IF_UPGRADED =
  "if an earlier version had it, copy it from that version, or see the upgrade steps in dscheck's CHANGELOG.md";

/** Stands for the spec's path, which `entryIs` supplies. Given the path itself, esbuild would read `*` as a glob. */
const ENTRY = "entry";

const buildOptions = () =>
  ({
    entryPoints: [ENTRY],
    // The metafile has paths relative to this. By default esbuild keeps the directory in which it was loaded.
    absWorkingDir: process.cwd(),
    // esbuild knows only lower-case extensions, but some systems write file names in capitals.
    loader: { ".TS": "ts", ".MTS": "ts", ".JS": "js", ".MJS": "js" },
    // These are esbuild's own, and that of native addons.
    resolveExtensions: [".tsx", ".ts", ".jsx", ".js", ".css", ".json", ".node"],
    bundle: true,
    metafile: true,
    format: "esm",
    platform: "node",
    target: "node26",
    logLevel: "silent",
  }) satisfies BuildOptions;

/** Replacement contents for source files, by path. */
export type Texts = ReadonlyMap<string, string>;

/** Compiles the spec at `path` to `outfile`, with a source map beside it. `refused` is for left-to-node.ts. */
export async function compile(
  path: string,
  outfile: string,
  texts: Texts,
  entry: string | null,
  refused: ReadonlySet<string> = new Set(),
): Promise<Metafile> {
  const copies = entry === null ? [] : [abstractCopies];
  const others = texts.size === 0 ? [] : [otherTexts(texts)];
  try {
    const { metafile } = await build({
      ...buildOptions(),
      outfile,
      sourcemap: "linked",
      sourcesContent: false,
      charset: "utf8",
      // CommonJS packages in the bundle call require() for Node's own modules.
      banner: {
        // `import.meta.url` is written in pieces, because scripts/build/pack.js would otherwise replace it.
        js: `import { createRequire as __createRequire } from "node:module"; const require = __createRequire(${["import", "meta", "url"].join(".")});`,
      },
      plugins: [entryIs(path, entry), ownPackages(), leftToNode(refused), ...copies, ...others],
    });
    return metafile;
  } catch (error) {
    const more = new Set([...refused, ...refusedFiles((error as Partial<BuildFailure>).errors ?? [])]);
    if (more.size > refused.size) return compile(path, outfile, texts, entry, more);
    throw describeFailure(path, error);
  }
  // Do not stop esbuild's process: once we have reserved memory for a search, we may be unable to start it again.
  // That process exits when ours does, and does not delay our exit.
}

export interface BundledFiles {
  readonly files: readonly string[];
  /** False if the spec does not compile; `files` may then be incomplete. */
  readonly complete: boolean;
}

/**
 * Returns the files in a spec's bundle, plus every path that a relative import could resolve to, even if missing. If
 * the spec does not compile, returns the files that were read, and those with an error, such as a package.json.
 */
export async function compiledFiles(path: string, entry: string | null): Promise<BundledFiles> {
  const found = new Set([path]);
  const recorder: Plugin = {
    name: "recorder",
    setup({ onResolve, onLoad }) {
      onLoad({ filter: /.*/, namespace: "file" }, ({ path }) => {
        found.add(path);
        return undefined;
      });
      onResolve({ filter: /^\.{1,2}\// }, ({ path, resolveDir, kind }) => {
        if (kind !== "entry-point")
          for (const file of importCandidates(resolve(resolveDir, path))) found.add(file);
        return undefined;
      });
    },
  };
  try {
    const { metafile } = await build({
      ...buildOptions(),
      write: false,
      plugins: [entryIs(path, entry), recorder, ownPackages(), leftToNode()],
    });
    for (const file of filesOf(metafile)) found.add(file);
    return { files: [...found], complete: true };
  } catch (error) {
    // The compile error is reported later, when the spec is bundled for a run.
    for (const { location } of (error as Partial<BuildFailure>).errors ?? [])
      if (location !== null) found.add(pathOfInput(location.file));
    return { files: [...found], complete: false };
  }
}

/** Compiles TypeScript to JavaScript. Throws an Error with the first compiler message. */
export async function withoutTypes(text: string): Promise<string> {
  try {
    return await transform(text, { loader: "ts", target: "node26" });
  } catch (error) {
    throw new Error((error as BuildFailure).errors?.[0]?.text ?? String(error));
  }
}

/** Starts the process of esbuild. If that fails, the next build reports the error. */
export function startEsbuild(): void {
  transform("", {}).catch(() => {});
}

/** Strips comments and insignificant whitespace from a module. */
export function withoutBlanks(text: string): Promise<string> {
  const options = { loader: "js", minifyWhitespace: true, legalComments: "none", charset: "utf8" } as const;
  return transform(text, { ...options, target: "esnext" });
}

/** Returns a TypeScript module without its comments, types and layout. Throws if it does not compile. */
export function bareCode(text: string): string {
  // A comment such as @__PURE__ lets the bundler drop code.
  if (/[@#]__[A-Z_]+__/.test(text)) return text;
  return esbuild().transformSync(text, {
    loader: "ts",
    minifyWhitespace: true,
    legalComments: "none",
    logLevel: "silent",
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
  }).code;
}

/** Starts esbuild's process again if it has ended since the last build, as it does after Ctrl-C. */
async function build(options: BuildOptions & { metafile: true }): Promise<{ readonly metafile: Metafile }> {
  const start = () => withForwardedErrors(() => esbuild().build(options));
  try {
    return await start();
  } catch (error) {
    if (!/^The service (is no longer running|was stopped)/.test((error as Error).message)) throw error;
    await esbuild().stop();
    return start();
  }
}

async function transform(text: string, options: TransformOptions): Promise<string> {
  return (await withForwardedErrors(() => esbuild().transform(text, { ...options, logLevel: "silent" })))
    .code;
}

/** Loads esbuild lazily. require() is faster than an import, for which Node.js would scan the file for exports. */
function esbuild(): typeof import("esbuild") {
  return createRequire(import.meta.url)("esbuild");
}

/** Makes the file at `path` the entry point or, if there is one, the generated module `text`. */
function entryIs(path: string, text: string | null): Plugin {
  const namespace = "generated";
  const entry = text === null ? { path: resolve(path) } : { path: ENTRY, namespace };
  return {
    name: "entry",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^entry$/ }, ({ kind }) => (kind === "entry-point" ? entry : undefined));
      onResolve({ filter: /^file:/, namespace }, ({ path }) => ({ path, external: true }));
      onResolve({ filter: /\?abstract$/ }, ({ path }) => ({ path: pathOfInput(path), suffix: ABSTRACT }));
      onLoad({ filter: /.*/, namespace }, () => ({ contents: text!, resolveDir: resolve(path, "..") }));
    },
  };
}

/** Gives the abstract spec its own copy of every module, so that neither spec can change the other's module variables. */
const abstractCopies: Plugin = {
  name: "abstract-copies",
  setup({ onResolve, onLoad, resolve }) {
    onLoad({ filter: /.*/, namespace: "file" }, ({ path, suffix }) =>
      suffix === ABSTRACT ? { contents: readFileSync(path), loader: "default", pluginData: ABSTRACT } : null,
    );
    onResolve({ filter: /.*/ }, async ({ path, pluginData, importer, resolveDir, kind }) => {
      if (pluginData !== ABSTRACT) return null;
      const found = await resolve(path, { importer, resolveDir, kind });
      // Leave errors to esbuild, which tolerates some, such as a missing optional package.
      return found.errors.length > 0 || found.external ? null : { ...found, suffix: ABSTRACT };
    });
  },
};

/** Resolves `dscheck` and `immutable` to the instances that the engine uses, and `dscheck/specs/...` to its specs. */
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
    setup({ onResolve, onLoad, resolve }) {
      onResolve({ filter: /^dscheck\/specs\// }, async ({ path, kind, pluginData }) => {
        const resolveDir = fileURLToPath(PACKAGE_URL);
        const found = await resolve(path.replace("dscheck", "."), { kind, resolveDir, pluginData });
        if (found.errors.length === 0) return found;
        const text = `Could not resolve "${path}": this version of dscheck has no such file; ${IF_UPGRADED}`;
        return { errors: [{ text }] };
      });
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

/** Returns code that re-exports the module at `url`. Parsing that module's export list is faster than importing it. */
function reExport(url: string, without: readonly string[]): string {
  const text = readFileSync(fileURLToPath(url), "utf8");
  const list = /\{([^}]*)\}/.exec(text.slice(text.lastIndexOf("\nexport {")))![1];
  const names = list.split(",").map((name) => name.replace(/^.* as /s, "").trim());
  const kept = names.filter((name) => name !== "" && !without.includes(name));
  return `export { ${kept.join(", ")} } from ${JSON.stringify(url)};`;
}

/** Converts a column from esbuild's form (UTF-8 bytes, counted from 0) to dscheck's (UTF-16 units, counted from 1). */
function columnOf({ lineText, column }: Location): number {
  return Buffer.from(lineText).subarray(0, column).toString().length + 1;
}

/** Names dscheck's own modules as a spec imports them. */
function messageText({ text }: Message): string {
  const [, file, name] = /^No matching export in "(.+)" for import "(.+)"$/.exec(text) ?? [];
  if (file === undefined || !isPackaged(pathOfInput(file)))
    return text.replace(/"own-package:(\w+)"/, '"$1"');
  const imported = slashed(relative(fileURLToPath(PACKAGE_URL), pathOfInput(file)));
  return `"dscheck/${imported}" has no export ${name}; ${IF_UPGRADED}`;
}

function describeFailure(path: string, error: unknown): UserError {
  const messages = (error as BuildFailure).errors as Message[] | undefined;
  const first = messages?.[0];
  if (first === undefined)
    return new UserError(EXIT.spec, `${displayPath(path)}: ${String((error as Error).message ?? error)}`);
  if (/^Failed to (write to|create) output/.test(first.text)) return scratchError(first.text);
  const { location } = first;
  refuseEncoding([location === null ? path : pathOfInput(location.file)]);
  const place =
    location === null
      ? null
      : { file: displayPath(pathOfInput(location.file)), line: location.line, column: columnOf(location) };
  const where = place === null ? displayPath(path) : `${place.file}:${place.line}:${place.column}`;
  const more = messages!.length - 1;
  const text = messageText(first);
  return new UserError(
    EXIT.spec,
    `${where}: ${text}${more === 0 ? "" : ` (and ${more} more error${more === 1 ? "" : "s"})`}`,
    place,
  );
}
