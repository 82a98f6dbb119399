/**
 * Parses the command line. No other file imports yargs, which only splits the words; all validation is here and in
 * check/options/options.ts, so that the error messages are dscheck's own.
 */
import { Parser } from "yargs/helpers";
import { CHECK_FLAGS, COMMANDS, type Command, type Flag } from "../check/options/option-table.ts";
import { wrongOption } from "../check/options/options.ts";
import { didYouMean } from "../spec/did-you-mean.ts";
import { packagedSpec } from "./packaged-spec.ts";

export const OPTIONS: Readonly<Record<string, Flag>> = {
  ...CHECK_FLAGS,
  "minimal-faults": {
    of: ["check"],
    help: "which combinations of --faults, up to these, break which property, and how few are enough",
  },
  all: { of: ["suite"], help: "every row, not only the small ones" },
  base: {
    of: ["diff", "ci"],
    value: "REVISION",
    help: "the git revision to compare with",
  },
  observe: {
    of: ["diff"],
    repeatable: true,
    value: "WHAT",
    help: "what of a behaviour is compared: actions (default), action:NAME,..., variable:NAME[.FIELD],..., messages, sent or received[:TYPE,...], ends (repeatable)",
  },
  "max-pairs": {
    of: ["diff"],
    value: "N",
    help: "stop comparing behaviours after N pairs of states, undecided (default: 1,000,000)",
  },
  map: { of: ["conform"], value: "FILE", help: "which step of the spec each event is (CONFORM.md)" },
  unseen: {
    of: ["conform"],
    value: "N",
    help: "the most steps without a line between two lines (default: 8)",
  },
  merge: {
    of: ["conform"],
    help: "the logs are of one run, and only the lines of each machine are in order",
  },
  skew: {
    of: ["conform"],
    value: "TIME",
    help: "with --merge: the most by which two clocks differ (default: any amount)",
  },
  cache: {
    of: ["ci"],
    value: "DIRECTORY",
    help: "where results are kept (default: node_modules/.cache/dscheck)",
  },
  "no-cache": { of: ["ci"], help: "run every check, and keep no result" },
  "changed-only": {
    of: ["ci"],
    help: "leave out what is unchanged since the base, also if its result is not known",
  },
  "fail-fast": { of: ["ci"], help: "end with the first check that fails" },
  pattern: {
    of: ["init"],
    value: "ID",
    help: "begin with this pattern of fault tolerance; dscheck bugs lists them",
  },
  format: {
    of: COMMANDS.filter((command) => command !== "init" && command !== "repl"),
    value: "text|json",
    help: "standard output (default: text)",
  },
  report: {
    of: ["check", "resume", "replay", "diff", "reproduce", "spark", "conform"],
    repeatable: true,
    value: "KIND=FILE",
    help: "also write a report: junit, sarif, markdown, ... (repeatable; REPORTS.md)",
    helpOf: { conform: "also write a report: json, sarif, github or html (repeatable)" },
  },
  "dump-graph": {
    of: ["check"],
    value: "FILE",
    help: "also write the states as a graph for Graphviz (at most 2,000, without symmetry)",
  },
  coverage: {
    of: ["check", "resume", "spark"],
    help: "how often each action was enabled, and how many steps it made",
  },
  violation: {
    of: ["replay"],
    value: "N|NAME",
    help: "which violation of a JSON document (default: the first)",
  },
  "steps-only": {
    of: ["replay"],
    help: "follow the steps of a recorded trace even if values differ",
  },
  at: {
    of: ["explore", "repl"],
    value: "PATH",
    help: "begin at this path, as it stands in a link after the #",
  },
  port: { of: ["explore"], value: "N", help: "port of the page (default: any that is free)" },
  host: { of: ["explore"], value: "ADDRESS", help: "address of the page (default: 127.0.0.1)" },
  watch: { of: ["check"], help: "check again after every save, and tell what is different" },
  quiet: {
    of: ["check", "resume", "spark"],
    help: "no progress and no trace, only the last lines",
  },
  master: {
    of: ["spark"],
    value: "URL",
    help: "the cluster, as spark-submit --master takes it; or session:SOCKET, for a driver in a notebook",
  },
  storage: {
    of: ["spark"],
    value: "URL",
    help: "a directory that all of the cluster can write to; the same command goes on with what is there",
  },
  conf: {
    of: ["spark"],
    repeatable: true,
    value: "NAME=VALUE",
    help: "a setting of Spark (repeatable)",
  },
  partitions: {
    of: ["spark"],
    value: "N",
    help: "into how many parts states go (default: twice as many as tasks run at a time)",
  },
  node: {
    of: ["spark"],
    value: "FILE",
    help: "the Node.js that is sent to the cluster, for its kind of machine (default: the one that runs this)",
  },
  help: { of: COMMANDS, help: "this text" },
  version: { of: COMMANDS, help: "the version" },
};

export interface Arguments {
  readonly command: Command;
  /** The first positional argument. Null if the command takes no argument or a list, or with --help or --version. */
  readonly spec: string | null;
  /** All positional arguments after the command. */
  readonly specs: readonly string[];
  /** The values of the given options, by name. Only a repeatable option can have several. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** The given options that take no value. */
  readonly flags: ReadonlySet<string>;
  /** False if the user named no command, so that `command` is the default. */
  readonly named: boolean;
}

