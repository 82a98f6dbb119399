/**
 * Makes each installed package that comes from the repository show the files of the revision. A package manager
 * installs such a package as a link to its folder, or as a copy of that folder. All paths are originals, not images.
 */
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import { orElse } from "../../base/errors.ts";
import { makeDirectory } from "../../base/files/outputs.ts";
import { realPath, slashed } from "../../base/os/paths.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { isFile, type Mirror, makeLink } from "./mirror.ts";
import { ancestorsOf, entryAt, type WorkingTree } from "./repository.ts";
import type { TrackedFiles } from "./tracked-files.ts";

interface Manifest {
  readonly name?: unknown;
  readonly version?: unknown;
  readonly dependencies?: Readonly<Record<string, unknown>>;
  readonly devDependencies?: Readonly<Record<string, unknown>>;
  readonly optionalDependencies?: Readonly<Record<string, unknown>>;
}

/** The manifests of the packages, by folder. */
type Packages = ReadonlyMap<string, Manifest>;

export class LocalPackages {
  readonly #mirror: Mirror;
  readonly #tree: WorkingTree;
  readonly #files: TrackedFiles;
  readonly #before: Packages;
  readonly #now: Packages;
  /** The former folder of the source of each copy. */
  readonly #replacedCopies = new Map<string, string>();

  constructor(mirror: Mirror, tree: WorkingTree, files: TrackedFiles) {
    this.#mirror = mirror;
    this.#tree = tree;
    this.#files = files;
    this.#before = packagesAmong(files.paths, (folder) => mirror.imageOf(folder));
    this.#now = packagesAmong(tree.tracked, (folder) => folder);
  }

