/** Runs git. Every call of git goes through this module. */
import { spawnSync } from "node:child_process";
import { basename, dirname, isAbsolute, join, relative, resolve } from "node:path";
import { EXIT, oneLine, UserError } from "../../base/errors.ts";
import { realPath, slashed } from "../../base/os/paths.ts";

/** Git and its clients set these for hooks and `rebase --exec`. They are wrong for another directory or command. */
const OF_CALLER = /^GIT_(DIR|WORK_TREE|INDEX_FILE|PREFIX|DIFF_OPTS|\w+_PATHSPECS)$/;

function spawnGit(words: readonly string[], cwd: string, env: NodeJS.ProcessEnv, input = "") {
  return spawnSync("git", words, { cwd, env, input, encoding: "utf8", maxBuffer: 2 ** 28 });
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

function run(words: readonly string[], cwd: string, environment: NodeJS.ProcessEnv, input = "") {
  return spawnGit(words, cwd, { ...environmentIn(cwd), ...environment }, input);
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

interface GitInput {
  readonly environment?: NodeJS.ProcessEnv;
  readonly input?: string;
}

/** Runs git and returns its exact output. Throws a UserError with git's reason if it fails. */
export function gitOutput(words: readonly string[], cwd: string, given: GitInput = {}): string {
  const { error, status, stdout, stderr } = run(words, cwd, given.environment ?? {}, given.input);
  if (error === undefined && status === 0) return stdout;
  const reason = /^(?:fatal|error): (.*)/m.exec(stderr ?? "")?.[1] ?? error?.message ?? oneLine(stderr);
  throw new UserError(EXIT.system, `git failed: ${reason}`);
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
