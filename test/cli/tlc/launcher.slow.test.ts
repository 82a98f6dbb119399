/** bin/java: calls of TLC run dscheck, and all other calls run the real Java. */
import { spawnSync } from "node:child_process";
import { chmodSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Runs `java` with a PATH that has a link to the launcher, then the launcher, and then a mock of Java. */
function java(line: string) {
  const { directory } = scratch;
  const path = [
    directory,
    join(ROOT, "bin"),
    join(directory, "real java"),
    dirname(process.execPath),
    process.env.PATH,
  ];
  const env = { ...cleanEnvironment(), PATH: path.join(":"), JAVA_HOME: ROOT };
  return spawnSync("sh", ["-c", `java ${line}`], { cwd: directory, env, encoding: "utf8" });
}

describe.skipIf(process.platform === "win32")("the launcher", () => {
  beforeAll(() => {
    symlinkSync(join(ROOT, "bin/java"), join(scratch.directory, "java"));
    chmodSync(scratch.write("real java/java", '#!/bin/sh\necho "$JAVA_HOME$*"\nexit 7\n'), 0o755);
    scratch.write(
      "my specs/M.tla",
      '---- MODULE M ----\nEXTENDS TLC\nASSUME PrintT("hello")\nVARIABLE x\nInit == x = 0\nNext == x = 0 /\\ x\' = 1\nI == x = 0\n====\n',
    );
    scratch.write("my specs/M.cfg", "INIT Init NEXT Next");
  });

  test.each([
    ["-Xmx1g -cp tla2tools.jar -DTLA-Library= tlc2.TLC", 11],
    ["--add-opens a/b=c -jar lib/tla2tools-1.7.4.jar -deadlock", 0],
    ["-verbose:gc --enable-native-access=ALL-UNNAMED --add-reads a=b tlc2.TLC -deadlock", 0],
  ])("runs dscheck for %s, with all output on standard output", (line, status) => {
    const stdout = expect.stringMatching(/^"hello"$.*^Verdict/ms);
    expect(java(`${line} 'my specs/M'`)).toMatchObject({ status, stdout, stderr: "" });
  });

  test("prints a violation once, so that a script can cut out its trace", () => {
    scratch.write("I.cfg", "INIT Init NEXT Next INVARIANT I");
    const { stdout } = java("tlc2.TLC -config I 'my specs/M' | grep -A 2 'Invariant .* is violated'");
    expect(stdout).toBe(
      "Error: Invariant I is violated.\nError: The behavior up to this point is:\nState 1: <Initial predicate>\n",
    );
  });

  test.each([
    "",
    "-version",
    "--dry-run tlc2.TLC M",
    "-cp tla2tools.jar tla2sany.SANY M.tla",
    "-cp tla2tools.jar tlc2.TLC -debugger M",
    "-jar tla2tools.jar",
    "-jar other.jar tlc2.TLC M",
    "Other tlc2.TLC M",
  ])("runs the real Java for %j", (line) => {
    expect(java(line)).toMatchObject({ status: 7, stdout: `${line}\n` });
  });
});