  /** Returns the present and the former folder of each package that has moved. */
  moves(): [now: string, before: string][] {
    return [...this.#now.keys()]
      .map((folder): [string, string] => [folder, this.#formerFolder(folder)])
      .filter(([now, before]) => now !== before);
  }

  /** Links the revision's packages into `directory`, above the mirror. An import finds one there if it is no longer installed. */
  offerIn(directory: string): void {
    for (const [folder, { name }] of this.#before) {
      if (typeof name !== "string" || !/^(@[\w.-]+\/)?\w[\w.-]*$/.test(name)) continue;
      const link = join(directory, "node_modules", name);
      if (this.#folderNamed(name) === null || entryAt(link) !== undefined) continue;
      makeDirectory(dirname(link));
      makeLink(link, this.#mirror.imageOf(folder), folder);
    }
  }

  /** Redirects the packages that the mirror has borrowed since the last call. */
  redirect(): void {
    const { newPackages } = this.#mirror;
    while (newPackages.length > 0) this.#redirectEntry(newPackages.shift()!);
  }

  /** Returns the path from which a package manager has copied a file. Any other path stays as it is. */
  beforeCopying(path: string): string {
    const copy = ancestorsOf(path).find((folder) => this.#replacedCopies.has(folder));
    return copy === undefined ? path : join(this.#replacedCopies.get(copy)!, relative(copy, path));
  }

  #redirectEntry(entry: string): void {
    const installed = orElse(() => realPath(entry), null);
    if (installed === null || this.#replacedCopies.has(installed)) return;
    const owner = dirname(ancestorsOf(entry).find((one) => basename(one) === "node_modules")!);
    const name = slashed(relative(join(owner, "node_modules"), entry));
    const [before, now] = [this.#before, this.#now].map((packages) => requestOf(packages.get(owner), name));
    const requested = this.#requestedFolder(before, owner, name);
    if (requested !== null && before !== now) return this.#mirror.link(entry, requested);
    if (this.#now.has(installed)) {
      const former = this.#formerFolder(installed);
      if (former !== installed) this.#mirror.link(entry, former);
    } else if (installed.split(sep).includes("node_modules")) {
      const source = this.#sourceOfCopy(installed) ?? requested;
      if (source !== null) this.#replaceCopy(installed, source);
    }
  }

  /** Returns the folder of the revision that a dependency such as `workspace:*` or `file:../rules` names. */
  #requestedFolder(request: string, owner: string, name: string): string | null {
    const path = /^(?:file:|link:|portal:|workspace:(?=\.)|(?=\.\.?\/))(.*)/.exec(request)?.[1];
    if (path === undefined) return request.startsWith("workspace:") ? this.#folderNamed(name) : null;
    const folder = resolve(owner, path);
    return this.#before.has(folder) ? folder : null;
  }

  /** Returns the folder of the revision's only package of this name. */
  #folderNamed(name: unknown): string | null {
    const found = foldersNamed(name, this.#before);
    return found.length === 1 ? found[0] : null;
  }

  #formerFolder(folder: string): string {
    const name = this.#now.get(folder)?.name;
    if (this.#before.get(folder)?.name === name || foldersNamed(name, this.#now).length !== 1) return folder;
    return this.#folderNamed(name) ?? folder;
  }

  /** A published version of a package has the same name as its source, so the files must be equal too. */
  #sourceOfCopy(installed: string): string | null {
    const manifest = manifestIn(installed);
    const isSource = (folder: string): boolean =>
      this.#now.get(folder)!.version === manifest?.version && isCopyOf(installed, folder);
    return foldersNamed(manifest?.name, this.#now).find(isSource) ?? null;
  }

  /** The copy stays in its place, because its own dependencies are installed for that place. */
  #replaceCopy(copy: string, source: string): void {
    const former = this.#formerFolder(source);
    this.#replacedCopies.set(copy, former);
    this.#mirror.copyIn(copy);
    for (const [, inside] of filesBelow(source, this.#tree.tracked)) this.#mirror.vacate(join(copy, inside));
    for (const [path, inside] of filesBelow(former, this.#files.paths))
      this.#files.copy(path, join(copy, inside));
  }
}

export function isManifest(path: string): boolean {
  return basename(path) === "package.json";
}

function packagesAmong(paths: Iterable<string>, placeOf: (folder: string) => string): Packages {
  const packages = new Map<string, Manifest>();
  for (const folder of [...paths].filter(isManifest).map((path) => dirname(path))) {
    const manifest = manifestIn(placeOf(folder));
    if (manifest !== null) packages.set(folder, manifest);
  }
  return packages;
}

/** Returns null if there is no valid manifest. The bundler reports an invalid one if an import needs it. */
function manifestIn(folder: string): Manifest | null {
  const read = (): unknown => JSON.parse(readFileSync(join(folder, "package.json"), "utf8").trimStart());
  const manifest = orElse(read, null);
  return isFields(manifest) ? manifest : null;
}

function foldersNamed(name: unknown, packages: Packages): string[] {
  if (typeof name !== "string") return [];
  return [...packages.keys()].filter((folder) => packages.get(folder)!.name === name);
}

/** Returns the version or place that a manifest asks for; "" if it has no such dependency. */
function requestOf(manifest: Manifest | undefined, name: string): string {
  const lists = [manifest?.optionalDependencies, manifest?.dependencies, manifest?.devDependencies];
  return lists.map((list) => list?.[name]).find((request) => typeof request === "string") ?? "";
}

/** Returns each path inside `folder`, and its relative form. */
function filesBelow(folder: string, paths: Iterable<string>): [path: string, inside: string][] {
  return [...paths]
    .filter((path) => path.startsWith(folder + sep))
    .map((path) => [path, relative(folder, path)]);
}

/** A package manager may omit files, rewrite the manifest, and add dependencies. */
function isCopyOf(copy: string, source: string): boolean {
  return readdirSync(copy, { withFileTypes: true }).every((entry) => {
    const [copied, original] = [join(copy, entry.name), join(source, entry.name)];
    if (entry.name === "node_modules" || isManifest(copied) || entry.isSymbolicLink()) return true;
    if (entry.isDirectory()) return isCopyOf(copied, original);
    return isFile(original) && readFileSync(copied).equals(readFileSync(original));
  });
}
