/**
 * Packs what every run loads: the command, and the programs of threads and processes. To load some hundred small
 * modules takes longer than to check a small model. A packed module stands where the compiler put it, and does the
 * same; what several share is in dist/chunks, with the small packages that are needed and their licences.
 * JavaScript, because the build runs it with the oldest Node that is supported.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const dist = fileURLToPath(new URL("../dist/", import.meta.url));
const root = dirname(dist);
rmSync(join(dist, "chunks"), { recursive: true, force: true });

/** What a spec imports, what bin/dscheck.js does, and what a cluster starts. */
const entries = new Set(
  [
    "index.js",
    "spec/immutable.js",
    "guard/runtime/index.js",
    "tla/spec.js",
    "check/load/data-files.js",
    "cli/main.js",
    "check/spark/expanding-program.js",
  ].map((name) => join(dist, name)),
);

// Everything else is started, or imported by a thread, by its place beside a module.
for (const name of readdirSync(dist, { recursive: true, encoding: "utf8" })) {
  if (!name.endsWith(".js") || name.startsWith("viewer")) continue;
  const file = join(dist, name);
  const urls = readFileSync(file, "utf8").matchAll(/new URL\("(\.\/[^"]+\.js)", import\.meta\.url\)/g);
  for (const [, beside] of urls) entries.add(resolve(dirname(file), beside));
}

const packing = {
  name: "packing",
  setup({ onLoad, onResolve }) {
    // Modules find files by their own place, which is no longer that of the code; see `define` and `withPreamble`.
    onLoad({ filter: /\.m?js$/ }, ({ path }) => {
      const text = readFileSync(path, "utf8");
      if (!text.includes("import.meta.url")) return undefined;
      const place = JSON.stringify(relative(dist, path).replaceAll("\\", "/"));
      const url = path.startsWith(dist)
        ? `packedUrl.slice(0, packedUrl.lastIndexOf("/dist/") + 6) + ${place}`
        : "packedUrl";
      return { contents: `const ownUrl = ${url};\n${text}`, loader: "js" };
    });
    // One instance for the engine and the spec; a module, which Node.js need not search for names as it does a script.
    onResolve({ filter: /^immutable$/ }, () => ({ path: "immutable/dist/immutable.es.js", external: true }));
    // Its parser alone, without what yargs needs to print.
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
  target: "node20",
  // A program, and what is large and seldom needed.
  external: ["esbuild", "xmlbuilder2", "yaml"],
  chunkNames: "chunks/[hash]",
  define: { "import.meta.url": "ownUrl" },
  plugins: [packing],
  logLevel: "warning",
});

for (const name of Object.keys(metafile.outputs))
  writeFileSync(join(root, name), withPreamble(withConstants(readFileSync(join(root, name), "utf8"))));

/**
 * esbuild declares all variables of a module with `var`, and V8 then loads their values at each use. The search loop is faster
 * if the constants of the engine are constants again.
 */
function withConstants(packed) {
  const restored = (text) => text.replaceAll(/^var (?=[A-Z][A-Z\d_]+ = )/gm, "const ");
  const modules = packed.split(/^(?=\/\/ )/m);
  return modules
    .map((text) => (/^\/\/ dist\/(?:engine|search)\//.test(text) ? restored(text) : text))
    .join("");
}

/** Scripts among the packages call require() for Node's own modules. To make that function takes a while. */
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
