/**
 * Builds a driver for a version that its builds.json lists, and prints the command that starts it:
 *   node examples/drivers/build.js etcd v3.7.0
 * Builds are kept in DSCHECK_DRIVER_CACHE, or else in node_modules/.cache/dscheck-drivers.
 */
const { buildDriver } = await import(new URL("../../dist/cli/bugs/driver-build.js", import.meta.url).href);

const [folder, version, ...more] = process.argv.slice(2);
if (version === undefined || more.length > 0) {
  console.error("usage: node build.js FOLDER VERSION, with a version that FOLDER/builds.json lists");
  process.exit(151);
}
try {
  console.log(buildDriver(folder, version, { cache: "node_modules/.cache/dscheck-drivers" }).command);
} catch (error) {
  if (!Number.isInteger(error.code)) throw error;
  console.error(`dscheck: ${error.message}`);
  process.exitCode = error.code;
}
