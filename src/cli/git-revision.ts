/**
 * Checks out a git revision into a directory, so that a spec can be loaded as it was, with its imports. A temporary
 * index is used, which leaves the repository's index and working tree untouched. Git does not track packages, so the
 * currently installed `node_modules` are linked in.
 */
import { existsSync, mkdirSync, statSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { EXIT, UserError, wrongOption } from "../check/errors.ts";
import { displayPath, realPath, slashed } from "../check/paths.ts";
import { git, repositoryRoot, whyNoGit } from "./git.ts";

/** Returns the `path` of the copy of `file`, the checkout's `root` and the short `commit` hash, or throws a UserError. */
export function fileAtRevision(file: string, revision: string, directory: string) {
  const path = resolve(file);
  const folder = dirname(path);
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UserError(EXIT.spec, `${displayPath(path)}: there is no such file`);
  const top = repositoryRoot(folder);
  if (top === null)
    throw wrongOption(
      `--base ${revision}: ${whyNoGit(folder) ?? `${displayPath(path)} is not in a git working tree`}`,
    );
  const toplevel = realPath(top);
  const commit = revision.startsWith("-")
    ? null
    : git(["rev-parse", "--verify", "--quiet", `${revision}^{commit}`], toplevel);
  if (commit === null)
    throw wrongOption(`--base ${revision}: the git repository ${top} has no such revision`);
  const inside = relative(toplevel, join(realPath(folder), basename(path))).replaceAll("\\", "/");
  if (git(["cat-file", "-t", `${commit}:${inside}`], toplevel) !== "blob")
    throw wrongOption(`--base ${revision}: ${inside} does not exist in that revision`);
  const root = join(directory, "base");
  mkdirSync(root);
  const index = { GIT_INDEX_FILE: join(directory, "base-index") };
  const isWritten =
    git(["read-tree", commit], toplevel, index) !== null &&
    git(["checkout-index", "--all", "--quiet", `--prefix=${slashed(root)}/`], toplevel, index) !== null;
  if (!isWritten || !existsSync(join(root, inside)))
    throw new UserError(EXIT.system, `--base ${revision}: git could not check out that revision`);
  linkPackages(toplevel, root, dirname(inside));
  return { path: join(root, inside), root, commit: commit.slice(0, 10) };
}

/** Links the `node_modules` of `folder` and of each parent, up to the repository root, into the checkout. */
function linkPackages(toplevel: string, root: string, folder: string): void {
  for (let at = folder; ; at = dirname(at)) {
    const installed = join(toplevel, at, "node_modules");
    const link = join(root, at, "node_modules");
    if (existsSync(installed) && !existsSync(link)) symlinkSync(installed, link, "junction");
    if (at === ".") return;
  }
}
