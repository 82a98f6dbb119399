/** `npm test` and `npm run test:slow` run every test file between them, and none twice. */
import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { slashed } from "../../src/base/os/paths.ts";
import { cleanEnvironment, ROOT } from "../cli/binary.ts";

/** They have configurations of their own. */
const OTHERS = /^test\/(?:browser|spark\/real|systems|windows|nightly|tla\/grammar|schemas\/generator)\//;

test("every test file is either quick or slow, according to vitest's own list", () => {
  const words = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--json"];
  const { stdout } = spawnSync(process.execPath, words, {
    cwd: ROOT,
    env: cleanEnvironment(),
    encoding: "utf8",
  });
  const listed = (JSON.parse(stdout) as { file: string; projectName: string }[]).map(
    ({ file, projectName }) =>
      `${projectName === "alone" ? "quick" : projectName} ${slashed(relative(ROOT, file))}`,
  );
  const files = readdirSync(join(ROOT, "test"), { recursive: true, encoding: "utf8" })
    .map((name) => slashed(join("test", name)))
    .filter((file) => file.endsWith(".test.ts") && !OTHERS.test(file));
  expect(listed.sort()).toEqual(
    files.map((file) => `${file.endsWith(".slow.test.ts") ? "slow" : "quick"} ${file}`).sort(),
  );
});
