/** Runs dscheck on a driver, and returns the facts that the tests of real libraries compare. */
import { expect } from "vitest";
import { dscheck } from "../cli/binary.ts";

export function realAnswers(id: string): string[] {
  const { code, stdout, stderr } = dscheck(["reproduce", id, "--real", "--format", "json"]);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout).real.map(
    ({ library, answer }: Record<string, string>) => `${library}: ${answer}`,
  );
}

/** Returns the violated properties, or else the verdict. `options` are words of the command, separated by spaces. */
export function outcome(driver: string, options: string): string[] {
  const words = ["raft-library", "--set", `driver=${driver}`, ...options.split(" "), "--format", "json"];
  const { error, verdict, violations } = JSON.parse(dscheck(words).stdout);
  expect(error).toBeNull();
  if (violations.length === 0) return [verdict];
  return violations.map(({ property }: Record<string, string>) => property).sort();
}
