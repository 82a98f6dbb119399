/**
 * Packs the command and the entry points of threads and processes, because loading hundreds of small modules takes
 * longer than checking a small model. An entry point has the same path in dist as in src. Shared code goes to
 * dist/chunks, along with the small dependencies and their licences; link.js turns the chunks into scripts.
 */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { COMMON, entryPoints, sourcesWithUrl } from "./entry-points.js";
import { link } from "./link.js";

/**
 * Returns the texts of the entry points, the chunks and their licences, by their paths relative to dist.
 * @param {string} root
 */
export async function packedFiles(root) {
  const { modules, inputs, roots } = await bundle(root);
  return link(modules, roots).set("chunks/LICENSES.txt", licencesOf(root, inputs));
}

/**
 * Returns the ES modules that esbuild makes of the source, by their paths relative to dist, the files that it has read,
 * and the paths of the modules that most checks load.
 * @param {string} root
 */
export async function bundle(root) {
  const [src, dist] = [join(root, "src"), join(root, "dist")];
  const sources = sourcesWithUrl(root);
  const { metafile, outputFiles } = await build({
    entryPoints: entryPoints(root, sources),
    absWorkingDir: root,
    outbase: src,
    outdir: dist,
    write: false,
    bundle: true,
    splitting: true,
    metafile: true,
    format: "esm",
    platform: "node",
    target: "node26",
    // esbuild is a native program. The other two are large and seldom needed.
    external: ["esbuild", "xmlbuilder2", "yaml"],
    // Its main file hides its imports from a bundler.
    alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" },
    chunkNames: "chunks/[hash]",
    define: { "import.meta.url": "ownUrl" },
    plugins: [ownUrls(src, sources), PACKAGES],
    logLevel: "warning",
  });
  /** @type {[string, string][]} */
  const modules = outputFiles.map(({ path, text }) => [
    slashed(relative(dist, path)),
    withPreamble(withConstants(text)),
  ]);
  const roots = COMMON.map((row) => row.map((source) => moduleOf(source, metafile)));
  return { modules: new Map(modules), inputs: Object.keys(metafile.inputs), roots };
}

/**
 * Returns the path, relative to dist, of the module that an `import()` or the URL of a source file leads to.
 * @param {string} source
 * @param {import("esbuild").Metafile} metafile
 */
function moduleOf(source, { outputs }) {
  const path = Object.keys(outputs).find((one) => outputs[one].entryPoint === `src/${source}`);
  if (path === undefined)
    throw new Error(`src/${source} begins no module; correct COMMON in entry-points.js`);
  return path.slice("dist/".length);
}

/** @param {string} path */
function slashed(path) {
  return path.replaceAll("\\", "/");
}

/**
 * Packing moves code into chunks, but `import.meta.url` must name the module's own place in dist; see `define` and
 * `withPreamble`.
 * @param {string} src
 * @param {ReadonlyMap<string, string>} sources
 * @returns {import("esbuild").Plugin}
 */
function ownUrls(src, sources) {
  // esbuild calls a plugin through a pipe, so the filter names only the files that need it.
  const paths = [...sources.keys()].map((file) => relative(src, file).replaceAll("\\", "\\\\"));
  const filter = new RegExp(`(?:${paths.join("|")})$`);
  return {
    name: "own-urls",
    setup({ onLoad }) {
      onLoad({ filter }, ({ path }) => {
        const text = sources.get(path);
        if (text === undefined) return undefined;
        const place = JSON.stringify(slashed(relative(src, path)).replace(/\.ts$/, ".js"));
        const url = `packedUrl.slice(0, packedUrl.lastIndexOf("/dist/") + 6) + ${place}`;
        return { contents: `const ownUrl = ${url};\n${text}`, loader: "ts" };
      });
      onLoad({ filter: /\.m?js$/ }, ({ path }) => {
        const text = readFileSync(path, "utf8");
        if (!text.includes("import.meta.url")) return undefined;
        return { contents: `const ownUrl = packedUrl;\n${text}`, loader: "js" };
      });
    },
  };
}

/** @type {import("esbuild").Plugin} */
const PACKAGES = {
  name: "packages",
  setup({ onLoad, onResolve }) {
    // The engine and the spec share one instance. The ES module loads faster: Node.js scans CommonJS for its exports.
    onResolve({ filter: /^immutable$/ }, () => ({ path: "immutable/dist/immutable.es.js", external: true }));
    // Pack only the parser of yargs, without the code that prints help.
    onResolve({ filter: /^yargs\/helpers$/ }, () => ({ path: "helpers", namespace: "yargs" }));
    onLoad({ filter: /^helpers$/, namespace: "yargs" }, () => ({
      contents: 'export { default as Parser } from "yargs-parser";',
      resolveDir: dirname(fileURLToPath(import.meta.resolve("yargs"))),
    }));
  },
};

/**
 * Turns the constants of the engine back into `const`, which speeds up the search loop. esbuild declares all top-level
 * variables with `var`, and V8 then loads their values at each use.
 * @param {string} packed
 */
function withConstants(packed) {
  /** @param {string} text */
  const restored = (text) => text.replaceAll(/^var (?=[A-Z][A-Z\d_]+ = )/gm, "const ");
  const modules = packed.split(/^(?=\/\/ )/m);
  return modules
    .map((text) => (/^\/\/ src\/(?:engine|search|reduce|walks)\//.test(text) ? restored(text) : text))
    .join("");
}

/**
 * Defines `packedUrl` and, only if needed because it is slow to create, the `require` that CommonJS packages call.
 * @param {string} packed
 */
function withPreamble(packed) {
  const requiring =
    'import { createRequire as packedRequire } from "node:module"; const require = packedRequire(packedUrl);';
  return `const packedUrl = import.meta.url; ${/\brequire\b/.test(packed) ? requiring : ""}\n${packed}`;
}

/**
 * Returns the licences of the packages that the inputs belong to.
 * @param {string} root
 * @param {readonly string[]} inputs
 */
function licencesOf(root, inputs) {
  const packages = inputs.flatMap((name) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(name) ?? []);
  const licences = [...new Set(packages)].sort().map((path) => {
    const directory = join(root, path);
    const { name, version, license } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
    const file = readdirSync(directory).find((other) => /^licen[cs]e/i.test(other));
    const text = file === undefined ? "" : `\n\n${readFileSync(join(directory, file), "utf8").trim()}`;
    return `${name} ${version}, ${license}${text}\n`;
  });
  return licences.join("\n---\n\n");
}
