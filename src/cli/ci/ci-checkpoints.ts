/**
 * Searches of `dscheck ci` that a budget ended. The cache keeps them until the next run resumes them.
 *
 * Each search has a directory, which is named by the configuration, the check, and the code of its spec. So a change
 * and its base, which may share a cache, never resume each other's search unless it is the same. Searches that no run
 * would resume are removed, with a line that says why, because no user does it: searches of another code of the spec,
 * but for the one that the base has; those of checks that are gone; and damaged ones. The search of another version of
 * dscheck is never changed or removed (check/checkpoints/versions.ts).
 */
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { LOCK, lockCheckpoint } from "../../check/checkpoints/checkpoint-lock.ts";
import { aboutIn } from "../../check/checkpoints/checkpoints.ts";
import { differenceFrom, type SearchedSpec, searchedSpec } from "../../check/checkpoints/same-spec.ts";
import { otherSearches, ownDirectory } from "../../check/checkpoints/versions.ts";
import { EXIT, UserError } from "../../check/errors.ts";
import { bundleSpec } from "../../check/load/bundle.ts";
import { codeHash, environmentHashes, hashOf } from "../../check/load/content-hash.ts";
import { checkOptions } from "../../check/options/options.ts";
import { displayPath } from "../../check/paths.ts";
import { continueIn, type PresentSpec, whyOutdated } from "../../check/upgrade/upgrade.ts";
import { plural } from "../../report/layout.ts";
import { isResumable } from "../../search/checkpoint/checkpoint.ts";
import {
  damageIn,
  type Manifest,
  readManifest,
  removeCheckpoint,
} from "../../search/checkpoint/checkpoint-file.ts";
import type { SearchResult } from "../../search/result.ts";
import { git } from "../git.ts";
import type { Resources } from "../raw-options.ts";
import { optionsOf } from "../recorded-check.ts";
import type { Base } from "./ci-base.ts";
import type { CiCheck } from "./ci-check.ts";
import type { LoadedConfig } from "./load-config.ts";

/** The number of digits that a hash has in a name. */
const DIGITS = 16;

/** The search of one check. No other process may resume it until it is settled. */
export interface KeptSearch {
  readonly directory: string;
  /** The number of distinct states that this run begins with; 0 if the search begins anew. */
  readonly statesBefore: number;
  /**
   * Called when the run is over, with its result if it has one. Returns the number of distinct states that the next run
   * goes on from, or 0.
   */
  settle(result: SearchResult | null): number;
}

export class CiCheckpoints {
  readonly #directory: string;
  readonly #config: LoadedConfig;
  /** The names of all directories that belong to the configuration begin with this, wherever the repository is. */
  readonly #prefix: string;
  readonly #base: Base | null;
  readonly #warn: (message: string) => void;

  constructor(cache: string, config: LoadedConfig, base: Base | null, warn: (message: string) => void) {
    this.#directory = join(cache, "checkpoints");
    this.#config = config;
    const inside = git(["rev-parse", "--show-prefix"], config.directory) ?? "";
    this.#prefix = short(`${inside}${basename(config.file)}`);
    this.#base = base;
    this.#warn = warn;
  }

