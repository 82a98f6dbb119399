/** Loads the configuration of the base from its checkout, with all files that its checks need. */
import { dirname, resolve } from "node:path";
import { UserError } from "../../../base/errors.ts";
import { isSamePath, slashed } from "../../../base/os/paths.ts";
import { mapFiles } from "../../../check/options/tla-files.ts";
import type { Checkout } from "../../revisions/checkout.ts";
import { type LoadedConfig, readConfig } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";

/** Runs `work` in the base's counterpart of the working directory. No other work may run meanwhile. */
export type InBase = <T>(work: () => Promise<T>) => Promise<T>;

export interface LoadedBase {
  /** All its paths are absolute, and lead into the checkout. */
  readonly config: LoadedConfig;
  /** The counterpart of the working directory. */
  readonly directory: string;
  readonly inBase: InBase;
  /** For the index of each check, its files that come from the working tree. */
  readonly borrowed: ReadonlyMap<number, readonly string[]>;
}

/** `file` is the configuration in the checkout, and `present` that of the working tree. */
export async function loadBase(checkout: Checkout, file: string, present: LoadedConfig): Promise<LoadedBase> {
  const isInProject = isSamePath(present.directory, process.cwd());
  const directory = isInProject ? dirname(file) : checkout.folderFor(process.cwd());
  const inBase: InBase = (work) => inDirectory(directory, checkout.root, work);
  await checkout.prepare(file);
  const read = await inBase(() => readConfig(file));
  const placeOf = (path: string): string => checkout.placeOf(resolve(directory, path));
  const checks = read.checks.map((check) => withPaths(check, placeOf));
  const scenarios = read.scenarios.map((one) => ({ ...one, path: placeOf(one.path) }));
  checkout.load(scenarios.map(({ path }) => path));
  const programOf = ({ path, files }: CiCheck): string => JSON.stringify([path, files]);
  const prepared = new Map<string, readonly string[]>();
  for (const check of checks)
    if (!prepared.has(programOf(check)))
      prepared.set(programOf(check), await checkout.prepare(check.path, check.files));
  const config = { ...read, checks, scenarios };
  const borrowed = new Map(config.checks.map((check) => [check.index, prepared.get(programOf(check))!]));
  return { config, directory, inBase, borrowed };
}

function withPaths(check: CiCheck, placeOf: (path: string) => string): CiCheck {
  const files = check.files && { files: mapFiles(check.files, placeOf) };
  return { ...check, path: placeOf(check.path), ...files };
}

/** A configuration or a spec may read files by relative paths, and must then get those of the base. */
async function inDirectory<T>(directory: string, root: string, work: () => Promise<T>): Promise<T> {
  const previous = process.cwd();
  process.chdir(directory);
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(error.code, `in the base, ${error.message.replaceAll(`${slashed(root)}/`, "")}`);
  } finally {
    process.chdir(previous);
  }
}
