/** Resolves the names of packaged specs, so that `dscheck raft` and `dscheck specs/raft.ts` work in any project. */

import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { SPECS } from "../../base/os/packaged.ts";
import { displayPath, slashed } from "../../base/os/paths.ts";
import { type Command, SPEC_COMMANDS } from "../options/option-table.ts";

/** Returns the absolute path of the packaged spec named `word`; null if there is none, or `word` is a local file. */
export function packagedSpec(word: string): string | null {
  if (existsSync(word)) return null;
  const found = candidatesFor(slashed(word)).map((file) => fileURLToPath(new URL(file, SPECS)));
  return found.find((path) => existsSync(path)) ?? null;
}

/** Returns the paths that `word` may mean, relative to the package's folder of specs. */
function candidatesFor(word: string): string[] {
  if (/^(?:\.\/)?examples(?:\/[\w-]+)+\.(?:ts|tla)$/.test(word)) return [`../${word}`];
  const [, name] = /^(?:\.\/)?(?:specs\/)?((?:[\w-]+\/)?[\w-]+)(?:\.ts)?$/.exec(word) ?? [];
  return name === undefined ? [] : [`${name}.ts`, `classic/${name}.ts`];
}

/**
 * Replaces the names of packaged specs with their paths. Calls `warn` if a replaced name looks like a path, since the
 * user may have meant a local file.
 */
export function withPackagedSpecs(
  command: Command,
  words: readonly string[],
  warn: (message: string) => void,
): readonly string[] {
  // Only the last argument is a spec; the others are logs.
  if (command === "conform")
    return [...words.slice(0, -1), ...withPackagedSpecs("check", words.slice(-1), warn)];
  // The argument of `replay` is a scenario or a trace, which names the spec.
  if (command === "replay" || !SPEC_COMMANDS.includes(command)) return words;
  return words.map((word) => {
    const path = packagedSpec(word);
    if (path === null) return word;
    const shown = displayPath(path);
    if (/[./]/.test(slashed(word))) warn(`${word} does not exist; using the packaged spec ${shown}`);
    return shown;
  });
}
