import { testConfig } from "../../support/test-config.ts";

/** Tests that need Java, Python and Spark: `npm run test:spark`. One file after the other, as each starts Spark. */
export default testConfig({
  include: ["test/spark/real/**/*.test.ts"],
  // Otherwise Spark listens on the addresses of this machine.
  env: { SPARK_LOCAL_IP: "127.0.0.1", SPARK_LOCAL_HOSTNAME: "localhost" },
  testTimeout: 900_000,
  hookTimeout: 300_000,
  fileParallelism: false,
  reporters: ["verbose"],
});
