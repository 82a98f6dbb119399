import { availableParallelism } from "node:os";
import { configDefaults, defineConfig, type UserWorkspaceConfig } from "vitest/config";
import { testConfig } from "./test/support/test-config.ts";

// They need a browser, Spark, Go, a grammar, or hours: npm run test:browser, test:spark, test:systems, test:grammar, test:nightly.
const OTHERS = [
  "test/browser/**",
  "test/spark/**",
  "test/systems/**",
  "test/tla/grammar/**",
  "test/nightly/**",
];

const SLOW = "test/**/*.slow.test.ts";

function project(name: string, include: string, exclude: readonly string[]): UserWorkspaceConfig {
  return testConfig({
    name,
    include: [include],
    exclude: [...configDefaults.exclude, ...OTHERS, ...exclude],
    setupFiles: ["test/support/limit-commands.ts"],
    // Thousands of checks would each start the compiler. The tests of types, and those that act as a new user, undo this.
    env: { DSCHECK_TYPES: "off" },
    testTimeout: 180_000,
    hookTimeout: 180_000,
  });
}

export default defineConfig({
  test: {
    // Most wait for processes, which begin with work for one core. Without this a machine with two runs one file at a time.
    // Windows has memory for only two searches at a time (src/check/system/memory.ts), and some tests run two.
    maxWorkers: process.platform === "win32" ? 1 : Math.max(2, availableParallelism() - 1),
    // The projects do not extend this configuration, because their copy of `maxWorkers` would override --maxWorkers.
    projects: [project("quick", "test/**/*.test.ts", [SLOW]), project("slow", SLOW, [])],
  },
});
