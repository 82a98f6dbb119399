/**
 * Parses the command line. No other file imports yargs, which only splits the arguments; all validation is here and in
 * check/options/options.ts, so that the error messages are dscheck's own.
 */

import { Parser } from "yargs/helpers";
import { commaList } from "../../base/comma-list.ts";
import { wrongOption } from "../../base/errors.ts";
import { listed } from "../../base/text/layout.ts";
import { didYouMean, nearestName } from "../../spec/did-you-mean.ts";
import { CHECK_FLAGS, COMMANDS, type Command, type Flag } from "../options/option-table.ts";
import { packagedSpec } from "./packaged-spec.ts";

/** The flags that a check does not take. Those of a check are in option-table.ts, so that each has its cells in the table. */
const OTHER_FLAGS: Readonly<Record<string, Flag & { readonly of: readonly Exclude<Command, "check">[] }>> = {
  all: {
    of: ["suite", "reproduce"],
    help: "also check the large models",
    helpOf: { reproduce: "run all checks of the bug (default: only the main counterexample and repair)" },
  },
  base: {
    of: ["diff", "ci"],
    value: "REVISION",
    help: "compare with this git revision",
  },
  observe: {
    of: ["diff"],
    repeatable: true,
    value: "WHAT",
    help: "choose the part of each behaviour to compare (repeatable). WHAT is one of: actions (the default); action:NAME,...; variable:NAME[.FIELD],...; messages; sent[:TYPE,...]; received[:TYPE,...]; ends (how a behaviour terminates)",
  },
  reductions: {
    of: ["diff"],
    help: "compare one spec with and without its shortcuts, such as those that a Raft variant lists in keeps",
  },
  "max-nodes": {
    of: ["diff", "reproduce"],
    value: "N",
    help: "check a bug and its repair with up to N nodes; at each size, raise budgets until the bug fails",
  },
  rules: {
    of: ["describe"],
    help: "list the rules that a variant of Raft or Zab can replace, and the keys of its change, with their arguments",
  },
  "max-pairs": {
    of: ["diff"],
    value: "N",
    help: "stop without a verdict after comparing N pairs of old and new states (default: 1,000,000)",
  },
  driver: {
    of: ["drive"],
    value: "COMMAND",
    help: "the shell command that starts a driver (see docs/real-code/DRIVERS.md)",
  },
  real: { of: ["reproduce"], help: "build the real library, and take the counterexample's steps on it" },
  unseen: {
    of: ["conform"],
    value: "N",
    help: "allow at most N unlogged steps between two log lines (default: 8)",
  },
  merge: {
    of: ["conform"],
    help: "treat all logs as one execution; the lines of each machine keep their order, and lines of different machines may interleave",
  },
  skew: {
    of: ["conform"],
    value: "TIME",
    help: "with --merge: the maximum difference between the clocks of two machines (default: no limit)",
  },
  cache: {
    of: ["ci"],
    value: "DIRECTORY",
    help: "cache results in this directory (default: node_modules/.cache/dscheck)",
  },
  "no-cache": { of: ["ci"], help: "do not read or write the cache" },
  "changed-only": {
    of: ["ci"],
    help: "run only the checks that have changed since the --base revision; unchanged checks are skipped even if no result is cached",
  },
  effort: {
    of: ["ci"],
    value: "N",
    help: "multiply the budget of each simulation that expects to find nothing by N",
  },
  "fail-fast": { of: ["ci"], help: "stop after the first check that fails" },
  "fail-on-weaker": {
    of: ["ci"],
    help: "fail if a change since the --base revision may weaken the checks, such as a removed property or a lower bound",
  },
  "weaker-label": {
    of: ["ci"],
    value: "LABEL",
    help: "in GitHub Actions: fail a pull request that may weaken the checks, unless it has this label",
  },
  pattern: {
    of: ["init"],
    value: "ID",
    help: "create the project from the spec of a paper: raft, zab, vr or paxos, with or without the prefix paper-; or from a fault-tolerance pattern, as listed by dscheck bugs",
  },
  violation: {
    of: ["replay", "drive"],
    value: "N|NAME",
    help: "replay this violation of a JSON report, by number or property name (default: the first)",
  },
  "steps-only": {
    of: ["replay"],
    help: "follow the steps of a recorded trace even if the states differ from the recorded states",
  },
  failure: {
    of: ["replay"],
    value: "ID",
    help: "replay the failure of a spec that assertHolds printed with this id (default: the spec's last failure)",
  },
  inspect: {
    of: ["replay"],
    help: "wait for a debugger on 127.0.0.1; a breakpoint then stops once for each step that reaches it",
  },
  at: {
    of: ["explore", "repl"],
    value: "PATH",
    help: "start in the state that PATH leads to; copy PATH (such as 0.2.1) from after the # in a URL of dscheck explore",
  },
  port: {
    of: ["explore", "replay"],
    value: "N",
    help: "listen on this port (default: any free port)",
    helpOf: { replay: "the port of --inspect, or 0 for any free port (default: 9229)" },
  },
  host: { of: ["explore"], value: "ADDRESS", help: "listen on this address (default: 127.0.0.1)" },
  master: {
    of: ["spark"],
    value: "URL",
    help: "the URL that you would give to spark-submit --master; to use a notebook's Spark session, give session:SOCKET",
  },
  storage: {
    of: ["spark"],
    value: "URL",
    help: "save the search in this directory; every machine needs write access to it. To resume the search, run the same command again",
  },
  conf: {
    of: ["spark"],
    repeatable: true,
    value: "NAME=VALUE",
    help: "set a Spark configuration property (repeatable)",
  },
  partitions: {
    of: ["spark"],
    value: "N",
    help: "divide the states into N partitions (default: spark.default.parallelism, or twice the number of concurrent tasks)",
  },
  node: {
    of: ["spark"],
    value: "FILE",
    help: "the Node.js binary to send to the cluster; it must be able to run on the cluster's machines (default: the binary that runs dscheck)",
  },
};

