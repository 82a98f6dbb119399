/**
 * Finds the configurations that a change has removed.
 *
 * The rule: a configuration that the base had and that is now gone weakens the gate, unless dscheck has found where it
 * moved. This holds for every project of the repository, because the gate of a removed project no longer runs.
 * A file is a configuration if it has a default name, or if its default export is one.
 */
import { basename, join, posix } from "node:path";
import { namesIn } from "../../../check/command-line/files.ts";
import { isScript } from "../../../check/load/spec-path.ts";
import type { Checkout } from "../../revisions/checkout.ts";
import { deletedSince, formerPath } from "../../revisions/former-path.ts";
import { gitOutput, pathInRepository } from "../../revisions/git.ts";
import { recordsOf } from "../../revisions/repository.ts";
import { CONFIG_FILES } from "../load-config.ts";
import { exportsConfig, mayExportDefault } from "./exported-config.ts";

/**
 * Returns their paths, relative to the repository's root. `running` is the configuration of this run. Throws
 * a UserError if git cannot get the text of a deleted script.
 */
export async function goneConfigs(checkout: Checkout, running: string): Promise<string[]> {
  const { commit } = checkout;
  const { top } = checkout.tree;
  const own = pathInRepository(running, top);
  const lost = new Set([...(await deletedConfigs(checkout, running)), ...hiddenBy(own, checkout)]);
  if (lost.size === 0) return [];
  const present = [own];
  for (const name of addedSince(commit, top)) {
    const file = join(top, name);
    if (hasDefaultName(file) || (mayExportDefault(file) && (await exportsConfig(file, running))))
      present.push(name);
  }
  const moved = new Set(present.map((name) => formerPath(name, commit, top)));
  return [...lost.difference(moved)];
}

async function deletedConfigs(checkout: Checkout, running: string): Promise<string[]> {
  const scripts = deletedSince(checkout.commit, checkout.tree.top).filter(isScript);
  // A partial clone may lack their text.
  checkout.load(scripts.filter((name) => !hasDefaultName(name)).map((name) => join(checkout.root, name)));
  const wasConfig = async (file: string): Promise<boolean> => {
    if (!mayExportDefault(file)) return false;
    await checkout.prepare(file);
    return exportsConfig(file, running);
  };
  const configs: string[] = [];
  for (const name of scripts)
    if (hasDefaultName(name) || (await wasConfig(join(checkout.root, name)))) configs.push(name);
  return configs;
}

/** A new `dscheck.config.ts` takes the place of a `dscheck.config.js` beside it, even if that file stays. */
function hiddenBy(config: string, checkout: Checkout): string[] {
  if (checkout.tracks(config)) return [];
  const folder = posix.dirname(config);
  return namesIn(join(checkout.root, folder))
    .map((name) => posix.join(folder, name))
    .filter((name) => hasDefaultName(name) && checkout.tracks(name));
}

/** `dscheck ci` loads such a file as the configuration of its folder. */
function hasDefaultName(file: string): boolean {
  return CONFIG_FILES.includes(basename(file));
}

/** Includes the files that are not staged yet. */
function addedSince(commit: string, top: string): string[] {
  return [
    ["diff-index", "-z", "--cached", "--diff-filter=A", "--name-only", commit, "--"],
    ["ls-files", "-z", "--others", "--exclude-standard"],
  ].flatMap((words) => recordsOf(gitOutput(words, top)));
}
