/** Runs the TypeScript compiler. It checks no types here, because that changes no output; `npm run types` checks them. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { writeImmutableTypes } from "./immutable-types.js";

/** Runs need only the declarations of the public types, with which a spec is type-checked. */
const PROJECTS = { full: "tsconfig.build.json", "for-runs": "scripts/build/tsconfig.declarations.json" };

/** The compiler may name an inferred type by the path of its file, which is wrong outside the clone. */
const PATH_IN_DIST = /(?<=import\(")(?:\.\.\/)+dist\/(index\.js|check\/types\/immutable\.d\.cts)(?="\))/g;

/**
 * Writes the compiler's output for `src`, and then the declarations of the packaged specs. With these declarations, a
 * user's compiler does not check our specs by the user's settings.
 * Returns the final texts of the files in dist/specs, by their paths relative to dist.
 * @param {string} root
 * @param {keyof typeof PROJECTS} kind
 * @returns {Promise<[string, string][]>}
 */
export async function compile(root, kind) {
  await runCompiler(root, PROJECTS[kind]);
  writeImmutableTypes(root);
  await runCompiler(root, "scripts/build/tsconfig.specs.json");
  const dist = join(root, "dist");
  return globSync("specs/**/*.d.ts{,.map}", { cwd: dist }).map((name) => [
    name,
    readFileSync(join(dist, name), "utf8").replaceAll(PATH_IN_DIST, (_, file) =>
      file === "index.js" ? "dscheck" : "immutable",
    ),
  ]);
}

/**
 * @param {string} root
 * @param {string} project
 */
async function runCompiler(root, project) {
  // More threads would repeat each other's work, and take cores from esbuild.
  const flags = ["--project", project, "--noCheck", "--singleThreaded"];
  const words = [join(root, "node_modules/typescript/bin/tsc"), ...flags];
  // With fewer garbage collections, the compiler needs a third less time.
  const env = { ...process.env, GOGC: "400" };
  const [code] = await once(spawn(process.execPath, words, { cwd: root, env, stdio: "inherit" }), "exit");
  if (code !== 0) throw new Error(`tsc --project ${project} has failed with code ${code}`);
}
