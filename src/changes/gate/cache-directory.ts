/** Chooses the directory in which `dscheck ci` keeps results and checkpoints. */
import { accessSync, constants, existsSync } from "node:fs";
import { join } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { makeDirectory } from "../../base/files/outputs.ts";
import { displayPath } from "../../base/os/paths.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { warn } from "../../check/command-line/terminal.ts";

export interface CacheDirectory {
  readonly directory: string;
  readonly isReadOnly: boolean;
}

/** Returns null for `--no-cache`. */
export function cacheDirectory({ values, flags }: CommandArguments, project: string): CacheDirectory | null {
  const named = values.get("cache")?.[0];
  if (flags.has("no-cache")) {
    if (named !== undefined) throw wrongOption("--cache has no effect with --no-cache; remove one");
    return null;
  }
  const directory = named ?? join(project, "node_modules", ".cache", "dscheck");
  const why = whyUnwritable(directory);
  if (why !== null)
    warn(
      `cannot write to the cache ${displayPath(directory)} (${why}), so this run stores no results or checkpoints; choose another directory with --cache, or use --no-cache`,
    );
  return { directory, isReadOnly: why !== null };
}

function whyUnwritable(directory: string): string | null {
  try {
    makeDirectory(directory);
    for (const path of [directory, join(directory, "checkpoints")].filter(existsSync))
      accessSync(path, constants.W_OK);
    return null;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return code ?? message;
  }
}
