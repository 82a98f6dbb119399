/** The code for Windows and macOS, as far as it can be tested on any system. */

import { execFileSync } from "node:child_process";
import { join, posix, win32 } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { replaceFile } from "../../../src/base/files/portable.ts";
import { defaultShare } from "../../../src/base/os/memory.ts";
import { isSamePath, pathInside, slashed } from "../../../src/base/os/paths.ts";
import { posixWord, quotedFor } from "../../../src/base/os/shell.ts";
import { logLine } from "../../../src/base/text/printable.ts";
import { expandWildcards } from "../../../src/cli/conform/wildcards.ts";
import { manifestMistake, wrongDependency } from "../../../src/cli/init/dependency.ts";
import { repositoryPath, uriOf } from "../../../src/report/source-root.ts";
import { callSite } from "../../../src/spec/call-site.ts";
import { pathOf } from "../../../src/spec/file-url.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

describe("paths", () => {
  test.each([
    ["file:///C:/Users/RUNNER%7E1/a%20%C3%A9/spec.mjs", true, "C:\\Users\\RUNNER~1\\a é\\spec.mjs"],
    ["file://server/share/spec.mjs", true, "\\\\server\\share\\spec.mjs"],
    ["C:\\100%\\spec.cjs", true, "C:\\100%\\spec.cjs"],
    ["file:///C:/a%23b%5C/spec.mjs", false, "/C:/a#b\\/spec.mjs"],
  ])("the place %s in a stack is a path", (place, isWindows, path) => {
    expect(pathOf(place, isWindows)).toBe(path);
  });

  test.each(["C:\\Program Files (x86)\\spec.cjs", "\\\\server\\share\\spec.cjs"])(
    "a stack names %s, and not Immutable.js",
    (file) => {
      const stack = `Error\n    at map (C:\\p\\node_modules\\immutable\\dist\\immutable.js:1:2)\n    at run (${file}:3:4)`;
      expect(callSite(Object.assign(new Error(), { stack }))).toEqual({ file, line: 3, column: 4 });
    },
  );

  test.each([
    ["c:\\Work\\specs\\a.ts", "specs/a.ts"],
    ["C:\\work\\..a.ts", "..a.ts"],
    ["C:\\work", ""],
    ["C:\\", null],
    ["C:\\workshop\\a.ts", null],
    ["D:\\work\\a.ts", null],
    ["\\\\server\\share\\a.ts", null],
  ])("%s inside C:\\work is %j", (file, inside) => {
    expect(pathInside("C:\\work", file, win32)).toBe(inside);
  });

  test("only Windows ignores case and takes a backslash for a separator", () => {
    expect([win32, posix].map((system) => isSamePath("/a/b.ts", "/A/B.ts", system))).toEqual([true, false]);
    expect([win32, posix].map((system) => slashed("a\\b", system))).toEqual(["a/b", "a\\b"]);
  });

  test("a file is in the repository, whatever the case of its drive", () => {
    expect(repositoryPath("a.ts", { root: "C:/Work", directory: "c:\\work\\Specs" })).toBe("Specs/a.ts");
    expect(repositoryPath("a.ts", { root: "/Work", directory: "/work/specs" })).toBe("a.ts");
  });

  test.each([
    ["D:/a b/#.ts", "file:///D:/a%20b/%23.ts"],
    ["//server/share/a.ts", "file://server/share/a.ts"],
    ["/a/b:c.ts", "file:///a/b%3Ac.ts"],
    ["a b/c.ts", "a%20b/c.ts"],
  ])("%s is the URI %s", (path, uri) => {
    expect(uriOf(path)).toBe(uri);
  });

  test("wildcards that no shell has expanded match logs", () => {
    for (const name of ["a/2.log", "a/1.log", "a/.3.log", "a/1xlog", "b (1)/10.log"]) scratch.write(name, "");
    const found = (pattern: string): string[] =>
      expandWildcards(join(scratch.directory, pattern)).map((file) =>
        slashed(file.slice(scratch.directory.length + 1)),
      );
    expect(found("*/*.log")).toEqual(["a/1.log", "a/2.log", "b (1)/10.log"]);
    expect(found("*/?.log")).toEqual(["a/1.log", "a/2.log"]);
    expect(found("* (1)/10.log")).toEqual(["b (1)/10.log"]);
    expect(found("c/*.log")).toEqual(["c/*.log"]);
  });
});

test.each([
  ["C:/specs/a.ts", "C:/specs/a.ts", "C:/specs/a.ts"],
  ["loss=1,restart=1", "loss=1,restart=1", '"loss=1,restart=1"'],
  ["it's (a) & b", "'it'\\''s (a) & b'", `"it's (a) & b"`],
  ["", "''", '""'],
  ["@a", "@a", '"@a"'],
  ["=a", "'=a'", "=a"],
  ["a b\\", "'a b\\'", "'a b\\'"],
  [`S={"$a'"}`, `'S={"$a'\\''"}'`, `'S={"$a''"}'`],
  ["$a\nb", `"$(printf '$a\\nb')"`, '"`$a$([char]10)b"'],
])("the word %j is quoted for sh and for PowerShell", (word, sh, windows) => {
  expect([posixWord(word), quotedFor("pwsh", word)]).toEqual([sh, windows]);
});

const AWKWARD_WORDS = [
  "a\nb",
  "a\n\n",
  "\n",
  "-n\t100% \\n \\0 'it' \"$HOME\" `id` $(id) !! )",
  "\u001b[31m1\u007f2\u0085\u2028\u202e é",
  "##[error]x",
];

test.skipIf(process.platform === "win32")("sh reads a word with control characters, and logs keep it", () => {
  const line = AWKWARD_WORDS.map(posixWord).join(" ");
  expect(logLine(line)).toBe(line);
  const printed = execFileSync("sh", ["-c", `printf '%s\\0' ${line}`], { encoding: "utf8" });
  expect(printed.split("\0").slice(0, -1)).toEqual(AWKWARD_WORDS);
});

test("on Windows all that a search reserves by default fits in half of the memory", () => {
  expect([defaultShare("win32"), defaultShare("darwin"), defaultShare("linux")]).toEqual([0.1, 0.75, 0.75]);
});

test.each([
  ["win32", "EPERM", 3],
  ["win32", "ENOENT", 1],
  ["linux", "EPERM", 1],
] as const)("on %s a rename that fails twice with %s is tried %i times", (platform, code, expected) => {
  let tries = 0;
  const replace = (): void =>
    replaceFile("a", "b", platform, () => {
      if (++tries < 3) throw Object.assign(new Error(code), { code });
    });
  if (expected === 3) replace();
  else expect(replace).toThrow(code);
  expect(tries).toBe(expected);
});

test("a package.json may begin with a byte order mark", () => {
  const text = '\ufeff{ "devDependencies": { "dscheck": "1.0.0" } }';
  const published = { version: "1.0.0", range: "1.0.0", file: null };
  expect(wrongDependency(text, scratch.directory, published, "package-lock.json")).toBeNull();
  expect(manifestMistake(text)).toBeNull();
  expect(manifestMistake("\ufeff{,}")).toBe("unexpected , at column 2: {,}");
});
