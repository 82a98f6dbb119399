import { testConfig } from "../support/test-config.ts";

/** Comparisons that take an hour or more: `npm run test:nightly`. */
export default testConfig({
  include: ["test/nightly/**/*.test.ts"],
  testTimeout: 1_800_000,
  hookTimeout: 1_800_000,
  fileParallelism: false,
  reporters: ["verbose"],
});
