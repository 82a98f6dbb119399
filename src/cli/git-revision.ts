/**
 * A file of a git repository as it was at a revision, with everything that it may import. The tracked files of the
 * revision are written to a directory. That is done through an index of its own, so that the index and the working tree
 * of the repository stay as they are. Packages are not tracked, so the directories in which they are installed now are
 * linked.
 */
import { existsSync, mkdirSync, statSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { EXIT, UserError } from "../check/errors.ts";
import { displayPath, realPath, slashed } from "../check/paths.ts";
import { git, repositoryRoot, whyNoGit } from "./git.ts";

export interface FileAtRevision {
  /** Where the file is now. */
  readonly path: string;
  /** The root of the revision's files. */
  readonly root: string;
  /** The revision, abbreviated, for messages. */
  readonly commit: string;
}

/** Writes the files of a revision below `directory`. Throws a UserError in one line. */
export function fileAtRevision(file: string, revision: string, directory: string): FileAtRevision {
  const path = resolve(file);
  const folder = dirname(path);
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UserError(EXIT.spec, `${displayPath(path)}: there is no such file`);
  const top = repositoryRoot(folder);
  if (top === null)
    throw new UserError(
      EXIT.option,
      `--base ${revision}: ${whyNoGit(folder) ?? `git knows no working tree of ${displayPath(path)}`}`,
    );
  const toplevel = realPath(top);
  const commit = revision.startsWith("-")
    ? null
    : git(["rev-parse", "--verify", "--quiet", `${revision}^{commit}`], toplevel);
  if (commit === null)
    throw new UserError(EXIT.option, `--base ${revision}: the git repository ${top} has no such revision`);
  const inside = relative(toplevel, join(realPath(folder), basename(path))).replaceAll("\\", "/");
  if (git(["cat-file", "-t", `${commit}:${inside}`], toplevel) !== "blob")
    throw new UserError(EXIT.option, `--base ${revision}: there is no ${inside} in that revision`);
  const root = join(directory, "base");
  mkdirSync(root);
  const index = { GIT_INDEX_FILE: join(directory, "base-index") };
  const isWritten =
    git(["read-tree", commit], toplevel, index) !== null &&
    git(["checkout-index", "--all", "--quiet", `--prefix=${slashed(root)}/`], toplevel, index) !== null;
  if (!isWritten || !existsSync(join(root, inside)))
    throw new UserError(EXIT.system, `--base ${revision}: git could not write the files of that revision`);
  linkPackages(toplevel, root, dirname(inside));
  return { path: join(root, inside), root, commit: commit.slice(0, 10) };
}

/** Links `node_modules` of the file's directory and of those above it, up to the top of the repository. */
function linkPackages(toplevel: string, root: string, folder: string): void {
  for (let at = folder; ; at = dirname(at)) {
    const installed = join(toplevel, at, "node_modules");
    const link = join(root, at, "node_modules");
    if (existsSync(installed) && !existsSync(link)) symlinkSync(installed, link, "junction");
    if (at === ".") return;
  }
}
