/** An assertion that returns a promise cannot fail its test unless the test awaits it, so the linter must refuse such a call. */
import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../cli/binary.ts";

const BIOME = join(ROOT, "test/tools/node_modules/@biomejs/biome/bin/biome");

const ASSERTIONS = [
  "fc.assert(fc.property(fc.nat(), (count) => count < 3));",
  "expect(Promise.resolve()).rejects.toThrow();",
];

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Lints a test with these statements under the project's rules. Returns the exit code and the floating promises. */
function lint(statements: readonly string[]): { status: number | null; floating: string[] } {
  const lines = [
    'import * as fc from "fast-check";',
    'import { expect, test } from "vitest";',
    'test("sample", async () => {',
    ...statements,
    "});",
  ];
  scratch.write("sample.test.ts", lines.join("\n"));
  const { status, stdout } = spawnSync(
    process.execPath,
    [BIOME, "lint", "--reporter=github", "sample.test.ts"],
    { cwd: scratch.directory, encoding: "utf8" },
  );
  const errors = stdout.matchAll(/^::error title=\S*noFloatingPromises,.*?,line=(\d+),/gm);
  return { status, floating: errors.map(([, line]) => lines[Number(line) - 1]!).toArray() };
}

test("the linter refuses an assertion that is not awaited", () => {
  // Biome learns from the libraries' types which calls return a promise. It does not follow a link to them.
  for (const path of ["biome.json", "package.json", "node_modules/fast-check", "node_modules/vitest"])
    cpSync(join(ROOT, path), join(scratch.directory, path), { recursive: true });
  expect(lint(ASSERTIONS)).toEqual({ status: 1, floating: ASSERTIONS });
  expect(lint(ASSERTIONS.map((assertion) => `await ${assertion}`))).toEqual({ status: 0, floating: [] });
});
