/** Identifies the working tree in the current directory: all files that git does not ignore, whether committed or not. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";

/** The environment variables that change which tests run, or how they run. */
const SETTINGS = /^(DSCHECK_|TLA|SPARK_|JAVA_|(CI|COMMUNITY_MODULES|NODE_OPTIONS|ONLY_NEW|SYSTEMS)$)/;

/** @param {string | Buffer} data */
const hashOf = (data) => createHash("sha256").update(data).digest("hex").slice(0, 32);

function treeFiles() {
  const words = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", words, { encoding: "utf8", maxBuffer: 2 ** 28 }).split("\0");
  // git also lists a deleted file until its deletion is staged.
  const files = paths
    .filter(existsSync)
    .sort()
    .map((path) => ({ path, stats: statSync(path) }));
  return files.filter(({ stats }) => stats.isFile());
}

/** Returns a hash of the files' contents, Node.js, the user and the settings. A commit does not change it. */
export function treeKey() {
  const files = treeFiles().map(({ path, stats }) => [path, stats.mode, hashOf(readFileSync(path))]);
  const settings = Object.entries(process.env).filter(([name]) => SETTINGS.test(name));
  const machine = [process.version, process.platform, process.arch, process.getuid?.()];
  return hashOf(JSON.stringify([files, settings.sort(), machine]));
}

/** Returns a hash of the files' times. It is cheaper than the key, and also shows an edit that has been undone. */
export function treeStamp() {
  const files = treeFiles().map(({ path, stats }) => [path, stats.mode, stats.size, stats.mtimeMs]);
  return hashOf(JSON.stringify(files));
}
