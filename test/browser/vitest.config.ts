import { testConfig } from "../support/test-config.ts";

/** Tests that need a browser: `npm run test:browser`. One file after the other, as each starts a browser. */
export default testConfig({
  include: ["test/browser/**/*.test.ts"],
  testTimeout: 60_000,
  hookTimeout: 60_000,
  fileParallelism: false,
});
