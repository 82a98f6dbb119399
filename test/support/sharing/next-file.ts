/**
 * The setup file of the tests that share a process. vitest runs it before each test file, but runs its imports only once.
 * The files share the modules of src, and so their compiled code. Specs, fixtures and helpers are evaluated anew.
 */
import "../patches.ts";
import "../limit-commands.ts";
import { readFileSync } from "node:fs";
import { totalmem } from "node:os";
import { fileURLToPath } from "node:url";
import { afterAll, vi, type WorkerGlobalState } from "vitest";
import { slashed } from "../../../src/base/os/paths.ts";
import { specScope } from "../../../src/base/spec-scope.ts";
import { watchLastingChanges } from "./lasting-changes.ts";

const ROOT = slashed(fileURLToPath(new URL("../../../", import.meta.url)));

/** The helpers in this list install patches, or own reserved memory or the warm process. */
const KEPT = [
  "src/",
  "node_modules/",
  "test/support/sharing/",
  "test/support/patches.ts",
  "test/support/limit-commands.ts",
  "test/support/engine.ts",
  "test/cli/warm/",
].map((path) => ROOT + path);

/** Like `vi.resetModules`, which has no filter. */
function forgetModules(): void {
  const { evaluatedModules }: WorkerGlobalState = Reflect.get(globalThis, "__vitest_worker__");
  for (const [path, module] of evaluatedModules.idToModuleMap) {
    if (!path.startsWith(ROOT) || KEPT.some((kept) => path.startsWith(kept))) continue;
    Object.assign(module, { promise: undefined, exports: undefined, evaluated: false });
    module.importers.clear();
  }
}

/** Linux refuses to start a process while the searches of earlier files still reserve much address space. */
function freeAddressSpace(): void {
  if (process.platform !== "linux") return;
  const [, reservedKiB] = /^VmData:\s+(\d+)/m.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
  if (1024 * Number(reservedKiB) < totalmem() / 2) return;
  // V8 frees buffers in the background. The second collection waits for that.
  globalThis.gc!();
  globalThis.gc!();
}

forgetModules();
specScope.dispose();
freeAddressSpace();

const refuseLastingChanges = watchLastingChanges();

// The hooks of the test file run before this one.
afterAll(() => {
  vi.restoreAllMocks().useRealTimers().unstubAllEnvs().unstubAllGlobals();
  refuseLastingChanges();
});
