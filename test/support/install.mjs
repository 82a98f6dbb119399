import { cpSync, symlinkSync } from "node:fs";
import { join } from "node:path";

/**
 * Installs the dscheck that is built in `build` into a project, without a package manager. Returns the command's path.
 * @param {string} build
 * @param {string} project
 */
export function install(build, project) {
  const installed = join(project, "node_modules/dscheck");
  for (const name of ["bin", "dist", "specs", "package.json"])
    cpSync(join(build, name), join(installed, name), { recursive: true });
  symlinkSync(join(build, "node_modules"), join(installed, "node_modules"), "junction");
  return join(installed, "bin/dscheck.js");
}
