/**
 * Decides which quick test files cannot share a process, from their text and that of the helpers that they import. A
 * needless match costs a second. If a file is missed and changes a global, lasting-changes.ts fails that file.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

const SIGNS: readonly RegExp[] = [
  /^\/\/ Needs its own process: /m,
  // A mock does not reach the modules that an earlier file has loaded.
  /\bvi\s*\.(?:mock|doMock|resetModules)\(/,
  // These modules patch globals, or load a bundle, which does so too.
  /\.\.\/src\/sanitizer\/(?:patches|runtime|outer-changes)/,
  /\/(?:begin-spec-thread|load-spec)\.ts"|\.\.\/dist\//,
  // These functions change a setting for the rest of the thread's life.
  /\b(?:allowWrites|checkInThisProcess|limitLists|listenToDoubts|useTemporaryRoot)\(/,
];

/** It imports from dist, but loads bundles only in other threads. */
const HARMLESS = "test/support/engine.ts";

const RELATIVE_IMPORT = /\b(?:from |import |import\()"(\.[^"]+\.(?:tsx?|m?js))"/g;

/** Returns paths relative to `root`, with slashes. */
export function quickFilesAlone(root = ROOT): string[] {
  return readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
    .map((name) => `test/${name.replaceAll("\\", "/")}`)
    .filter((file) => /(?<!\.slow)\.test\.ts$/.test(file) && needsOwnProcess(root, file));
}

function needsOwnProcess(root: string, testFile: string): boolean {
  const files = new Set([testFile]);
  for (const file of files) {
    // An import in the text of a spec may name no file.
    if (!file.startsWith("test/") || file === HARMLESS || !existsSync(join(root, file))) continue;
    const text = readFileSync(join(root, file), "utf8");
    if (SIGNS.some((sign) => sign.test(text))) return true;
    for (const [, specifier] of text.matchAll(RELATIVE_IMPORT)) files.add(posix.join(file, "..", specifier));
  }
  return false;
}
