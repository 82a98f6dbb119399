/** Gives the files of the base's configuration their present names, so that a moved spec is compared with itself. */
import { resolve } from "node:path";
import { type LoadedConfig, signatureOf } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { InBase } from "./base-config.ts";

/** Returns the path that a file of the working tree has in the checkout of the base; null if the base lacks it. */
export type FileInBase = (path: string) => string | null;

/** The names in this configuration are those of the working tree. Its paths still lead into the checkout of the base. */
export interface RenamedConfig extends LoadedConfig {
  /** The present name of each moved file, by its former name. */
  readonly moves: ReadonlyMap<string, string>;
  readonly pathInBase: FileInBase;
}

export interface BaseConfig extends RenamedConfig {
  /** The other configurations of the base that no longer exist. */
  readonly gone: readonly string[];
  /** The folder that stands for the root of the repository. */
  readonly root: string;
  /** The counterpart of the working directory. */
  readonly workingDirectory: string;
  readonly inBase: InBase;
}

const FILE_FIELDS = ["spec", "config", "refines", "map"] as const;

export function withPresentNames(
  base: LoadedConfig,
  config: LoadedConfig,
  pathInBase: FileInBase,
): RenamedConfig {
  const [before, after] = [pathsByName(base), pathsByName(config)];
  const gone = [...before].filter(([name]) => !after.has(name));
  const moves = new Map<string, string>();
  for (const [name, path] of after) {
    if (before.has(name) || gone.length === 0) continue;
    const origin = pathInBase(path);
    const former = gone.find(([oldName, oldPath]) => !moves.has(oldName) && oldPath === origin);
    if (former !== undefined) moves.set(former[0], name);
  }
  const checks = base.checks.map((check) => renamed(check, moves));
  const scenarios = base.scenarios.map((one) => ({ ...one, name: moves.get(one.name) ?? one.name }));
  return { ...base, checks, scenarios, moves, pathInBase };
}

/** Returns the absolute path of each file that a configuration names. */
function pathsByName({ checks, scenarios }: LoadedConfig): Map<string, string> {
  const paths = new Map(scenarios.map(({ name, path }) => [name, path]));
  for (const check of checks)
    for (const field of FILE_FIELDS) {
      const name = check[field];
      if (name !== undefined) paths.set(name, field === "spec" ? check.path : resolve(check.files![field]!));
    }
  return paths;
}

function renamed(check: CiCheck, moves: ReadonlyMap<string, string>): CiCheck {
  const moved = { ...check };
  for (const field of FILE_FIELDS) {
    const name = moves.get(check[field] ?? "");
    if (name !== undefined) moved[field] = name;
  }
  const signature = signatureOf(moved);
  return { ...moved, signature, name: check.name === check.signature ? signature : check.name };
}
