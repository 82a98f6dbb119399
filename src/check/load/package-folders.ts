/**
 * The folders of installed packages. A package that knows its own place can read or load any of its files while it runs, and
 * any package that it depends on. No bundle lists those files, so caches and checkpoints compare the whole folders.
 */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { orElse } from "../../base/errors.ts";

interface Manifest {
  readonly dependencies?: object;
  readonly optionalDependencies?: object;
  readonly peerDependencies?: object;
}

/** Returns the folder of the installed package that has this file; null for a file outside `node_modules`. */
export function packageFolderOf(file: string): string | null {
  return /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0] ?? null;
}

/** Returns these folders, and those of the installed packages that they depend on, also indirectly. */
export function withDependencies(folders: readonly string[]): string[] {
  const all = new Set(folders);
  for (const folder of all)
    for (const name of dependenciesOf(folder)) {
      const found = installedFrom(folder, name);
      if (found !== null) all.add(found);
    }
  return [...all].sort();
}

function dependenciesOf(folder: string): string[] {
  const read = (): Manifest => JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
  const { dependencies, optionalDependencies, peerDependencies } = orElse(read, null) ?? {};
  const names = Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies });
  // A stored search may continue with another version of dscheck.
  return names.filter((name) => name !== "dscheck");
}

function installedFrom(folder: string, name: string): string | null {
  const candidate = join(folder, "node_modules", name);
  if (existsSync(candidate)) return realpathSync(candidate);
  return dirname(folder) === folder ? null : installedFrom(dirname(folder), name);
}

/** Returns the sorted names of the files below a folder, without those of other packages. */
export function filesIn(folder: string, inside = ""): string[] {
  const entries = orElse(() => readdirSync(join(folder, inside), { withFileTypes: true }), []);
  return entries
    .filter(({ name }) => name !== "node_modules" && name !== ".git")
    .flatMap((entry) =>
      entry.isDirectory() ? filesIn(folder, `${inside}${entry.name}/`) : inside + entry.name,
    )
    .sort();
}

export function hashOfPackage(folder: string): string {
  const all = createHash("sha256");
  for (const name of filesIn(folder)) all.update(`${name}\0${hashOfFile(join(folder, name))}\0`);
  return all.digest("hex");
}

function hashOfFile(file: string): string {
  // Reading a pipe would block.
  const read = (): Uint8Array | string => (statSync(file).isFile() ? readFileSync(file) : "");
  return createHash("sha256").update(orElse(read, "")).digest("hex");
}
