// @ts-check
/** Compares the models of public repositories with TLC's answers. The head of the list explains its columns. */
import { existsSync, readFileSync } from "node:fs";
import { join, posix, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError } from "../../bench/measured-run.js";

export const LIST = fileURLToPath(new URL("recorded/repositories.tsv", import.meta.url));
const BIN = fileURLToPath(new URL("../../bin/dscheck.js", import.meta.url));

const COLUMNS = /** @type {const} */ ([
  "repository",
  "commit",
  "directory",
  "module",
  "config",
  "flags",
  "environment",
  "result",
  "steps",
  "distinct",
  "generated",
  "options",
]);
/** @typedef {Record<(typeof COLUMNS)[number], string>} Row */

/** @type {Record<string, number>} */
const EXIT_CODES = {
  "no error": 0,
  "no error so far": 152,
  assumption: 10,
  deadlock: 11,
  invariant: 12,
  "action property": 13,
  liveness: 13,
  assertion: 14,
};

/**
 * @param {string} list
 * @returns {Row[]}
 */
export function rowsOf(list) {
  if (!existsSync(list)) throw new BenchError(`the list ${list} does not exist`);
  const lines = readFileSync(list, "utf8").split(/\r?\n/);
  return lines.flatMap((line, index) => {
    if (line === "" || line.startsWith("#") || line === COLUMNS.join("\t")) return [];
    const cells = line.split("\t");
    const row = /** @type {Row} */ (Object.fromEntries(COLUMNS.map((name, i) => [name, cells[i] ?? ""])));
    if (Object.hasOwn(EXIT_CODES, row.result)) return [row];
    const known = Object.keys(EXIT_CODES).join(", ");
    throw new BenchError(`${list}:${index + 1}: the result "${row.result}" is none of: ${known}`);
  });
}

/**
 * @param {string} list
 * @param {string} checkouts a directory that holds each repository as OWNER/NAME
 * @param {string} secondsMax
 * @returns {import("./compare.js").Comparison[]}
 */
export function listedComparisons(list, checkouts, secondsMax) {
  if (!existsSync(checkouts)) throw new BenchError(`the directory ${checkouts} does not exist`);
  return rowsOf(list).map((row) => {
    const name = posix.join(row.repository, row.directory, row.config);
    const cwd = resolve(checkouts, row.repository, row.directory);
    if (![row.module, row.config].every((file) => existsSync(join(cwd, file))))
      return { name, missing: `check out commit ${row.commit} in ${join(checkouts, row.repository)}` };
    const command = [
      ...["env", ...words(row.environment), process.execPath, BIN, "tlc", "-config", row.config, row.module],
      ...words(row.flags),
      ...words(row.options),
      ...(row.result === "no error so far" ? ["--max-depth", row.steps] : []),
      ...["--format", "json", "--max-seconds", secondsMax],
    ];
    return { name, command, cwd, judge: (run) => judge(row, run) };
  });
}

/** @param {string} text */
function words(text) {
  return text.split(" ").filter((word) => word !== "");
}

/**
 * @param {Row} row
 * @param {Pick<import("./compare.js").MeasuredRun, "code" | "output">} run
 * @returns {[import("./compare.js").Outcome, string]}
 */
export function judge(row, { code, output }) {
  const { states, stopped, violations, error, notes = [], uncovered } = JSON.parse(output || "{}");
  const counts = `${states?.distinct ?? 0} distinct, ${states?.generated ?? 0} generated`;
  if (code === 150) return ["refused", error.message];
  if (stopped && stopped.by !== "depth") return ["unfinished", counts];
  if (code !== EXIT_CODES[row.result])
    return ["different", `exit code ${code} for "${row.result}" ${error?.message ?? ""}`];
  // The counts at a violation depend on the order of the search, and a lasso need not be a shortest one.
  let [ours, theirs] = [row.result, row.result];
  if (row.result.startsWith("no error"))
    [ours, theirs] = [counts, `${row.distinct} distinct, ${row.generated} generated`];
  else if (row.steps !== "")
    [ours, theirs] = [violations[0]?.steps, row.steps].map((steps) => `${row.result} after ${steps} steps`);
  if (ours === theirs) return ["exact", ours];
  const both = `${ours}; TLC has ${theirs}`;
  const reduction = /** @type {{ name: string }[]} */ (notes).find(({ name }) =>
    /^(SYMMETRY|VIEW)$/.test(name),
  );
  const cause = uncovered?.length > 0 ? "random draws" : reduction?.name;
  return cause === undefined ? ["different", both] : ["explained", `${both}, because of ${cause}`];
}
