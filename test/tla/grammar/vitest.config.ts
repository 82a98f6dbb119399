import { defineConfig } from "vitest/config";
import { fileTimes } from "../../support/file-times.ts";

/** Tests that need the package in this folder's package.json: `npm run test:grammar`. */
export default defineConfig({
  plugins: [fileTimes],
  test: { include: ["test/tla/grammar/*.test.ts"], testTimeout: 180_000 },
});
