import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Tests that run the programs in examples, and need Go and Python: `npm run test:systems`. */
export default defineConfig({
  resolve: { alias: { dscheck: fileURLToPath(new URL("../../src/index.ts", import.meta.url)) } },
  test: {
    include: ["test/systems/**/*.test.ts"],
    setupFiles: ["test/support/patches.ts"],
    testTimeout: 900_000,
    hookTimeout: 600_000,
    fileParallelism: false,
  },
});
