/** Compares the scenarios of two revisions. Comments do not count, and neither does the new path of a moved spec. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { orElse } from "../../../base/errors.ts";
import { decoded } from "../../../base/text/decoded.ts";
import { yamlValue } from "../../../check/trace-files/yaml.ts";
import type { UnplacedChange } from "../../diff/outline/change.ts";
import { changedPairs, changeOf } from "../../diff/paired.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { BaseConfig, FileInBase } from "./moves.ts";

export function scenarioChanges(base: BaseConfig, config: LoadedConfig): UnplacedChange[] {
  const pathsByName = ({ scenarios }: LoadedConfig) =>
    scenarios.map(({ name, path }) => [name, path] as const);
  return changedPairs([base, config], pathsByName)
    .filter(({ old, new: now }) => old === null || now === null || !isSame(old, now, base.pathInBase))
    .map((pair) => ({
      kind: "scenario",
      name: pair.name,
      change: changeOf(pair, "changed"),
      detail: "",
      isWeaker: pair.old !== null,
    }));
}

function isSame(oldFile: string, newFile: string, pathInBase: FileInBase): boolean {
  const [before, after] = [oldFile, newFile].map((file) => orElse(() => linesOf(file), null));
  // A scenario that cannot be read counts as changed. Its replay names the cause.
  if (before === null || after === null) return false;
  const namesSameSpec = (at: number): boolean => {
    const [old, now] = [specOn(before[at], oldFile), specOn(after[at], newFile)];
    return old !== null && now !== null && pathInBase(now) === old;
  };
  return (
    before.length === after.length && before.every((line, at) => line === after[at] || namesSameSpec(at))
  );
}

function linesOf(file: string): string[] {
  return decoded(readFileSync(file))
    .split("\n")
    .filter((line) => !/^\s*(#|$)/.test(line));
}

/** Returns the absolute path of the spec, if this line of a scenario file names it. */
function specOn(line: string, file: string): string | null {
  const value = /^spec:(.+)/.exec(line)?.[1];
  return value === undefined ? null : resolve(dirname(file), String(yamlValue(value)));
}
