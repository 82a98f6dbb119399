/** The record of the environment variables that a spec reads. */
import { mkdtempSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  ALL_NAMES,
  environmentReads,
  watchEnvironment,
} from "../../../src/sanitizer/patches/environment-reads.ts";

test("a clone of the environment counts as a read of all variables", () => {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-"));
  const file = join(directory, "spec.mjs");
  const [env, clone] = [process.env, structuredClone];
  let copies: unknown;
  try {
    watchEnvironment(file);
    copies = [structuredClone(process.env), structuredClone(new Set([1]))];
  } finally {
    process.env = env;
    globalThis.structuredClone = clone;
    syncBuiltinESMExports();
  }
  const reads = environmentReads(file);
  rmSync(directory, { recursive: true });
  expect(copies).toEqual([{ ...env }, new Set([1])]);
  expect(reads).toEqual([ALL_NAMES, ...Object.keys(env)].sort());
});
