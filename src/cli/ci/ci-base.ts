/**
 * Finds what has changed since a base revision. The files of the base are written to a temporary directory. A check is
 * unchanged if its key (result-cache.ts) is the same there, so changes of files that a spec imports count, too. What is
 * in no key must also be the same in the configuration: counts, allowances and budgets.
 * Packages are not tracked by git, so a spec that has one in its bundle counts as changed. So does one that may read data files.
 */
import { dirname, relative, resolve } from "node:path";
import { EXIT, UserError } from "../../check/errors.ts";
import { removeDirectory, temporaryDirectory } from "../../check/system/temporary-directory.ts";
import { git, whyNoGit } from "../git.ts";
import { fileAtRevision } from "../git-revision.ts";
import type { CiCheck } from "./ci-check.ts";
import { type LoadedConfig, readConfig } from "./load-config.ts";
import { type Key, keyOf } from "./result-cache.ts";

export interface Base {
  /** The revision as it was given. */
  readonly revision: string;
  /** The abbreviated commit; null if the base cannot be read. Then every check counts as changed. */
  readonly commit: string | null;
  /** The checks of the base; none if it cannot be read. */
  readonly checks: readonly CiCheck[];
  isUnchanged(check: CiCheck, key: Key): Promise<boolean>;
  dispose(): void;
}

/** Returns the branch that a change is for, according to the CI system; null outside of such a run. */
export function baseOfEnvironment(environment: NodeJS.ProcessEnv): string | null {
  const { GITHUB_BASE_REF: github, CI_MERGE_REQUEST_TARGET_BRANCH_NAME: gitlab } = environment;
  return github || gitlab || null;
}

/**
 * Reads a base. `given`: whether an option names it. In that case it must exist; if the environment names one that does
 * not, `warn` says so.
 */
export async function readBase(
  config: LoadedConfig,
  revision: string,
  given: boolean,
  warn: (message: string) => void,
): Promise<Base> {
  const unknown = (why: string): Base => {
    warn(`${why}; every check counts as changed`);
    return { revision, commit: null, checks: [], isUnchanged: async () => false, dispose() {} };
  };
  // The environment names a branch of the remote. A local branch of that name may be old, or missing.
  const names = given ? [revision, `origin/${revision}`] : [`origin/${revision}`, revision];
  const found = commitOf(names, config.directory);
  if (found === null) {
    const why = whyNoGit(config.directory);
    if (given)
      throw new UserError(
        EXIT.option,
        `--base ${revision}: ${why ?? `there is no such revision in the git repository of ${config.directory}`}`,
      );
    return unknown(
      why === null
        ? `the base ${revision} is not in this clone (on GitHub, check out with fetch-depth: 0)`
        : `the base ${revision} cannot be read: ${why}`,
    );
  }
  const directory = temporaryDirectory("dscheck-base");
  const dispose = (): void => removeDirectory(directory);
  try {
    const at = fileAtRevision(config.file, found, directory);
    const checks = (await readConfig(at.path)).checks;
    const root = resolve(dirname(at.path), relative(config.directory, process.cwd()));
    return {
      revision,
      commit: at.commit,
      checks,
      isUnchanged: async (check, key) => {
        const then = checks.find((other) => other.name === check.name);
        if (then === undefined || key.readsData || expectationsOf(then) !== expectationsOf(check))
          return false;
        return (await keyOf(then, root).catch(() => null))?.hash === key.hash;
      },
      dispose,
    };
  } catch (error) {
    dispose();
    if (error instanceof UserError) return unknown(error.message);
    throw error;
  }
}

/** Returns what a check asks beyond its key: the counts that it expects, what it allows, and its budget. */
function expectationsOf({ counts = {}, allow = {}, maxSeconds, maxMemory }: CiCheck): string {
  return JSON.stringify([Object.entries(counts).sort(), Object.entries(allow).sort(), maxSeconds, maxMemory]);
}

/** Returns the commit at which the branch that is checked left the base, or the base itself. */
function commitOf(names: readonly string[], directory: string): string | null {
  for (const name of names.filter((name) => !name.startsWith("-"))) {
    const commit = git(["rev-parse", "--verify", "--quiet", `${name}^{commit}`], directory);
    if (commit !== null) return git(["merge-base", commit, "HEAD"], directory) ?? commit;
  }
  return null;
}
