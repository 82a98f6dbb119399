/** Decides whether the option `driver` names a JavaScript module, and builds the command that serves such a module. */
import { createHash } from "node:crypto";
import { accessSync, constants, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { orElse } from "../../../base/errors.ts";

/**
 * Returns the shell command for the option `driver`, which is relative to `directory`. The processes that have the same
 * `shared` directory compile a module only once, so an edit during a search does not change the library.
 */
export function shellCommandOf(driver: string, directory: string, shared: string): string {
  const path = resolve(directory, driver);
  if (!isModule(path)) return driver;
  const program = fileURLToPath(new URL("./module-program.js", import.meta.url));
  const compiled = join(shared, `driver-${createHash("sha256").update(path).digest("hex").slice(0, 16)}.mjs`);
  return [process.execPath, program, path, compiled].map(quoted).join(" ");
}

/** A command need not be a valid path, so any error of the file system means no. */
function isModule(path: string): boolean {
  const isFile = /\.[cm]?[jt]s$/i.test(path) && orElse(() => statSync(path).isFile(), false);
  return isFile && !orElse(() => isScript(path), false);
}

/** Some file systems mark every file as executable. So an executable file is a command only if it has a line `#!`. */
function isScript(path: string): boolean {
  accessSync(path, constants.X_OK);
  return readFileSync(path, "utf8").startsWith("#!");
}

function quoted(path: string): string {
  return process.platform === "win32" ? `"${path}"` : `'${path.replaceAll("'", "'\\''")}'`;
}
