/**
 * pnpm installs each version of a package in a directory of its own, and removes it some time after an upgrade.
 * Checkpoints, scenarios and reports may name a packaged spec in such a directory. All paths here are absolute.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { orElse } from "./errors.ts";
import { inSpecs } from "./packaged.ts";
import { packageVersion } from "./version.ts";

const PACKAGE_AND_FILE = /^(.*[\\/]dscheck@[^\\/]+[\\/]node_modules[\\/]dscheck)[\\/](.+)$/;

/** For a file of a removed version, returns the same file of the running version. Returns any other path unchanged. */
export function pathAfterUpgrade(path: string): string {
  return existsSync(path) ? path : inRunningVersion(path);
}

/**
 * Returns the spec with which a checkpoint of version `writtenBy` is resumed. A spec of that version is replaced even
 * while it exists. Otherwise the search would continue with the old file, and be refused once pnpm has removed it.
 */
export function resumedSpecPath(path: string, writtenBy: string): string {
  const isReplaced = writtenBy !== packageVersion() && writtenBy === versionThatHas(path);
  return isReplaced ? inRunningVersion(path) : pathAfterUpgrade(path);
}

function inRunningVersion(path: string): string {
  const [, , file] = PACKAGE_AND_FILE.exec(path) ?? [];
  if (file === undefined) return path;
  const installed = join(inSpecs(".."), file);
  return existsSync(installed) ? installed : path;
}

function versionThatHas(path: string): string | null {
  const [, directory] = PACKAGE_AND_FILE.exec(path) ?? [];
  if (directory === undefined) return null;
  return orElse(() => JSON.parse(readFileSync(join(directory, "package.json"), "utf8")).version, null);
}
