import { testConfig } from "../support/test-config.ts";

/** Tests that run the programs in examples, and need Go and Python: `npm run test:systems`. */
export default testConfig({
  include: ["test/systems/**/*.test.ts"],
  testTimeout: 900_000,
  hookTimeout: 600_000,
  fileParallelism: false,
  reporters: ["verbose"],
});
