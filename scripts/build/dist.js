/** Writes all files of dist. The compiler and esbuild both read the source, so they run side by side. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { immutableTypes } from "./immutable-types.js";
import { nativeEntries } from "./native-entry.js";
import { writeNpmIgnores } from "./npm-ignore.js";
import { packedFiles } from "./pack.js";
import { buildViewer } from "./viewer.js";

/** Runs need from the compiler only the declarations of the public types, with which a spec is type-checked. */
const PROJECTS = { full: "tsconfig.build.json", "for-runs": "scripts/build/tsconfig.declarations.json" };

/**
 * @param {string} root
 * @param {keyof typeof PROJECTS} kind
 */
export async function writeDist(root, kind) {
  const dist = join(root, "dist");
  // Otherwise the output of deleted source files would stay.
  rmSync(dist, { recursive: true, force: true });
  const [packed, viewer] = await Promise.all([
    packedFiles(root),
    buildViewer(),
    compile(root, PROJECTS[kind]),
  ]);
  const files = new Map([
    ...packed,
    ...viewer,
    ...nativeEntries(packed),
    ...sparkScripts(root),
    // The declarations describe a CommonJS module, which needs this extension in a package of ES modules.
    ["check/types/immutable.d.cts", immutableTypes(root)],
  ]);
  // A packed entry point replaces the compiler's module at the same path.
  for (const [name, text] of files) {
    mkdirSync(dirname(join(dist, name)), { recursive: true });
    writeFileSync(join(dist, name), text);
  }
  writeNpmIgnores(dist, [...files.keys()]);
}

/**
 * Runs the compiler without its type check, which changes no output. `npm run types` checks the types.
 * @param {string} root
 * @param {string} project
 */
async function compile(root, project) {
  const words = [join(root, "node_modules/typescript/bin/tsc"), "--project", project, "--noCheck"];
  // With fewer garbage collections, the compiler needs a third less time.
  const env = { ...process.env, GOGC: "400" };
  const [code] = await once(spawn(process.execPath, words, { cwd: root, env, stdio: "inherit" }), "exit");
  if (code !== 0) throw new Error(`tsc --project ${project} has failed with code ${code}`);
}

/**
 * @param {string} root
 * @returns {[string, string][]}
 */
function sparkScripts(root) {
  const directory = join(root, "src/spark");
  const names = globSync("*.py", { cwd: directory });
  return names.map((name) => [`spark/${name}`, readFileSync(join(directory, name), "utf8")]);
}
