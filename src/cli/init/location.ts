/** Finds the git repository and the package manager's workspace that contain a project. */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { pathInside, realPath } from "../../base/os/paths.ts";
import { git, repositoryRoot } from "../../changes/revisions/git.ts";
import { yamlValue } from "../../check/trace-files/yaml.ts";
import { manifestIn, textsIn } from "./dependency.ts";
import { MANAGERS, NPM, type PackageManager } from "./package-managers.ts";

export interface Location {
  readonly isInRepository: boolean;
  /** The absolute path of the repository. Without one, the project is expected to become a repository. */
  readonly root: string;
  /** The project's folder, relative to `root` and with slashes; "." for the root itself. */
  readonly folder: string;
  /** The folder of the lock file, in the same form. It differs from `folder` for a member of a workspace. */
  readonly lockFolder: string;
  readonly manager: PackageManager;
}

/** `directory` is the project's real path. */
export function locationOf(directory: string): Location {
  // An ignored project is never pushed. That is usual if the home directory is a repository of settings.
  const isIgnored = git(["check-ignore", "--quiet", "dscheck.config.ts"], directory) !== null;
  const repository = isIgnored ? null : repositoryRoot(directory);
  const root = realPath(repository ?? directory);
  const folder = pathInside(root, directory) || ".";
  return { isInRepository: repository !== null, root, folder, ...installationOf(root, folder) };
}

/** Finds the nearest lock file that covers the project. A project without one gets its own, from npm. */
function installationOf(root: string, folder: string): Pick<Location, "lockFolder" | "manager"> {
  for (let lockFolder = folder; ; lockFolder = posix.dirname(lockFolder)) {
    const directory = join(root, lockFolder);
    const manager = MANAGERS.find(({ lockFile }) => existsSync(join(directory, lockFile)));
    const path = posix.relative(lockFolder, folder);
    if (manager !== undefined && (path === "" || isMember(path, memberPatterns(directory, manager))))
      return { lockFolder, manager };
    if (lockFolder === ".") return { lockFolder: folder, manager: NPM };
  }
}

/** Returns the patterns for the members of the workspace in `directory`; none if there is no workspace. */
function memberPatterns(directory: string, manager: PackageManager): string[] {
  const textOf = textsIn(directory);
  const declared: unknown =
    manager.name === "pnpm"
      ? yamlValue(textOf("pnpm-workspace.yaml"))
      : manifestIn(textOf("package.json")).workspaces;
  const patterns = declared instanceof Object && "packages" in declared ? declared.packages : declared;
  return Array.isArray(patterns) ? patterns.map(String) : [];
}

function isMember(path: string, patterns: readonly string[]): boolean {
  const isExcluded = patterns.some((pattern) => pattern.startsWith("!") && matches(path, pattern.slice(1)));
  return !isExcluded && patterns.some((pattern) => matches(path, pattern));
}

/** A pattern may begin with `./`, or end with a slash. */
function matches(folder: string, pattern: string): boolean {
  return posix.matchesGlob(`${folder}/`, posix.join(pattern, "/"));
}
