import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Tests that need a browser: `npm run test:browser`. One file after the other, as each starts a browser. */
export default defineConfig({
  resolve: { alias: { dscheck: fileURLToPath(new URL("../../src/index.ts", import.meta.url)) } },
  test: {
    include: ["test/browser/**/*.test.ts"],
    setupFiles: ["test/support/patches.ts"],
    testTimeout: 60_000,
    hookTimeout: 60_000,
    fileParallelism: false,
  },
});
