/** The settings that the configurations of vitest share. */
import { fileURLToPath } from "node:url";
import { mergeConfig, type TestUserConfig, type ViteUserConfig } from "vitest/config";
import { keepThreadPoolAwake } from "../../src/base/os/thread-pool.ts";
import { fileTimes } from "./file-times.ts";
import { plainExports } from "./plain-exports.ts";
import { resume } from "./resume/plugin.ts";

// vitest's own process reads every file that a test imports.
keepThreadPoolAwake();

/** Returns a configuration for tests that import the source of dscheck. */
export function testConfig(test: TestUserConfig): ViteUserConfig {
  const shared: ViteUserConfig = {
    plugins: [plainExports, fileTimes, resume],
    resolve: { alias: { dscheck: fileURLToPath(new URL("../../src/index.ts", import.meta.url)) } },
    test: {
      tags: [{ name: "costly", description: "runs in .ci/run all, but not in .ci/run" }],
      // The specs of the tests would displace the entries in the user's own cache.
      env: {
        DSCHECK_START_CACHE: fileURLToPath(
          new URL("../../node_modules/.cache/dscheck-start", import.meta.url),
        ),
      },
      // Otherwise each use of a name from immutable goes through a Proxy.
      deps: { interopDefault: false },
      setupFiles: [test.isolate === false ? "test/support/sharing/next-file.ts" : "test/support/patches.ts"],
    },
  };
  return mergeConfig(shared, { test });
}
