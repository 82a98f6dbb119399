/**
 * When a search of `dscheck ci` runs out of budget, its checkpoint is stored in the cache for the next run to resume.
 *
 * The directory of a search is named after the configuration, the check and the spec's code. A branch and its base can
 * therefore share a cache: they resume each other's search only if it is identical.
 *
 * Users do not clean the cache. So a checkpoint is removed, with a warning, if it is damaged, if its check was
 * deleted, or if its spec code matches neither the current code nor the base's. A checkpoint of another dscheck version
 * is never changed or removed (check/stored-searches/checkpoints/versions.ts).
 */

import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { orElse } from "../../base/errors.ts";
import { moveDirectory } from "../../base/files/outputs.ts";
import { removeIfEmpty } from "../../base/files/store.ts";
import { displayPath } from "../../base/os/paths.ts";
import { plural } from "../../base/text/layout.ts";
import type { Resources } from "../../check/command-line/raw-options.ts";
import { bundleSpec } from "../../check/load/bundle-spec.ts";
import { codeHash, environmentHashes, hashOf } from "../../check/load/content-hash.ts";
import { keyedHashes } from "../../check/load/keyed-hashes.ts";
import { checkOptions } from "../../check/options/options.ts";
import { lockCheckpoint } from "../../check/stored-searches/checkpoints/checkpoint-lock.ts";
import { aboutIn, prepareCheckpoint } from "../../check/stored-searches/checkpoints/checkpoints.ts";
import {
  differenceFrom,
  type SearchedSpec,
  searchedSpec,
} from "../../check/stored-searches/checkpoints/same-spec.ts";
import { otherSearches, ownDirectory, placesIn } from "../../check/stored-searches/checkpoints/versions.ts";
import { type PresentSpec, presentSpec } from "../../check/stored-searches/upgrade/evidence.ts";
import { withPresentPackage } from "../../check/stored-searches/upgrade/revisions.ts";
import { copyCheckpoint, whyOutdated } from "../../check/stored-searches/upgrade/upgrade.ts";
import { isResumable } from "../../search/checkpoint/checkpoint.ts";
import {
  damageIn,
  type Manifest,
  readManifest,
  removeCheckpoint,
} from "../../search/checkpoint/checkpoint-file.ts";
import type { SearchResult } from "../../search/result.ts";
import { git } from "../revisions/git.ts";
import type { Base } from "./base-revision.ts";
import type { LoadedConfig } from "./load-config.ts";
import type { CiCheck } from "./recorded-check.ts";
import { optionsOf } from "./recorded-check.ts";

/** The number of hash digits in a directory name. */
const DIGITS = 16;

/** The checkpoint directory of one check. It is locked against other processes until `settle` is called. */
export interface SavedSearch {
  readonly directory: string;
  /** The number of distinct states in the checkpoint that this run resumes; 0 if the search starts from scratch. */
  readonly statesBefore: number;
  /** Removes the checkpoint if the search is over, and unlocks. Returns the number of states still stored, or 0. */
  readonly settle: (result: SearchResult | null) => number;
}

/** The checkpoints of one configuration in a cache. */
export class CiCheckpoints {
  readonly #root: string;
  /** The prefix of all directories of this configuration. It does not depend on where the repository is cloned. */
  readonly #prefix: string;
  readonly #config: LoadedConfig;
  readonly #base: Base | null;
  readonly #warn: (message: string) => void;

  constructor(cache: string, config: LoadedConfig, base: Base | null, warn: (message: string) => void) {
    const inside = git(["rev-parse", "--show-prefix"], config.directory) ?? "";
    this.#root = join(cache, "checkpoints");
    this.#prefix = short(`${inside}${basename(config.file)}`);
    this.#config = config;
    this.#base = base;
    this.#warn = warn;
  }

