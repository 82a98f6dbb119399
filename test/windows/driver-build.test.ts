/** Builds of drivers with Maven, which is a batch file on Windows. A stand-in records its arguments. */
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { type BuiltDriver, buildRecipe, recipeOf } from "../../src/cli/bugs/driver-build.ts";
import { IS_WINDOWS } from "../support/platform.ts";
import { foreignFolder, Terminal } from "./terminal.ts";

const folder = foreignFolder();
writeFileSync(join(folder, "mvn.cmd"), '@node "%~dp0record.cjs" %*\r\n');
writeFileSync(
  join(folder, "record.cjs"),
  'require("fs").writeFileSync("words.json", JSON.stringify(process.argv.slice(2)));',
);
writeFileSync(join(folder, "failing.cmd"), "@echo [ERROR] no such version\r\n@exit 1\r\n");
vi.stubEnv("PATH", folder + delimiter + process.env.PATH);
vi.stubEnv("DSCHECK_DRIVER_CACHE", join(folder, "cache"));

function buildWith(words: readonly string[]): BuiltDriver {
  return buildRecipe("toy", { needs: "Maven", build: [words], run: 'node "{directory}/driver.mjs"' }, {});
}

describe.runIf(IS_WINDOWS)("a driver's build", () => {
  test("finds mvn.cmd, passes its arguments, and gives a driver that answers", () => {
    const [maven] = recipeOf("microraft", "0.5").build;
    const { directory, command } = buildWith(maven);
    expect(JSON.parse(readFileSync(join(directory, "words.json"), "utf8"))).toEqual(maven.slice(1));
    writeFileSync(join(folder, "reset.json"), '{"do": "reset", "node": 1, "nodes": 2}\n');
    const { stdout } = new Terminal(folder).run(`${command} < reset.json`);
    expect(JSON.parse(stdout)).toMatchObject({ view: { role: "follower" } });
  });

  test("reports the error of a batch file", () => {
    expect(() => buildWith(["failing"])).toThrow(/the build failed with: \[ERROR\] no such version$/);
  });

  test("reports a missing program", () => {
    expect(() => buildWith(["no-such-maven"])).toThrow("no-such-maven was not found");
  });
});
