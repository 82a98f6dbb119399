/** A build is left out only when dist is what these very files gave. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { isBuilt, recordBuild, sourcesHash } from "../../../scripts/build/build-record.js";
import { Scratch } from "../../cli/binary.ts";

const FILES = {
  "package.json": "{}",
  "tsconfig.json": "{}",
  "tsconfig.build.json": "{}",
  "scripts/build/pack.js": "",
  "specs/one.ts": "",
  "src/one.ts": "export const one = 1;",
  "src/deep/two.ts": "export const two = 2;",
  "node_modules/.package-lock.json": '{ "immutable": "5.2.1" }',
  "dist/one.js": "export const one = 1;",
  "dist/deep/two.js": "export const two = 2;",
};

let scratch = new Scratch();
beforeEach(() => {
  for (const [name, text] of Object.entries(FILES)) scratch.write(name, text);
  recordBuild(scratch.directory, sourcesHash(scratch.directory));
});
afterEach(() => {
  scratch.remove();
  scratch = new Scratch();
});

const built = (): boolean => isBuilt(scratch.directory);
const remove = (name: string): void => rmSync(join(scratch.directory, name), { recursive: true });

test("an unchanged tree is not built again, even if a checkout has rewritten its files", () => {
  expect(built()).toBe(true);
  for (const [name, text] of Object.entries(FILES)) scratch.write(name, text);
  expect(built()).toBe(true);
});

test.each(Object.keys(FILES))("a change of %s triggers a build, and so does its removal", (name) => {
  scratch.write(name, "changed");
  expect(built()).toBe(false);
  scratch.write(name, FILES[name as keyof typeof FILES]);
  expect(built()).toBe(true);
  remove(name);
  expect(built()).toBe(false);
});

test.each(["src/new.ts", "dist/stray.js"])("a new file triggers a build: %s", (name) => {
  scratch.write(name, "");
  expect(built()).toBe(false);
});

test("there is a build after dist was removed, and after packages were reinstalled", () => {
  remove("dist");
  expect(built()).toBe(false);
  for (const [name, text] of Object.entries(FILES)) scratch.write(name, text);
  expect(built()).toBe(true);
  remove("node_modules");
  scratch.write("node_modules/.package-lock.json", FILES["node_modules/.package-lock.json"]);
  expect(built()).toBe(false);
});

test("a file that is saved while a build continues belongs to no build", () => {
  const before = sourcesHash(scratch.directory);
  scratch.write("src/one.ts", "saved meanwhile");
  recordBuild(scratch.directory, before);
  expect(built()).toBe(false);
});
