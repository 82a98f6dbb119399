/** Copying and removing files without the functions that fail on Windows if a path is not ASCII. */
import { existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { copyTree, removeFile, removeTree } from "../../../src/base/files/portable.ts";
import { slashed } from "../../../src/base/os/paths.ts";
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

test.each(["win32", "linux"] as const)("on %s a tree is removed, and may be missing", (platform) => {
  scratch.write("tree/a/b.txt", "");
  removeTree(at("tree"), platform);
  expect(existsSync(at("tree"))).toBe(false);
  expect(() => removeTree(at("tree"), platform)).not.toThrow();
});

// Wine cannot make junctions.
test.skipIf(process.platform === "win32")("the removal for Windows keeps the target of a link", () => {
  scratch.write("installed/package.json", "");
  scratch.write("checkout/spec.ts", "");
  symlinkSync(at("installed"), at("checkout/node_modules"));
  removeTree(at("checkout"), "win32");
  expect([existsSync(at("checkout")), readdirSync(at("installed"))]).toEqual([false, ["package.json"]]);
});

test("removeFile accepts a missing file, and refuses a directory", () => {
  scratch.write("folder/file", "");
  removeFile(at("folder/file"));
  removeFile(at("folder/file"));
  expect(() => removeFile(at("folder"))).toThrow();
  expect(readdirSync(at("folder"))).toEqual([]);
});

test("no other code that runs on Windows calls cpSync or rmSync", () => {
  const source = fileURLToPath(new URL("../../../src", import.meta.url));
  const callers = readdirSync(source, { recursive: true, encoding: "utf8" })
    .map((name) => slashed(name))
    .filter((name) => /\.[jt]s$/.test(name))
    .filter((name) => /\b(?:cp|rm)Sync\(/.test(readFileSync(join(source, name), "utf8")));
  expect(callers).toEqual(["base/files/portable.ts"]);
});
