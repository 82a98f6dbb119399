/**
 * Finds specs of this package by name, for projects that have only installed it: `dscheck raft`, `dscheck
 * specs/raft.ts`.
 */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { SPECS } from "../check/packaged.ts";
import { displayPath, slashed } from "../check/paths.ts";

/** Commands that take specs. */
const OF_SPECS: ReadonlySet<string> = new Set([
  "check",
  "describe",
  "diff",
  "explore",
  "mutate",
  "repl",
  "spark",
]);

/** Returns the absolute path of the packaged spec that a word names, or null. A file of that name comes first. */
export function packagedSpec(word: string): string | null {
  const [, name] = /^(?:\.\/)?(?:specs\/)?((?:[\w-]+\/)?[\w-]+)(?:\.ts)?$/.exec(slashed(word)) ?? [];
  if (name === undefined || existsSync(word)) return null;
  const found = [`${name}.ts`, `classic/${name}.ts`].map((file) => fileURLToPath(new URL(file, SPECS)));
  return found.find((path) => existsSync(path)) ?? null;
}

/**
 * Replaces the names of packaged specs by their paths. If a word looks like a path, the user may have meant a file of
 * their own, so `tell` says what is used.
 */
export function withPackagedSpecs(
  command: string,
  words: readonly string[],
  tell: (message: string) => void,
): readonly string[] {
  // The words before the last one are logs.
  if (command === "conform")
    return [...words.slice(0, -1), ...withPackagedSpecs("check", words.slice(-1), tell)];
  if (!OF_SPECS.has(command)) return words;
  return words.map((word) => {
    const path = packagedSpec(word);
    if (path === null) return word;
    const shown = displayPath(path);
    if (/[./]/.test(slashed(word))) tell(`there is no ${word} here; this is ${shown}`);
    return shown;
  });
}
