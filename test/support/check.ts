/** `check()` of the built package, for tests of verdicts. A search of engine.ts is cheaper, but gives no report. */
import { createRequire } from "node:module";
import type { CheckOptions, CheckReport } from "../../src/index.ts";
import { IS_FULL } from "./full.ts";

const require = createRequire(import.meta.url);
const built: typeof import("../../src/index.ts") = require("../../dist/index.js");

// With a flag of the debugger, check() starts no child process. A child would lack the code cache and the flags of V8.
if (!IS_FULL) process.execArgv.push("--inspect-port=0");

export type { CheckOptions, CheckReport };

/** Checks a spec file, by default with one worker. Only for slow test files, which have their own process. */
export function checked(file: string, options: CheckOptions = {}): Promise<CheckReport> {
  return built.check(file, { workers: 1, ...options });
}

/** Like `checked`, but omits the test of shortcuts that follows a pass. No public option does that. */
export async function checkedWithoutShortcutTest(file: string, options: CheckOptions): Promise<CheckReport> {
  const {
    runCheck,
  }: typeof import("../../src/check/run/check.ts") = require("../../dist/check/run/check.js");
  const { report } = await runCheck(file, { workers: 1, ...options }, "program", null, {
    adjust: (given) => ({ ...given, keepsShortcuts: true }),
  });
  return report;
}
