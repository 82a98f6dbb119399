/** Gets the version that a spec had in a revision. */
import { dirname } from "node:path";
import { UserError, wrongOption } from "../../base/errors.ts";
import { displayPath, realPath } from "../../base/os/paths.ts";
import { Checkout } from "./checkout.ts";
import { commitNamed, pathInRepository, repositoryRoot, shallowHint, whyNoGit } from "./git.ts";

export interface OldSpec {
  readonly path: string;
  /** The folder that stands for the root of the working tree. */
  readonly root: string;
}

/** Checks out `revision` below `directory`, for the spec at `path`. Throws a UserError if that fails. */
export async function specAtRevision(path: string, revision: string, directory: string): Promise<OldSpec> {
  const folder = dirname(path);
  const top = repositoryRoot(folder);
  if (top === null)
    throw wrongOption(
      `--base ${revision}: ${whyNoGit(folder) ?? `${displayPath(path)} is not in a git working tree`}`,
    );
  const commit = commitNamed(revision, top);
  if (commit === null)
    throw wrongOption(
      `--base ${revision}: the git repository ${top} has no such revision${shallowHint(top)}`,
    );
  try {
    const checkout = new Checkout(commit, realPath(top), directory);
    const former = checkout.find(path);
    if (former === null) throw wrongOption(`${pathInRepository(path, top)} does not exist in that revision`);
    await checkout.prepare(former);
    return { path: former, root: checkout.root };
  } catch (error) {
    throw error instanceof UserError
      ? new UserError(error.code, `--base ${revision}: ${error.message}`)
      : error;
  }
}
