/** Finds the commit at which the working tree's branch left the base. It never fetches, so the clone stays as it is. */
import { git, isShallow } from "../../revisions/git.ts";

export type MergeBase =
  | { readonly kind: "found"; readonly commit: string }
  /** The history is complete, and has no common commit. */
  | { readonly kind: "unrelated" }
  /** The answer may lie in the commits that a shallow clone lacks. */
  | { readonly kind: "shallow" };

/** `base` is the full hash of a commit. */
export function mergeBaseWith(base: string, directory: string): MergeBase {
  // Before a merge is committed, the working tree already has the changes of both parents.
  const isMerging = git(["rev-parse", "--verify", "--quiet", "MERGE_HEAD"], directory) !== null;
  const heads = isMerging ? ["HEAD", "MERGE_HEAD"] : ["HEAD"];
  const commit = git(["merge-base", base, ...heads], directory);
  if (commit !== base && isShallow(directory)) {
    const since = commit === null ? [] : [`^${commit}`];
    // GitHub checks out a pull request as a merge whose parent is the base.
    if (cutParents([...heads, ...since], directory).includes(base)) return { kind: "found", commit: base };
    // Even if git has found a common commit, a later one may be missing.
    if (cutParents([base, ...heads, ...since], directory).length > 0) return { kind: "shallow" };
  }
  return commit === null ? { kind: "unrelated" } : { kind: "found", commit };
}

/** Returns the parents of the commits in a range at which a shallow history ends. Only the raw commits name them. */
function cutParents(range: readonly string[], directory: string): string[] {
  const ends = git(["rev-list", "--max-parents=0", ...range, "--"], directory)?.match(/\w+/g) ?? [];
  return ends.flatMap((commit) => {
    const [header] = (git(["cat-file", "commit", commit], directory) ?? "").split("\n\n");
    return header.match(/(?<=^parent )\w+/gm) ?? [];
  });
}
