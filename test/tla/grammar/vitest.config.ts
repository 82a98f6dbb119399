import { defineConfig } from "vitest/config";

/** Tests that need the package in this folder's package.json: `npm run test:grammar`. */
export default defineConfig({ test: { include: ["test/tla/grammar/*.test.ts"], testTimeout: 180_000 } });
