/** The commands of `dscheck repl`, their parser and their help. Any other input line is a step or an expression. */
import { columns } from "../../report/layout.ts";

interface CommandHelp {
  readonly short?: string;
  /** The name of the argument, in brackets if it is optional. */
  readonly takes?: string;
  readonly help: string;
}

const COMMANDS = {
  back: { short: "b", takes: "[N]", help: "take back the last step, or the last N" },
  goto: { takes: "N", help: "back to the state after step N of the path; 0 is the start" },
  until: { takes: "EXPRESSION", help: "take a shortest way to a state in which it is true" },
  state: { help: "the whole state" },
  steps: { takes: "[WORD]", help: "what is possible, with all that it does; or only steps with a word" },
  trace: { help: "the path, and why something fails at its end" },
  save: { takes: "FILE", help: "write the path as a scenario for dscheck replay and dscheck repl" },
  link: { help: "the command that begins here, and the one that shows it in the browser" },
  reload: { help: "load the spec as it is now, and keep the path as far as it is possible" },
  help: { short: "?", help: "this text" },
  quit: { short: "q", help: "end; Ctrl-D does, too" },
} as const satisfies Readonly<Record<string, CommandHelp>>;

export type CommandName = keyof typeof COMMANDS;

export const COMMAND_NAMES = Object.keys(COMMANDS) as CommandName[];

export interface Given {
  readonly name: CommandName;
  /** The argument; "" if there is none. */
  readonly rest: string;
}

/** Parses a line. Returns null if it is not a command, and an error message if a required argument is missing. */
export function commandIn(line: string): Given | string | null {
  // Do not match an expression that begins with a command word: `state.size`, `steps = 3`.
  const [, word, rest = ""] = /^([a-z]+|\?)(?:\s+([^=].*))?$/s.exec(line) ?? [];
  if (word === undefined) return null;
  const name = COMMAND_NAMES.find((known) => known === word || helpOf(known).short === word);
  if (name === undefined) return null;
  const { takes } = helpOf(name);
  if (rest !== "" && takes === undefined) return null;
  if (rest === "" && takes !== undefined && !takes.startsWith("["))
    return `${name} needs ${takes}: ${helpOf(name).help}`;
  return { name, rest };
}

function helpOf(name: CommandName): CommandHelp {
  return COMMANDS[name];
}

const TLA_EXPRESSIONS = [
  ["Len(log[n1])", "any expression of TLA+ without primes"],
  ["TypeOK", "a definition of the module"],
  ["(state)", "a variable that is named as a command"],
];

export function helpLines(width: number, isTla = false): string[] {
  const rows = COMMAND_NAMES.map((name) => {
    const { short, takes, help } = helpOf(name);
    return [
      [name, takes].filter((part) => part !== undefined).join(" ") +
        (short === undefined ? "" : `, ${short}`),
      help,
    ];
  });
  return [
    ...columns(
      [
        ["N", "take step N of the list"],
        ["Timeout(n1)", "take this step; its name is enough where there is one of it"],
        ...rows,
      ],
      "  ",
      width,
    ),
    "",
    "Everything else is an expression about the present state:",
    ...columns(
      isTla
        ? TLA_EXPRESSIONS
        : [
            ["server[n1].role", "a variable, as traces print it"],
            ["s.get(server, n1)", "the same, as the spec has it"],
            ["net.filter((m) => m.to === n2)", "the messages on their way; net[n2] are those to n2"],
            ["nodes.every((i) => ...)", "an id set; p has the parameters"],
            ["ElectionSafety", "whether an invariant holds, or a goal is reached"],
            ["old = server[n1]", "keeps a value under a name"],
            ["(state)", "a variable that is named as a command"],
          ],
      "  ",
      width,
    ),
  ];
}
