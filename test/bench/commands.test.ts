import { expect, test } from "vitest";
import { rowsOf } from "../../bench/commands/rows.js";
import { COMMANDS } from "../../src/check/options/option-table.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";

const ROWS = rowsOf("clone");

test("every command has a row", () => {
  const timed = new Set(ROWS.map(({ name }) => name.split(/[ ,]/)[0]));
  expect(COMMANDS.filter((command) => !timed.has(command))).toEqual([]);
});

test("the row of the reports writes every kind", () => {
  const { command } = ROWS.find(({ name }) => name.includes("--report"))!.jobs[0];
  const written = command.filter((_, at) => command[at - 1] === "--report").map((word) => word.split("=")[0]);
  expect(written.sort()).toEqual(Object.keys(REPORT_KINDS).sort());
});
