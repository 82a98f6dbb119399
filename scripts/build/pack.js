/**
 * Packs the command and the entry points of threads and processes, because loading hundreds of small modules takes
 * longer than checking a small model. Each packed module replaces the compiler's output at the same path. Shared code
 * goes to dist/chunks, along with the small dependencies and their licences; link.js turns the chunks into scripts.
 * This file is JavaScript because the build runs it on the oldest supported Node.js.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { link } from "./link.js";
import { writeNpmIgnore } from "./npm-ignore.js";

const dist = fileURLToPath(new URL("../../dist/", import.meta.url));
const root = dirname(dist);
await rm(join(dist, "chunks"), { recursive: true, force: true });

/** The modules that specs import, that bin/dscheck.js loads, and that a Spark cluster starts. */
const entries = new Set(
  [
    "index.js",
    "spec/immutable.js",
    "sanitizer/runtime/index.js",
    "base/os/thread-pool.js",
    "cli/main.js",
    "spark/expanding-program.js",
  ].map((name) => join(dist, name)),
);

// All other entry points are named by a URL relative to the module that starts them or passes them to a thread.
for (const name of readdirSync(dist, { recursive: true, encoding: "utf8" })) {
  if (!name.endsWith(".js")) continue;
  const file = join(dist, name);
  const urls = readFileSync(file, "utf8").matchAll(/new URL\("(\.\.?\/[^"]+\.js)", import\.meta\.url\)/g);
  for (const [, relative] of urls) entries.add(resolve(dirname(file), relative));
}

/** @type {import("esbuild").Plugin} */
const packing = {
  name: "packing",
  setup({ onLoad, onResolve }) {
    // Packing moves code into chunks, but `import.meta.url` must keep its value; see `define` and `withPreamble`.
    onLoad({ filter: /\.m?js$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      if (!text.includes("import.meta.url")) return undefined;
      const place = JSON.stringify(relative(dist, path).replaceAll("\\", "/"));
      const url = path.startsWith(dist)
        ? `packedUrl.slice(0, packedUrl.lastIndexOf("/dist/") + 6) + ${place}`
        : "packedUrl";
      return { contents: `const ownUrl = ${url};\n${text}`, loader: "js" };
    });
    // The engine and the spec share one instance. The ES module loads faster: Node.js scans CommonJS for its exports.
    onResolve({ filter: /^immutable$/ }, () => ({ path: "immutable/dist/immutable.es.js", external: true }));
    // Pack only the parser of yargs, without the code that prints help.
    onResolve({ filter: /^yargs\/helpers$/ }, () => ({ path: "helpers", namespace: "yargs" }));
    onLoad({ filter: /./, namespace: "yargs" }, () => ({
      contents: 'export { default as Parser } from "yargs-parser";',
      resolveDir: dirname(fileURLToPath(import.meta.resolve("yargs"))),
    }));
  },
};

const { metafile } = await build({
  entryPoints: [...entries],
  absWorkingDir: root,
  outbase: dist,
  outdir: dist,
  allowOverwrite: true,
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
  plugins: [packing],
  logLevel: "warning",
});

/** @type {[string, string][]} */
const outputs = Object.keys(metafile.outputs).map((path) => [
  path.slice("dist/".length),
  withPreamble(withConstants(readFileSync(join(root, path), "utf8"))),
]);
for (const [name, text] of link(new Map(outputs))) writeFileSync(join(dist, name), text);
writeNpmIgnore(dist, [...entries]);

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
    .map((text) => (/^\/\/ dist\/(?:engine|search|reduce|walks)\//.test(text) ? restored(text) : text))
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

const packages = Object.keys(metafile.inputs).flatMap(
  (name) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(name) ?? [],
);
const licences = [...new Set(packages)].sort().map((path) => {
  const directory = join(root, path);
  const { name, version, license } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  const file = readdirSync(directory).find((other) => /^licen[cs]e/i.test(other));
  const text = file === undefined ? "" : `\n\n${readFileSync(join(directory, file), "utf8").trim()}`;
  return `${name} ${version}, ${license}${text}\n`;
});
writeFileSync(join(dist, "chunks/LICENSES.txt"), licences.join("\n---\n\n"));
