/** Finds the modules that are loaded by their path, and so must stay files of dist. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

/** The modules that specs import, that bin/dscheck.js, its tests and examples/drivers load, and that a Spark cluster starts. */
const NAMED_OUTSIDE = [
  "index.ts",
  "spec/immutable.ts",
  "sanitizer/runtime/index.ts",
  "cli/start.ts",
  "cli/main.ts",
  "cli/bugs/driver-build.ts",
  "spark/expanding-program.ts",
];

/**
 * The entry points and the lazy imports that most checks load; script-files.js makes them quick to load. A thread that needs
 * one module of a row usually needs the others too.
 */
export const COMMON = [
  // Each thread loads these chunks before it can use cached bytecode.
  ["search/threads/thread-main.ts"],
  [
    "cli/main.ts",
    "check/command-line/arguments.ts",
    "cli/check/property-lists.ts",
    "cli/check/check-command.ts",
    "report/formats/kinds.ts",
    "report/text/text.ts",
  ],
  ["cli/tlc/tlc-command.ts"],
  ["check/run/process-program.ts"],
  ["check/sizes/schedule.ts"],
  ["check/load/tla-bundle.ts"],
  ["search/threads/host.ts"],
  ["worker-thread.ts", "check/prepare/prepare.ts"],
  ["index.ts", "sanitizer/runtime/index.ts", "spec/immutable.ts"],
  ["tla/spec.ts"],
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
