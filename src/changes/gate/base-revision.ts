/**
 * Finds the checks that have changed since a base revision. The base is checked out into a temporary directory.
 *
 * A check is unchanged if it has the same cache key (result-cache.ts) in the base. The key covers imported files too.
 * The check's expected counts, allowances and budgets are not in the key, and are compared separately. A spec always
 * counts as changed if it may read data files. So does a spec that imports a package or another file that git does not
 * track. The exception is dscheck itself, with its packaged specs.
 */
import { existsSync } from "node:fs";
import { join, sep } from "node:path";
import { UserError, wrongOption } from "../../base/errors.ts";
import { displayPath, pathInside, realPath } from "../../base/os/paths.ts";
import { disposableDirectory } from "../../base/os/temporary-directory.ts";
import { listed, plural } from "../../base/text/layout.ts";
import { Checkout } from "../revisions/checkout.ts";
import { formerPath } from "../revisions/former-path.ts";
import {
  commitNamed,
  FULL_HISTORY,
  pathInRepository,
  repositoryRoot,
  shallowHint,
  whyNoGit,
} from "../revisions/git.ts";
import { type LoadedBase, loadBase } from "./change/base-config.ts";
import { queuedFor } from "./change/github-event.ts";
import { goneConfigs } from "./change/gone-configs.ts";
import { mergeBaseWith } from "./change/merge-base.ts";
import { type BaseConfig, type FileInBase, withPresentNames } from "./change/moves.ts";
import type { LoadedConfig } from "./load-config.ts";
import type { CiCheck } from "./recorded-check.ts";
import { keyOf, type ResultKey } from "./result-cache.ts";

export interface Base extends Disposable {
  /** The revision as the user or the CI system named it. */
  readonly revision: string;
  /** The abbreviated commit; null if the base cannot be read, in which case every check counts as changed. */
  readonly commit: string | null;
  /** The checks as the base names them; empty if the base cannot be read. */
  readonly checks: readonly CiCheck[];
  /** Null if the base cannot be read. */
  readonly config: BaseConfig | null;
  /** Set if the configuration was added after the base, and no other one is gone. */
  readonly hasNoGate?: true;
  isUnchanged(check: CiCheck, key: ResultKey): Promise<boolean>;
  /** Whether the base checks the same spec with the same source, whatever the options are. */
  hasSameSource(check: CiCheck, key: ResultKey): Promise<boolean>;
}

/** Returns the target branch of the pull request, merge request or merge queue that CI is building; null if there is none. */
export function baseOfEnvironment(environment: NodeJS.ProcessEnv): string | null {
  const { GITHUB_BASE_REF: github, CI_MERGE_REQUEST_TARGET_BRANCH_NAME: gitlab } = environment;
  return github || gitlab || queuedFor(environment);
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
      [Symbol.dispose]() {},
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
  const directory = disposableDirectory("dscheck-base");
  try {
    const top = realPath(repositoryRoot(config.directory)!);
    const checkout = new Checkout(found, top, directory.path);
    const gone = await goneConfigs(checkout, config.file);
    const file = checkout.find(config.file);
    if (file === null) {
      directory[Symbol.dispose]();
      const isNew = `${pathInRepository(config.file, top)} does not exist in ${revision}`;
      if (gone.length === 0) return { ...unknown(isNew), hasNoGate: true };
      return unknown(`${isNew}, and it may replace ${listed(gone)}`);
    }
    const loaded = await loadBase(checkout, file, config);
    warnOfGenerated(loaded, top, warn);
    const renamed = withPresentNames(loaded.config, config, pathsIn(checkout));
    return {
      revision,
      commit: found.slice(0, 10),
      checks: loaded.config.checks,
      config: {
        ...renamed,
        gone,
        root: checkout.root,
        workingDirectory: loaded.directory,
        inBase: loaded.inBase,
      },
      ...comparisons(renamed.checks, loaded),
      [Symbol.dispose]: directory[Symbol.dispose],
    };
  } catch (error) {
    directory[Symbol.dispose]();
    if (error instanceof UserError) return unknown(`cannot read ${revision}: ${error.message}`);
    throw error;
  }
}

/** `checks` are those of the base, with their present names. */
function comparisons(
  checks: readonly CiCheck[],
  { directory, borrowed }: LoadedBase,
): Pick<Base, "isUnchanged" | "hasSameSource"> {
  const hasKey = async (check: CiCheck, { hash }: ResultKey): Promise<boolean> =>
    (await keyOf(check, directory).catch(() => null))?.hash === hash;
  return {
    isUnchanged: async (check, key) => {
      const then = checks.find((other) => other.signature === check.signature);
      if (then === undefined || key.readsData || expectationsOf(then) !== expectationsOf(check)) return false;
      return borrowed.get(then.index)!.length === 0 && hasKey(then, key);
    },
    hasSameSource: async (check, key) => {
      const then = checks.find(({ spec, refines }) => spec === check.spec && refines === check.refines);
      return then !== undefined && hasKey({ ...check, path: then.path, files: then.files ?? {} }, key);
    },
  };
}

/** A generated file may be built from tracked files that have changed, and the comparison would not show that. */
function warnOfGenerated({ borrowed }: LoadedBase, top: string, warn: (message: string) => void): void {
  const [first, ...others] = [...new Set([...borrowed.values()].flat())].filter(
    (file) => pathInside(top, file) !== null && !file.split(sep).includes("node_modules"),
  );
  if (first === undefined) return;
  const more = others.length === 0 ? "" : ` and ${plural(others.length, "other imported file")}`;
  warn(
    `git does not track ${displayPath(first)}${more}, so dscheck cannot see a change there; import the tracked source instead`,
  );
}

/** Serializes the settings of a check that are not in its key: expected counts, allowances and budgets. */
function expectationsOf({
  counts = {},
  allow = {},
  maxSeconds,
  maxMemory,
  maxStates,
  fallback,
  fallbackSeconds,
}: CiCheck): string {
  const limits = [maxSeconds, maxMemory, maxStates, fallback, fallbackSeconds];
  return JSON.stringify([Object.entries(counts).sort(), Object.entries(allow).sort(), limits]);
}

function pathsIn({ commit, root, tree: { top } }: Checkout): FileInBase {
  return (path) => {
    if (!existsSync(path)) return null;
    const former = formerPath(pathInRepository(path, top), commit, top);
    return former === null ? null : join(root, former);
  };
}
