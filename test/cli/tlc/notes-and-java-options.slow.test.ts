/** The notes of `dscheck tlc`, and the options of Java that it accepts. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { translate } from "../../../src/cli/tlc/flags.ts";
import { withJavaOptions } from "../../../src/cli/tlc/java-options.ts";
import { dscheck, ROOT, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
cpSync(join(ROOT, "test/cli/tlc/models"), scratch.directory, { recursive: true });

const tlc = (line: string, environment = {}) =>
  dscheck(["tlc", ...line.split(" ")], scratch.directory, environment);

test("ToJson of an empty sequence holds with a warning, although a file has {} elsewhere", () => {
  const { code, stdout } = tlc("Keys --expect holds-without-warnings");
  expect(code).toBe(0);
  expect(stdout).toContain("5 states generated, 4 distinct states found");
  expect(stdout).toMatch(/^Warning +Keys\.tla:8:.*\[json-text:empty\]/ms);
});

test("ToJson of a file's {} in a variable gets the note, and fails under --strict", () => {
  const text = readFileSync(join(scratch.directory, "Keys.tla"), "utf8");
  scratch.write("Votes.tla", text.replace("Keys", "Votes").replace("ToJson(log)", "ToJson(votes)"));
  const { code, stdout } = tlc("-config Keys Votes --strict");
  expect(code).toBe(150);
  expect(stdout).toContain("[json-text:empty]");
  expect(stdout).not.toContain("No error has been found");
});

test("with -tool, a note is outside TLC's messages", () => {
  const { code, stdout } = tlc("-tool Keys");
  expect(code).toBe(0);
  const outside = stdout.replaceAll(/^@!@!@STARTMSG (\d+):.*?^@!@!@ENDMSG \1 @!@!@$/gms, "");
  expect(outside).toContain("[json-text:empty]");
  expect(outside).not.toContain("@!@!@");
});

test("TLC's other properties in JAVA_TOOL_OPTIONS are named and ignored", () => {
  const overrides = "-Dtlc2.overrides.TLCOverrides=Mine";
  const others = ["TLCGlobals.chkpt=0", "tool.ModelChecker.vetoCleanup=true", "TLC.stopAfter=soon"];
  const properties = [overrides, ...others.map((name) => `-Dtlc2.${name}`)];
  const { code, stdout, stderr } = tlc("Count", { JAVA_TOOL_OPTIONS: properties.join(" ") });
  expect(code).toBe(0);
  expect(stdout).toContain("5 states generated, 4 distinct states found");
  for (const property of properties) expect(stderr).toContain(`ignoring ${property}`);
  expect(stderr).toContain(`${overrides} in JAVA_TOOL_OPTIONS`);
  expect(() => translate([overrides, "tlc2.TLC", "Count"])).toThrow("is not supported");
});

test.each([
  "-verbose:gc",
  "-enableassertions",
  "--enable-native-access=ALL-UNNAMED",
  "--enable-preview",
  "-p lib",
])("the JVM's option %s is ignored", (option) => {
  for (const main of ["tlc2.TLC", "-jar tla2tools.jar"]) {
    const { words, ignored } = translate(`${option} ${main} Count`.split(" "));
    expect(words).toEqual(translate(["Count"]).words);
    expect(ignored.has(option)).toBe(true);
  }
});

test.each(["-Dtlc2.TLC.stopAfter=9", "--max-seconds 9"])(
  "%s overrides a stopAfter in the environment",
  (limit) => {
    const environment = { JAVA_TOOL_OPTIONS: "-Dtlc2.TLC.stopAfter=5" };
    const { words } = translate(withJavaOptions([...limit.split(" "), "Count"], environment));
    expect(words).toEqual(["Count.tla", "--max-seconds", "9", "--workers", "1"]);
  },
);

test("known options count before the class name, and unknown ones are refused after it", () => {
  const { words } = translate("--quiet --max-states=9 -deadlock tlc2.TLC Count".split(" "));
  expect(words).toEqual(expect.arrayContaining(["--quiet", "--max-states=9", "--no-deadlock"]));
  expect(() => translate(["tlc2.TLC", "-deadlok", "Count"])).toThrow("is not supported");
});
