// @ts-check
/** Lists, unpacks or packs the archives in test/compat/releases. The exit code is 2 after a bad call. */
import { relative } from "node:path";
import { ArchiveError, contentsOf, hashOf, pack } from "./frozen/archive.js";
import { archiveOf, existingArchiveOf, FROZEN_VERSIONS, frozen } from "./frozen/releases.js";

const USAGE = `use one of these commands:
  npm run frozen list [VERSION]          lists the archives, or the files of one
  npm run frozen unpack [VERSION]        unpacks all archives, or one
  npm run frozen pack VERSION DIRECTORY  makes the archive of a new release`;

/** @param {string} version */
function summaryOf(version) {
  const archive = archiveOf(version);
  return `${version.padEnd(14)} ${String(contentsOf(archive).size).padStart(4)} files  ${hashOf(archive)}`;
}

/**
 * @param {string} version
 * @param {string} directory
 */
function packRelease(version, directory) {
  if (!/^\d+\.\d+\.\d+(-[\w.-]+)?$/.test(version))
    throw new ArchiveError(`${version} is not a version, such as 1.2.3`);
  pack(directory, archiveOf(version));
  return [summaryOf(version), "Add this hash to test/compat/releases.test.ts."];
}

/**
 * Returns the lines to print.
 * @param {readonly string[]} words
 */
function run([command, ...rest]) {
  if (command === "list" && rest.length === 0) return FROZEN_VERSIONS.map(summaryOf);
  if (command === "list" && rest.length === 1) return [...contentsOf(existingArchiveOf(rest[0])).keys()];
  if (command === "unpack" && rest.length <= 1)
    return (rest.length === 0 ? FROZEN_VERSIONS : rest).map((version) => relative(".", frozen(version)));
  if (command === "pack" && rest.length === 2) return packRelease(rest[0], rest[1]);
  throw new ArchiveError(USAGE);
}

try {
  console.log(run(process.argv.slice(2)).join("\n"));
} catch (error) {
  if (!(error instanceof ArchiveError)) throw error;
  console.error(`frozen: ${error.message}`);
  process.exitCode = 2;
}
