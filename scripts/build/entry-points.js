/** Finds the modules that are loaded by their path, and so must stay files of dist. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

/** The modules that specs import, that bin/dscheck.js and examples/drivers load, and that a Spark cluster starts. */
const NAMED_OUTSIDE = [
  "index.ts",
  "spec/immutable.ts",
  "sanitizer/runtime/index.ts",
  "base/os/thread-pool.ts",
  "cli/main.ts",
  "cli/bugs/driver-build.ts",
  "spark/expanding-program.ts",
];

/** All other entry points are named by a URL relative to the module that starts them or passes them to a thread. */
const RELATIVE_URL = /new URL\(\s*"(\.\.?\/[^"]+)\.js",\s*import\.meta\.url,?\s*\)/g;

/**
 * Returns the texts of the source files that use `import.meta.url`, by their absolute paths.
 * @param {string} root
 */
export function sourcesWithUrl(root) {
  const files = globSync("src/**/*.ts", { cwd: root }).map((name) => join(root, name));
  const texts = files.sort().map((file) => /** @type {const} */ ([file, readFileSync(file, "utf8")]));
  return new Map(texts.filter(([, text]) => text.includes("import.meta.url")));
}

/**
 * Returns the absolute paths of the entry points' source files.
 * @param {string} root
 * @param {ReadonlyMap<string, string>} sources the result of `sourcesWithUrl`
 */
export function entryPoints(root, sources) {
  const entries = new Set(NAMED_OUTSIDE.map((name) => join(root, "src", name)));
  for (const [file, text] of sources)
    for (const [, stem] of text.matchAll(RELATIVE_URL)) {
      // A URL may lead through the package's root to dist.
      const path = relative(root, resolve(dirname(file), `${stem}.ts`));
      entries.add(join(root, path.replace(/^dist\b/, "src")));
    }
  return [...entries];
}
