/**
 * Compares the data files that a spec reads while it runs. A property may depend on such a file, so an edit
 * may weaken the gate.
 *
 * The rule: if the spec of the base can open files, each file that a string in its own code names is a data
 * file. The path may start at the working directory, at the spec, or at a module that uses its own place.
 * dscheck does not watch a run instead, because a property may open a file only in a deep state.
 */
import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { orElse } from "../../../base/errors.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { decoded } from "../../../base/text/decoded.ts";
import type { UnplacedChange } from "../../diff/outline/change.ts";
import { isFile } from "../../revisions/mirror.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { BaseConfig } from "./moves.ts";
import { placedModules, possiblePaths } from "./possible-paths.ts";

/** A path in the base, and its counterpart in the working tree. */
type Pair = readonly string[];

/** `old` and `now` check the same spec. */
export async function dataChanges(old: CiCheck, now: CiCheck, base: BaseConfig): Promise<UnplacedChange[]> {
  const names = await possiblePaths(old);
  if (names.length === 0) return [];
  const folders: Pair[] = [
    [base.workingDirectory, process.cwd()],
    [dirname(old.path), dirname(now.path)],
    ...(await foldersOfModules(now, base)),
  ];
  const changed = folders.flatMap((pair) =>
    names.flatMap(({ text, isOfDriver }) => {
      const [before, after] = pair.map((folder) => join(folder, text));
      return isFile(before) && !hasSameContent(before, after) && !isOfDriver() ? after : [];
    }),
  );
  return [...new Set(changed)].map((path) => ({
    kind: "data file",
    name: displayPath(path),
    change: isFile(path) ? "changed" : "removed",
    detail: "",
    isWeaker: true,
  }));
}

async function foldersOfModules(check: CiCheck, base: BaseConfig): Promise<Pair[]> {
  return (await placedModules(check)).flatMap((now) => {
    // A module outside the repository has no old version.
    const old = orElse(() => base.pathInBase(now), null);
    return old === null ? [] : [[dirname(old), dirname(now)]];
  });
}

/** Git may convert the line endings of a text. Any other file must have the same bytes. */
function hasSameContent(before: string, after: string): boolean {
  if (!isFile(after)) return false;
  const [old, now] = [before, after].map((file) => readFileSync(file));
  if (old.equals(now)) return true;
  return isUtf8(old) && isUtf8(now) && orElse(() => decoded(old) === decoded(now), false);
}
