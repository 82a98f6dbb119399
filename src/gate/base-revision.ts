/**
 * Finds the checks that have changed since a base revision. The base is checked out into a temporary directory.
 *
 * A check is unchanged if it has the same cache key (result-cache.ts) in the base. The key covers imported files too.
 * The check's expected counts, allowances and budgets are not in the key, and are compared separately. A spec always
 * counts as changed if it may read data files. So does a spec that imports an npm package, which git does not track.
 * The exception is dscheck itself, with its packaged specs.
 */
import { existsSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { UserError, wrongOption } from "../check/errors.ts";
import { removeDirectory, temporaryDirectory } from "../check/system/temporary-directory.ts";
import {
  commitNamed,
  FULL_HISTORY,
  fileAtRevision,
  formerPath,
  git,
  NewFileError,
  pathInRepository,
  repositoryRoot,
  shallowHint,
  whyNoGit,
} from "../command/git.ts";
import { mergeBaseWith } from "./change/merge-base.ts";
import { type BaseConfig, type PathInBase, withPresentNames } from "./change/moves.ts";
import { type LoadedConfig, readConfig } from "./load-config.ts";
import type { CiCheck } from "./recorded-check.ts";
import { type Key, keyOf } from "./result-cache.ts";

export interface Base {
  /** The revision as the user or the CI system named it. */
  readonly revision: string;
  /** The abbreviated commit; null if the base cannot be read, in which case every check counts as changed. */
  readonly commit: string | null;
  /** The checks as the base names them; empty if the base cannot be read. */
  readonly checks: readonly CiCheck[];
  /** Null if the base cannot be read. */
  readonly config: BaseConfig | null;
  /** Set if the configuration was added after the base. */
  readonly hasNoGate?: true;
  isUnchanged(check: CiCheck, key: Key): Promise<boolean>;
  /** Whether the base checks the same spec with the same source, whatever the options are. */
  hasSameSource(check: CiCheck, key: Key): Promise<boolean>;
  dispose(): void;
}

/** Returns the target branch of the pull or merge request that the CI system is building; null if there is none. */
export function baseOfEnvironment(environment: NodeJS.ProcessEnv): string | null {
  const { GITHUB_BASE_REF: github, CI_MERGE_REQUEST_TARGET_BRANCH_NAME: gitlab } = environment;
  return github || gitlab || null;
}

/** Reads the base revision. A missing revision is an error if --base named it (`given`), and otherwise a warning. */
export async function readBase(
  config: LoadedConfig,
  revision: string,
  given: boolean,
  warn: (message: string) => void,
): Promise<Base> {
  const unknown = (why: string): Base => {
    warn(`${why}; dscheck therefore treats every check as changed`);
    const never = async (): Promise<boolean> => false;
    return {
      revision,
      commit: null,
      checks: [],
      config: null,
      isUnchanged: never,
      hasSameSource: never,
      dispose() {},
    };
  };
  // For a name from the CI environment, try the remote branch first, as a local branch may be outdated or missing.
  const names = given ? [revision, `origin/${revision}`] : [`origin/${revision}`, revision];
  const tip = commitNamed(names[0], config.directory) ?? commitNamed(names[1], config.directory);
  if (tip === null) {
    const why = whyNoGit(config.directory);
    if (given)
      throw wrongOption(
        `--base ${revision}: ${why ?? `there is no such revision in the git repository of ${config.directory}${shallowHint(config.directory)}`}`,
      );
    return unknown(
      why === null
        ? `the base revision ${revision} is not in this clone (in GitHub Actions, set fetch-depth: 0 for actions/checkout)`
        : `the base revision ${revision} cannot be read: ${why}`,
    );
  }
  const common = mergeBaseWith(tip, config.directory);
  if (common.kind === "shallow")
    return unknown(
      `this clone is too shallow to show the merge base with ${revision} (run git fetch --unshallow, or ${FULL_HISTORY})`,
    );
  if (common.kind === "unrelated")
    warn(`HEAD shares no history with ${revision}, so dscheck compares with the last commit of ${revision}`);
  const found = common.kind === "found" ? common.commit : tip;
  const directory = temporaryDirectory("dscheck-base");
  const dispose = (): void => removeDirectory(directory);
  try {
    const at = fileAtRevision(config.file, found, directory);
    const read = await readConfig(at.path);
    const renamed = withPresentNames(read, config, pathsIn(at.root, found, config.directory));
    const { checks } = renamed;
    const root = resolve(dirname(at.path), relative(config.directory, process.cwd()));
    return {
      revision,
      commit: at.commit,
      checks: read.checks,
      config: renamed,
      isUnchanged: async (check, key) => {
        const then = checks.find((other) => other.signature === check.signature);
        if (then === undefined || key.readsData || expectationsOf(then) !== expectationsOf(check))
          return false;
        return (await keyOf(then, root).catch(() => null))?.hash === key.hash;
      },
      hasSameSource: async (check, key) => {
        const then = checks.find(({ spec, refines }) => spec === check.spec && refines === check.refines);
        if (then === undefined) return false;
        const moved = { ...check, path: then.path, files: then.files ?? {} };
        return (await keyOf(moved, root).catch(() => null))?.hash === key.hash;
      },
      dispose,
    };
  } catch (error) {
    dispose();
    if (error instanceof NewFileError && !hadConfig(found, config.directory))
      return { ...unknown(error.message), hasNoGate: true };
    if (error instanceof UserError) return unknown(error.message);
    throw error;
  }
}

/** Serializes the settings of a check that are not in its key: expected counts, allowances and budgets. */
function expectationsOf({
  counts = {},
  allow = {},
  maxSeconds,
  maxMemory,
  maxStates,
  fallback,
}: CiCheck): string {
  const limits = [maxSeconds, maxMemory, maxStates, fallback];
  return JSON.stringify([Object.entries(counts).sort(), Object.entries(allow).sort(), limits]);
}

/** `checkout` has the files of `commit`, and `directory` lies in the working tree. */
function pathsIn(checkout: string, commit: string, directory: string): PathInBase {
  return (path) => {
    if (!existsSync(path)) return null;
    const top = repositoryRoot(directory)!;
    const former = formerPath(pathInRepository(path, top), commit, top);
    return former === null ? null : join(checkout, former);
  };
}

/** A new `dscheck.config.ts` may replace a `dscheck.config.js`, and is then no new gate. */
function hadConfig(commit: string, directory: string): boolean {
  return /^dscheck\.config\./m.test(git(["ls-tree", "--name-only", commit], directory) ?? "");
}
