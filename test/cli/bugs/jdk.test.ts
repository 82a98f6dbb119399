/** How the build of a driver finds a JDK. */
import { realpathSync, rmSync, symlinkSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { findJdk } from "../../../src/cli/bugs/jdk.ts";
import { IS_WINDOWS } from "../../support/platform.ts";
import { Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const JAVAC = IS_WINDOWS ? "bin/javac.exe" : "bin/javac";
const NEEDS = "the driver needs a JDK 21 or later";

function install(folder: string, version: string): string {
  scratch.write(`${folder}/${JAVAC}`, "");
  const release = `JAVA_VERSION_DATE="2025-04-15"\nJAVA_VERSION="${version}"\n`;
  return realpathSync(dirname(scratch.write(`${folder}/release`, release)));
}

const [jdk8, jdk17, jdk21] = [
  install("old/a", "1.8.0_392"),
  install("old/b", "17.0.15"),
  install("new/a", "21.0.1"),
];
const jdk25 = install("new/b/Contents/Home", "25");
const folders = ["absent", "old", "new"].map((name) => join(scratch.directory, name));
const pathOf = (...homes: string[]): string => homes.map((home) => join(home, "bin")).join(delimiter);

test.each([
  ["JAVA_HOME comes first", { JAVA_HOME: jdk21, PATH: pathOf(jdk25) }, jdk21],
  ["the path comes next, past its old JDKs", { JAVA_HOME: jdk8, PATH: pathOf(jdk17, jdk21, jdk25) }, jdk21],
  ["the newest in the usual folders comes last", { JAVA_HOME: folders[0], PATH: pathOf(jdk17) }, jdk25],
])("%s", (_, environment, expected) => {
  expect(findJdk(21, NEEDS, { environment, folders })).toBe(expected);
});

test.skipIf(IS_WINDOWS)("a link on the path leads to its JDK", () => {
  symlinkSync(join(jdk21, JAVAC), join(scratch.directory, "javac"));
  expect(findJdk(21, NEEDS, { environment: { PATH: scratch.directory }, folders: [] })).toBe(jdk21);
});

test("an old JDK is named in one line", () => {
  expect(() =>
    findJdk(21, NEEDS, { environment: { JAVA_HOME: jdk8 }, folders: folders.slice(0, 2) }),
  ).toThrow(`${NEEDS}; the newest JDK found is 17, in ${jdk17}; install one, or set JAVA_HOME to its folder`);
});

test("a runtime without a compiler is no JDK", () => {
  const JAVA_HOME = install("runtime", "25");
  rmSync(join(JAVA_HOME, JAVAC));
  expect(() => findJdk(21, NEEDS, { environment: { JAVA_HOME }, folders: [] })).toThrow(
    "; no JDK was found;",
  );
});
