/**
 * The checkout of a revision, from which `ci --base` and `diff --base` load the old configuration and specs.
 *
 * The rule: whatever git tracks comes from the revision, however it is imported: by a path, through a link or a copy
 * in `node_modules`, or from a submodule. Whatever git does not track comes from the working tree. Git downloads a
 * file only if it is needed.
 *
 * `prepare` enforces the rule. It asks the bundler for the files of a program, and completes the checkout until all of
 * them lie inside it. If that is impossible, it throws, so a program is never compared with itself.
 */
import { existsSync, readFileSync, readlinkSync } from "node:fs";
import { basename, dirname, isAbsolute, join, resolve } from "node:path";
import { orElse, wrongOption } from "../../base/errors.ts";
import { isPackaged } from "../../base/os/packaged.ts";
import { displayPath, pathInside, realPath, slashed } from "../../base/os/paths.ts";
import { bundledFiles } from "../../check/load/bundle-spec.ts";
import type { TlaFiles } from "../../check/options/tla-files.ts";
import { formerPath } from "./former-path.ts";
import { pathInRepository } from "./git.ts";
import { isManifest, LocalPackages } from "./local-packages.ts";
import { isFile, Mirror } from "./mirror.ts";
import { ancestorsOf, entryAt, type WorkingTree, workingTreeAt } from "./repository.ts";
import { mayReadFiles } from "./run-time-reads.ts";
import { TrackedFiles } from "./tracked-files.ts";

export class Checkout {
  readonly commit: string;
  readonly tree: WorkingTree;
  /** The folder that stands for the root of the working tree. */
  readonly root: string;
  readonly #mirror: Mirror;
  readonly #files: TrackedFiles;
  readonly #packages: LocalPackages;

