// @ts-check
/**
 * Runs one check with the library of a tree, and prints its report as JSON, with the seconds until its first failure.
 *
 *   node timed-check.js TREE SPEC OPTIONS_AS_JSON
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const [tree, file, options] = process.argv.slice(2);
const { check } = /** @type {typeof import("../../../src/index.ts")} */ (
  await import(pathToFileURL(join(tree, "dist/index.js")).href)
);
/** @type {number | null} */
let failedAt = null;
const report = await check(file, {
  ...JSON.parse(options),
  onProgress({ found }) {
    if (found !== undefined) failedAt ??= process.uptime();
  },
});
console.log(JSON.stringify({ seconds: failedAt ?? process.uptime(), report }));
