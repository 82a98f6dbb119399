/** `check()` of the built package, for tests of verdicts. A search of engine.ts is cheaper, but gives no report. */
import { createRequire } from "node:module";
import type { CheckOptions, CheckReport } from "../../src/index.ts";
import { IS_FULL } from "./full.ts";

const require = createRequire(import.meta.url);
const built: typeof import("../../src/index.ts") = require("../../dist/index.js");
const runner: typeof import("../../src/check/run/runner.ts") = require("../../dist/check/run/runner.js");

// A child process would get huge pages, which small searches do not need, and would lack the code cache.
if (!IS_FULL) runner.checkInThisProcess();

export type { CheckOptions, CheckReport };

/** Checks a spec file, by default with one worker. Only for slow test files, which have their own process. */
export function checked(file: string, options: CheckOptions = {}): Promise<CheckReport> {
  return built.check(file, { workers: 1, ...options });
}
