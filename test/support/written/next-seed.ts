/** The file in which a long run of written specs keeps its next seed, so that the run after it goes on from there. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** Relative to the repository. The nightly workflow caches it. */
export const SEED_FILE = ".vitest/next-seed";

/** Returns the seed in the file; null if there is no file. */
export function readNextSeed(file: string): number | null {
  if (!existsSync(file)) return null;
  const text = readFileSync(file, "utf8").trim();
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new Error(`${file}: ${JSON.stringify(text)} is no seed; write a whole number, or remove the file`);
}

/**
 * Returns `goesOn` for `sampled`, extended to store each seed before its spec is compared. After a difference or a kill, the
 * next run therefore begins with the spec that did not pass.
 */
export function keepingSeed(file: string, first: number, goesOn: (count: number) => boolean): typeof goesOn {
  mkdirSync(dirname(file), { recursive: true });
  return (count) => {
    writeFileSync(`${file}.new`, `${first + count}\n`);
    renameSync(`${file}.new`, file);
    return goesOn(count);
  };
}
