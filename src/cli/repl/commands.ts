/** The commands of `dscheck repl`, their parser and their help. Any other input line is a step or an expression. */

import { EXIT, UserError } from "../../base/errors.ts";
import { columns } from "../../base/text/layout.ts";

interface CommandHelp {
  readonly short?: string;
  /** The name of the argument, in brackets if it is optional. */
  readonly takes?: string;
  readonly help: string;
}

const COMMANDS = {
  back: { short: "b", takes: "[N]", help: "undo the last step, or the last N steps" },
  goto: { takes: "N", help: "go back to the state after step N; 0 is the initial state" },
  until: { takes: "EXPRESSION", help: "take a shortest path to a state where EXPRESSION is true" },
  state: { help: "print the whole state" },
  steps: { takes: "[TEXT]", help: "list the enabled steps and their effects; TEXT filters the list" },
  trace: { help: "print the steps taken so far, and explain any failure in the current state" },
  save: { takes: "FILE", help: "save the path as a scenario for dscheck replay and dscheck repl" },
  link: { help: "print the commands that reopen this path in the repl and in the browser" },
  reload: { help: "reload the spec and replay the path; stop at the first step that is no longer enabled" },
  help: { short: "?", help: "print this help" },
  quit: { short: "q", help: "exit (or press Ctrl-D)" },
} as const satisfies Readonly<Record<string, CommandHelp>>;

export type CommandName = keyof typeof COMMANDS;

export const COMMAND_NAMES = Object.keys(COMMANDS) as CommandName[];

/** Returns the error for a line that cannot be executed. */
export function wrongLine(message: string): UserError {
  return new UserError(EXIT.different, message);
}

/** Matches text that starts with a binary operator: `+ 1`, `\in Nat`. */
const OPERATOR = /^(?:[^\w\s(]+|\\[a-z]+)\s/;

/**
 * Parses a line; `rest` is the argument or "". Returns null if it is not a command. Throws if it lacks an argument.
 * `defined` are the names that the spec or the user has defined. They hide the short form of a command. They hide its
 * full name only before an operator, so that every command stays available.
 */
export function commandIn(
  line: string,
  defined: readonly string[],
): { readonly name: CommandName; readonly rest: string } | null {
  // Do not match an expression that begins with a command word: `state.size`, `steps = 3`.
  const [, word, rest = ""] = /^([a-z]+|\?)(?:\s+([^=].*))?$/s.exec(line) ?? [];
  if (word === undefined) return null;
  const name = COMMAND_NAMES.find((known) => known === word || helpOf(known).short === word);
  if (name === undefined) return null;
  // `b 2` cannot be an expression.
  const mayBeExpression = word === name ? OPERATOR.test(rest) : !/^\d+$/.test(rest);
  if (mayBeExpression && defined.includes(word)) return null;
  const { takes } = helpOf(name);
  if (rest !== "" && takes === undefined) return null;
  if (rest === "" && takes !== undefined && !takes.startsWith("["))
    throw wrongLine(`missing argument; usage: ${name} ${takes} (${helpOf(name).help})`);
  return { name, rest };
}

function helpOf(name: CommandName): CommandHelp {
  return COMMANDS[name];
}

const TLA_EXPRESSIONS = [
  ["Len(log[n1])", "any TLA+ expression without primes"],
  ["TypeOK", "a definition of the module"],
];

const EXPRESSIONS = [
  ["server[n1].role", "a variable, written as in a trace"],
  ["s.get(server, n1)", "a variable, written as in the spec's code"],
  ["net.filter((m) => m.to === n2)", "messages in flight; net[n2] lists the messages to n2"],
  ["nodes.every((i) => ...)", "a set of ids, by its singular or plural name (node or nodes)"],
  ["p", "the parameters of the spec"],
  ["ElectionSafety", "whether an invariant holds, or a goal is reached"],
  ["old = server[n1]", "store a value under a name"],
];

export function helpLines(width: number, isTla: boolean): string[] {
  const commands = [
    ["N", "take step N of the list"],
    ["Timeout(n1)", "take this step; you can omit the arguments if the action has only one enabled step"],
    ...COMMAND_NAMES.map((name) => {
      const { short, takes, help } = helpOf(name);
      return [`${name}${takes ? ` ${takes}` : ""}${short ? `, ${short}` : ""}`, help];
    }),
  ];
  const state = ["(state)", "a variable named state; without parentheses, state is a command"];
  return [
    ...columns(commands, "  ", width),
    "",
    "Any other input is evaluated as an expression in the current state:",
    ...columns([...(isTla ? TLA_EXPRESSIONS : EXPRESSIONS), state], "  ", width),
  ];
}
