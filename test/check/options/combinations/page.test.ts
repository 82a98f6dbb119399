/** docs/reference/COMBINATIONS.md shows the table's limits. `npx vitest run test/check/options/combinations/page.test.ts -u` writes them anew. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import {
  type Feature,
  MODEL_KINDS,
  MODES,
  type RunMode,
} from "../../../../src/check/options/combinations/features.ts";
import { TABLE } from "../../../../src/check/options/combinations/table.ts";
import { FLAG_ROWS } from "../../../../src/check/options/option-table.ts";

const PAGE = fileURLToPath(new URL("../../../../docs/reference/COMBINATIONS.md", import.meta.url));

/** The features that the page does not name by their flag. */
const NAMES: Partial<Record<Feature, string>> = {
  ...MODEL_KINDS,
  check: "every mode",
  tlc: "`dscheck tlc`",
  tlcDump: "`tlc -dump`",
  tlcSimulate: "`tlc -simulate`",
  spark: "`dscheck spark`",
  ci: "a check of `dscheck ci`",
  resume: "`resume`",
  format: "`--format json`",
};

function nameOf(feature: Feature): string {
  const [, row] = FLAG_ROWS.find(([name]) => name === feature) ?? [];
  return NAMES[feature] ?? `\`--${(row?.on ?? row?.off)!.name}\``;
}

/** Returns a line for each limit of a mode, with all features that have this limit. */
function linesOf(mode: RunMode): string[] {
  const byLimit = new Map<string, string[]>();
  for (const [feature, cell] of Object.entries(TABLE[mode]))
    if (cell.works && cell.limit !== undefined)
      byLimit.getOrInsert(cell.limit, []).push(nameOf(feature as Feature));
  return [...byLimit].map(
    ([limit, names], at) => `| ${at === 0 ? nameOf(mode) : ""} | ${names.join(", ")} | ${limit} |`,
  );
}

test("the page has every pair that works with a limit", async () => {
  const page = readFileSync(PAGE, "utf8");
  const table = /^\| mode \| accepts \|.*\n(?:\|.*\n)+/m;
  const lines = ["| mode | accepts | but |", "|---|---|---|", ...MODES.flatMap(linesOf)];
  expect(page).toMatch(table);
  await expect(page.replace(table, () => `${lines.join("\n")}\n`)).toMatchFileSnapshot(PAGE);
});
