/**
 * Many package managers install each version of a package in a directory of its own, and remove it some time after an upgrade.
 * Checkpoints, scenarios and reports may name a packaged spec in such a directory. All paths here are absolute.
 *
 * The rule: a file of an installation of dscheck that is gone or superseded stands for the same file of the running package.
 * No package manager's layout is assumed. A directory below `node_modules` is dscheck's if its package.json says so. If it
 * is gone, the names that Node.js resolves decide, so that a file of another package is never replaced.
 */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, sep } from "node:path";
import { orElse } from "../errors.ts";
import { inSpecs } from "./packaged.ts";
import { packageVersion } from "./version.ts";

const NAME = "dscheck";
const MODULES = `${sep}node_modules${sep}`;

/** A file of some installation of dscheck. */
interface InstalledFile {
  readonly directory: string;
  /** The path of the same file in the running package. */
  readonly running: string;
}

/** For a file of a removed version, returns the same file of the running version. Returns any other path unchanged. */
export function pathAfterUpgrade(path: string): string {
  return existsSync(path) ? path : (installedFile(path)?.running ?? path);
}

/**
 * Returns the spec with which a checkpoint of version `writtenBy` is resumed. A spec of that version is replaced even
 * while it exists. Otherwise the search would continue with the old file, and be refused once that has been removed.
 */
export function resumedSpecPath(path: string, writtenBy: string): string {
  const file = writtenBy === packageVersion() ? null : installedFile(path);
  const isReplaced =
    file !== null && manifestIn(file.directory)?.version === writtenBy && isSuperseded(file.directory);
  return isReplaced ? file.running : pathAfterUpgrade(path);
}

/** Returns the running package's file for a spec that is gone, or that is in a clone of the other version `writtenBy`. */
export function specAfterClone(path: string, writtenBy: string): string | null {
  const [, clone = "", name] = /^(.*)[\\/]((?:specs|examples)[\\/].+)$/.exec(path) ?? [];
  if (name === undefined || !existsSync(join(inSpecs(".."), name))) return null;
  const manifest = writtenBy === packageVersion() ? null : manifestIn(clone);
  const isOfOtherVersion = manifest?.name === NAME && manifest.version === writtenBy;
  return isOfOtherVersion || !existsSync(path) ? join(inSpecs(".."), name) : null;
}

/** Returns null unless `path` is in an installation of dscheck, and the running package has that file too. */
function installedFile(path: string): InstalledFile | null {
  const at = path.lastIndexOf(MODULES);
  if (at < 0) return null;
  const modules = path.slice(0, at + MODULES.length);
  const names = path.slice(modules.length).split(sep);
  for (let count = 1; count < names.length; count++) {
    const folders = names.slice(0, count);
    const running = join(inSpecs(".."), ...names.slice(count));
    if (existsSync(running) && isOfDscheck(modules, folders))
      return { directory: join(modules, ...folders), running };
  }
  return null;
}

/** `folders` lead from a `node_modules` to the directory of a package. */
function isOfDscheck(modules: string, folders: readonly string[]): boolean {
  const manifest = manifestIn(join(modules, ...folders));
  if (manifest !== null) return manifest.name === NAME;
  // No package's name begins with a dot. So such a folder is a store, and any other folder is what Node.js resolves.
  if (!folders[0].startsWith(".")) return folders.join(sep) === NAME;
  return folders.some((folder) => packageOfFolder(modules, folder) === NAME);
}

/** A store's folder begins with the name of its package. Returns the longest such beginning that `modules` resolves. */
function packageOfFolder(modules: string, folder: string): string | undefined {
  const beginnings = [...folder.matchAll(/[^a-z0-9]|$/gi)].map(({ index }) => folder.slice(0, index));
  return beginnings.findLast((name) => name === NAME || manifestIn(join(modules, name)) !== null);
}

/** Whether the project that contains an installation no longer resolves `dscheck` to it. */
function isSuperseded(directory: string): boolean {
  const link = join(directory.slice(0, directory.indexOf(MODULES)) + MODULES, NAME);
  return !existsSync(link) || realpathSync(link) !== realpathSync(directory);
}

function manifestIn(directory: string): { readonly name?: string; readonly version?: string } | null {
  return orElse(() => JSON.parse(readFileSync(join(directory, "package.json"), "utf8")), null);
}
