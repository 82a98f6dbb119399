/** Which paths of stored files stand for a file of the running package. */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { pathAfterUpgrade, resumedSpecPath } from "../../../src/base/os/versioned-paths.ts";
import { ROOT, Scratch } from "../../cli/binary.ts";

const SPEC = "specs/first/lock-service.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
scratch.write("node_modules/dscheck-extras/package.json", '{ "name": "dscheck-extras" }');

test.each([
  "node_modules/dscheck",
  "node_modules/.pnpm/dscheck@0.7.0/node_modules/dscheck",
  "node_modules/.store/dscheck-file-1111111111/package",
  "node_modules/.store/dscheck-npm-0.7.0-1111111111/package",
  ".yarn/unplugged/dscheck-file-1111111111/node_modules/dscheck",
])("a spec in the removed directory %s is the running package's", (directory) => {
  expect(pathAfterUpgrade(join(scratch.directory, directory, SPEC))).toBe(join(ROOT, SPEC));
});

test.each([
  "dscheck",
  "node_modules/dscheck-removed",
  "node_modules/@team/dscheck",
  "node_modules/.pnpm/team@1.0.0_dscheck@0.7.0/node_modules/team",
  "node_modules/.store/team-file-1111111111/package",
  "node_modules/.store/dscheck-extras-file-1111111111/package",
])("a spec in the removed directory %s is not replaced", (directory) => {
  const path = join(scratch.directory, directory, SPEC);
  expect(pathAfterUpgrade(path)).toBe(path);
});

test("while the old version still exists, only its own checkpoints move, and only once it is superseded", () => {
  const old = "project/node_modules/.store/1111111111";
  scratch.write(`${old}/package.json`, '{ "name": "dscheck", "version": "0.7.0" }');
  const path = scratch.write(`${old}/${SPEC}`, "");
  expect(resumedSpecPath(path, "0.7.0")).toBe(join(ROOT, SPEC));
  expect(resumedSpecPath(path, "0.6.0")).toBe(path);
  expect(pathAfterUpgrade(path)).toBe(path);
  symlinkSync(
    join(scratch.directory, old),
    join(scratch.directory, "project/node_modules/dscheck"),
    "junction",
  );
  expect(resumedSpecPath(path, "0.7.0")).toBe(path);
});
