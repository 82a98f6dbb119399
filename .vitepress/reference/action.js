// @ts-check
/** The inputs and outputs of action.yml. */
import { parse } from "yaml";
import { readText } from "../links.js";
import { code, prose, table } from "./markdown.js";
import { ROOT } from "./package.js";

/** @typedef {Record<string, { description: string, default?: string }>} Entries */

/** @returns {string[]} */
export function actionBlocks() {
  /** @type {{ inputs: Entries, outputs: Entries }} */
  const { inputs, outputs } = parse(readText(ROOT, "action.yml"));
  return [
    "The action runs `dscheck ci` on GitHub. The [guide on CI](../guides/CI.md) has a workflow that uses it.",
    "## Inputs",
    table(
      ["input", "default", "meaning"],
      Object.entries(inputs).map(([name, input]) => [
        code(name),
        code(input.default ?? ""),
        prose(input.description),
      ]),
    ),
    "## Outputs",
    table(
      ["output", "meaning"],
      Object.entries(outputs).map(([name, { description }]) => [code(name), prose(description)]),
    ),
  ];
}