  /** Removes the searches of checks that are gone. */
  removeGone(): void {
    const checks = [...this.#config.checks, ...(this.#base?.checks ?? [])];
    const known = checks.map((check) => this.#startOf(check));
    for (const name of this.#names(this.#prefix)) {
      if (known.some((start) => name.startsWith(start))) continue;
      const manifest = manifestIn(ownDirectory(join(this.#directory, name)));
      const { path, words } = (manifest?.about ?? { path: "a spec", words: [] }) as SearchedSpec;
      const what = [basename(path), ...words].join(" ");
      const config = displayPath(this.#config.file);
      this.#remove(
        name,
        `${what} is no check of ${config} any more; its checkpoint with ${statesOf(manifest)} is removed`,
      );
    }
  }

  /**
   * Takes the search of a check, to resume it or to begin it. Returns null if nothing is to be kept, or if another
   * process has the search. Throws a UserError if the cache cannot be written.
   */
  async begin(check: CiCheck, resources: Resources): Promise<KeptSearch | null> {
    const raw = { ...optionsOf(check), ...resources, checkpoint: this.#directory };
    const options = checkOptions(raw, "program");
    // A check that is expected to stop has come to its end when it stops.
    if (options.expect?.outcome === "stopped") return null;
    // If the spec cannot be bundled, the run of the check reports why.
    const bundled = await bundleSpec(check.path, options.files).catch(() => null);
    if (bundled === null) return null;
    const about = await searchedSpec(check.path, bundled, options);
    bundled.dispose();
    // The next run could not know whether the files that the spec reads are still the same.
    if (about.readers.length > 0) return null;
    const name = this.#nameOf(check, about);
    await this.#settleOthers(check, about, name);
    const named = join(this.#directory, name);
    const release = this.#lock(check, named);
    if (release === null) return null;
    const before = ownDirectory(named);
    const why = whyNot(before, about);
    if (why !== null) {
      this.#warn(anew(check, before, why));
      removeCheckpoint(before);
    }
    const directory = ownDirectory(named);
    if (isEmpty(directory)) this.#upgrade(check, directory, { about, inputs: bundled.inputs });
    return {
      directory,
      statesBefore: manifestIn(directory)?.states ?? 0,
      settle: (result) => {
        if (result !== null && isOver(result)) removeCheckpoint(directory);
        const states = manifestIn(directory)?.states ?? 0;
        release();
        this.#tidy();
        return states;
      },
    };
  }

  /** Continues in `own` the search that another version has of a check, if one is the same and no correction affects it. */
  #upgrade(check: CiCheck, own: string, now: PresentSpec): void {
    let line: string | null = null;
    for (const name of this.#names(this.#startOf(check)))
      for (const { directory, version, states, isLater } of otherSearches(join(this.#directory, name))) {
        const why = isLater ? `is of the later dscheck ${version}` : takenOver(directory, own, now);
        if (why === null) return;
        line ??= `${check.name}: begins anew, as its checkpoint with ${plural(states, "state")} ${why}; it stays in ${displayPath(directory)} for dscheck ${version}`;
      }
    if (line !== null) this.#warn(line);
  }

  #lock(check: CiCheck, directory: string): (() => void) | null {
    try {
      mkdirSync(directory, { recursive: true });
    } catch (error) {
      const why = (error as Error).message;
      throw new UserError(EXIT.system, `cannot write to the cache ${this.#directory}: ${why}`);
    }
    try {
      return lockCheckpoint(directory);
    } catch (error) {
      this.#warn(`${check.name}: begins anew and keeps nothing, as ${(error as Error).message}`);
      return null;
    }
  }

  /** Returns the beginning of the names of all searches of a check. */
  #startOf(check: CiCheck): string {
    return `${this.#prefix}-${short(check.name)}-`;
  }

  #nameOf(check: CiCheck, { code, environment }: Pick<SearchedSpec, "code" | "environment">): string {
    return `${this.#startOf(check)}${short(JSON.stringify([code, environment]))}`;
  }

  /**
   * Settles this version's searches of the same check by another code. The same search may have another name from another build of
   * dscheck: then it is taken over. Others are removed, but for that of the base.
   */
  async #settleOthers(check: CiCheck, about: SearchedSpec, own: string): Promise<void> {
    const others = this.#names(this.#startOf(check)).filter((name) => name !== own);
    if (others.length === 0) return;
    const ofBase = await this.#nameOfBase(check);
    for (const name of others.filter((name) => name !== ofBase)) {
      const directory = ownDirectory(join(this.#directory, name));
      const why = whyNot(directory, about);
      if (why !== null || isEmpty(directory) || !this.#rename(name, own))
        this.#remove(name, anew(check, directory, why ?? "is there twice"));
    }
  }

  async #nameOfBase({ name }: CiCheck): Promise<string | null> {
    const then = this.#base?.checks.find((check) => check.name === name);
    const bundled =
      then === undefined ? null : await bundleSpec(then.path, then.files ?? {}).catch(() => null);
    if (then === undefined || bundled === null) return null;
    const code = await codeHash(bundled);
    const environment = environmentHashes(bundled);
    bundled.dispose();
    return this.#nameOf(then, { code, environment });
  }

  #names(start: string): string[] {
    try {
      return readdirSync(this.#directory).filter((name) => name.startsWith(start));
    } catch {
      return [];
    }
  }

  /** Returns false if the name is taken, if another version needs the old one, or if another process has the search. */
  #rename(name: string, own: string): boolean {
    const [from, to] = [name, own].map((one) => join(this.#directory, one)) as [string, string];
    if (existsSync(to) || otherSearches(from).length > 0) return false;
    try {
      lockCheckpoint(from)();
      renameSync(from, to);
      return true;
    } catch {
      return false;
    }
  }

  #remove(name: string, why: string): void {
    const directory = join(this.#directory, name);
    try {
      const release = lockCheckpoint(directory);
      const own = ownDirectory(directory);
      if (!isEmpty(own)) this.#warn(why);
      if (otherSearches(directory).length > 0) removeCheckpoint(own);
      else {
        // Windows may keep a directory that has an open file. `release` closes the lock, and then removes both.
        for (const file of readdirSync(directory))
          if (file !== LOCK) rmSync(join(directory, file), { recursive: true, force: true });
      }
      release();
    } catch {
      // Another process has the search, or removes it.
    }
  }

  #tidy(): void {
    try {
      rmdirSync(this.#directory);
    } catch {
      // There are other searches in it.
    }
  }
}

function short(text: string): string {
  return hashOf(text).slice(0, DIGITS);
}

function anew({ name }: CiCheck, directory: string, why: string): string {
  return `${name}: begins anew, as its checkpoint with ${statesOf(manifestIn(directory))} ${why}`;
}

function statesOf(manifest: Manifest | null): string {
  return manifest === null ? "no states" : plural(manifest.states, "state");
}

/** Returns the manifest in a directory; null if there is none, or if it cannot be read. */
function manifestIn(directory: string): Manifest | null {
  try {
    return readManifest(directory);
  } catch {
    return null;
  }
}

/** Whether there is no checkpoint, because a run was killed before it wrote one. */
function isEmpty(directory: string): boolean {
  try {
    return readManifest(directory) === null;
  } catch {
    return false;
  }
}

/** Returns why a search cannot be resumed from a directory, as "is damaged"; null if it can, or if nothing is there. */
function whyNot(directory: string, about: SearchedSpec): string | null {
  try {
    const manifest = readManifest(directory);
    if (manifest === null) return null;
    const why = differenceFrom(aboutIn(directory, manifest), about)?.[0];
    return why ?? (damageIn(directory, manifest) === null ? null : "is damaged");
  } catch {
    return "cannot be read";
  }
}

/** Continues the search of another version in `own`, and returns null; or returns why that is not possible. */
function takenOver(directory: string, own: string, now: PresentSpec): string | null {
  try {
    const manifest = readManifest(directory)!;
    const found = { place: directory, manifest, about: aboutIn(directory, manifest) };
    const why = whyOutdated(found, now) ?? whyNot(directory, now.about);
    if (why === null) continueIn(own, found, now.about);
    return why;
  } catch {
    return "cannot be read or copied";
  }
}

/**
 * Whether a search is not to be resumed. An error of dscheck may come from what was kept, and must not return in every
 * run.
 */
function isOver(result: SearchResult): boolean {
  // A violation decides a check of ci, whatever else the search might find.
  const { failure } = result;
  return (
    !isResumable(result, false) || failure?.kind === "internal" || failure?.isCheckpointUnusable === true
  );
}
