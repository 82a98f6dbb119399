/** Builds the drivers of examples/drivers. All tests share the builds, including those of `reproduce --real`. */
import { join } from "node:path";
import { ROOT } from "../cli/binary.ts";

process.env.DSCHECK_DRIVER_CACHE ||= join(ROOT, "node_modules/.cache/dscheck-drivers");

export { buildDriver } from "../../src/cli/bugs/driver-build.ts";
