import { spawnSync } from "node:child_process";
import { oneLine } from "../check/errors.ts";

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
