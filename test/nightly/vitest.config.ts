import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Comparisons that take an hour or more: `npm run test:nightly`. */
export default defineConfig({
  resolve: { alias: { dscheck: fileURLToPath(new URL("../../src/index.ts", import.meta.url)) } },
  test: {
    include: ["test/nightly/**/*.test.ts"],
    setupFiles: ["test/support/patches.ts"],
    testTimeout: 1_800_000,
    hookTimeout: 1_800_000,
    fileParallelism: false,
  },
});
