/** The specs that ship with this package. */
import { existsSync, realpathSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

export const SPECS = new URL("../../specs/", import.meta.url);

/** Returns the absolute path of a file, given its path relative to specs/. */
export function inSpecs(file: string): string {
  return fileURLToPath(new URL(file, SPECS));
}

/** Whether a file is one of the packaged specs or their modules. */
export function isPackaged(file: string): boolean {
  const specs = fileURLToPath(SPECS);
  return existsSync(file) && existsSync(specs) && realpathSync(file).startsWith(realpathSync(specs) + sep);
}

/** pnpm installs each version in a directory of its own, and removes that directory after an upgrade. */
const IN_VERSIONED_PACKAGE = /[\\/]dscheck@[^\\/]+[\\/]node_modules[\\/]dscheck[\\/](.+)$/;

/**
 * If an absolute path leads into a removed version of this package, returns the same file in the running version.
 * Checkpoints, scenarios and reports may store such a path. Any other path is returned unchanged.
 */
export function pathAfterUpgrade(path: string): string {
  const [, inPackage] = IN_VERSIONED_PACKAGE.exec(path) ?? [];
  if (inPackage === undefined || existsSync(path)) return path;
  const installed = join(fileURLToPath(SPECS), "..", inPackage);
  return existsSync(installed) ? installed : path;
}
