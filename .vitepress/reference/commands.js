// @ts-check
/** The options of each command, from the tables of `dscheck help`. */
import { code, prose, table } from "./markdown.js";
import { load } from "./package.js";

/** @type {typeof import("../../src/check/options/option-table.ts")} */
const { USAGES } = load("./dist/check/options/option-table.js");
/** @type {typeof import("../../src/cli/help/groups.ts")} */
const { COMMAND_GROUPS } = load("./dist/cli/help/groups.js");
/** @type {typeof import("../../src/cli/help/help.ts")} */
const { optionsOf, TLC_OPTIONS } = load("./dist/cli/help/help.js");

/** @returns {string[]} */
export function commandBlocks() {
  return [
    "`npx dscheck help COMMAND` prints these options, with examples and [exit codes](../docs/commands/CLI.md#exit-codes).",
    ...Object.values(COMMAND_GROUPS)
      .flat()
      .flatMap(([command]) => sectionOf(command)),
  ];
}

/**
 * @param {import("../../src/check/options/option-table.ts").Command} command
 * @returns {string[]}
 */
function sectionOf(command) {
  const [usage, summary] = USAGES[command];
  const rows = optionsOf(command).flatMap(({ options }) =>
    options.map(({ flag, help }) => [code(flag), withLinks(help)]),
  );
  return [
    `## dscheck ${command}`,
    `${code(`dscheck ${usage} [options]`)}: ${withLinks(summary)}.`,
    ...(command === "tlc" ? [withLinks(`${TLC_OPTIONS} docs/language/TLA.md.`)] : []),
    table(["option", "meaning"], rows),
  ];
}

/**
 * @param {string} help
 * @returns {string}
 */
function withLinks(help) {
  return prose(help).replaceAll(/docs\/[\w-]+\/([\w-]+)\.md/g, "[$1](../$&)");
}
