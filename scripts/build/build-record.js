/**
 * Records hashes of the build's inputs and of dist, so that a build can be skipped if neither has changed. The inputs
 * are the sources, the compiler settings and the installed packages, some of which are packed into dist. Timestamps
 * would not work: a checkout renews them all, and a deleted file has none.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** `npm ci` removes this file along with node_modules, and it is never published. */
const RECORD = "node_modules/.cache/dscheck-build.json";

/** npm's list of installed packages. If it is missing, the build is never skipped. */
const INSTALLED = "node_modules/.package-lock.json";

const SOURCES = [
  "src",
  "specs",
  "scripts/build",
  "package.json",
  "tsconfig.json",
  "tsconfig.build.json",
  INSTALLED,
];

/** @param {string} root */
export function sourcesHash(root) {
  return hashOf(root, SOURCES);
}

/** @param {string} root */
export function isBuilt(root) {
  if (![RECORD, INSTALLED, "dist"].every((name) => existsSync(join(root, name)))) return false;
  return readFileSync(join(root, RECORD), "utf8") === recordOf(root, sourcesHash(root));
}

/**
 * @param {string} root
 * @param {string} sources the hash of the sources from before the build, because files may be saved during it
 */
export function recordBuild(root, sources) {
  const file = join(root, RECORD);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, recordOf(root, sources));
}

/**
 * @param {string} root
 * @param {string} sources
 */
function recordOf(root, sources) {
  return JSON.stringify({ sources, dist: hashOf(root, ["dist"]) });
}

/**
 * Hashes the names and contents of files. A directory stands for all files in it.
 * @param {string} root
 * @param {readonly string[]} names
 */
function hashOf(root, names) {
  const hash = createHash("sha256");
  for (const name of names) {
    const path = join(root, name);
    const isDirectory = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
    const inside = isDirectory ? readdirSync(path, { recursive: true, encoding: "utf8" }).sort() : [""];
    for (const one of inside) {
      const file = join(path, one);
      if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true) continue;
      const content = readFileSync(file);
      hash.update(JSON.stringify([name, one, content.length])).update(content);
    }
  }
  return hash.digest("hex");
}
