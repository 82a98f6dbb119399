// @ts-check
/** Opens the built package and some of its specs in the TypeScript compiler. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { API } from "typescript/sync";
import { ROOT } from "./package.js";

export const INDEX = "dist/index.d.ts";

/**
 * Compiles these specs against the built package, and returns the result of `use`.
 * @template Result
 * @param {readonly string[]} specs
 * @param {(project: import("typescript/sync").Project) => Result} use
 * @returns {Result}
 */
export function withCompiler(specs, use) {
  const folder = mkdtempSync(join(tmpdir(), "dscheck-types-"));
  const config = join(folder, "tsconfig.json");
  const compilerOptions = {
    strict: true,
    target: "esnext",
    module: "nodenext",
    allowImportingTsExtensions: true,
    noEmit: true,
    paths: { dscheck: [join(ROOT, INDEX)] },
  };
  const files = [INDEX, ...specs].map((file) => join(ROOT, file));
  writeFileSync(config, JSON.stringify({ compilerOptions, files }));
  const api = new API({ cwd: folder });
  try {
    const project = api.createSnapshot({ openProjects: [config] }).getConfiguredProject(config);
    if (project === undefined) throw new Error(`the compiler did not open ${config}`);
    return use(project);
  } finally {
    api.close();
    rmSync(folder, { recursive: true });
  }
}
