/** The overview is short, and the help of the commands is complete. */

import { expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { packageVersion } from "../../../src/base/os/version.ts";
import { OPTIONS, parseArguments } from "../../../src/check/command-line/arguments.ts";
import { COMMANDS } from "../../../src/check/options/option-table.ts";
import { FORMATS } from "../../../src/cli/conform/conform-formats.ts";
import { EXAMPLES, FIRST_EXAMPLES } from "../../../src/cli/help/examples.ts";
import { exitCodesOf } from "../../../src/cli/help/exit-codes.ts";
import { COMMAND_GROUPS, OPTION_GROUPS } from "../../../src/cli/help/groups.ts";
import { helpText } from "../../../src/cli/help/help.ts";
import { REPORT_KINDS } from "../../../src/report/formats/kinds.ts";
import { dscheck } from "../binary.ts";

test("the overview has at most 45 lines", () => {
  expect(helpText(null).split("\n").length).toBeLessThanOrEqual(45);
});

test("each command and each option is in exactly one group", () => {
  const commands = Object.values(COMMAND_GROUPS).flatMap((group) => group.map(([command]) => command));
  expect(commands.sort()).toEqual(COMMANDS.toSorted());
  expect(Object.values(OPTION_GROUPS).flat().sort()).toEqual(Object.keys(OPTIONS).sort());
});

test.each(COMMANDS)("the help of %s has examples and exit codes, in 80 columns", (command) => {
  const text = helpText(command);
  expect(text).toMatch(/\nExamples\n {2}dscheck .*\nExit codes\n {2}0 /s);
  expect(text.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

test("the help of some command explains each exit code", () => {
  const listed = COMMANDS.flatMap((command) => exitCodesOf(command)).map(([codes]) => codes);
  const explains = (codes: string, code: number): boolean => {
    const numbers = codes.split(/, | to /).map(Number);
    return codes.includes(" to ") ? numbers[0]! <= code && code <= numbers[1]! : numbers.includes(code);
  };
  expect(Object.values(EXIT).filter((code) => !listed.some((codes) => explains(codes, code)))).toEqual([]);
});

test("the parser accepts the examples", () => {
  const others = EXAMPLES.filter(([command]) => command !== "tlc").map(([, words]) => words);
  for (const words of [...FIRST_EXAMPLES.map(([first]) => first), ...others])
    expect(() => parseArguments(words.split(" > ")[0]!.split(" ")), words).not.toThrow();
});

test.each([
  ["help", null],
  ["help ci", "ci"],
  ["ci --help", "ci"],
  ["help tlc", "tlc"],
  ["specs/raft.ts --help", "check"],
] as const)("dscheck %s", (words, command) => {
  expect(dscheck(words.split(" "))).toMatchObject({ code: 0, stdout: helpText(command) });
});

test.each([
  ["diff", ["text", "json", "markdown"]],
  ["conform", Object.keys(FORMATS)],
  ["replay", ["html", ...Object.keys(REPORT_KINDS).filter((kind) => REPORT_KINDS[kind].of === "trace")]],
] as const)("the help of %s offers the reports that it can write", (command, kinds) => {
  expect(helpText(command).replaceAll(/\s+/g, " ")).toContain(`KIND is one of ${kinds.join(", ")} (`);
});

test.each(COMMANDS)("%s accepts --version, which its help offers", (command) => {
  expect(dscheck([command, "--version"])).toEqual({ code: 0, stdout: `${packageVersion()}\n`, stderr: "" });
});

test("the help of spark offers no simulation and no check of temporal properties", () => {
  expect(helpText("spark")).not.toMatch(/nothing-found|no-progress|simulat|'temporal'/);
});
