/** Writes the code caches anew for each run of vitest, so that they are never those of an earlier build. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestProject } from "vitest/node";
import { SLOW_FILE_FLAGS, V8_FLAGS } from "../v8-flags.mjs";

declare module "vitest" {
  interface ProvidedContext {
    /** The path of a code cache for each set of flags. Only the slow tests have them. */
    codeCaches?: { readonly warmProcess: string; readonly slowFile: string };
  }
}

const WRITE = fileURLToPath(new URL("./write.mjs", import.meta.url));

export function setup(project: TestProject): () => void {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-code-cache-"));
  const warmProcess = join(directory, "warm-process");
  const slowFile = join(directory, "slow-file");
  execFileSync(process.execPath, [...V8_FLAGS, WRITE, warmProcess]);
  execFileSync(process.execPath, [...SLOW_FILE_FLAGS, WRITE, slowFile]);
  project.provide("codeCaches", { warmProcess, slowFile });
  return () => rmSync(directory, { recursive: true, force: true });
}
