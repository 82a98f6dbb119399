/**
 * Writes the files of a commit into a mirror, with those of its submodules. It uses temporary indexes, so the
 * repository's index and working tree stay untouched.
 *
 * A file is *deferred* if git might have to download it: a partial clone lacks it, it has a filter such as Git LFS, or
 * its submodule lacks the commit. Until `load` is called for it, its image is a placeholder that no language can parse.
 * `load` asks git only for a file that differs from the one in the working tree.
 */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { EXIT, orElse, UserError } from "../../base/errors.ts";
import { makeDirectory } from "../../base/files/outputs.ts";
import { copyToScratch, writeScratch } from "../../base/files/scratch.ts";
import { groups } from "../../base/maps.ts";
import { displayPath, pathInside } from "../../base/os/paths.ts";
import { shellWord } from "../../base/os/shell.ts";
import { FULL_HISTORY, git, gitOutput } from "./git.ts";
import { isFile, type Mirror } from "./mirror.ts";
import {
  entriesOfTree,
  type GitEntry,
  recordsOf,
  SUBMODULE,
  SYMLINK,
  type WorkingTree,
} from "./repository.ts";

const PLACEHOLDER = ") dscheck has not read this file from git\n";

/** Runs git in one repository, with a temporary index. */
type Git = (words: readonly string[], input?: string) => string;

interface TrackedFile extends GitEntry {
  readonly path: string;
  readonly git: Git;
  /** The working tree of its repository. */
  readonly folder: string;
}

/** A submodule whose commit is not in this clone. */
interface AbsentSubmodule {
  readonly path: string;
  readonly commit: string;
}

/** All paths are originals, not images. */
export class TrackedFiles {
  readonly paths = new Set<string>();
  readonly links: string[] = [];
  readonly #deferred = new Map<string, TrackedFile>();
  readonly #absent: AbsentSubmodule[] = [];
  /** The original of each copy. */
  readonly #copies = new Map<string, string>();
  readonly #mirror: Mirror;
  readonly #tree: WorkingTree;

  constructor(commit: string, tree: WorkingTree, mirror: Mirror) {
    this.#mirror = mirror;
    this.#tree = tree;
    this.#writeCommit(commit, tree.top, gitOutput(["rev-parse", "--absolute-git-dir"], tree.top).trim());
  }

