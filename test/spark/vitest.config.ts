import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Tests that need Java, Python and Spark: `npm run test:spark`. One file after the other, as each starts Spark. */
export default defineConfig({
  resolve: { alias: { dscheck: fileURLToPath(new URL("../../src/index.ts", import.meta.url)) } },
  test: {
    include: ["test/spark/**/*.test.ts"],
    setupFiles: ["test/support/patches.ts"],
    testTimeout: 900_000,
    hookTimeout: 300_000,
    fileParallelism: false,
  },
});
