/**
 * The time limit of a command that a test waits for synchronously. vitest cannot end such a test, so a command that
 * hangs would block the whole run, and no output would name it.
 */
import { TestRunner } from "vitest";

/** The limit in a hook, and while a file is being loaded. */
const OUTSIDE_TEST_MS = 900_000;

/** Returns the timeout of the current test. A command that takes longer would fail the test anyway. */
export function commandLimitMs(): number {
  return TestRunner.getCurrentTest()?.timeout || OUTSIDE_TEST_MS;
}

export function hungCommand(words: readonly string[], limitMs: number): Error {
  return new Error(`this command did not end within ${limitMs / 1000} s: ${words.join(" ")}`);
}
