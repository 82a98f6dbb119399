// @ts-check
/** Finds the command and the exports of a built clone. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** @param {string} tree */
export function commandIn(tree) {
  return join(tree, "bin/dscheck.js");
}

/**
 * @param {string} tree
 * @returns {Promise<typeof import("../../src/index.ts")>}
 */
export function packageIn(tree) {
  return import(pathToFileURL(join(tree, "dist/index.js")).href);
}
