import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, statSync, symlinkSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { EXIT, oneLine, UserError, wrongOption } from "../check/errors.ts";
import { displayPath, realPath, slashed } from "../check/paths.ts";

function run(words: readonly string[], cwd: string, environment: NodeJS.ProcessEnv) {
  const env = { ...process.env, ...environment };
  return spawnSync("git", words, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 26 });
}

/** Runs git and returns its trimmed output; null if git fails or is not installed. */
export function git(
  words: readonly string[],
  cwd: string,
  environment: NodeJS.ProcessEnv = {},
): string | null {
  const { error, status, stdout } = run(words, cwd, environment);
  return error === undefined && status === 0 ? stdout.trim() : null;
}

/**
 * Returns why git does not work in a directory, with a remedy; null if it works. One cause is that another user owns
 * the repository (see safe.directory in git-config). That is common in CI jobs that run in a container, where the
 * checkout step's safe.directory setting does not apply to later steps.
 */
export function whyNoGit(directory: string): string | null {
  const { error, status, stderr } = run(["rev-parse", "--git-dir"], directory, { LC_ALL: "C" });
  if (error !== undefined) return `git cannot be run (${error.message}); install it`;
  if (status === 0) return null;
  if (stderr.includes("not a git repository"))
    return `${directory} is not in the working tree of a git repository`;
  const refused = /safe\.directory (.+)/.exec(stderr)?.[1];
  return refused === undefined
    ? `git failed: ${oneLine(stderr)}`
    : `git refuses to use the repository because another user owns it; run: git config --global --add safe.directory ${refused}`;
}

/** Returns the root of the working tree that contains `directory`; null if there is none. */
export function repositoryRoot(directory: string): string | null {
  return git(["rev-parse", "--show-toplevel"], directory);
}

/**
 * Checks out `revision` below `directory`, so that a spec can be loaded as it was, with its imports. A temporary index
 * is used, which leaves the repository's index and working tree untouched. Git does not track packages, so the
 * currently installed `node_modules` are linked in.
 *
 * Returns the `path` of the copy of `file`, the checkout's `root` and the short `commit` hash, or throws a UserError.
 */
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
