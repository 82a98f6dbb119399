// @ts-check
/** The rows of bench/libraries.js. Each other file in this folder exports the `ROWS` of one library. */
import { readdirSync } from "node:fs";

/**
 * @typedef {object} Row
 * @property {string} name unique, and usable as the name of a file
 * @property {() => string | Promise<string>} driver builds the driver, and returns its command for the repository's root
 * @property {readonly string[]} [words] further words of the command, such as `["--set", "without=read"]`
 * @property {readonly string[]} fails the properties through which the bug shows; none if the row must find nothing
 */

/** @returns {Promise<Row[]>} */
export async function allRows() {
  const files = readdirSync(new URL(".", import.meta.url)).filter((file) => file !== "rows.js");
  const modules = await Promise.all(files.sort().map((file) => import(`./${file}`)));
  return modules.flatMap(({ ROWS }) => ROWS);
}