export const OPTIONS: Readonly<Record<string, Flag>> = {
  ...CHECK_FLAGS,
  ...OTHER_FLAGS,
  help: { of: COMMANDS, help: "print this help" },
  version: { of: COMMANDS, help: "print the version" },
};

export interface CommandArguments {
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
export function parseArguments(words: readonly string[]): CommandArguments {
  if (words[0] === "help") return parseArguments([...words.slice(1), "--help"]);
  const names = Object.keys(OPTIONS);
  refuseSingleDash(words);
  const { plain, lists } = withoutLists(words);
  const parsed: Record<string, unknown> & { readonly _: readonly unknown[] } = Parser(plain, {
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
  const { command: asked, named, rest } = commandOf(parsed._.map(String), Object.hasOwn(parsed, "help"));
  // `diff --refines` is a check of the spec with other properties, so it takes the options of a check.
  const isRefining = asked === "diff" && (parsed.refines ?? parsed.map) !== undefined;
  const command = isRefining ? "check" : asked;
  const unfit =
    isRefining &&
    ["base", "observe", "max-pairs", "max-nodes", "reductions"].find((name) => parsed[name] !== undefined);
  if (unfit) throw wrongOption(`--${unfit} has no effect with --refines; remove one`);
  const values = new Map<string, readonly string[]>(lists);
  const flags = new Set<string>();
  for (const [name, given] of Object.entries(parsed)) {
    if (name === "_" || name === "$0" || name === "h" || given === undefined) continue;
    const texts = textsOf(name, given, command);
    if (texts === null) flags.add(name);
    else values.set(name, texts);
  }
  return { command, named, spec: specOf(command, rest, flags), specs: rest, values, flags };
}

/** Turns each `--flag=a,b` of a switch that takes names into `--flag`, and collects the names. yargs would drop them. */
function withoutLists(words: readonly string[]): { plain: string[]; lists: Map<string, string[]> } {
  const lists = new Map<string, string[]>();
  const plain = words.map((word) => {
    const [, flag = "", text = ""] = /^--([\w-]+)=(?!(?:true|false)$)(.*)$/s.exec(word) ?? [];
    if (OPTIONS[flag]?.takesNames !== true) return word;
    if (/^[\s,]*$/.test(text))
      throw wrongOption(`${word} lacks a name; write --${flag}=NAME,NAME or only --${flag}`);
    lists.set(flag, [...(lists.get(flag) ?? []), ...commaList(text)]);
    return `--${flag}`;
  });
  return { plain, lists };
}

/** Rejects TLC-style options: yargs would read `-deadlock` as eight one-letter options. */
function refuseSingleDash(words: readonly string[]): void {
  const word = words.find((one) => /^-[a-z]{2}/i.test(one));
  if (word === undefined) return;
  const name = word === "-deadlock" ? "no-deadlock" : word.slice(1);
  const own = Object.hasOwn(OPTIONS, name) ? `use --${name}, or ` : "";
  throw wrongOption(
    `unknown option ${word}; ${own}run "dscheck tlc [options] Spec", which accepts TLC's options`,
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
  if (first === "help") throw wrongOption("help must be the first argument: dscheck help COMMAND");
  // Reject an argument that looks like a misspelt command and not like a file name.
  if (first !== undefined && /^[a-z-]+$/i.test(first) && packagedSpec(first) === null) {
    const hint = didYouMean(first, COMMANDS);
    if (nearestName(first, COMMANDS) !== null || forHelp)
      throw wrongOption(`unknown command ${first}${hint}`);
  }
  return { command: "check", named: false, rest: positional };
}

function specOf(command: Command, rest: readonly string[], flags: ReadonlySet<string>): string | null {
  if (flags.has("help") || flags.has("version")) return null;
  if (command === "bugs" || command === "suite" || command === "conform" || command === "ci") return null;
  // `diff` takes two files, or one file and --base. diff-command.ts validates the combination.
  if (command === "diff" && rest.length === 2) return rest[0];
  if (rest.length > 1 && /^\w+=/.test(rest[1]))
    throw wrongOption(
      `unexpected argument ${rest[1]}; a value with spaces needs quotes, as in --faults "crash=1, loss=1"`,
    );
  const listing = [...flags].find((flag) => OPTIONS[flag].takesNames);
  const list = rest.findLast((word) => /^[\w,]+$/.test(word));
  if (rest.length > 1 && listing !== undefined && list !== undefined)
    throw wrongOption(
      `unexpected argument ${list}; to give names to --${listing}, write --${listing}=${list}`,
    );
  if (rest.length > 1)
    throw wrongOption(
      `unexpected argument ${rest[1]}; ${command} takes ${command === "replay" || command === "drive" ? "one file" : command === "init" || command === "resume" ? "one directory" : command === "reproduce" ? "one bug" : "one spec file"}`,
    );
  if (rest.length === 0 && command === "reproduce")
    throw wrongOption("no bug ID given; usage: dscheck reproduce ID (to list the IDs, run dscheck bugs)");
  if (rest.length === 0 && command === "resume")
    throw wrongOption("no directory given; run dscheck resume DIR, where DIR is the --checkpoint directory");
  if (rest.length === 0 && command !== "init")
    throw wrongOption(
      `no ${command === "replay" || command === "drive" ? "" : "spec "}file given; run dscheck ${command === "check" ? "" : `${command} `}FILE, or see dscheck --help`,
    );
  return rest[0] ?? null;
}

/** Returns the remedy for an unknown option. After `--nodes 5`, users expect every parameter to be an option. */
function hintFor(name: string, given: unknown, command: Command): string {
  // A single letter is too short for a useful suggestion.
  const nearest = name.length === 1 ? null : nearestName(name, Object.keys(OPTIONS));
  const mayBeParameter = /^\w{2,}$/.test(name) && given !== true && OPTIONS.set.of.includes(command);
  if (!mayBeParameter) return nearest === null ? `see dscheck help ${command}` : `did you mean --${nearest}?`;
  const other = nearest === null ? "" : `, or did you mean --${nearest}?`;
  return `for a parameter of the spec, write --set ${name}=VALUE${other}`;
}

/** Validates an option and returns its values; null if the option takes no value. */
function textsOf(name: string, given: unknown, command: Command): string[] | null {
  const label = name.length === 1 ? `-${name}` : `--${name}`;
  const option = Object.hasOwn(OPTIONS, name) ? OPTIONS[name] : undefined;
  if (option === undefined) throw wrongOption(`unknown option ${label}; ${hintFor(name, given, command)}`);
  if (!option.of.includes(command))
    throw wrongOption(`${label} has no effect on ${command}; it is an option of ${listed(option.of)}`);
  const all = Array.isArray(given) ? given : [given];
  if (option.value === undefined) {
    if (all.some((one) => one !== true))
      throw wrongOption(`${label} takes no value; to turn it off, omit it`);
    return null;
  }
  const texts = all.map(String);
  if (texts.includes("")) throw wrongOption(`${label} needs a value: ${label} ${option.value}`);
  if (texts.length > 1 && option.repeatable !== true)
    throw wrongOption(`${label} is given ${texts.length} times; give it once`);
  return texts;
}

/** Whether the arguments ask for JSON. It does not parse them, so that even a parse error can be printed as JSON. */
export function wantsJson(words: readonly string[]): boolean {
  return words.some(
    (word, at) => word === "--format=json" || (word === "--format" && words[at + 1] === "json"),
  );
}
