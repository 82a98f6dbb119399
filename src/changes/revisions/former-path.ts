/** Finds where a file of the working tree was in a commit. Paths are relative to `top`, the root of the working tree. */
import { join, posix } from "node:path";
import { disposableDirectory } from "../../base/os/temporary-directory.ts";
import { git, gitOutput } from "./git.ts";
import { entriesOfIndex, entriesOfTree, entryAt, type GitEntry, recordsOf, SUBMODULE } from "./repository.ts";

/**
 * Returns null if the file is new. A moved file was one of the deleted files, which the first of these tests selects:
 * - only this one has the same name, in a folder of the same name;
 * - among several of the same name, the folder of this one had the most files that the new folder has too;
 * - git finds it similar;
 * - only this one has the same name.
 */
export function formerPath(path: string, commit: string, top: string): string | null {
  const listing = git(["--literal-pathspecs", "ls-tree", commit, "--", path], top);
  if (listing === null) return null;
  if (/^\d+ blob /.test(listing)) return path;
  const deleted = deletedSince(commit, top);
  if (deleted.length === 0) return null;
  const namesakes = deleted.filter((one) => posix.basename(one) === posix.basename(path));
  return (
    withSameFolders(path, namesakes) ??
    withSameNeighbours(path, namesakes, commit, top) ??
    similarAmong(deleted, path, commit, top) ??
    (namesakes.length === 1 ? namesakes[0] : null)
  );
}

/** Returns the files of `commit` that the working tree lacks. A file outside a sparse checkout is not deleted. */
export function deletedSince(commit: string, top: string): string[] {
  const skipped = new Set(entriesOfIndex(top).flatMap(({ name, isSkipped }) => (isSkipped ? name : [])));
  return entriesOfTree(gitOutput(["ls-tree", "-r", "-z", commit], top))
    .filter(({ mode, name }) => mode !== SUBMODULE && !skipped.has(name))
    .map(({ name }) => name)
    .filter((name) => entryAt(join(top, name)) === undefined);
}

/** Returns the only namesake whose path has the longest end in common with `path`, if that end includes a folder. */
function withSameFolders(path: string, namesakes: readonly string[]): string | null {
  const parts = path.split("/");
  for (let start = 0; start < parts.length - 1; start++) {
    const end = `/${parts.slice(start).join("/")}`;
    const found = namesakes.filter((one) => `/${one}`.endsWith(end));
    if (found.length > 0) return found.length === 1 ? found[0] : null;
  }
  return null;
}

/** Projects from one pattern have equal configurations, so only their other files tell them apart. */
function withSameNeighbours(
  path: string,
  namesakes: readonly string[],
  commit: string,
  top: string,
): string | null {
  if (namesakes.length < 2) return null;
  const [before, now] = [entriesOfTree(gitOutput(["ls-tree", "-r", "-z", commit], top)), entriesOfIndex(top)];
  const closestTo = (file: string): string[] => {
    const present = new Set(filesBeside(file, now));
    const counts = namesakes.map(
      (one) => filesBeside(one, before).filter((entry) => present.has(entry)).length,
    );
    return namesakes.filter((_, at) => counts[at] > 0 && counts[at] === Math.max(...counts));
  };
  const closest = closestTo(path);
  if (new Set(closest.map((one) => filesBeside(one, before).join())).size !== 1) return null;
  // Equal folders are interchangeable. The new files take them in turn, so that none of them counts as removed.
  const rivals = now
    .map(({ name }) => name)
    .filter(
      (name) => posix.basename(name) === posix.basename(path) && !before.some((old) => old.name === name),
    )
    .filter((name) => closestTo(name).join() === closest.join());
  // A file that is not staged is no rival.
  return closest[Math.max(0, rivals.indexOf(path)) % closest.length];
}

/** Returns the hash and the relative path of each file in the folder of `file`, and below it. */
function filesBeside(file: string, entries: readonly GitEntry[]): string[] {
  const folder = file.slice(0, -posix.basename(file).length);
  return entries.flatMap(({ name, hash }) =>
    name.startsWith(folder) ? `${hash} ${name.slice(folder.length)}` : [],
  );
}

function similarAmong(deleted: readonly string[], path: string, commit: string, top: string): string | null {
  using directory = disposableDirectory("dscheck-index");
  // With an index of its own, the answer does not depend on what the user has staged.
  const environment = { GIT_INDEX_FILE: join(directory.path, "index") };
  const inIndex = (...words: string[]): string | null =>
    git(["-c", "core.sparseCheckout=false", "--literal-pathspecs", ...words], top, environment);
  if (inIndex("read-tree", commit) === null) return null;
  // Git must look at no other file, because a partial clone would fetch it.
  const candidates = new Set(deleted);
  const others = recordsOf(gitOutput(["ls-files", "-z"], top, { environment })).filter(
    (name) => !candidates.has(name),
  );
  const input = others.map((name) => `${name}\0`).join("");
  gitOutput(["update-index", "--skip-worktree", "-z", "--stdin"], top, { environment, input });
  if (inIndex("add", "--intent-to-add", "--", path) === null) return null;
  const options = ["-z", "--find-renames", "--diff-filter=R", "--name-status"];
  const [, from, to] = inIndex("diff-index", ...options, commit, "--")?.split("\0") ?? [];
  return to === path ? from : null;
}