/** Parses and validates a command line. Throws a UserError if it is wrong. */
export function parseArguments(words: readonly string[]): Arguments {
  const names = Object.keys(OPTIONS);
  refuseSingleDash(words);
  const parsed: Record<string, unknown> & { readonly _: readonly unknown[] } = Parser([...words], {
    boolean: names.filter((name) => OPTIONS[name].value === undefined),
    string: names.filter((name) => OPTIONS[name].value !== undefined),
    alias: { help: ["h"] },
    configuration: {
      "camel-case-expansion": false,
      "dot-notation": false,
      "parse-numbers": false,
      "parse-positional-numbers": false,
      "boolean-negation": false,
      "duplicate-arguments-array": true,
    },
  });
  const { command, named, rest } = commandOf(parsed._.map(String), Object.hasOwn(parsed, "help"));
  const values = new Map<string, readonly string[]>();
  const flags = new Set<string>();
  for (const [name, given] of Object.entries(parsed)) {
    if (name === "_" || name === "$0" || name === "h" || given === undefined) continue;
    readOption(name, given, command, values, flags);
  }
  return { command, named, spec: specOf(command, rest, flags), specs: rest, values, flags };
}

/** Rejects TLC-style options: yargs would read `-deadlock` as eight one-letter options. */
function refuseSingleDash(words: readonly string[]): void {
  const word = words.find((one) => /^-[a-z]{2}/i.test(one));
  if (word === undefined) return;
  const name = word === "-deadlock" ? "no-deadlock" : word.slice(1);
  const own = Object.hasOwn(OPTIONS, name) ? `write --${name}, or ` : "";
  throw wrongOption(
    `there is no option ${word}; ${own}use dscheck tlc [options] Spec, which takes TLC's options`,
  );
}

export function takesValue(name: string): boolean {
  return OPTIONS[name]?.value !== undefined;
}

function commandOf(
  positional: readonly string[],
  forHelp: boolean,
): { command: Command; named: boolean; rest: readonly string[] } {
  const command = COMMANDS.find((known) => known === positional[0]);
  if (command !== undefined) return { command, named: true, rest: positional.slice(1) };
  const [first] = positional;
  // Reject a word that looks like a misspelt command and not like a file name.
  if (first === "help") throw wrongOption("there is no command help; write dscheck --help");
  if (first !== undefined && /^[a-z-]+$/i.test(first) && packagedSpec(first) === null) {
    const hint = didYouMean(first, COMMANDS);
    if (hint.startsWith("; did") || forHelp) throw wrongOption(`there is no command ${first}${hint}`);
  }
  return { command: "check", named: false, rest: positional };
}

function specOf(command: Command, rest: readonly string[], flags: ReadonlySet<string>): string | null {
  if (flags.has("help") || flags.has("version")) return null;
  if (command === "bugs" || command === "suite" || command === "conform") return null;
  const takes = command === "ci" ? 0 : 1;
  // `diff` takes two files, or one file and --base. diff-command.ts validates the combination.
  if (command === "diff" && rest.length === 2) return rest[0];
  if (rest.length > takes && /^\w+=/.test(rest[takes]))
    throw wrongOption(
      `unexpected argument ${rest[takes]}; a value with blanks needs quotes, as in --faults "crash=1, loss=1"`,
    );
  if (rest.length > takes)
    throw wrongOption(
      `unexpected argument ${rest[takes]}; ${command} takes ${takes === 0 ? "none" : command === "replay" ? "one file" : command === "init" || command === "resume" ? "one directory" : command === "reproduce" ? "one bug" : "one spec file"}`,
    );
  if (rest.length < takes && command === "reproduce")
    throw wrongOption("no bug given; write dscheck reproduce ID, or see dscheck bugs");
  if (rest.length < takes && command === "resume")
    throw wrongOption("no directory given; write dscheck resume DIRECTORY, the one that --checkpoint named");
  if (rest.length < takes && command !== "init")
    throw wrongOption(
      `no ${command === "replay" ? "" : "spec "}file given; write dscheck ${command === "check" ? "" : `${command} `}FILE, or see dscheck --help`,
    );
  return rest[0] ?? null;
}

function readOption(
  name: string,
  given: unknown,
  command: Command,
  values: Map<string, readonly string[]>,
  flags: Set<string>,
): void {
  const label = name.length === 1 ? `-${name}` : `--${name}`;
  const option = Object.hasOwn(OPTIONS, name) ? OPTIONS[name] : undefined;
  if (option === undefined) {
    // A single letter is too short for a useful suggestion.
    const hint = name.length === 1 ? "" : didYouMean(name, Object.keys(OPTIONS)).replace(/mean /, "mean --");
    throw wrongOption(
      `there is no option ${label}${hint.startsWith("; did") ? hint : "; see dscheck --help"}`,
    );
  }
  if (!option.of.includes(command))
    throw wrongOption(`${label} has no effect on ${command}; it is an option of ${listed(option.of)}`);
  const all = Array.isArray(given) ? given : [given];
  if (option.value === undefined) {
    if (all.some((one) => one !== true))
      throw wrongOption(`${label} takes no value; leave it out for the opposite`);
    flags.add(name);
    return;
  }
  const texts = all.map(String);
  if (texts.includes("")) throw wrongOption(`${label} needs a value: ${label} ${option.value}`);
  if (texts.length > 1 && option.repeatable !== true)
    throw wrongOption(`${label} is given ${texts.length} times; give it once`);
  values.set(name, texts);
}

function listed(words: readonly string[]): string {
  return words.length < 2 ? words.join() : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`;
}

/** Whether the arguments ask for JSON. It does not parse them, so that even a parse error can be printed as JSON. */
export function wantsJson(words: readonly string[]): boolean {
  return words.some(
    (word, at) => word === "--format=json" || (word === "--format" && words[at + 1] === "json"),
  );
}