  get deferred(): string[] {
    return [...this.#deferred.keys()];
  }

  /** Writes a tracked file to a second place in the mirror. */
  copy(path: string, to: string): void {
    if (!this.#mirror.vacate(to) || !isFile(this.#mirror.imageOf(path))) return;
    this.#copies.set(to, path);
    copyToScratch(this.#mirror.imageOf(path), this.#mirror.imageOf(to));
  }

  /** Writes the deferred files among `paths`, and returns whether there was one. Throws a UserError if git cannot. */
  load(paths: readonly string[]): boolean {
    const originals = new Set(paths.map((path) => this.#copies.get(path) ?? path));
    for (const path of originals) this.#refuseAbsent(path);
    const files = [...originals].flatMap((path) => this.#deferred.get(path) ?? []);
    for (const own of groups(files, (file) => file.git)) this.#write(own);
    for (const { path } of files) this.#deferred.delete(path);
    const loaded = new Set(files.map(({ path }) => path));
    for (const [to, path] of this.#copies) if (loaded.has(path)) this.copy(path, to);
    return files.length > 0;
  }

  /** Like `load`, for files that may not be needed. If git cannot write them, they stay deferred. */
  tryToLoad(paths: readonly string[]): boolean {
    return orElse(() => this.load(paths.filter((path) => this.#deferred.has(path))), false);
  }

  #writeCommit(commit: string, folder: string, repository: string): void {
    const git = this.#gitFor(commit, folder, repository);
    const entries = entriesOfTree(git(["ls-tree", "-r", "-z", commit]));
    const missing = git(["rev-list", "--objects", "--quiet", "--missing=print", `${commit}^{tree}`]);
    const remote = new Set(missing.match(/(?<=^\?)\w+/gm));
    const files = entries
      .filter(({ mode }) => mode !== SUBMODULE)
      .map((entry) => ({ ...entry, path: join(folder, entry.name), git, folder }));
    const local = files.filter(({ hash }) => !remote.has(hash));
    addToIndex(local, git);
    const filtered = filteredAmong(local, git);
    const isDeferred = ({ hash, name }: GitEntry): boolean => remote.has(hash) || filtered.has(name);
    const ready = files.filter((file) => !isDeferred(file));
    checkOut(ready, git);
    for (const file of files) {
      this.paths.add(file.path);
      if (file.mode === SYMLINK) this.links.push(file.path);
      if (isDeferred(file)) this.#defer(file);
    }
    for (const entry of entries)
      if (entry.mode === SUBMODULE) this.#writeSubmodule(entry, folder, repository);
  }

  #writeSubmodule({ name, hash }: GitEntry, folder: string, parent: string): void {
    const path = join(folder, name);
    const { top } = this.#tree;
    const checkedOut = git(["rev-parse", "--resolve-git-dir", join(path, ".git")], top);
    // Git keeps the repository of a submodule that was moved or removed.
    const repositories = [checkedOut ?? [], join(parent, "modules", name)].flat();
    const hasCommit = (repository: string): boolean =>
      git(["cat-file", "-e", hash], top, { GIT_DIR: repository, GIT_WORK_TREE: top }) !== null;
    const repository = repositories.map((one) => resolve(top, one)).find(hasCommit);
    if (repository !== undefined) return this.#writeCommit(hash, path, repository);
    this.#absent.push({ path, commit: hash });
    // The files of the present commit show whether an import leads into the submodule.
    for (const file of this.#tree.tracked) if (pathInside(path, file)) this.#writePlaceholder(file);
  }

  /** Git's working tree is the image of `folder`. */
  #gitFor(commit: string, folder: string, repository: string): Git {
    const image = this.#mirror.imageOf(folder);
    const index = join(image, ".git", "index");
    makeDirectory(dirname(index));
    const environment = { GIT_DIR: repository, GIT_WORK_TREE: image, GIT_INDEX_FILE: index };
    // A configuration may run git, for example to list its specs. These files make the image a linked worktree.
    const common = gitOutput(["rev-parse", "--git-common-dir"], image, { environment }).trim();
    writeScratch(join(image, ".git", "commondir"), `${resolve(image, common)}\n`);
    writeScratch(join(image, ".git", "HEAD"), `${commit}\n`);
    const options = SETTINGS.flatMap((setting) => ["-c", setting]);
    return (words, input = "") => {
      // A remote may have a path that is relative to the real working tree.
      const isRemote = words[0] === "fetch" && existsSync(folder);
      return gitOutput([...options, ...words], isRemote ? folder : image, { environment, input });
    };
  }

  #defer(file: TrackedFile): void {
    this.#deferred.set(file.path, file);
    this.#writePlaceholder(file.path);
  }

  #writePlaceholder(path: string): void {
    const image = this.#mirror.imageOf(path);
    if (!existsSync(image)) writeScratch(image, PLACEHOLDER);
  }

  /** All files belong to one repository. */
  #write(files: readonly TrackedFile[]): void {
    const present = unmodifiedFiles(files[0].folder);
    const isPresent = ({ mode, hash, name, path }: TrackedFile): boolean =>
      mode !== SYMLINK && present.get(name) === hash && isFile(path);
    for (const { path } of files.filter(isPresent)) copyToScratch(path, this.#mirror.imageOf(path));
    const others = files.filter((file) => !isPresent(file));
    if (others.length > 0) this.#download(others);
  }

  #download(files: readonly TrackedFile[]): void {
    const [{ git, path }] = files;
    try {
      fetchTogether(files, git);
      addToIndex(files, git);
      checkOut(files, git);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      for (const file of files) this.#writePlaceholder(file.path);
      throw new UserError(
        EXIT.system,
        `this clone lacks the old content of ${displayPath(path)} (${error.message}); let git reach the remote, or clone without a filter`,
      );
    }
  }

  #refuseAbsent(path: string): void {
    const submodule = this.#absent.find((one) => pathInside(one.path, path) !== null);
    if (submodule === undefined) return;
    const shown = displayPath(submodule.path);
    const remedy = existsSync(join(submodule.path, ".git"))
      ? `run git -C ${shellWord(shown)} fetch origin ${submodule.commit}, or ${FULL_HISTORY}`
      : "check out that revision once, and run git submodule update --init --recursive";
    throw new UserError(
      EXIT.system,
      `this clone lacks the commit ${submodule.commit.slice(0, 10)} of the submodule ${shown}; ${remedy}`,
    );
  }
}

/** The settings of the real working tree must not apply to its image, and a fetch must start no other work. */
const SETTINGS = [
  "core.sparseCheckout=false",
  "core.splitIndex=false",
  "core.fsmonitor=false",
  "core.longpaths=true",
  "fetch.negotiationAlgorithm=noop",
  "maintenance.auto=false",
];

/** Returns the hashes of the files in a working tree that are as in its index, by name. */
function unmodifiedFiles(folder: string): Map<string, string> {
  const list = (...options: string[]): string[] =>
    recordsOf(gitOutput(["ls-files", "-z", ...options], folder));
  const read = (): Map<string, string> => {
    // The tag H excludes the files in which git does not look for changes.
    const entries = list("--stage", "-v").map((record) => /^H \d+ (\w+) 0\t(.*)$/s.exec(record));
    const hashes = new Map(
      entries.flatMap((entry) => (entry === null ? [] : [[entry[2], entry[1]] as const])),
    );
    for (const name of list("--modified")) hashes.delete(name);
    return hashes;
  };
  // The folder of a submodule may be gone.
  return orElse(read, new Map());
}

function addToIndex(files: readonly GitEntry[], git: Git): void {
  const records = files.map(({ mode, hash, name }) => `${mode} ${hash}\t${name}\0`);
  git(["update-index", "-z", "--index-info"], records.join(""));
}

function checkOut(files: readonly GitEntry[], git: Git): void {
  git(["checkout-index", "--force", "-z", "--stdin"], namesOf(files));
}

function namesOf(files: readonly GitEntry[]): string {
  return files.map(({ name }) => `${name}\0`).join("");
}

/** Returns the names of the files that have the attribute `filter`. */
function filteredAmong(files: readonly GitEntry[], git: Git): Set<string> {
  // Each file has three records: its name, the attribute, and the value.
  const records = recordsOf(git(["check-attr", "--cached", "-z", "--stdin", "filter"], namesOf(files)));
  return new Set(records.filter((_, at) => at % 3 === 0 && !/^un(specified|set)$/.test(records[at + 2])));
}

/** In a partial clone, git would otherwise connect to the remote once for each file. */
function fetchTogether(files: readonly GitEntry[], git: Git): void {
  const remote = /^remote\.(.+)\.promisor=true$/m.exec(git(["config", "--list"]))?.[1];
  if (remote === undefined) return;
  const options = ["--no-tags", "--no-write-fetch-head", "--recurse-submodules=no", "--filter=blob:none"];
  // If this fails, the checkout tries the other remotes, and reports the cause.
  orElse(
    () => git(["fetch", ...options, "--stdin", remote], files.map(({ hash }) => `${hash}\n`).join("")),
    "",
  );
}