  /** Removes the checkpoints of checks that are neither in the configuration nor in the base. */
  removeGone(): void {
    const checks = [...this.#config.checks, ...(this.#base?.checks ?? [])];
    const known = checks.map((check) => this.#startOf(check));
    for (const name of this.#names(this.#prefix)) {
      if (known.some((start) => name.startsWith(start))) continue;
      const manifest = manifestIn(ownDirectory(join(this.#root, name)));
      const { path, words } = (manifest?.about ?? { path: "a spec", words: [] }) as SearchedSpec;
      const what = [basename(path), ...words].join(" ");
      this.#remove(
        name,
        `removing a checkpoint (${statesOf(manifest)}), because ${displayPath(this.#config.file)} no longer lists its check: ${what}`,
      );
    }
  }

  /**
   * Locks the checkpoint directory of a check, to resume or start its search. Returns null if the check must run
   * without a checkpoint, if another process holds the lock, or if the cache cannot be written.
   */
  async begin(check: CiCheck, resources: Resources): Promise<SavedSearch | null> {
    const now = await this.#presentSpec(check, resources);
    if (now === null) return null;
    const name = this.#nameOf(check, now.about);
    await this.#settleOthers(check, now, name);
    return this.#open(check, join(this.#root, name), now);
  }

  #open(check: CiCheck, named: string, now: PresentSpec): SavedSearch | null {
    try {
      using opening = new DisposableStack();
      prepareCheckpoint(named);
      opening.use(lockCheckpoint(named));
      this.#removeUnusable(check, ownDirectory(named), now);
      const directory = ownDirectory(named);
      if (isEmpty(directory)) this.#upgrade(check, directory, now);
      const statesBefore = manifestIn(directory)?.states ?? 0;
      const lock = opening.move();
      return { directory, statesBefore, settle: (result) => this.#settle(directory, result, lock) };
    } catch (error) {
      removeIfEmpty(named);
      this.#warn(`${check.name}: starting over without a checkpoint: ${(error as Error).message}`);
      return null;
    }
  }

  /** Describes the search of a check. Returns null if the check must run without a checkpoint. */
  async #presentSpec(check: CiCheck, resources: Resources): Promise<PresentSpec | null> {
    if (check.simulate || check.reduce) return null;
    const raw = { ...optionsOf(check), ...resources, checkpoint: this.#root };
    const options = checkOptions(raw, "program");
    // A check that is expected to stop at a limit needs no checkpoint, because stopping is its final result.
    if (options.expect?.outcome === "stopped") return null;
    // If the spec cannot be bundled, use no checkpoint. Running the check will report the error.
    using bundled = await bundleSpec(check.path, options.files).catch(() => null);
    if (bundled === null) return null;
    const now = presentSpec(await searchedSpec(check.path, bundled, options), bundled);
    // Use no checkpoint if the spec may read files, because the next run could not tell whether they have changed.
    return now.about.readers.length > 0 ? null : now;
  }

  #removeUnusable(check: CiCheck, directory: string, now: PresentSpec): void {
    const why = whyNot(directory, now);
    if (why === null) return;
    this.#warn(restartMessage(check, directory, why));
    removeCheckpoint(directory);
  }

  #settle(directory: string, result: SearchResult | null, lock: DisposableStack): number {
    const isDone = result !== null && isOver(result);
    try {
      if (isDone) removeCheckpoint(directory);
    } catch (error) {
      this.#warn(`cannot remove the checkpoint in ${displayPath(directory)}: ${(error as Error).message}`);
    }
    const states = isDone ? 0 : (manifestIn(directory)?.states ?? 0);
    lock.dispose();
    removeIfEmpty(this.#root);
    return states;
  }

  /** Copies another dscheck version's checkpoint into `own`, if it belongs to the same search and is not outdated. */
  #upgrade(check: CiCheck, own: string, now: PresentSpec): void {
    let line: string | null = null;
    for (const name of this.#names(this.#startOf(check)))
      for (const { directory, version, states, isLater } of otherSearches(join(this.#root, name))) {
        const why = isLater ? `is from a newer dscheck (${version})` : takeOver(check, directory, own, now);
        if (why === null) return;
        line ??= `${check.name}: the search starts over, because its checkpoint (${plural(states, "state")}) ${why}; the checkpoint remains in ${displayPath(directory)}, so that dscheck ${version} can still resume it`;
      }
    if (line !== null) this.#warn(line);
  }

  /** Returns the prefix of all directory names of a check. */
  #startOf(check: CiCheck): string {
    return `${this.#prefix}-${short(check.signature)}-`;
  }

  #nameOf(check: CiCheck, { code, environment }: Pick<SearchedSpec, "code" | "environment">): string {
    return `${this.#startOf(check)}${short(JSON.stringify([code, keyedHashes(environment, code)]))}`;
  }

  /**
   * Removes the check's checkpoints for other versions of the spec, but keeps the checkpoint of the base revision.
   * Another build of dscheck may have stored the current search under a different name. Such a directory is not
   * removed, but renamed to `own`.
   */
  async #settleOthers(check: CiCheck, now: PresentSpec, own: string): Promise<void> {
    const others = this.#names(this.#startOf(check)).filter((name) => name !== own);
    if (others.length === 0) return;
    const ofBase = await this.#nameOfBase(check);
    for (const name of others.filter((name) => name !== ofBase)) {
      const directory = ownDirectory(join(this.#root, name));
      const why = whyNot(directory, now);
      if (why !== null || isEmpty(directory) || !this.#rename(name, own))
        this.#remove(name, restartMessage(check, directory, why ?? "is a duplicate"));
    }
  }

  async #nameOfBase({ signature }: CiCheck): Promise<string | null> {
    const then = this.#base?.checks.find((check) => check.signature === signature);
    using bundled = then && (await bundleSpec(then.path, then.files ?? {}).catch(() => null));
    if (!then || !bundled) return null;
    const code = await codeHash(bundled);
    return this.#nameOf(then, { code, environment: environmentHashes(bundled) });
  }

  #names(start: string): string[] {
    return orElse(() => readdirSync(this.#root), []).filter((name) => name.startsWith(start));
  }

  /** Renames directory `name` to `own`. Returns false if `own` exists, or if another version or process uses `name`. */
  #rename(name: string, own: string): boolean {
    const [from, to] = [name, own].map((one) => join(this.#root, one)) as [string, string];
    if (existsSync(to) || otherSearches(from).length > 0) return false;
    try {
      lockCheckpoint(from)[Symbol.dispose]();
      moveDirectory(from, to);
      return true;
    } catch {
      return false;
    }
  }

  #remove(name: string, why: string): void {
    const directory = join(this.#root, name);
    try {
      using _lock = lockCheckpoint(directory);
      const own = ownDirectory(directory);
      if (!isEmpty(own)) this.#warn(why);
      for (const place of otherSearches(directory).length > 0 ? [own] : placesIn(directory))
        removeCheckpoint(place);
    } catch {
      // Another process holds the lock or is removing the directory.
    }
  }
}

function short(text: string): string {
  return hashOf(text).slice(0, DIGITS);
}

function restartMessage({ name }: CiCheck, directory: string, why: string): string {
  return `${name}: the search starts over, because its checkpoint (${statesOf(manifestIn(directory))}) ${why}`;
}

function statesOf(manifest: Manifest | null): string {
  return manifest === null ? "no states" : plural(manifest.states, "state");
}

/** Returns the manifest in a directory; null if there is none, or if it cannot be read. */
function manifestIn(directory: string): Manifest | null {
  return orElse(() => readManifest(directory), null);
}

/** Whether the directory has no checkpoint, for example because a run was killed before it wrote one. */
function isEmpty(directory: string): boolean {
  return orElse(() => readManifest(directory) === null, false);
}

/** Returns why a checkpoint cannot be resumed, such as "is damaged"; null if it can, or if there is none. */
function whyNot(directory: string, now: PresentSpec): string | null {
  try {
    const manifest = readManifest(directory);
    if (manifest === null) return null;
    const found = { place: directory, manifest, about: aboutIn(directory, manifest) };
    const why = differenceFrom(withPresentPackage(found, now).about, now.about)?.[0];
    return why ?? (damageIn(directory, manifest) === null ? null : "is damaged");
  } catch {
    return "cannot be read";
  }
}

/** Copies the checkpoint of another dscheck version into `own`. Returns null on success, otherwise the reason. */
function takeOver(check: CiCheck, directory: string, own: string, today: PresentSpec): string | null {
  try {
    const manifest = readManifest(directory)!;
    const found = { place: directory, manifest, about: aboutIn(directory, manifest) };
    const { version, begunIn = version } = found.about;
    // The search keeps the model of its release. But pinned counts are those of today's model.
    const now =
      Object.keys(check.counts ?? {}).length === 0 ? { ...today, about: { ...today.about, begunIn } } : today;
    const why = whyOutdated(found, now) ?? whyNot(directory, now);
    if (why === null) copyCheckpoint(own, found, now.about);
    return why;
  } catch {
    return "cannot be read or copied";
  }
}

/** Whether to discard the checkpoint. Also true after an internal error, which could recur on every resume. */
function isOver(result: SearchResult): boolean {
  // Pass keepGoing = false: in `dscheck ci`, one violation decides the check, so there is no need to resume.
  const { failure } = result;
  return (
    !isResumable(result, false) || failure?.kind === "internal" || failure?.isCheckpointUnusable === true
  );
}
