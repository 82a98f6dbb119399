/** Lists what a repository holds: the files of a commit, and the state of the working tree. Paths are absolute. */
import { existsSync, lstatSync, type Stats } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { orElse } from "../../base/errors.ts";
import { gitOutput } from "./git.ts";

export const SYMLINK = "120000";
export const SUBMODULE = "160000";

/** A file, link or submodule that git tracks. */
export interface GitEntry {
  readonly mode: string;
  /** The hash of its content, or of the submodule's commit. */
  readonly hash: string;
  /** The path as git writes it, relative to the root of its repository. */
  readonly name: string;
}

export function recordsOf(output: string): string[] {
  return output.split("\0").slice(0, -1);
}

/** Parses the output of `git ls-tree -z`. */
export function entriesOfTree(listing: string): GitEntry[] {
  return recordsOf(listing).map((record) => {
    const [, mode, hash, name] = /^(\d+) \w+ (\w+)\t(.*)$/s.exec(record)!;
    return { mode, hash, name };
  });
}

export interface IndexEntry extends GitEntry {
  /** Whether a sparse checkout leaves it out of the working tree. */
  readonly isSkipped: boolean;
}

export function entriesOfIndex(top: string): IndexEntry[] {
  return recordsOf(gitOutput(["ls-files", "-z", "-t", "--stage"], top)).map((record) => {
    const [, tag, mode, hash, name] = /^(\S) (\d+) (\w+) \d\t(.*)$/s.exec(record)!;
    return { mode, hash, name, isSkipped: tag === "S" };
  });
}

/** Each list includes the files of the submodules that are checked out. */
export interface WorkingTree {
  readonly top: string;
  readonly tracked: ReadonlySet<string>;
  /** The tracked files that a sparse checkout leaves out. */
  readonly skipped: ReadonlySet<string>;
  /** Ignored or not. A folder without tracked files stands for all that it contains. */
  readonly untracked: readonly string[];
}

export function workingTreeAt(top: string): WorkingTree {
  const entries = entriesOfIndex(top);
  const pathOf = ({ name }: GitEntry): string => join(top, name);
  const submodules = entries
    .filter((entry) => entry.mode === SUBMODULE && existsSync(join(pathOf(entry), ".git")))
    .map((entry) => workingTreeAt(pathOf(entry)));
  const others = recordsOf(gitOutput(["ls-files", "-z", "--others", "--directory"], top));
  const skipped = entries.filter(({ isSkipped }) => isSkipped);
  return {
    top,
    tracked: new Set(entries.map(pathOf).concat(submodules.flatMap((one) => [...one.tracked]))),
    skipped: new Set(skipped.map(pathOf).concat(submodules.flatMap((one) => [...one.skipped]))),
    untracked: others.map((name) => resolve(top, name)).concat(submodules.flatMap((one) => one.untracked)),
  };
}

/** Like `lstatSync`, but returns undefined for any path that cannot be reached. */
export function entryAt(path: string): Stats | undefined {
  return orElse(() => lstatSync(path, { throwIfNoEntry: false }), undefined);
}

/** Returns a path and all its parents, from the nearest. */
export function ancestorsOf(path: string): string[] {
  return dirname(path) === path ? [path] : [path, ...ancestorsOf(dirname(path))];
}
