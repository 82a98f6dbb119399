/** The manual's samples. test/docs/documents.slow.test.ts keeps them equal to the output on Linux. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { ROOT } from "../cli/binary.ts";

/** Returns the arguments of a page's first command line for a spec. */
export function wordsFor(spec: string, page: string): string {
  const lines = readFileSync(join(ROOT, page), "utf8").split("\n");
  const line = lines.find((one) => one.startsWith(`npx dscheck ${spec} `));
  return (line ?? expect.fail(`${page} has no command for ${spec}`)).replace("npx dscheck ", "");
}

/** Expects every line that a page shows for `npx dscheck WORDS`. */
export function expectReadmeOutput(words: string, stdout: string, page: string): void {
  const [, rest] = readFileSync(join(ROOT, page), "utf8").split(`\n$ npx dscheck ${words}\n`);
  expect(rest, `the sample of ${words} in ${page}`).toBeDefined();
  const shown = rest.slice(0, rest.indexOf("\n```")).split("\n");
  for (const line of shown) if (line !== "[...]") expect(stdout).toContain(`${line}\n`);
}
