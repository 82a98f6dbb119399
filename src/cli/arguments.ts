/**
 * Parses the command line, and prints the help. No other file imports yargs, which splits the words. All that can be
 * wrong is checked here and in options.ts, with messages of this tool.
 */
import { Parser } from "yargs/helpers";
import { documentPath } from "../check/documents.ts";
import { EXIT } from "../check/errors.ts";
import { CHECK_FLAGS, COMMANDS, type Command, type Flag } from "../check/options/option-table.ts";
import { wrongOption } from "../check/options/options.ts";
import { capital, columns, hang } from "../report/layout.ts";
import { didYouMean } from "../spec/did-you-mean.ts";
import { packagedSpec } from "./packaged-spec.ts";

const OPTIONS: Readonly<Record<string, Flag>> = {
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

const USAGES: Readonly<Record<Command, readonly [usage: string, summary: string]>> = {
  check: ["check <spec>", "check a spec (the default: dscheck <spec>)"],
  resume: ["resume <directory>", "go on with a search that --checkpoint has kept there"],
  suite: ["suite [words]", "check the specs of this package, or some, against their recorded counts"],
  init: ["init [directory]", "write a first spec, a configuration and a workflow; overwrites nothing"],
  ci: ["ci", "run the checks of dscheck.config.ts, as a gate for changes"],
  describe: ["describe <spec>", "parameters, actions, properties and faults of a spec"],
  diff: ["diff <old> <new>", "what changed between two versions of a spec: verdicts, counts, behaviours"],
  replay: ["replay <file>", "take the steps of a scenario (YAML) or of a recorded trace (JSON)"],
  conform: ["conform <log> <spec>", "check logs of a real system against a spec; - is standard input"],
  bugs: ["bugs [words]", "patterns of fault tolerance and published bugs, by words of a symptom"],
  reproduce: ["reproduce <bug>", "show a bug or a pattern: its shortest trace, and any known repair"],
  mutate: ["mutate <spec>", "change its rules one at a time, and print the changes that no property notices"],
  explore: ["explore <spec>", "walk through a spec by hand, in the browser"],
  spark: ["spark <spec>", "check a spec on an Apache Spark cluster; SPARK.md says how to begin"],
  repl: ["repl <spec>", "walk through a spec, or on from a trace, by hand in the terminal"],
  tlc: ["tlc <spec>", "check a spec in TLA+ with TLC's options and exit codes"],
};

const EXAMPLES: readonly (readonly [Command, string, string])[] = [
  ["check", "specs/raft.ts --nodes 3", "three servers, default bounds"],
  ["check", "specs/raft.ts --faults restart=1,loss=2", "with faults"],
  ["check", "my.ts --faults crash=2 --minimal-faults", "how few break it"],
  ["check", "specs/raft.ts --property LogMatching", "one property"],
  ["check", "my.ts --set bug=none --expect holds", "0 if it holds, else 1"],
  ["check", "specs/raft.ts --nodes 7 --simulate", "too large to search"],
  ["check", "Raft.tla --config Small.cfg --set N=4", "a spec in TLA+"],
  ["check", "my.ts --format json > report.json", "the report as JSON"],
  ["check", "my.ts --checkpoint kept", "takes days? keep it"],
  ["resume", "resume kept --max-memory 90%", "and go on with it"],
  ["tlc", "tlc -workers auto -config Small Raft", "in place of TLC"],
  ["tlc", "tlc -simulate num=1000 -depth 50 Raft", "random walks"],
  ["describe", "describe specs/raft.ts", "what can be set"],
  ["diff", "diff --base main specs/raft.ts", "against a git revision"],
  ["diff", "diff old.ts new.ts --observe messages", "by the messages alone"],
  ["diff", "diff a.ts b.ts --set new:mode=fast", "a parameter of one version"],
  ["explore", "explore specs/raft.ts --nodes 3", "pick the steps yourself"],
  ["repl", "repl specs/raft.ts --nodes 3", "pick them in the terminal"],
  ["repl", "repl report.json", "go on from a counterexample"],
  ["replay", "replay scenarios/split-vote.yaml", "a path, and what it claims"],
  ["replay", "replay report.json --report html=t.html", "a recorded trace, drawn"],
  ["conform", "conform *.ndjson --map map.ts my.ts", "does the code follow it?"],
  ["ci", "ci --base main", "what a change must pass"],
  ["init", "init consensus", "a new project"],
  ["init", "init payments --pattern retry", "one that begins with a pattern"],
  ["bugs", 'bugs "two primaries"', "what causes it, and what helps"],
  ["bugs", "bugs snapshot", "who had a bug with snapshots"],
  ["reproduce", "reproduce mallory-11", "dqlite's failed truncation"],
  ["mutate", "mutate my.ts --nodes 3", "is a property missing?"],
  ["spark", "spark my.ts --master yarn --storage hdfs:///d", "many machines"],
  ["suite", "suite --all", "every packaged model"],
];

export interface Arguments {
  readonly command: Command;
  /** The spec as it was written; null for `suite`, and if only help or the version is asked for. */
  readonly spec: string | null;
  /** All files that were named; `diff` takes two. */
  readonly specs: readonly string[];
  /** Text of options that take a value, by name; repeatable ones may have several. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  /** Options without a value that were given. */
  readonly flags: ReadonlySet<string>;
  /** Whether the command was named. If not, it is the default. */
  readonly named: boolean;
}

/** Splits and checks the words of a command line. Throws a UserError. */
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

/** yargs would take `-deadlock` for eight options of one letter. */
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
  // The word does not look like the name of a file, and is close to the name of a command.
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
  // Two files, or one and --base: the command checks that itself.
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
    // Every option is similar to a single letter.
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

/**
 * Whether standard output is to be JSON. Works on words that `parseArguments` refuses, so that this error is JSON, too.
 */
export function wantsJson(words: readonly string[]): boolean {
  return words.some(
    (word, at) => word === "--format=json" || (word === "--format" && words[at + 1] === "json"),
  );
}

/** Returns the help of the tool, or of one command. */
export function helpText(command: Command | null): string {
  const options = Object.entries(OPTIONS).filter(([, option]) => option.of.includes(command ?? "check"));
  const examples = EXAMPLES.filter(([of]) => command === null || of === command);
  const lines =
    command === null
      ? [
          "dscheck <spec> [options]",
          "",
          ...hang("", PURPOSE, WIDTH),
          "",
          "Commands",
          ...columns(Object.values(USAGES), "  ", WIDTH),
        ]
      : [
          `dscheck ${USAGES[command][0]} [options]`,
          "",
          ...hang("", capital(`${USAGES[command][1]}.`), WIDTH),
        ];
  lines.push("", command === null ? "Options of check" : "Options");
  lines.push(
    ...columns(
      options.map(([name, { value, help, helpOf }]) => [
        `--${name}${value === undefined ? "" : ` ${value}`}`,
        helpOf?.[command ?? "check"] ?? help,
      ]),
      "  ",
      WIDTH,
    ),
  );
  if (command === "tlc") lines.push("", ...hang("", `${TLC_OPTIONS} ${documentPath("TLA.md")}`, WIDTH));
  lines.push(
    "",
    "Examples",
    ...columns(
      examples.map(([, line, meaning]) => [`dscheck ${line}`, meaning]),
      "  ",
      WIDTH,
      EXAMPLE_COLUMNS,
    ),
  );
  const codes = EXIT_CODES[command ?? "check"];
  if (codes !== undefined) lines.push("", "Exit codes", ...columns(codes, "  ", WIDTH));
  if (command === null) lines.push("", "How to write a spec", `  ${documentPath("REFERENCE.md")}`);
  return `${lines.join("\n")}\n`;
}

const WIDTH = 80;
const EXAMPLE_COLUMNS = 50;

const TLC_OPTIONS =
  "It takes most options of a check, and these of TLC: -config, -workers, -deadlock, -continue, -coverage, -difftrace, -tool, -dump, -dumpTrace, -checkpoint, -metadir, -recover, -simulate, -depth, -seed, -DTLA-Library, -Dtlc2.TLC.stopAfter. Options of the JVM and of fingerprints have no effect. See";

const PURPOSE =
  "Explores every reachable state of a protocol that is written in TypeScript or TLA+, and prints a shortest " +
  "counterexample when a property fails.";

type Codes = readonly (readonly [code: string, meaning: string])[];

const CODES_OF_CHECK: Codes = [
  [`${EXIT.ok}`, "every property holds, within the bounds that are named; or --expect is met"],
  [`${EXIT.different}`, "--expect is not met"],
  [`${EXIT.deadlock}`, "a deadlock"],
  [`${EXIT.invariant}`, "an invariant is violated"],
  [`${EXIT.step}`, "a step property or a temporal property is violated"],
  [`${EXIT.assertion}`, "an assertion in an action failed"],
  [`${EXIT.unreached}`, "something that must be reachable is not"],
  [`${EXIT.actionThrew} to ${EXIT.temporalThrew}`, "an action, a property or a temporal property threw"],
  [`${EXIT.rule}`, "the spec is not pure or not symmetric"],
  [`${EXIT.stopped}, ${EXIT.interrupted}`, "stopped at a limit, interrupted: no verdict"],
  [`${EXIT.assumption}, ${EXIT.spec}, ${EXIT.option}`, "wrong parameters together, wrong spec, wrong option"],
  [`${EXIT.system}, ${EXIT.internal}`, "the system failed, an error in dscheck"],
];

/** Commands that are not listed end with the codes of a check, or with 0. */
const EXIT_CODES: Partial<Readonly<Record<Command, Codes>>> = {
  check: CODES_OF_CHECK,
  resume: CODES_OF_CHECK,
  spark: CODES_OF_CHECK,
  ci: [
    [`${EXIT.ok}`, "every check that was run is as expected"],
    [`${EXIT.different}`, "a check is not, or is unfinished"],
    [`${EXIT.spec}, ${EXIT.option}`, "the configuration cannot be loaded, or is wrong"],
    [`${EXIT.interrupted}, ${EXIT.system}`, "interrupted, or a report cannot be written"],
  ],
  conform: [
    [`${EXIT.ok}`, "the spec explains every log"],
    [`${EXIT.mismatch}`, "a log has a line that the spec does not explain"],
    [`${EXIT.invariant}, ${EXIT.step}`, "a log conforms, and violates an invariant or a step property"],
    [`${EXIT.spec}, ${EXIT.option}`, "the spec or the map is wrong; an option is, or a line cannot be read"],
    [`${EXIT.stopped}`, "stopped at a limit: no verdict"],
  ],
  diff: [
    [`${EXIT.ok}`, "same behaviours and same verdicts"],
    [`${EXIT.different}`, "different behaviours or verdicts"],
    [`${EXIT.stopped}`, "undecided at a limit"],
  ],
  replay: [
    [`${EXIT.ok}`, "the claim is met, or there is none"],
    [`${EXIT.different}`, "the claim is not met, or a step is not possible"],
  ],
};
