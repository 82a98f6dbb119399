/** Copying and removing files. */
import { existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { copyTree, removeFile, removeTree } from "../../../src/base/files/portable.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const at = (path: string): string => join(scratch.directory, path);

test("a copy has nested and hidden files, and gets its parent folders", () => {
  scratch.write("José/.mvn/思.txt", "text");
  copyTree(at("José"), at("new/Zoë"));
  copyTree(at("José/.mvn/思.txt"), at("single/file"));
  expect(readFileSync(at("new/Zoë/.mvn/思.txt"), "utf8")).toBe("text");
  expect(readFileSync(at("single/file"), "utf8")).toBe("text");
});

test("a tree is removed, and may be missing", () => {
  scratch.write("tree/a/b.txt", "");
  removeTree(at("tree"));
  expect(existsSync(at("tree"))).toBe(false);
  expect(() => removeTree(at("tree"))).not.toThrow();
});

// Wine cannot make junctions.
test.skipIf(process.platform === "win32")("the removal of a tree keeps the target of a link", () => {
  scratch.write("installed/package.json", "");
  scratch.write("checkout/spec.ts", "");
  symlinkSync(at("installed"), at("checkout/node_modules"));
  removeTree(at("checkout"));
  expect([existsSync(at("checkout")), readdirSync(at("installed"))]).toEqual([false, ["package.json"]]);
});

test("removeFile accepts a missing file, and refuses a directory", () => {
  scratch.write("folder/file", "");
  removeFile(at("folder/file"));
  removeFile(at("folder/file"));
  expect(() => removeFile(at("folder"))).toThrow();
  expect(readdirSync(at("folder"))).toEqual([]);
});
