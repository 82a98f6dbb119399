/** The sample of Spark in LONG-SEARCHES.md. The other tests of the manual cannot run it, because it needs Spark. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { BINARY, cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("the command prints what the manual shows", () => {
  const page = readFileSync(join(ROOT, "docs/commands/LONG-SEARCHES.md"), "utf8");
  const [, line, shown] = /^npx dscheck (.*)\n```\n\n```text\n([^`]*)```/m.exec(page)!;
  const words = line!.split(" ").map((word) => word.replaceAll("'", "").replace("$PWD", scratch.directory));
  const { status, stdout, stderr } = spawnSync(process.execPath, [BINARY, ...words], {
    cwd: ROOT,
    env: cleanEnvironment(),
    encoding: "utf8",
  });
  for (const part of shown!.split("[...]\n")) expect(stderr + stdout).toContain(part);
  expect(status).toBe(0);
});
