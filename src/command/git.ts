/** Runs git, and reads files as they were in a revision. Every call of git goes through this module. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, statSync, symlinkSync } from "node:fs";
import { basename, dirname, isAbsolute, join, posix, relative, resolve } from "node:path";
import { EXIT, oneLine, UserError, wrongOption } from "../check/errors.ts";
import { displayPath, realPath, slashed } from "../check/paths.ts";
import { removeDirectory, temporaryDirectory } from "../check/system/temporary-directory.ts";

/** Git and its clients set these for hooks and `rebase --exec`. They are wrong for another directory or command. */
const OF_CALLER = /^GIT_(DIR|WORK_TREE|INDEX_FILE|PREFIX|DIFF_OPTS|\w+_PATHSPECS)$/;

function spawnGit(words: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
  return spawnSync("git", words, { cwd, env, encoding: "utf8", maxBuffer: 2 ** 26 });
}

/** Lets git find the repository from `cwd`, unless the user keeps it apart from the working tree. */
function environmentIn(cwd: string): NodeJS.ProcessEnv {
  const plain = Object.fromEntries(Object.entries(process.env).filter(([name]) => !OF_CALLER.test(name)));
  const { GIT_DIR: repository, GIT_WORK_TREE: tree = "." } = process.env;
  if (!repository) return plain;
  const findRoot = ["rev-parse", "--show-toplevel"];
  if (!isAbsolute(tree) && spawnGit(findRoot, cwd, plain).status === 0) return plain;
  const { status, stdout } = spawnGit(findRoot, process.cwd(), process.env);
  return { ...plain, GIT_DIR: resolve(repository), ...(status === 0 && { GIT_WORK_TREE: stdout.trim() }) };
}

function run(words: readonly string[], cwd: string, environment: NodeJS.ProcessEnv) {
  return spawnGit(words, cwd, { ...environmentIn(cwd), ...environment });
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

export function isShallow(directory: string): boolean {
  return git(["rev-parse", "--is-shallow-repository"], directory) === "true";
}

export const FULL_HISTORY = "set fetch-depth: 0 for GitHub's actions/checkout, or GIT_DEPTH: 0 on GitLab";

/** Returns the words to add to the message that a revision is missing; "" in a full clone. */
export function shallowHint(directory: string): string {
  return isShallow(directory) ? `; this clone is shallow, so fetch that revision, or ${FULL_HISTORY}` : "";
}

/** Returns the full hash of a revision; null if git does not know it. */
export function commitNamed(revision: string, directory: string): string | null {
  if (revision.startsWith("-")) return null;
  return git(["rev-parse", "--verify", "--quiet", `${revision}^{commit}`], directory);
}

/** Returns the path of a file as git writes it. `top` is the root of the working tree, and the file's folder must exist. */
export function pathInRepository(file: string, top: string): string {
  return slashed(relative(realPath(top), join(realPath(dirname(file)), basename(file))));
}

/**
 * Returns the path that a file of the working tree had in `commit`; null if the file is new. Both paths are relative to
 * `top`. A moved file is the deleted one that git finds similar, or else the only deleted one of that name.
 */
export function formerPath(path: string, commit: string, top: string): string | null {
  if (git(["cat-file", "-t", `${commit}:${path}`], top) === "blob") return path;
  const directory = temporaryDirectory("dscheck-index");
  try {
    // With an index of its own, the answer does not depend on what the user has staged.
    const index = { GIT_INDEX_FILE: join(directory, "index") };
    if (git(["read-tree", commit], top, index) === null) return null;
    if (git(["--literal-pathspecs", "add", "--intent-to-add", "--", path], top, index) === null) return null;
    const listing = (...options: string[]): string[] =>
      git(["diff-index", "-z", ...options, commit, "--"], top, index)?.split("\0") ?? [];
    const [, from, to] = listing("--find-renames", "--diff-filter=R", "--name-status");
    if (to === path) return from;
    const deleted = listing("--diff-filter=D", "--name-only");
    const namesakes = deleted.filter((one) => posix.basename(one) === posix.basename(path));
    return namesakes.length === 1 ? namesakes[0] : null;
  } finally {
    removeDirectory(directory);
  }
}

/** The revision can be read, but the file was added after it. */
export class NewFileError extends UserError {}

/**
 * Checks out `revision` below `directory`, so that a spec can be loaded as it was, with its imports. A temporary index
 * is used, which leaves the repository's index and working tree untouched. Git does not track packages, so the
 * currently installed `node_modules` are linked in. A moved file is found at its former path.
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
  const commit = commitNamed(revision, toplevel);
  if (commit === null)
    throw wrongOption(
      `--base ${revision}: the git repository ${top} has no such revision${shallowHint(top)}`,
    );
  const present = pathInRepository(path, toplevel);
  const inside = formerPath(present, commit, toplevel);
  if (inside === null)
    throw new NewFileError(EXIT.option, `--base ${revision}: ${present} does not exist in that revision`);
  const root = join(directory, "base");
  mkdirSync(root);
  const index = { GIT_INDEX_FILE: join(directory, "base-index") };
  const isWritten =
    git(["read-tree", commit], toplevel, index) !== null &&
    git(["checkout-index", "--all", "--quiet", `--prefix=${slashed(root)}/`], toplevel, index) !== null;
  if (!isWritten || !existsSync(join(root, inside)))
    throw new UserError(EXIT.system, `--base ${revision}: git could not check out that revision`);
  const parents = ancestorsOf(dirname(inside));
  for (const parent of parents) linkPackages(join(toplevel, parent), join(root, parent));
  // A project takes its packages along when it moves.
  if (inside !== present) linkNearestPackages(folder, join(root, parents[0]));
  // A linked worktree inside the main one may use the packages of the main one.
  linkNearestPackages(dirname(toplevel), directory);
  return { path: join(root, inside), root, commit: commit.slice(0, 10) };
}

/** Returns a folder and all its parents. */
function ancestorsOf(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...ancestorsOf(dirname(folder))];
}

function linkNearestPackages(from: string, to: string): void {
  for (const folder of ancestorsOf(from)) linkPackages(folder, to);
}

/** Links the `node_modules` of a folder into another folder, unless that has its own. */
function linkPackages(from: string, to: string): void {
  const [installed, link] = [join(from, "node_modules"), join(to, "node_modules")];
  if (existsSync(installed) && !existsSync(link)) symlinkSync(installed, link, "junction");
}
