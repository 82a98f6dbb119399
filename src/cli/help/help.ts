/** Lays out the help. The text of each option is in the table of arguments.ts. */

import { documentPath } from "../../base/os/documents.ts";
import { capital, columns, hang } from "../../base/text/layout.ts";
import { OPTIONS } from "../../check/command-line/arguments.ts";
import { type Command, USAGES } from "../../check/options/option-table.ts";
import { EXAMPLES, FIRST_EXAMPLES } from "./examples.ts";
import { exitCodesOf } from "./exit-codes.ts";
import { COMMAND_GROUPS, OPTION_GROUPS } from "./groups.ts";

const WIDTH = 80;
/** The width of the names of commands and options, so that all groups are aligned. */
const NAME_COLUMNS = 22;
const EXAMPLE_COLUMNS = 50;

export const TLC_OPTIONS =
  "This command accepts most options of dscheck check, and these TLC options: -config, -workers, -deadlock, -continue, -coverage, -difftrace, -tool, -dump, -dumpTrace, -checkpoint, -metadir, -recover, -simulate, -depth, -seed, -DTLA-Library, -Dtlc2.TLC.stopAfter, -Dtlc2.tool.queue.IStateQueue=StateDeque. JVM options and fingerprint options are ignored. See";

const PURPOSE =
  "Explores every reachable state of a protocol that is written in TypeScript or TLA+, and prints a shortest " +
  "counterexample when a property fails.";

/** Lines without an empty line among them. */
type Section = readonly string[];

/** Returns the help for one command, or the overview if `command` is null. */
export function helpText(command: Command | null): string {
  const sections = command === null ? overview() : commandHelp(command);
  return `${sections.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function overview(): Section[] {
  const groups = Object.entries(COMMAND_GROUPS).map(([title, commands]) =>
    table(
      title,
      commands.map(([command, summary]) => [USAGES[command][0].padEnd(NAME_COLUMNS), summary]),
    ),
  );
  return [
    ["dscheck <spec> [options]", "dscheck <command> [arguments] [options]"],
    hang("", PURPOSE, WIDTH),
    ...groups,
    examples(FIRST_EXAMPLES),
    [
      "For options and exit codes, run dscheck help COMMAND, as in dscheck help check.",
      "To write a spec, start with the tutorial:",
      `  ${documentPath("tutorial/INVARIANT.md")}`,
    ],
  ];
}

function commandHelp(command: Command): Section[] {
  const [usage, summary] = USAGES[command];
  return [
    [`dscheck ${usage} [options]`],
    hang("", capital(`${summary}.`), WIDTH),
    ...(command === "tlc" ? [hang("", `${TLC_OPTIONS} ${documentPath("language/TLA.md")}`, WIDTH)] : []),
    ...optionGroups(command),
    examples(EXAMPLES.filter(([of]) => of === command).map(([, words, purpose]) => [words, purpose])),
    table("Exit codes", exitCodesOf(command)),
  ];
}

interface OptionGroup {
  readonly title: string;
  readonly options: readonly { readonly flag: string; readonly help: string }[];
}

/** Returns the options that a command accepts. The site lists them too. */
export function optionsOf(command: Command): OptionGroup[] {
  return Object.entries(OPTION_GROUPS).flatMap(([title, names]) => {
    const options = names.flatMap((name) => {
      const { of, value = "", help, helpOf } = OPTIONS[name];
      return of.includes(command)
        ? { flag: `--${name} ${value}`.trimEnd(), help: helpOf?.[command] ?? help }
        : [];
    });
    return options.length === 0 ? [] : { title, options };
  });
}

function optionGroups(command: Command): Section[] {
  return optionsOf(command).map(({ title, options }) =>
    table(
      title,
      options.map(({ flag, help }) => [flag.padEnd(NAME_COLUMNS), help]),
    ),
  );
}

function examples(rows: readonly (readonly [string, string])[]): Section {
  return table(
    "Examples",
    rows.map(([words, purpose]) => [`dscheck ${words}`, purpose]),
  );
}

function table(title: string, rows: readonly (readonly string[])[]): Section {
  return [title, ...columns(rows, "  ", WIDTH, EXAMPLE_COLUMNS)];
}
