import { availableParallelism } from "node:os";
import { configDefaults, defineConfig, mergeConfig, type UserWorkspaceConfig } from "vitest/config";
import { IS_FULL } from "./test/support/full.ts";
import { quickFilesAlone } from "./test/support/sharing/own-process.ts";
import { testConfig } from "./test/support/test-config.ts";
import { SLOW_FILE_FLAGS, V8_FLAGS } from "./test/support/v8-flags.mjs";

// They need a browser, Spark, Go, Windows, further packages, or hours. Each has its own script in package.json.
const OTHERS = [
  "test/browser/**",
  "test/spark/real/**",
  "test/systems/**",
  "test/windows/**",
  "test/tla/grammar/**",
  "test/schemas/generator/**",
  "test/nightly/**",
];

const SLOW = "test/**/*.slow.test.ts";

/** The quick files that cannot share a process. */
const ALONE = quickFilesAlone();

/** Saves much of V8's compiling in the slow tests. The full form does without it, as users do. */
const LESS_COMPILING: UserWorkspaceConfig = { test: { execArgv: SLOW_FILE_FLAGS } };

function project(name: string, include: string[], exclude: readonly string[]): UserWorkspaceConfig {
  // A quick file would spend most of its time on starting and importing. A slow file would gain little from sharing.
  const isolate = name !== "quick" || IS_FULL;
  return testConfig({
    name,
    include,
    isolate,
    // Also in shuffled order, no isolated file may come between the others, because it would end their process.
    sequence: { groupOrder: isolate ? 1 : 0 },
    execArgv: isolate ? [] : V8_FLAGS,
    exclude: [...configDefaults.exclude, ...OTHERS, ...exclude],
    setupFiles: isolate ? ["test/support/limit-commands.ts"] : [],
    // Thousands of checks would each start the compiler. The tests of types, and those that act as a new user, undo this.
    // Each pass would also spend ten seconds on larger sizes. The tests of sizes undo that.
    env: { DSCHECK_TYPES: "off", DSCHECK_ONE_MODEL: "1" },
    testTimeout: 180_000,
    hookTimeout: 180_000,
  });
}

export default defineConfig({
  test: {
    // Most wait for processes, which begin with work for one core. Without this a machine with two runs one file at a time.
    // Windows has memory for only two searches at a time (src/base/os/memory.ts), and some tests run two.
    maxWorkers: process.platform === "win32" ? 1 : Math.max(2, availableParallelism() - 1),
    // The projects do not extend this configuration, because their copy of `maxWorkers` would override --maxWorkers.
    projects: [
      project("quick", ["test/**/*.test.ts"], [SLOW, ...ALONE]),
      project("alone", ALONE, []),
      mergeConfig(project("slow", [SLOW], []), IS_FULL ? {} : LESS_COMPILING),
    ],
  },
});
