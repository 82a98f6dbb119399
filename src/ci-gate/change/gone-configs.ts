/**
 * Finds the configurations that a change has removed.
 *
 * The rule: a configuration that the base had and that is now gone weakens the gate, unless dscheck has found where it
 * moved. This holds for every project of the repository, because the gate of a removed project no longer runs.
 */
import { readFileSync } from "node:fs";
import { basename, join, posix } from "node:path";
import { namesIn } from "../../io/files.ts";
import { gitOutput, pathInRepository } from "../../io/git.ts";
import type { Checkout } from "../../io/revision/checkout.ts";
import { deletedSince, formerPath } from "../../io/revision/former-path.ts";
import { recordsOf } from "../../io/revision/repository.ts";
import { isScript } from "../../load/spec-path.ts";
import { orElse } from "../../system/errors.ts";

const IMPORTS_DEFINE_CONFIG = /^import\s*\{[^}]*\bdefineConfig\b[^}]*\}\s*from\s*["']dscheck["']/m;

/** Returns their paths, relative to the repository's root. `running` is the configuration of this run. */
export function goneConfigs(checkout: Checkout, running: string): string[] {
  const { commit, root } = checkout;
  const { top } = checkout.tree;
  const configsIn = (folder: string, names: readonly string[]): string[] =>
    names.filter((name) => isConfig(join(folder, name), running));
  const own = pathInRepository(running, top);
  const lost = new Set([...configsIn(root, deletedSince(commit, top)), ...hiddenBy(own, checkout)]);
  if (lost.size === 0) return [];
  const present = [own, ...configsIn(top, addedSince(commit, top))];
  const moved = new Set(present.map((name) => formerPath(name, commit, top)));
  return [...lost].filter((name) => !moved.has(name));
}

/** A new `dscheck.config.ts` takes the place of a `dscheck.config.js` beside it, even if that file stays. */
function hiddenBy(config: string, checkout: Checkout): string[] {
  if (checkout.tracks(config)) return [];
  const folder = posix.dirname(config);
  return namesIn(join(checkout.root, folder))
    .map((name) => posix.join(folder, name))
    .filter((name) => hasDefaultName(name) && checkout.tracks(name));
}

function hasDefaultName(file: string): boolean {
  return /^dscheck\.config\.m?[jt]s$/.test(basename(file));
}

/** In a partial clone the text may be unknown, so the name suffices. */
function isConfig(file: string, running: string): boolean {
  if (!isScript(file)) return false;
  if (hasDefaultName(file) || basename(file) === basename(running)) return true;
  return IMPORTS_DEFINE_CONFIG.test(orElse(() => readFileSync(file, "utf8"), ""));
}

/** Includes the files that are not staged yet. */
function addedSince(commit: string, top: string): string[] {
  return [
    ["diff-index", "-z", "--cached", "--diff-filter=A", "--name-only", commit, "--"],
    ["ls-files", "-z", "--others", "--exclude-standard"],
  ].flatMap((words) => recordsOf(gitOutput(words, top)));
}
