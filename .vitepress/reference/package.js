// @ts-check
/** The built package, which the generated pages describe. */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Loads a module by its path from the root. Unlike an import, this lets the types be checked where nothing is built. */
export const load = createRequire(join(ROOT, "package.json"));

/**
 * Returns the paths of the modules in specs, from the root of the repository.
 * @returns {string[]}
 */
export function specModules() {
  return readdirSync(join(ROOT, "specs"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => `specs/${name.replaceAll("\\", "/")}`)
    .sort();
}
