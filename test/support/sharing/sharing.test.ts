/** Which test files get their own process, and how a file that needs one is noticed. */
import { expect, onTestFinished, test, vi } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { watchLastingChanges } from "./lasting-changes.ts";
import { quickFilesAlone } from "./own-process.ts";

test("a quick file runs alone if it asks for that, or if one of its helpers mocks a module", () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  scratch.write("test/plain.test.ts", 'import "./missing.ts";');
  scratch.write("test/asks.test.ts", "// Needs its own process: it measures the heap.");
  scratch.write("test/deep/mocks.test.ts", 'import { run } from "../helper.ts";');
  scratch.write("test/helper.ts", 'import "./mocking.ts";');
  scratch.write("test/mocking.ts", 'import "./helper.ts"; vi.mock("yaml");');
  scratch.write("test/mocks.slow.test.ts", 'import "./mocking.ts";');
  expect(quickFilesAlone(scratch.directory).sort()).toEqual(["test/asks.test.ts", "test/deep/mocks.test.ts"]);
});

test("a change of the process is named, unless it was undone", () => {
  const refuse = watchLastingChanges();
  vi.stubEnv("LEFT_BEHIND", "1").spyOn(Math, "random");
  expect(refuse).toThrow("has changed Math.random, process.env.LEFT_BEHIND;");
  vi.unstubAllEnvs().restoreAllMocks();
  expect(refuse).not.toThrow();
});
