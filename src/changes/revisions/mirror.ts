/**
 * A temporary copy of the file system, in which every path has an *image*. The mirror starts empty, and *borrows*
 * files and folders from the real file system.
 *
 * To borrow is cheap, because the image is only a link to the original. But an import in a borrowed file is resolved
 * beside the original, so such a file must then be *copied in*. A borrowed link leads to the image of its target, and
 * never back to the working tree. The mirror never writes through a link.
 */
import { readdirSync, readlinkSync, statSync } from "node:fs";
import { basename, dirname, join, parse, resolve } from "node:path";
import { orElse } from "../../base/errors.ts";
import { makeDirectory } from "../../base/files/outputs.ts";
import { copyToScratch, linkInScratch, removeTree } from "../../base/files/scratch.ts";
import { pathInside, realPath } from "../../base/os/paths.ts";
import { ancestorsOf, entryAt } from "./repository.ts";

/** An import is resolved with these entries of every folder above it. */
const OF_EVERY_PARENT = ["node_modules", "package.json", "tsconfig.json"];

export class Mirror {
  /** The entries of `node_modules` folders that were borrowed, until the caller takes them. */
  readonly newPackages: string[] = [];
  readonly #directory: string;
  readonly #top: string;
  readonly #visited = new Set<string>();
  readonly #folders = new Set<string>();
  /** The paths whose image is a link to themselves. */
  readonly #borrowed = new Set<string>();
  readonly #roots = new Set<string>();
  #copiedCount = 0;

  /** `top` is the root of the working tree. Inside it, the mirror borrows only what the caller names. */
  constructor(directory: string, top: string) {
    this.#directory = directory;
    this.#top = top;
  }

  /** Grows whenever the mirror changes. */
  get version(): number {
    return this.#visited.size + this.#copiedCount;
  }

  imageOf(path: string): string {
    const { root } = parse(path);
    this.#roots.add(root);
    // On Windows, each drive gets a folder.
    return join(this.#directory, root.replace(/\W/g, ""), path.slice(root.length));
  }

  /** Returns null for a path outside the mirror. */
  originalOf(image: string): string | null {
    for (const root of this.#roots) {
      const inside = pathInside(this.imageOf(root), image);
      if (inside !== null) return resolve(root, inside);
    }
    return null;
  }

  /** Borrows a file or folder. An image that already exists stays, but a folder gets the entries that it lacks. */
  borrow(path: string): void {
    if (path === this.#top || this.#visited.has(path)) return;
    // While its folder is a borrowed link, a path is there already. It is borrowed once that folder is copied in.
    if (ancestorsOf(dirname(path)).some((folder) => this.#borrowed.has(folder))) return;
    this.#visited.add(path);
    const original = entryAt(path);
    if (original === undefined || !this.makeFolder(dirname(path))) return;
    const present = entryAt(this.imageOf(path));
    if (present !== undefined) {
      if (present.isDirectory() && original.isDirectory()) this.#borrowEntries(path);
    } else if (original.isDirectory() && holdsPackages(path)) this.#borrowEntries(path);
    else {
      if (original.isSymbolicLink()) this.link(path, resolve(dirname(path), readlinkSync(path)));
      else {
        makeLink(this.imageOf(path), path, path);
        this.#borrowed.add(path);
      }
      if (holdsPackages(dirname(path))) this.newPackages.push(path);
    }
  }

  /** Borrows a path if it lies outside the working tree. */
  borrowOutside(path: string): void {
    if (pathInside(this.#top, path) === null) this.borrow(path);
  }

  /** Makes the image of `path` a link to the image of `target`. */
  link(path: string, target: string): void {
    const isInTree = pathInside(this.#top, target) !== null;
    // In the working tree, the next link on the way may be tracked, and must then be that of the revision.
    const place = isInTree ? target : orElse(() => realPath(target), target);
    this.borrowOutside(place);
    if (this.#clear(path)) makeLink(this.imageOf(path), this.imageOf(place), place);
  }

  /** Replaces each borrowed link on the way to `path` with a real folder or file. */
  copyIn(path: string): void {
    this.borrowOutside(path);
    for (const step of ancestorsOf(path).reverse()) {
      if (!this.#borrowed.delete(step)) continue;
      this.#copiedCount++;
      removeTree(this.imageOf(step));
      if (entryAt(step)?.isDirectory()) this.#borrowEntries(step);
      else copyToScratch(step, this.imageOf(step));
    }
  }

  /** Removes the image of `path`, so that the caller can write there. Returns false if a file or link is in the way. */
  vacate(path: string): boolean {
    this.copyIn(dirname(path));
    return this.#clear(path);
  }

  /** Makes the image of a folder. Returns false if it or a parent is a file or a link. */
  makeFolder(folder: string): boolean {
    if (this.#folders.has(folder)) return true;
    if (dirname(folder) !== folder && !this.makeFolder(dirname(folder))) return false;
    if (entryAt(this.imageOf(folder))?.isDirectory() === false) return false;
    makeDirectory(this.imageOf(folder));
    this.#folders.add(folder);
    for (const name of OF_EVERY_PARENT) this.borrowOutside(join(folder, name));
    return true;
  }

  #clear(path: string): boolean {
    if (!this.makeFolder(dirname(path))) return false;
    this.#borrowed.delete(path);
    removeTree(this.imageOf(path));
    return true;
  }

  #borrowEntries(folder: string): void {
    this.makeFolder(folder);
    for (const name of orElse(() => readdirSync(folder), [])) this.borrow(join(folder, name));
  }
}

/** Such a folder is never borrowed as a whole, because it may have links into the working tree. */
function holdsPackages(folder: string): boolean {
  const name = basename(folder);
  return name === "node_modules" || (name.startsWith("@") && basename(dirname(folder)) === "node_modules");
}

/** `original` shows whether the target is a folder, because the target itself may not exist yet. */
export function makeLink(link: string, target: string, original: string): void {
  // Without a privilege, Windows makes links only to folders.
  const isCopied = process.platform === "win32" && isFile(original);
  if (!isCopied) linkInScratch(target, link);
  // Another program may have locked the file. If an import needs it, the bundler reports that it is missing.
  else orElse(() => copyToScratch(target, link), undefined);
}

export function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false);
}