  /** Checks out `commit` of the working tree at `top`, below `directory`. */
  constructor(commit: string, top: string, directory: string) {
    this.commit = commit;
    this.tree = workingTreeAt(top);
    this.#mirror = new Mirror(join(directory, "base"), top);
    this.root = this.#mirror.imageOf(top);
    this.#files = new TrackedFiles(commit, this.tree, this.#mirror);
    const { links, deferred } = this.#files;
    // These decide where an import leads.
    this.#files.tryToLoad(this.#unskipped([...links, ...deferred.filter(isManifest)]));
    this.#packages = new LocalPackages(this.#mirror, this.tree, this.#files);
    this.#mirror.makeFolder(top);
    for (const path of this.tree.untracked) this.#mirror.borrow(path);
    this.#redirectLinks();
    this.#copyInTsconfigs();
    for (const [now, before] of this.#packages.moves()) this.#moveUntracked(now, before);
    this.#packages.offerIn(directory);
    this.#packages.redirect();
  }

  /** Whether the revision has a file. `name` is relative to the root. */
  tracks(name: string): boolean {
    return this.#files.paths.has(join(this.tree.top, name));
  }

  /** Returns the place in the checkout for a path of the working tree. Any other path stays as it is. */
  placeOf(path: string): string {
    const isInTree = this.#mirror.originalOf(path) === null && pathInside(this.tree.top, path) !== null;
    return isInTree ? this.#mirror.imageOf(path) : path;
  }

  /** Returns the place of a folder in the checkout, and makes it if the revision lacks it. */
  folderFor(folder: string): string {
    const real = realPath(folder);
    this.#mirror.copyIn(real);
    this.#packages.redirect();
    return this.#mirror.makeFolder(real) ? this.#mirror.imageOf(real) : this.root;
  }

  /** Returns the place of a file of the working tree, which may have moved since the revision; null if the file is new. */
  find(file: string): string | null {
    const { top } = this.tree;
    const present = pathInRepository(file, top);
    const former = formerPath(present, this.commit, top);
    if (former === null) return null;
    const [now, before] = [present, former].map((name) => dirname(join(top, name)));
    if (now !== before) {
      this.#moveUntracked(now, before);
      const packages = ancestorsOf(now).find((folder) => existsSync(join(folder, "node_modules")));
      if (packages !== undefined && pathInside(packages, before) === null)
        this.#alsoAt(join(before, "node_modules"), join(packages, "node_modules"));
    }
    return join(this.root, former);
  }

  /** Makes sure that these files of the checkout have their content. Throws a UserError if git cannot get it. */
  load(paths: readonly string[]): void {
    this.#files.load(paths.flatMap((path) => this.#originalOf(path) ?? []));
  }

  /**
   * Completes the checkout for the spec or configuration at `path`, or throws a UserError. Returns the files of the
   * program that the revision does not have, such as installed packages.
   */
  async prepare(path: string, files: TlaFiles = {}): Promise<string[]> {
    for (const folder of files.library ?? []) this.#complete(folder);
    for (;;) {
      const { version } = this.#mirror;
      const found = await bundledFiles(path, files);
      const needed = found.files.filter((file) => !isOfDscheck(file));
      const originals = needed.flatMap((file) => this.#complete(file));
      // An import that is not resolved may lead through a link that is not loaded yet.
      const hasLoaded = this.#files.load(originals) || (!found.complete && this.#loadLinks());
      if (hasLoaded || this.#mirror.version !== version) continue;
      await this.#loadDataOf(path, files);
      return needed.filter(isFile).flatMap((file) => this.#borrowedAs(file) ?? []);
    }
  }

  /** Copies in a file that the bundler has read or looked for. Returns the originals of its path, as named and as resolved. */
  #complete(file: string): string[] {
    const originals = [this.#mirror.originalOf(file) ?? file, this.#originalOf(file) ?? []].flat();
    for (const original of originals) this.#mirror.copyIn(original);
    this.#packages.redirect();
    return originals;
  }

  /** Returns the real file for which a path stands, after all links; null if there is none. */
  #originalOf(path: string): string | null {
    const real = orElse(() => realPath(path), null);
    return real === null ? null : (this.#mirror.originalOf(real) ?? real);
  }

  /** Returns the original of a file that the revision does not have. Throws if the file breaks the rule. */
  #borrowedAs(file: string): string | null {
    const real = realPath(file);
    if (this.#isUnchanged(real)) return null;
    if (this.tree.tracked.has(real) || this.#files.paths.has(real))
      throw wrongOption(
        `the old version imports ${displayPath(real)} from the working tree; import it by a relative path, or by the name of its package`,
      );
    const original = this.#packages.beforeCopying(this.#originalOf(real)!);
    return this.#files.paths.has(original) ? null : original;
  }

  /** An import by an absolute path leads into the working tree. That does no harm while the file is as in the revision. */
  #isUnchanged(real: string): boolean {
    const isSame = (): boolean => readFileSync(real).equals(readFileSync(this.#mirror.imageOf(real)));
    return this.#files.paths.has(real) && orElse(isSame, false);
  }

  /** A program that reads files may need any file that is not outside a sparse checkout. */
  async #loadDataOf(path: string, files: TlaFiles): Promise<void> {
    const deferred = this.#unskipped(this.#files.deferred);
    if (deferred.length > 0 && (await mayReadFiles(path, files))) this.#files.load(deferred);
  }

  #unskipped(paths: readonly string[]): string[] {
    return paths.filter((path) => !this.tree.skipped.has(path));
  }

  #loadLinks(): boolean {
    if (!this.#files.tryToLoad(this.#files.links)) return false;
    this.#redirectLinks();
    return true;
  }

  /** A tracked link may have an absolute target, or one outside the working tree. */
  #redirectLinks(): void {
    for (const link of this.#files.links) {
      const image = this.#mirror.imageOf(link);
      if (!entryAt(image)?.isSymbolicLink()) continue;
      const written = readlinkSync(image);
      const target = resolve(dirname(link), written);
      const leavesTree = isAbsolute(written) || pathInside(this.tree.top, target) === null;
      if (leavesTree && this.#mirror.originalOf(target) === null) this.#mirror.link(link, target);
    }
  }

  /** A tsconfig may extend a generated one, whose `paths` would otherwise lead into the working tree. */
  #copyInTsconfigs(): void {
    for (const path of this.#files.paths) {
      if (!/^[jt]sconfig.*\.json$/.test(basename(path))) continue;
      const text = orElse(() => readFileSync(this.#mirror.imageOf(path), "utf8"), "");
      for (const [, name] of text.matchAll(/"(\.\.?\/[^"]*\.json)"/g))
        this.#mirror.copyIn(resolve(dirname(path), name));
    }
  }

  /** A folder takes its packages and generated files along when it moves. */
  #moveUntracked(now: string, before: string): void {
    for (const path of this.tree.untracked) {
      const inside = pathInside(now, path);
      if (inside !== null) this.#alsoAt(join(before, inside), path);
    }
  }

  #alsoAt(place: string, path: string): void {
    if (entryAt(this.#mirror.imageOf(place)) === undefined) this.#mirror.link(place, path);
  }
}

/** Both versions use the specs of the installed dscheck, as they use its engine. */
function isOfDscheck(file: string): boolean {
  const real = orElse(() => realPath(file), file);
  return isPackaged(real) || slashed(real).includes("/node_modules/dscheck/specs/");
}
