/** `npm run test:tla -- DIRECTORY`, on a checkout and a list of our own. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";
import { counters, filesOf } from "./models.ts";
import { LIST, rowsOf } from "./repositories.js";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// The comparison starts each model through a Unix shell and `env`.
test.skipIf(NO_SHELL_SCRIPTS)("each listed model is reported as exact, different or missing", () => {
  const line = counters(String.raw`Next == x < 2 /\ x' = x + 1 /\ y' = y`, "");
  for (const [name, text] of Object.entries(filesOf(line))) scratch.write(`owner/name/tla/${name}`, text);
  const rows = [
    ["owner/name", "-deadlock", "no error", "", "3", "3"],
    ["owner/name", "-deadlock", "no error", "", "4", "4"],
    ["owner/absent", "", "deadlock", "2"],
  ].map(([repository, flags, ...answer]) => [
    repository,
    "abc",
    "tla",
    "M.tla",
    "M.cfg",
    flags,
    "",
    ...answer,
  ]);
  scratch.write("list.tsv", rows.map((row) => row.join("\t")).join("\r\n"));
  const { status, stdout } = spawnSync(
    process.execPath,
    [join(ROOT, "test/tla/compare.js"), ".", "--list", "list.tsv"],
    { cwd: scratch.directory, encoding: "utf8" },
  );
  expect([status, stdout.trim().split("\n").at(-1)]).toEqual([
    1,
    "1 exact, 0 explained, 0 refused, 1 different, 0 unfinished, 1 missing",
  ]);
});

test("every row of the recorded list names a whole commit", () => {
  const rows = rowsOf(LIST);
  expect(rows.length).toBeGreaterThan(100);
  expect(rows.filter(({ commit }) => !/^[\da-f]{40}$/.test(commit))).toEqual([]);
});
