/** In 0.9.0, the option `driver` was always a command of the shell, even if it ended like a module. */
import { chmodSync } from "node:fs";
import { dirname } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { shellCommandOf } from "../../src/driver/serve/module-command.ts";
import { Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
afterEach(() => void vi.unstubAllEnvs());

const isCommand = (driver: string): boolean => shellCommandOf(driver, scratch.directory, "") === driver;

function executable(name: string, text: string): string {
  const path = scratch.write(name, text);
  chmodSync(path, 0o755);
  return path;
}

test("a shell script without a line #! stays a command", () => {
  executable("start.js", "export LEVEL=1\nexec node driver.mjs\n");
  expect(isCommand("./start.js")).toBe(true);
});

test("a program in PATH stays a command beside a module of the same name", () => {
  scratch.write("driver.js", "export default () => {};");
  expect(isCommand("driver.js")).toBe(false);
  vi.stubEnv("PATH", dirname(executable("bin/driver.js", "#!/usr/bin/env node\n")));
  expect(["driver.js", "./driver.js"].map(isCommand)).toEqual([true, false]);
});
